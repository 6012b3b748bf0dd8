package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// ErrAccountState rejects a request by staff to freeze an account that staff have already frozen, to thaw an account that
// is not frozen, or to do either to a closed account.
var ErrAccountState = fsm.Reject(fsm.Conflict, "account_in_other_state")

// AccountSubject returns the subject (see fsm.Rule) under which staff freeze an account, or request approval to thaw it.
func AccountSubject(id store.ID) string { return "account " + string(id) }

// StaffFreeze returns the flag that a freeze by staff sets.
func StaffFreeze(r store.Reader) ledger.Flags {
	if legacyStaffFreezeLikeKeys(r) {
		return ledger.Frozen
	}
	return ledger.FrozenByStaff
}

// freezeRule is the rule by which staff use ChangeAccount. It lets them only freeze or thaw an account. It also rejects a
// closed account, because ChangeAccount would reopen the account when it sets the status.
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

// setStatus applies the status of the change to an account. An account can be frozen both by a key and by staff. If it
// is, a thaw ends only the freeze of the actor's own side. Staff can also end a key's freeze if it is the only one.
func (c *Change) setStatus(ctx *fsm.Context, a *ledger.Account) error {
	const statuses = ledger.Frozen | ledger.Closed
	isStaff := isByStaff(ctx)
	freezes := c.Status == ledger.Frozen
	endsOwnFreeze := c.Status == 0 && a.Flags&ledger.Frozen != 0
	switch {
	case isStaff && freezes:
		a.Flags |= StaffFreeze(ctx)
	case a.Flags&ledger.FrozenByStaff == 0, freezes:
		a.Flags = a.Flags&^statuses | c.Status&statuses
	case isStaff:
		a.Flags &^= ledger.FrozenByStaff
	case ledger.LegacyKeysOverrideStaffFreezes(ctx):
		a.Flags = a.Flags&^ledger.Freezes | c.Status&statuses
	case endsOwnFreeze:
		a.Flags &^= ledger.Frozen
	default:
		return ledger.ErrFrozen.With(fsm.Text("account", c.Name), field("status"), fsm.Text("reason", "stays frozen until two members of staff thaw it"))
	}
	return nil
}
