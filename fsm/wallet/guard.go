package wallet

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// guards are the checks with which packages that import this one stop money from leaving their wallets. See AddGuard.
var guards []func(r store.Reader, id store.ID) bool

// AddGuard registers a further check for Stopped, which returns true for a wallet that must not pay. A domain calls
// AddGuard once, while the program starts.
func AddGuard(stops func(r store.Reader, id store.ID) bool) { guards = append(guards, stops) }

// freezes are the checks with which packages that import this one report their wallets as frozen. See AddFreeze.
var freezes []func(r store.Reader, id store.ID) bool

// AddFreeze registers a further check for IsFrozen, which returns true for a frozen wallet. A domain calls AddFreeze once,
// while the program starts.
func AddFreeze(holds func(r store.Reader, id store.ID) bool) { freezes = append(freezes, holds) }

// IsFrozen reports whether somebody has frozen the wallet itself. The automatic freeze at the deletion of its owner does
// not count. Unlike the suspension or deletion of the owner, such a freeze also keeps staff from paying the wallet's money
// out.
func IsFrozen(r store.Reader, id store.ID) bool {
	w, _ := wallets.Get(r, id)
	if w.Status == Frozen && w.FrozenReason != frozenAtDeletion {
		return true
	}
	return slices.ContainsFunc(freezes, func(holds func(store.Reader, store.ID) bool) bool { return holds(r, id) })
}

// Stopped reports whether money must not leave a wallet now. That is so if the wallet is frozen or closed, if its owner is
// suspended or stopped by screening, or if a check registered with AddGuard says so. Move, Hold and the payouts of all APIs
// call this function, so that the rule exists only once.
func Stopped(r store.Reader, id store.ID) bool {
	if legacyStopsNothing(r) {
		return false
	}
	a, _ := ledger.Get(r, id)
	if screening.StopsCustomer(r, a.Tenant, a.Owner) {
		return true
	}
	return a.Flags&ledger.Inactive != 0 || slices.ContainsFunc(guards, func(stops func(store.Reader, store.ID) bool) bool { return stops(r, id) })
}

// Hold reserves money in a wallet for a payment that its owner initiates. It returns ErrInactive if the wallet is Stopped.
// To lower a hold, call ledger.SetHold directly, because that is allowed for a stopped wallet too.
func Hold(ctx *fsm.Context, hold, id store.ID, amount ledger.Amount) error {
	if Stopped(ctx, id) {
		return ErrInactive
	}
	return ledger.SetHold(ctx, hold, id, amount)
}

// check returns the side's error if the wallet does not exist, or if it is inactive and the side requires an active one.
// A side that is marked as Fact accepts an inactive wallet. The tenant's own accounts always pass.
func (s *Side) check(ctx *fsm.Context, a *ledger.Account) error {
	passesAsFact := s.Fact && !legacyRefusesFacts(ctx)
	switch {
	case s.System != "":
		return nil
	case a.ID == "":
		return s.Missing
	case a.Flags&ledger.Inactive != 0 && s.Inactive != nil && !passesAsFact:
		return s.Inactive
	}
	return nil
}

// pays is check for the paying side. If the side sets no Inactive error, a Stopped wallet is still refused, with
// ErrInactive. So an operation that forgets to set the field cannot let money out.
func (s *Side) pays(ctx *fsm.Context, a *ledger.Account) error {
	if s.System == "" && s.Inactive == nil && !s.Fact && Stopped(ctx, a.ID) {
		return ErrInactive
	}
	return s.check(ctx, a)
}
