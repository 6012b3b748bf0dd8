package bank

import (
	"fmt"

	"coffer/fsm/fsmtest"
	"coffer/fsm/product/vaultspay/issuing"
)

// PIN is the hash of the PIN that physical cards get.
const PIN = "hash of the pin"

// PANs draws a card number.
func (b *Bank) PANs() []issuing.PAN {
	return []issuing.PAN{{Hash: fmt.Sprint("pan ", len(b.History())), Sealed: "sealed", LastFour: "5675"}}
}

// CardOrder is that of a card of the first tier, which wants an account in AED.
func (b *Bank) CardOrder(holder, account uint64, kind issuing.Type) issuing.Order {
	return issuing.Order{Tier: 1, Holder: holder, Account: account, Type: kind, Name: "sealed", PANs: b.PANs()}
}

// IssueCard has the acting app issue such a card, and returns it active.
func (b *Bank) IssueCard(holder, account uint64, kind issuing.Type) issuing.Card {
	b.Helper()
	c := fsmtest.Must(b.Machine, issuing.IssueCard, b.CardOrder(holder, account, kind))
	if kind == issuing.Virtual {
		return c
	}
	return fsmtest.Must(b.Machine, issuing.ActivateCard, b.Ship(c))
}

// Ship sets the PIN of a physical card, has it made and delivered, and returns what activates it.
func (b *Bank) Ship(c issuing.Card) issuing.Activation {
	b.Helper()
	it := issuing.Subject{Card: c.Number}
	fsmtest.Must(b.Machine, issuing.SetPIN, issuing.NewPIN{Subject: it, PIN: issuing.PIN{Hash: PIN, Sealed: "sealed"}})
	if c.Status == issuing.Ordered {
		fsmtest.Must(b.Machine, issuing.ProduceCard, it)
	}
	fsmtest.Must(b.Machine, issuing.TrackManufacturing, issuing.Step{Subject: it, Stage: issuing.Manufactured})
	fsmtest.Must(b.Machine, issuing.TrackDelivery, issuing.Step{Subject: it, Stage: issuing.Delivered})
	return issuing.Activation{Subject: it, Read: issuing.Presented{PAN: c.PAN.Hash, Expiry: c.Expiry}}
}

// ReportCard files a report and reviews it.
func (b *Bank) ReportCard(c issuing.Card, incident issuing.Incident) issuing.Subject {
	b.Helper()
	it := issuing.Subject{Card: c.Number}
	fsmtest.Must(b.Machine, issuing.FileReport, issuing.Filing{Subject: it, Incident: incident, Reason: "sealed"})
	fsmtest.Must(b.Machine, issuing.ReviewReport, it)
	return it
}
