// Package staff is what the operators of Qash see and do in the console.
package staff

import (
	"net/http"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/http/console/tasks"
	"coffer/http/qash/wire"
	"coffer/store"
)

// Queues are what waits for the operators of Qash.
func Queues() []console.Queue {
	own := []console.Queue{inquiryQueue(), entryQueue(), tasks.EmployeeQueue(identity.Qash, identity.QashOperator), payoutQueue()}
	return slices.Concat(own, bank.LineQueues(identity.Qash, offerForLine), bank.UnclaimedQueues(identity.Qash, offerForUnclaimed))
}

// offerForUnclaimed is for a partner's own USDC, which has come by an entry and leaves by one.
func offerForUnclaimed(v *console.Visit, m *unclaimed.Money, c *console.Card) {
	if m.Exit != unclaimed.ToChain {
		return
	}
	if withdrawalWaits(v, m) {
		c.Note = "A withdrawal of this money is pending approval. Do not send the money again."
		return
	}
	sum := console.Sum(m.Free, m.Currency)
	c.Note = "Coffer cannot send USDC, because it holds no keys for it. Send the USDC to the partner yourself, then book the withdrawal here."
	c.Acts = []console.Ask{{
		Open: "Book as withdrawn…", Question: console.Text("Has the partner received <b>%v</b>? A second operator must approve the entry.", sum),
		Fields: []console.Field{{Name: "bankReference", Label: "Id of the transfer"}}, Button: "Book " + sum,
		Request: asOperator(http.MethodPost, "/entries", map[string]any{"type": "WITHDRAWN", "partnerId": m.Tenant, "amount": m.Free, "asset": m.Currency}),
		Done:    console.Text("<b>Requested approval to book %v.</b>", sum), Refused: "Not booked",
	}}
}

// withdrawalWaits reports whether an operator has asked to book a withdrawal of the money.
func withdrawalWaits(v *console.Visit, m *unclaimed.Money) bool {
	for _, w := range console.Wishes(identity.Qash)(v) {
		entry := approval.InputOf(w.Act, payment.BookByHand)
		if entry.Kind == payment.Withdrawn && string(entry.Partner) == m.Tenant && entry.Currency == m.Currency {
			return true
		}
	}
	return false
}

var deciders = []string{identity.QashOperator}

var desk = console.Desk{Role: identity.QashOperator, Scheme: wire.Operator.Schemes()[0], Platform: identity.Qash}

func asOperator(method, path string, body map[string]any) console.Request {
	return desk.Request(method, "/api/v1/admin/qash"+path, body)
}

func nameOfPartner(v *console.Visit, tenant string) string {
	partner, _ := identity.Partner(v.View, identity.Qash, store.ID(tenant))
	return partner.Name
}
