// Package travelrule reads whom a Travel Rule record names, for screening and for reports. VirtuOZ's API writes the records.
package travelrule

import (
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/http/api/personal"
	"coffer/http/service/travelrule/ivms101"
	"coffer/store"
)

// Record is a transfer with its parties in the clear.
type Record struct {
	compliance.Transfer

	Ours, Theirs Side
	Provider     Provider
}

// Side is an originator or a beneficiary as it is stored.
type Side struct {
	Name       string `json:"name"`
	FamilyName string `json:"family_name"`
	GivenName  string `json:"given_name"`
	Account    string `json:"account"`
	Address    string `json:"address"`
	Town       string `json:"town"`
	Country    string `json:"country"`
	// Imported is all that an IVMS101 message has said of the side.
	Imported ivms101.Party `json:"imported"`
	// Stated is the name that such a message has given our own customer.
	Stated string `json:"stated"`
	// StatedPersons are all whom it has named on our own side.
	StatedPersons []ivms101.Person `json:"stated_persons"`
	// Intermediaries are the providers on the path of the latest message that has named this side.
	Intermediaries []ivms101.Person `json:"intermediaries"`
}

// Provider is the institution of the other side as it is stored.
type Provider struct {
	Name     string          `json:"name"`
	Imported *ivms101.Person `json:"imported"`
}

// Read returns the record of an id, and decrypts with open. It is zero if there is none.
func Read(r store.Reader, open func(stored string) string, id store.ID) Record {
	t, _ := compliance.GetTransfer(r, id)
	record := Record{
		Transfer: t,
		Ours:     personal.Parse[Side](open(t.Particulars.Beneficiary)),
		Theirs:   personal.Parse[Side](open(t.Particulars.Originator)),
		Provider: personal.Parse[Provider](open(t.Particulars.VASP)),
	}
	if record.isOutgoing() {
		record.Ours, record.Theirs = record.Theirs, record.Ours
	}
	return record
}

// Role says whether the other side is the payee or the payer.
func (r *Record) Role() string {
	if r.isOutgoing() {
		return "payee"
	}
	return "payer"
}

func (r *Record) isOutgoing() bool { return r.Facts.Direction == "outgoing" }
