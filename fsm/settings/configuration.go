package settings

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Configuration is what the file and the variables of one node say about settings. The node
// applies it once at each start. The state keeps a copy of it, so that an operator can be told
// beforehand what a start will change.
type Configuration struct {
	Node   string       `cbor:"1,keyasint"`
	Values []Configured `cbor:"2,keyasint,omitempty"`
}

// Configured is one value of a configuration, as the state would hold it.
type Configured struct {
	Name string `cbor:"1,keyasint"`
	Text string `cbor:"2,keyasint,omitempty"`
}

var configurations = store.NewTable("settings.configurations", func(c *Configuration) store.ID { return store.ID(c.Node) }).Since(3)

// RecordConfiguration replaces the copy of a node's configuration. It changes no setting.
// A node can record only its own.
var RecordConfiguration = fsm.Command[Configuration, fsm.Nothing]{
	Name: "settings.record_configuration/1", Since: 3, System: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Act: "record the configuration of {Node}", Group: "settings"},
}

func recordConfiguration(ctx *fsm.Context, c Configuration) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node || ctx.Actor.ID != c.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	// A node without peers is no member, so nobody removes it when its backup is restored elsewhere.
	var gone []string
	for _, other := range configurations.Scan(ctx, store.All{}, nil) {
		member, known := fsm.MemberOf(ctx, other.Node)
		if !known || member.Removed != 0 {
			gone = append(gone, other.Node)
		}
	}
	for _, node := range gone {
		configurations.Delete(ctx, store.ID(node))
	}
	configurations.Put(ctx, c)
	return fsm.Nothing{}, nil
}

// Configurations returns what the nodes that were not removed have recorded, by node.
func Configurations(r store.Reader) []Configuration {
	var all []Configuration
	for _, c := range configurations.Scan(r, store.All{}, nil) {
		if !fsm.Removed(r, c.Node) {
			all = append(all, c)
		}
	}
	return all
}

// IsRecorded reports whether the state has an exact copy of this configuration.
func (c Configuration) IsRecorded(r store.Reader) bool {
	recorded, found := configurations.Get(r, store.ID(c.Node))
	return found && slices.Equal(recorded.Values, c.Values)
}

// Text returns the value that the configuration gives a setting, if it names it.
func (c Configuration) Text(name string) (text string, named bool) {
	for _, v := range c.Values {
		if v.Name == name {
			return v.Text, true
		}
	}
	return "", false
}

// Differs reports whether the configuration gives a setting another value than the state. Defaults
// depend on the mode, so a setting that nobody has set is compared with its default in the configured mode.
func (c Configuration) Differs(r store.Reader, s *Setting) bool {
	text, named := c.Text(s.Name)
	if !named {
		return false
	}
	if s.IsSet(r) {
		return text != s.Text(r)
	}
	mode, named := c.Text(Mode.Name)
	if !named {
		mode = Mode.Of(r)
	}
	return text != s.DefaultIn(r, mode) || s.DefaultWillChange(r)
}

// Undoes reports whether the next start of the node gives a setting another value than it has now.
// Dual control and a closing protect some settings from that.
func (c Configuration) Undoes(r store.Reader, s *Setting) bool {
	text, _ := c.Text(s.Name)
	_, fixed := s.fixedAgainst(r, Change{Name: s.Name, Text: text})
	return c.Differs(r, s) && !s.Same(text, s.Text(r)) && !fixed && !guarded(r, s)
}
