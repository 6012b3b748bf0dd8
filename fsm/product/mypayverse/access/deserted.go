package access

import (
	"coffer/fsm/identity"
	"coffer/store"
)

// admitted finds everybody who has had a role in a customer, because a sponsor outlives its grant.
var admitted = store.AddIndex(sponsors, "customer", func(s *sponsor) (store.ID, bool) { return s.Customer, true }).Since(5)

// Deserted reports whether a customer has lost its people: all who may pay are suspended or deleted, or neither a person
// nor a key that pays is left. The platform's administrators do not count, so a customer that has never had others is not deserted.
// The time is that of the last suspension or deletion, and zero if there was none.
func Deserted(r store.Reader, customer store.ID) (since store.Time, isDeserted bool) {
	var isInUse, hasLostPeople, hasLostPayer bool
	for _, g := range Grants(r, customer) {
		u, isPerson := identity.Get(r, identity.MyPayVerse, g.Holder)
		_, isPresent := identity.RoleHolder(r, identity.MyPayVerse, g.Holder)
		switch {
		case !isPerson:
			isInUse = isInUse || g.Role.May(Pay)
		case administers(r, g.Holder):
		case isPresent && g.Role.May(Pay):
			return 0, false
		case isPresent:
			isInUse = true
		default:
			hasLostPeople = true
			hasLostPayer = hasLostPayer || g.Role.May(Pay)
			since = max(since, u.SuspendedAt, u.DeletedAt)
		}
	}
	if isInUse {
		return since, hasLostPayer
	}
	return since, hasLostPeople || hasHadPeople(r, customer)
}

// hasHadPeople is false until the leader has filled its index, soon after the upgrade to version 5 is finalized.
func hasHadPeople(r store.Reader, customer store.ID) bool {
	if !admitted.Ready(r) {
		return false
	}
	for _, s := range admitted.Scan(r, customer, nil) {
		if !administers(r, s.Holder) {
			return true
		}
	}
	return false
}
