package clearing

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/store"
)

// Setting is a switch of a card. While it is on, it declines what has its type and fits it.
type Setting struct {
	ID      uint64       `cbor:"1,keyasint,omitempty"`
	Type    account.Type `cbor:"2,keyasint,omitempty"`
	Enabled bool         `cbor:"3,keyasint,omitempty"`
}

// The ids of the settings.
const (
	BlockCash = iota + 1
	BlockRemote
	BlockContactless
	BlockAbroad
)

// AnyType is the type of a setting for purchases and withdrawals alike.
const AnyType account.Type = "ALL"

var usualSecurity = []Setting{
	{ID: BlockCash, Type: account.Withdrawal}, {ID: BlockRemote, Type: account.Purchase},
	{ID: BlockContactless, Type: account.Purchase}, {ID: BlockAbroad, Type: AnyType},
}

func (s Setting) fits(a *attempt) bool {
	switch s.ID {
	case BlockRemote:
		return a.request.Entry.Remote()
	case BlockContactless:
		return a.request.Entry == Contactless
	case BlockAbroad:
		return a.request.Message.Merchant.abroad(a.ctx)
	}
	return true
}

func (r *rules) blocks(a *attempt) bool {
	return slices.ContainsFunc(r.Security, func(s Setting) bool { return s.Enabled && (s.Type == AnyType || s.Type == a.Type) && s.fits(a) })
}

// Security is all settings of a card, in the order of their ids.
type Security struct {
	Settings []Setting `cbor:"1,keyasint"`
}

// SecurityOf returns a copy of a card's settings.
func SecurityOf(r store.Reader, card *issuing.Card) Security {
	list := slices.Clone(usualSecurity)
	copy(list, rulesOf(r, card.Tenant, card.Lineage).Security)
	return Security{list}
}

// NewSetting is the input of SetSecurity.
type NewSetting struct {
	Card    uint64  `cbor:"1,keyasint"`
	Setting Setting `cbor:"2,keyasint,omitempty"` // zero to reset all
}

// SetSecurity changes one setting of a card, or resets them.
var SetSecurity = fsm.Command[NewSetting, Security]{Name: "clearing.set_security/1", Rejects: unchangeable}

func setSecurity(ctx *fsm.Context, c NewSetting) (Security, error) {
	card, err := changeable(ctx, c.Card)
	if err != nil {
		return Security{}, err
	}
	row, list := rulesOf(ctx, card.Tenant, card.Lineage), SecurityOf(ctx, &card).Settings
	if at := slices.IndexFunc(list, func(s Setting) bool { return s.ID == c.Setting.ID }); at >= 0 {
		list[at], row.Security = c.Setting, list
	} else if c.Setting.ID == 0 {
		row.Security = nil
	}
	allRules.Put(ctx, row)
	return SecurityOf(ctx, &card), nil
}
