package ledger

import (
	"strconv"

	"coffer/fsm"
)

// Show has no balance, so other payments make no request stale.
func (a *Account) Show() fsm.Object {
	return fsm.Object{Kind: fsm.AccountKind, ID: string(a.ID), Fields: []fsm.Field{
		fsm.Flag("frozen by the program", a.Flags&Frozen != 0),
		fsm.Flag("frozen by staff", a.Flags&FrozenByStaff != 0),
		fsm.Flag("stopped", a.Flags&Stopped != 0),
		fsm.Flag("closed", a.Flags&Closed != 0),
		{Name: "credit limit", Value: unitsOf(a.CreditLimit), Format: fsm.AsUnits},
	}}
}

// Show is what a second person sees of it.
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
