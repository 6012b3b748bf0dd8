package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
)

// identityChecks has a partner's user rejected with a document, and begin again.
func identityChecks(b *bank.Bank) {
	defer b.As(b.Actor)
	operator := fsm.Actor{Kind: fsm.Operator, Tenant: identity.Qash, ID: "ana"}
	b.As(operator)
	partner := fsmtest.Must(b.Machine, identity.AddPartner, identity.NewPartner{Name: "Checked Ltd"}).ID
	key := fsmtest.Must(b.Machine, identity.IssuePartnerKey, identity.NewPartnerKey{Partner: partner, Key: identity.NewKey{Prefix: "key", Hash: "checks"}})
	server := fsm.Actor{Kind: fsm.Key, Tenant: string(partner), ID: string(key.ID), Session: "checks"}
	b.As(server)
	u := fsmtest.Must(b.Machine, identity.EnrolUser, identity.Enrolment{Email: "keyed hash", Key: identity.WrappedKey{ID: "checked", Version: 2, Wrapped: []byte{4}}})
	owner, open := fsm.Actor{Tenant: u.Tenant, ID: string(u.ID)}, kyc.Open{User: u.ID, FullName: "sealed", Details: "sealed"}
	id := fsmtest.Must(b.Machine, kyc.OpenCase, open).ID
	fsmtest.Must(b.Machine, kyc.AddDocuments, kyc.Papers{Case: id, NumberKind: "sealed", Number: "sealed", Person: "keyed hash",
		Documents: []kyc.Document{{Type: "front", File: b.Upload(owner, kyc.Purpose)}}})
	b.As(operator)
	fsmtest.Must(b.Machine, kyc.DecideCase, kyc.Decision{Case: id, Reason: "sealed"})
	b.As(server)
	fsmtest.Must(b.Machine, kyc.OpenCase, open)
	b.Upload(owner, kyc.Purpose)
	b.AsNode(func() {
		fsmtest.Must(b.Machine, kyc.ExpireCases, fsm.Nothing{})
		fsmtest.Must(b.Machine, file.Sweep, fsm.Nothing{})
	})
}
