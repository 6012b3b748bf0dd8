package settings

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Configuration holds the values that one node's configuration file and environment variables give to settings. The node
// applies them once at each start. The state keeps a copy, so that an operator can be warned of what the next start will
// change.
type Configuration struct {
	Node   string       `cbor:"1,keyasint"`
	Values []Configured `cbor:"2,keyasint,omitempty"`
}

// Configured is the value of one setting in a Configuration, in the form in which the state would store it.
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
	// Delete the configurations of nodes that are no longer members. This includes unknown nodes: a node that runs without
	// peers is not registered as a member, so nobody removes it when its backup is restored on another node.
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

// Configurations returns the recorded configurations of all nodes that have not been removed, ordered by node.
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

// Differs reports whether the configuration gives a setting a value other than the one in the state. Defaults depend on the
// mode, so a setting that nobody has set is compared with its default in the configured mode. Such a setting also counts as
// different if an upgrade is going to change its default.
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

// Undoes reports whether the next start of the node will overwrite the current value of a setting with a different one. A
// start cannot change a setting that dual control guards, or one that is fixed, as the closing of a ledger fixes Timezone.
// Nor can it make a change that CheckProduction refuses.
func (c Configuration) Undoes(r store.Reader, s *Setting) bool {
	text, _ := c.Text(s.Name)
	change := Change{Name: s.Name, Text: text}
	_, fixed := s.fixedAgainst(r, change)
	return c.Differs(r, s) && !s.Same(text, s.Text(r)) && !fixed && !guarded(r, s) && CheckProduction(r, change) == nil
}
