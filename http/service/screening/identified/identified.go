// Package identified copies the KYC of a VirtuOZ customer, and their counterparties, into a report to an authority. The copy is
// encrypted under the appliance's key, so that it stays as it was filed when the customer changes it or is erased.
package identified

import (
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/http/api/personal"
	"coffer/store"
)

// Subject is whom a report is about. What is not known is empty.
type Subject struct {
	User        store.ID `json:"user_id"`
	Email       string   `json:"email"`
	DisplayName string   `json:"display_name"`
	KYC         *KYC     `json:"kyc" doc:"null if the customer has handed nothing in"`
}

// KYC is a customer's latest submission.
type KYC struct {
	Status   string `json:"status"`
	FullName string `json:"full_name"`
	Address  string `json:"address"`
	details
}

// details is the form in which VirtuOZ stores the rest of a submission.
type details struct {
	BirthDate string   `json:"birth_date"`
	Country   string   `json:"country"`
	Document  Document `json:"document"`
}

// Document is the identity document of a submission.
type Document struct {
	Type      string `json:"type"`
	Number    string `json:"number"`
	Country   string `json:"country"`
	ExpiresOn string `json:"expires_on"`
}

// subjectOf returns a customer as they stand, also if their account is closed and their data retained. It is nil for anybody
// who is no customer of VirtuOZ.
func subjectOf(v *store.View, keys *personal.Keys, user store.ID, now store.Time) *Subject {
	u, found := identity.Get(v, identity.VirtuOZ, user)
	if !found {
		return nil
	}
	people := keys.In(v)
	people.Auditor = true
	s := &Subject{User: user, Email: people.Text(u.Address), DisplayName: people.Text(u.Name)}
	k := kyc.Of(v, identity.VirtuOZ, user)
	if k.ID != "" {
		s.KYC = &KYC{
			Status:   kyc.SummaryOf(v, identity.VirtuOZ, user, now).Status.Word(),
			FullName: people.Text(k.FullName),
			Address:  people.Text(k.Address),
			details:  personal.Value[details](people, k.Details),
		}
	}
	return s
}
