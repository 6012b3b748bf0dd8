package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// linkedAddresses holds the e-mail addresses that the identity provider has reported for a linked user. Earlier addresses
// are kept, so that SamePerson still recognizes somebody who has changed their address.
type linkedAddresses struct {
	User   store.ID `cbor:"1,keyasint"`
	Hashes []string `cbor:"2,keyasint"` // like User.Email, oldest first
}

var addresses = store.NewTable("identity.linked_addresses", func(a *linkedAddresses) store.ID { return a.User }).Since(3)

// SamePerson reports whether two accounts are known to belong to one person. That is so if they are the same account, or if
// one is a linked user and the other has the same confirmed e-mail address. Every check that keeps people from deciding on
// their own affairs calls this function. Use a result of true only to refuse something, never to allow it: whoever controls
// an address at the identity provider must gain nothing from it.
func SamePerson(r store.Reader, one, other store.ID) bool {
	if one == other {
		return true
	}
	if one == "" || other == "" {
		return false
	}
	ones, oneLinked := addresses.Get(r, one)
	others, otherLinked := addresses.Get(r, other)
	switch {
	case oneLinked && otherLinked:
		return slices.ContainsFunc(ones.Hashes, others.has)
	case oneLinked:
		return ones.confirmedBy(r, other)
	case otherLinked:
		return others.confirmedBy(r, one)
	}
	return false
}

// AmongPeople reports whether a user is the same person as one of some others, see SamePerson.
func AmongPeople(r store.Reader, user store.ID, others ...store.ID) bool {
	return slices.ContainsFunc(others, func(other store.ID) bool { return SamePerson(r, user, other) })
}

func (a *linkedAddresses) has(hash string) bool { return slices.Contains(a.Hashes, hash) }

// confirmedBy reports whether a local user has one of the addresses and has confirmed it. An unconfirmed address does not
// count. Otherwise a stranger could register with an administrator's address, and so keep that administrator from acting on
// the stranger's account.
func (a *linkedAddresses) confirmedBy(r store.Reader, local store.ID) bool {
	u, _ := users.Get(r, local)
	return u.VerifiedAt != 0 && a.has(u.Email)
}

// noteAddress remembers the hash of a linked user's address. An empty one changes nothing.
func noteAddress(ctx *fsm.Context, user store.ID, hash string) {
	known, _ := addresses.Get(ctx, user)
	if hash == "" || known.has(hash) {
		return
	}
	hashes := append(slices.Clone(known.Hashes), hash)
	if legacyForgetsOldAddresses(ctx) {
		hashes = hashes[max(0, len(hashes)-legacyMaxAddresses):]
	}
	addresses.Put(ctx, linkedAddresses{User: user, Hashes: hashes})
}

func forgetAddresses(ctx *fsm.Context, user store.ID) {
	if addresses.Has(ctx, user) {
		addresses.Delete(ctx, user)
	}
}
