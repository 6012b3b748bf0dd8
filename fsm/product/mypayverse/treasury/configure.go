package treasury

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
)

// The settings that a Change can name.
const (
	Name           = "name"
	Vault          = "vaultContractAddress"
	Admin          = "adminAddress"
	RPC            = "rpcUrl"
	Token          = "tokenAddress"
	AutoLimit      = "autoLimit"
	DailyUserLimit = "dailyUserLimit"
	DailyLimit     = "dailyLimit"
	Destinations   = "destinations"
	SweepMinimum   = "sweepMinimum"
	Paused         = "paused"
	Webhook        = "webhookUrl"
)

// ErrFixed refuses a change of what its detail "field" names.
var ErrFixed = fsm.Reject(fsm.Invalid, "customer_field_fixed")

// Change is the input of Configure. Only the values count that Fields names.
type Change struct {
	Fields      []string           `cbor:"1,keyasint,omitempty"`
	Profile     Profile            `cbor:"2,keyasint"` // with the id
	Settings    hotwallet.Settings `cbor:"3,keyasint"`
	Paused      bool               `cbor:"4,keyasint,omitempty"`
	BuiltIn     bool               `cbor:"5,keyasint,omitempty"` // the new URL stands for the built-in chain
	Secret      string             `cbor:"6,keyasint,omitempty"` // of the webhook, encrypted
	Fingerprint string             `cbor:"7,keyasint,omitempty"` // equal for equal requests, which encrypted texts are not
}

// Changed is the result of what two people may have to ask for.
type Changed struct {
	Customer Customer `cbor:"1,keyasint"`
	Waiting  bool     `cbor:"2,keyasint,omitempty"` // nothing has changed yet
}

// Configure changes settings, all or none. What makes theft easier takes a second owner.
var Configure = fsm.Command[Change, Changed]{
	Name: "treasury.configure/1", Rejects: access.Refusals.And(ErrFixed, hotwallet.ErrInvalid, hotwallet.ErrUnread),
	Words: fsm.Words{Title: "Change of a customer", Act: "change {Fields} of {customer:Profile.ID}", Group: "customers"},
}

func configure(ctx *fsm.Context, c Change) (Changed, error) {
	id := c.Profile.ID
	before, err := Get(ctx, ctx.Actor, id, access.Own)
	if err != nil {
		return Changed{}, err
	}
	after, err := c.apply(ctx, before)
	resumes := before.Custody.Paused() && !after.Custody.Paused()
	if err != nil || !resumes && !after.Custody.Settings.Loosens(before.Custody.Settings) {
		return Changed{Customer: after}, err
	}
	ctx.Undo() // it was a trial, so that nobody waits for what would be refused
	what := "configure " + c.Fingerprint
	if resumes {
		what += pauseOf(before.Custody)
	}
	if !access.Agree(ctx, id, what) {
		return Changed{Waiting: true}, nil
	}
	after, err = c.apply(ctx, before)
	return Changed{Customer: after}, err
}

// pauseOf names a pause with its causes: a yes to the end of one is none to the next.
func pauseOf(c hotwallet.Customer) string {
	return fmt.Sprint(" ", int64(c.Pause.Since), c.Has(hotwallet.Restored), c.Has(hotwallet.ForeignTransaction), c.Has(hotwallet.ChainChanged))
}

func (c *Change) has(field string) bool { return slices.Contains(c.Fields, field) }

func (c *Change) apply(ctx *fsm.Context, old Customer) (now Customer, err error) {
	switch token := old.Custody.Settings.Token; {
	case c.has(RPC) && c.BuiltIn != old.Custody.BuiltIn:
		return now, ErrFixed.With(fsm.Text("field", RPC))
	case c.has(Token) && token != "" && token != c.Settings.Token:
		return now, ErrFixed.With(fsm.Text("field", Token))
	}
	p, s := c.over(old.Profile, old.Custody.Settings)
	p.UpdatedAt = ctx.Now
	profiles.Put(ctx, p)
	access.Rename(ctx, p.ID, p.Name)
	audit(ctx, "customer.configure", p.ID, fsm.Text("fields", strings.Join(c.Fields, " ")))
	if c.has(Webhook) {
		_, err = outbox.Target(ctx, string(p.ID), outbox.Subscribe{Surface: identity.MyPayVerse, URL: p.Webhook, Secret: c.Secret})
		access.TieWebhook(ctx, p.ID)
	}
	if err == nil {
		_, err = hotwallet.Configure(ctx, string(p.ID), s)
	}
	if err == nil && c.has(Paused) {
		_, err = hotwallet.SetPaused(ctx, string(p.ID), c.Paused)
	}
	return load(ctx, p.ID), err
}

// over lays the named values over the present ones.
func (c *Change) over(p Profile, s hotwallet.Settings) (Profile, hotwallet.Settings) {
	take(c.has(Name), &p.Name, c.Profile.Name)
	take(c.has(Vault), &p.Vault, c.Profile.Vault)
	take(c.has(Admin), &p.Admin, c.Profile.Admin)
	take(c.has(Webhook), &p.Webhook, c.Profile.Webhook)
	take(c.has(Token), &s.Token, c.Settings.Token)
	take(c.has(AutoLimit), &s.AutoLimit, c.Settings.AutoLimit)
	take(c.has(DailyUserLimit), &s.DailyUserLimit, c.Settings.DailyUserLimit)
	take(c.has(DailyLimit), &s.DailyLimit, c.Settings.DailyLimit)
	take(c.has(Destinations), &s.Destinations, c.Settings.Destinations)
	take(c.has(SweepMinimum), &s.SweepMinimum, c.Settings.SweepMinimum)
	if c.has(RPC) && c.Profile.RPCHash != p.RPCHash {
		p.RPCHash, s.RPC = c.Profile.RPCHash, c.Settings.RPC
	}
	return p, s
}

func take[T any](given bool, into *T, value T) {
	if given {
		*into = value
	}
}
