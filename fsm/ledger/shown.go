package ledger

import (
	"strconv"

	"coffer/fsm"
)

// Show returns what an approver sees of the account. It leaves out the balance, so that unrelated payments do not make a
// pending approval request stale.
func (a *Account) Show() fsm.Object {
	return fsm.Object{Kind: fsm.AccountKind, ID: string(a.ID), Fields: []fsm.Field{
		fsm.Flag("frozen by the program", a.Flags&Frozen != 0),
		fsm.Flag("frozen by staff", a.Flags&FrozenByStaff != 0),
		fsm.Flag("stopped", a.Flags&Stopped != 0),
		fsm.Flag("closed", a.Flags&Closed != 0),
		{Name: "credit limit", Value: unitsOf(a.CreditLimit), Format: fsm.AsUnits},
	}}
}

// Show returns what an approver sees of the hold: the amount that it still reserves on its account.
func (h *Hold) Show() fsm.Object {
	return fsm.Object{Kind: fsm.AccountKind, ID: string(h.Account), Fields: []fsm.Field{
		{Name: "on hold for this", Value: unitsOf(h.Remaining()), Format: fsm.AsUnits},
	}}
}

func unitsOf(amount Amount) string {
	if amount == 0 {
		return ""
	}
	return strconv.FormatInt(int64(amount), 10)
}
