// Package kyc knows who has been identified. A case holds what a user has handed in, and
// what was decided on it:
//
//	created -> pending -> verified | rejected
//
// A user who submits begins at pending. A case that a tenant's server opens waits for
// documents first, and may be decided without them. After a rejection a new case may
// begin. One person is verified once in a tenant.
//
// An ongoing case is never replaced: new documents reopen it, and so does the end of the
// last one. See Revise. A periodic case is verified for a term, after which a new one is
// needed. See Apply.
package kyc

import (
	"iter"

	"coffer/store"
)

// Status is how far a user's identification has come.
type Status string

// The states of a case.
const (
	None     Status = "none"    // of a user without a case
	Created  Status = "created" // waits for documents
	Pending  Status = "pending" // in review
	Verified Status = "verified"
	Rejected Status = "rejected" // by a person, or because no documents came

	// Only periodic cases come into these.
	InfoRequested Status = "info_requested"
	Lapsed        Status = "expired" // the term is over
)

// Case is one attempt to identify a user. Personal data is as the door has encrypted it.
type Case struct {
	ID          store.ID   `cbor:"1,keyasint"`
	Tenant      string     `cbor:"2,keyasint"`
	User        store.ID   `cbor:"3,keyasint"`
	Status      Status     `cbor:"4,keyasint"`
	FullName    string     `cbor:"5,keyasint,omitempty"`
	Number      string     `cbor:"6,keyasint,omitempty"` // of the person, or of an identity document
	Address     string     `cbor:"7,keyasint,omitempty"`
	Documents   []Document `cbor:"8,keyasint,omitempty"`
	CreatedAt   store.Time `cbor:"9,keyasint"`
	SubmittedAt store.Time `cbor:"10,keyasint,omitempty"`
	VerifiedAt  store.Time `cbor:"11,keyasint,omitempty"`
	RejectedAt  store.Time `cbor:"12,keyasint,omitempty"`
	Reason      string     `cbor:"13,keyasint,omitempty"` // of the decision
	// Person is the keyed hash of the number: it is equal for one person and says
	// nothing else.
	Person   string `cbor:"14,keyasint,omitempty"`
	Replaced bool   `cbor:"15,keyasint,omitempty"` // by a later case of the user

	Platform   string     `cbor:"16,keyasint"`           // of the tenant, see identity.PlatformOf
	NumberKind string     `cbor:"17,keyasint,omitempty"` // such as a passport
	Details    string     `cbor:"18,keyasint,omitempty"` // what else a surface asks for, in its own form
	ExpiresAt  store.Time `cbor:"19,keyasint,omitempty"` // of the wait for documents; zero if the user began the case

	Ongoing bool       `cbor:"20,keyasint,omitempty"`
	LeftAt  store.Time `cbor:"21,keyasint,omitempty"` // when the user of an ongoing or periodic case was deleted

	Steps []Step     `cbor:"22,keyasint,omitempty"` // of a periodic case: three at most
	Until store.Time `cbor:"23,keyasint,omitempty"` // the end of its term, or of the document with which it was verified
}

// UpdatedAt is when the case came into its state.
func (k *Case) UpdatedAt() store.Time {
	return max(k.CreatedAt, k.SubmittedAt, k.VerifiedAt, k.RejectedAt)
}

// standing points at a user's latest case. Every movement of money reads it, so it is small.
type standing struct {
	User   store.ID   `cbor:"1,keyasint"`
	Tenant string     `cbor:"2,keyasint"`
	Case   store.ID   `cbor:"3,keyasint"`
	Status Status     `cbor:"4,keyasint"`
	Until  store.Time `cbor:"5,keyasint,omitempty"`
}

// order puts the cases first that wait for a decision.
var order = map[Status]store.Uint64{Pending: 0, Created: 1, Verified: 2, Rejected: 3, InfoRequested: 4, Lapsed: 5}

type listKey = store.Pair[store.Pair[store.Text, store.Uint64], store.Newest]

var (
	standings = store.NewTable("kyc.standings", func(s *standing) store.ID { return s.User })
	cases     = store.NewTable("kyc.cases", func(k *Case) store.ID { return k.ID })
	byUser    = store.AddIndex(cases, "user", func(k *Case) (store.Pair[store.ID, store.Newest], bool) {
		return store.PairOf(k.User, store.Newest(k.CreatedAt)), true
	})
	byStatus = store.AddIndex(cases, "status", func(k *Case) (listKey, bool) {
		return store.PairOf(store.PairOf(store.Text(k.Tenant), order[k.Status]), store.Newest(k.CreatedAt)), !k.Replaced
	})
	byPlatform = store.AddIndex(cases, "platform", func(k *Case) (listKey, bool) {
		return store.PairOf(store.PairOf(store.Text(k.Platform), order[k.Status]), store.Newest(k.CreatedAt)), true
	})
	due      = store.AddIndex(cases, "due", (*Case).dueAt)
	byPerson = store.AddUnique(cases, "person", func(k *Case) (store.Pair[store.Text, store.Text], bool) {
		return store.PairOf(store.Text(k.Tenant), store.Text(k.Person)), k.Status == Verified && k.Person != ""
	})
)

// StatusOf returns the state of a tenant's user. It reads one small row.
func StatusOf(r store.Reader, tenant string, user store.ID) Status {
	s, ok := standings.Get(r, user)
	if !ok || s.Tenant != tenant {
		return None
	}
	return s.Status
}

// Of returns the latest case of a tenant's user; without one its state is None.
func Of(r store.Reader, tenant string, user store.ID) Case {
	s, ok := standings.Get(r, user)
	if !ok || s.Tenant != tenant {
		return Case{User: user, Tenant: tenant, Status: None}
	}
	k, _ := cases.Get(r, s.Case)
	return k
}

// Submissions visits the latest case of each user of a tenant: pending ones first, then
// newest first.
func Submissions(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, Case] {
	return byStatus.Scan(r, store.Text(tenant), after)
}

// SubmissionsIn visits those of one state, newest first.
func SubmissionsIn(r store.Reader, tenant string, status Status, after store.Cursor) iter.Seq2[store.Cursor, Case] {
	return byStatus.Scan(r, store.PairOf(store.Text(tenant), order[status]), after)
}

// Get returns a case of a tenant, or of one within it.
func Get(r store.Reader, tenant string, id store.ID) (Case, bool) {
	k, ok := cases.Get(r, id)
	if !ok || k.Tenant != tenant && k.Platform != tenant {
		return Case{}, false
	}
	return k, true
}

// OnPlatform visits the cases of all tenants of a platform, replaced ones too, in the
// order of Submissions. An empty status stands for all.
func OnPlatform(r store.Reader, platform string, status Status, after store.Cursor) iter.Seq2[store.Cursor, Case] {
	if status == "" {
		return byPlatform.Scan(r, store.Text(platform), after)
	}
	return byPlatform.Scan(r, store.PairOf(store.Text(platform), order[status]), after)
}
