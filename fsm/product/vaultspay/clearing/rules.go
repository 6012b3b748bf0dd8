package clearing

import (
	"strings"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/serial"
	"coffer/store"
)

// rules are those of a card and its successors, or under the lineage 0 those of a whole app.
type rules struct {
	Tenant   string    `cbor:"1,keyasint"`
	Lineage  uint64    `cbor:"2,keyasint,omitempty"`
	Security []Setting `cbor:"3,keyasint,omitempty"` // all of them, or none for their defaults
	Controls Controls  `cbor:"4,keyasint,omitempty"`
}

var allRules = store.NewTable("clearing.rules", func(r *rules) serial.Key { return serial.KeyOf(r.Tenant, r.Lineage) })

func rulesOf(r store.Reader, tenant string, lineage uint64) rules {
	row, _ := allRules.Get(r, serial.KeyOf(tenant, lineage))
	row.Tenant, row.Lineage = tenant, lineage
	return row
}

// unchangeable is what changeable answers.
var unchangeable = fsm.Rejections{issuing.ErrNoCard, issuing.ErrStatus}

// changeable returns a card of the acting app that may pay again some day.
func changeable(ctx *fsm.Context, number uint64) (issuing.Card, error) {
	card, ok := issuing.Get(ctx, ctx.Actor.Tenant, number)
	switch {
	case !ok:
		return card, issuing.ErrNoCard
	case card.Status.Ended() || card.Expired(ctx.Now):
		return card, issuing.ErrStatus
	}
	return card, nil
}

// Controls say where a card may pay.
type Controls struct {
	Categories Control `cbor:"1,keyasint,omitempty"`
	Countries  Control `cbor:"2,keyasint,omitempty"`
	Acceptors  Control `cbor:"3,keyasint,omitempty"`
}

// Control is the two lists for one trait of merchants. Blocked counts only while Allowed is empty.
type Control struct {
	Allowed List `cbor:"1,keyasint,omitempty"`
	Blocked List `cbor:"2,keyasint,omitempty"`
}

// List is entries between line breaks: every payment reads it, and one text decodes at once.
type List string

// ListOf joins entries that are not empty and have no line break.
func ListOf(entries ...string) List {
	if len(entries) == 0 {
		return ""
	}
	return List("\n" + strings.Join(entries, "\n") + "\n")
}

// Entries are those that ListOf has joined.
func (l List) Entries() []string {
	return strings.FieldsFunc(string(l), func(r rune) bool { return r == '\n' })
}

func (l List) has(entry string) bool { return strings.Contains(string(l), "\n"+entry+"\n") }

func (c Control) allows(entry string) bool {
	return c.Allowed.has(entry) || c.Allowed == "" && !c.Blocked.has(entry)
}

func (c *Controls) allow(m *Merchant) bool {
	return c.Categories.allows(m.MCC) && c.Countries.allows(m.Country) && c.Acceptors.allows(m.Acceptor)
}

// ControlsOf returns those of a lineage of cards; 0 is the app.
func ControlsOf(r store.Reader, tenant string, lineage uint64) Controls {
	return rulesOf(r, tenant, lineage).Controls
}

// NewControls is the input of SetControls.
type NewControls struct {
	Card     uint64   `cbor:"1,keyasint,omitempty"` // 0 for every card of the app
	Controls Controls `cbor:"2,keyasint"`
}

// SetControls replaces all lists of a card or an app.
var SetControls = fsm.Command[NewControls, fsm.Nothing]{Name: "clearing.set_controls/1", Rejects: unchangeable}

func setControls(ctx *fsm.Context, c NewControls) (_ fsm.Nothing, err error) {
	var card issuing.Card
	if c.Card != 0 {
		if card, err = changeable(ctx, c.Card); err != nil {
			return fsm.Nothing{}, err
		}
	}
	row := rulesOf(ctx, ctx.Actor.Tenant, card.Lineage)
	row.Controls = c.Controls
	allRules.Put(ctx, row)
	return fsm.Nothing{}, nil
}
