package console

import (
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/settings"
	"coffer/store"
)

// Stake records a conflict of interest in an approval request. Asker is true if the requester owns a customer account that the
// requested action concerns, and Reader is true if the would-be approver does. The action is rejected in either case.
type Stake struct{ Asker, Reader bool }

// These are the warnings on a Card that concerns the own account of a member of staff.
const (
	ReadersOwn HTML = "This item concerns your own account, so somebody else must decide it"
	askersOwn  HTML = "This request concerns the requester’s own account, so it cannot be approved"
)

// StakeIn returns the conflicts of interest in an approval request whose action checks the given customers with
// kyc.Unconcerned. Empty ids are skipped.
func (v *Visit) StakeIn(w approval.Wish, customers ...store.ID) Stake {
	return Stake{Asker: v.owns(w.AskedBy, customers...), Reader: v.owns(store.ID(v.who.ID), customers...)}
}

// owns reports whether a member of staff is the same person as one of users, so that kyc.Unconcerned would reject their action.
func (v *Visit) owns(staff store.ID, users ...store.ID) bool {
	if len(users) == 0 || !settings.FourEyes.Of(v.View) {
		return false
	}
	person := kyc.Of(v.View, v.console.tenant, staff).Person
	return slices.ContainsFunc(users, func(user store.ID) bool {
		if user == "" {
			return false
		}
		sameIdentity := person != "" && person == kyc.Of(v.View, v.console.tenant, user).Person
		return sameIdentity || identity.SamePerson(v.View, staff, user)
	})
}

// AtStake removes the approve action from a Card if the requester or the reader has a conflict of interest, and adds a warning
// that says why. Call it after Acts is set.
func (c *Card) AtStake(s Stake) {
	switch {
	case s.Asker:
		c.BarApproval(askersOwn)
	case s.Reader:
		c.BarApproval(ReadersOwn)
	}
}
