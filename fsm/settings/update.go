package settings

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// value is a setting somebody has set.
type value struct {
	Name  string     `cbor:"1,keyasint"`
	Text  string     `cbor:"2,keyasint"`
	By    string     `cbor:"3,keyasint"`
	At    store.Time `cbor:"4,keyasint"`
	Shown string     `cbor:"5,keyasint,omitempty"` // see Change
}

// Changed is one line of the history of settings.
type Changed struct {
	Name   string     `cbor:"1,keyasint"`
	Before string     `cbor:"2,keyasint,omitempty"`
	After  string     `cbor:"3,keyasint,omitempty"`
	Reset  bool       `cbor:"4,keyasint,omitempty"` // back to the default
	By     string     `cbor:"5,keyasint"`
	At     store.Time `cbor:"6,keyasint"`
}

var (
	values  = store.NewTable("settings.values", func(v *value) store.ID { return store.ID(v.Name) })
	history = store.NewJournal[Changed]("settings.history")
)

// ValueTable is the table that holds the values in force. It is written only when one of them changes.
func ValueTable() store.Shape { return values }

// Change is one value to set, or to take back.
type Change struct {
	Name  string `cbor:"1,keyasint"`
	Text  string `cbor:"2,keyasint,omitempty"`
	Reset bool   `cbor:"3,keyasint,omitempty"` // back to the default
	// Shown is the value for operators, encrypted, where Text holds hashes of
	// addresses.
	Shown string `cbor:"4,keyasint,omitempty"`
}

// Update is the input of UpdateSettings: all of it or nothing.
type Update struct {
	By      string   `cbor:"1,keyasint"` // "environment", or who the operator says to be
	Changes []Change `cbor:"2,keyasint"`
}

// Updated says how many values differ from before.
type Updated struct {
	Count int64    `cbor:"1,keyasint"`
	Kept  []string `cbor:"2,keyasint,omitempty"` // what the environment may not change, see DualControl
}

// Rejections of UpdateSettings.
var (
	ErrUnknown = fsm.Reject(fsm.NotFound, "unknown_setting")
	ErrInvalid = fsm.Reject(fsm.Invalid, "invalid_setting")
)

// UpdateSettings changes business values for all nodes at once. Only operators
// and nodes, for their environment, may.
var UpdateSettings = fsm.Command[Update, Updated]{
	Name:    "settings.update/1",
	Rejects: fsm.Rejections{ErrUnknown, ErrInvalid, fsm.ErrNotPermitted},
	System:  true, Configures: true,
	Words: fsm.Words{RequestTitle: "Change of settings", Act: "set {changes:Changes}", Group: "settings"},
}

func update(ctx *fsm.Context, c Update) (Updated, error) {
	if ctx.Actor.Kind != fsm.Node && ctx.Actor.Kind != fsm.Operator {
		return Updated{}, fsm.ErrNotPermitted
	}
	var updated Updated
	var news []Change
	dangerous := false
	for _, change := range c.Changes {
		setting, known := Find(change.Name)
		if !known {
			setting, known = legacyFind(ctx, change.Name)
		}
		if !known || legacyLacks(ctx, setting) {
			return Updated{}, ErrUnknown.With(fsm.Text("name", change.Name))
		}
		if err := cmp.Or(setting.checkIn(ctx.Version, change.Text), checkDepth(ctx, setting, change, c.Changes)); err != nil && !change.Reset {
			return Updated{}, ErrInvalid.With(fsm.Text("name", change.Name), fsm.Text("reason", err.Error()))
		}
		differs := change.differs(ctx)
		by, fixed := setting.fixedAgainst(ctx, change)
		var unsafe error
		if !legacyLeavesProduction(ctx) {
			unsafe = CheckProduction(ctx, change)
		}
		if differs && ctx.Actor.Kind == fsm.Node && (fixed || unsafe != nil || guarded(ctx, setting)) {
			updated.Kept = append(updated.Kept, change.Name)
			continue
		}
		if unsafe != nil && ctx.Actor.Kind != fsm.Node {
			return Updated{}, unsafe
		}
		if fixed {
			return Updated{}, ErrInvalid.With(fsm.Text("name", change.Name), fsm.Text("reason", "is fixed by "+by))
		}
		if differs && setting == DualControl.Setting && ctx.Actor.Person() == "" {
			return Updated{}, fsm.ErrUnknownOperator // nobody could switch it off again
		}
		news = append(news, change)
		if differs && setting.DangerIn(ctx) != "" && !legacyRaisesLevel(ctx, setting, c.Changes) {
			dangerous = true
		}
	}
	if dangerous {
		if err := UpdateSettings.Agreed(ctx, c); err != nil {
			return Updated{}, err
		}
	}
	if ctx.Approver != "" {
		c.By = ctx.Actor.From + " and " + string(ctx.Approver)
	}
	made := Update{By: c.By}
	for _, change := range news {
		if change.differs(ctx) {
			apply(ctx, change, c.By)
			made.Changes = append(made.Changes, change)
			updated.Count++
		}
	}
	// The machine itself puts only the requests of operators on the record.
	if ctx.Actor.Kind == fsm.Node && updated.Count > 0 && !legacyOmitsNodesChanges(ctx) {
		fsm.Record(ctx, fsm.AuditRecord{Actor: ctx.Actor, Command: UpdateSettings.Name, Input: store.Encode(&made)})
	}
	return updated, nil
}

// guarded tells that no node may change a setting to what its environment says: whoever
// starts a node is one person. The switch itself needs an operator whom the system knows.
func guarded(r store.Reader, s *Setting) bool {
	return s == DualControl.Setting || s.DangerIn(r) != "" && DualControl.Of(r)
}

// differs tells whether a change makes a value another one.
func (c Change) differs(r store.Reader) bool {
	before, set := values.Get(r, store.ID(c.Name))
	return c.Reset && set || !c.Reset && (!set || before.Text != c.Text)
}

// TextAfter returns the value as text that would be in force after some changes.
func (s *Setting) TextAfter(r store.Reader, changes []Change) string {
	for _, c := range slices.Backward(changes) {
		switch {
		case c.Name != s.Name:
		case c.Reset:
			return s.DefaultIn(r, Mode.Of(r))
		default:
			return c.Text
		}
	}
	return s.Text(r)
}

// apply changes one value.
func apply(ctx *fsm.Context, change Change, by string) {
	before, _ := values.Get(ctx, store.ID(change.Name))
	if change.Reset {
		change.Text = ""
		values.Delete(ctx, store.ID(change.Name))
	} else {
		values.Put(ctx, value{Name: change.Name, Text: change.Text, By: by, At: ctx.Now, Shown: change.Shown})
	}
	history.Add(ctx, Changed{Name: change.Name, Before: before.Text, After: change.Text, Reset: change.Reset, By: by, At: ctx.Now})
}

// Revision rises with every change; equal revisions mean equal settings.
func Revision(r store.Reader) uint64 { return history.Length(r) }

// Current is one setting as it stands.
type Current struct {
	Setting *Setting
	Text    string
	Shown   string // see Change
	Origin  string // "default", or who set it
	At      store.Time
}

// List returns every setting with its value and origin.
func List(r store.Reader) []Current {
	list := make([]Current, 0, len(declared))
	for _, s := range declared {
		current := Current{Setting: s, Text: s.Text(r), Origin: "default"}
		if row, ok := values.Get(r, store.ID(s.Name)); ok {
			current.Origin, current.At, current.Shown = row.By, row.At, row.Shown
		}
		list = append(list, current)
	}
	return list
}

// History returns the latest changes, newest first.
func History(r store.Reader, limit int) []Changed {
	var changes []Changed
	for i := history.Length(r); i > 0 && len(changes) < limit; i-- {
		changes = append(changes, history.At(r, i-1))
	}
	return changes
}

// Show is what a second person sees of it.
func (v *value) Show() fsm.Object {
	return fsm.Object{Kind: "setting", ID: v.Name, Fields: []fsm.Field{
		fsm.Flag("set", true),
		{Name: "value", Value: v.Text, Format: fsm.AsSetting},
		{Name: "addresses", Value: v.Shown, Format: fsm.AsEncrypted},
	}}
}
