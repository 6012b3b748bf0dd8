package console

import (
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/settings"
	"coffer/store"
)

// Stake says which of the two people of a second approval own a customer's account that its act
// concerns. The act is refused in either case.
type Stake struct{ Asker, Reader bool }

// The findings of a card that concerns the account of a member of staff.
const (
	ReadersOwn HTML = "It concerns your own account, so it is left to other people"
	askersOwn  HTML = "It concerns the own account of the person who has asked, so this cannot be approved"
)

// StakeIn is the stake in a wish whose act asks kyc.Unconcerned about some customers. Empty ids are skipped.
func (v *Visit) StakeIn(w approval.Wish, customers ...store.ID) Stake {
	return Stake{Asker: v.owns(w.AskedBy, customers...), Reader: v.owns(store.ID(v.who.ID), customers...)}
}

// owns reports whether kyc.Unconcerned would refuse a member of staff for one of some users.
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

// AtStake takes the approval from the acts of a card if somebody has a stake in it, and says why.
// Call it once the acts are set.
func (c *Card) AtStake(s Stake) {
	switch {
	case s.Asker:
		c.BarApproval(askersOwn)
	case s.Reader:
		c.BarApproval(ReadersOwn)
	}
}
