package book

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// ErrAccountState refuses staff to freeze an account twice or a closed one, and to thaw one that nobody has frozen.
var ErrAccountState = fsm.Reject(fsm.Conflict, "account_in_other_state")

// AccountSubject is the subject of the request that thaws an account.
func AccountSubject(id store.ID) string { return "account " + string(id) }

// StaffFreeze returns the flag that a freeze by staff sets. Before version 5 they share that of the ledger's program.
func StaffFreeze(r store.Reader) ledger.Flags {
	if store.VersionOf(r) < 5 {
		return ledger.Frozen
	}
	return ledger.FrozenByStaff
}

// freezeRule lets staff change nothing but the freeze. The command alone would also reopen a closed account.
func freezeRule(r store.Reader, name string, c Change) (fsm.Rule, error) {
	changesMore := c.SetOverdraft || c.SetTexts || c.Ceiling != nil || c.Status&^ledger.Frozen != 0
	if !c.SetStatus || changesMore {
		return fsm.Rule{}, fsm.ErrNoTask
	}
	a, found := ledger.Named(r, name, c.Name)
	if !found {
		return fsm.Rule{}, ErrNoAccount
	}
	rule := fsm.Rule{Subject: AccountSubject(a.ID), AsKey: true}
	fits := a.Flags&ledger.Freezes != 0
	if c.Status == ledger.Frozen {
		rule.People = fsm.One
		rule.KeepsNote = true
		fits = a.Flags&StaffFreeze(r) == 0
	}
	if a.Flags&ledger.Closed != 0 || !fits {
		return rule, ErrAccountState.With(fsm.Text("currentStatus", StatusOf(&a)))
	}
	return rule, nil
}

// setStatus gives an account the status of a change. A thaw ends the actor's own freeze first, and leaves the other.
func (c *Change) setStatus(ctx *fsm.Context, a *ledger.Account) error {
	const statuses = ledger.Frozen | ledger.Closed
	_, isStaff := identity.Get(ctx, identity.AEVION, store.ID(ctx.Actor.ID))
	freezes := c.Status == ledger.Frozen
	endsOwnFreeze := c.Status == 0 && a.Flags&ledger.Frozen != 0
	switch {
	case isStaff && freezes:
		a.Flags |= StaffFreeze(ctx)
	case a.Flags&ledger.FrozenByStaff == 0, freezes:
		a.Flags = a.Flags&^statuses | c.Status&statuses
	case isStaff:
		a.Flags &^= ledger.FrozenByStaff
	case !settings.StaffFreezesHold.On(ctx):
		a.Flags = a.Flags&^ledger.Freezes | c.Status&statuses
	case endsOwnFreeze:
		a.Flags &^= ledger.Frozen
	default:
		return ledger.ErrFrozen.With(fsm.Text("account", c.Name), field("status"), fsm.Text("reason", "stays frozen until two members of staff thaw it"))
	}
	return nil
}
