package clearing

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// The events of a payment; StepOf reads them. A hold that expires is told as reversed.
const (
	AuthorisedEvent = "clearing.authorised"
	DeclinedEvent   = "clearing.declined"
	PostedEvent     = "clearing.posted"
	ReversedEvent   = "clearing.reversed"
	RefundedEvent   = "clearing.refunded"
)

// Step is the money of one event: what was held, declined, posted or given back.
type Step struct {
	Money           account.Money // the merchant's
	Billed, Charges ledger.Amount
}

func whole(t *account.Transaction) Step {
	return Step{Money: account.Money{Amount: t.Card.Asked.Original, Currency: t.Card.Original.Currency}, Billed: t.Card.Asked.Billed}
}

// publish tells a step. Most are of the whole payment and cost nothing: those name only the record.
func (p *payment) publish(ctx *fsm.Context, kind string, s Step) {
	if !p.listed() {
		return
	}
	facts := []fsm.Detail{fsm.Number("record", int64(p.Number))}
	if s != whole(&p.Transaction) {
		facts = append(facts, fsm.Number("amount", int64(s.Money.Amount)), fsm.Text("currency", s.Money.Currency),
			fsm.Number("billed", int64(s.Billed)), fsm.Number("charges", int64(s.Charges)))
	}
	outbox.Publish(ctx, outbox.Event{Kind: kind, Tenant: p.Tenant, Users: []store.ID{p.card.User}, Facts: facts})
}

// StepOf returns the record that an event of a payment is about, and its money.
func StepOf(r store.Reader, e *outbox.Event) (account.Transaction, Step) {
	fact := func(name string) ledger.Amount {
		n, _ := e.Number(name)
		return ledger.Amount(n)
	}
	t, _ := account.TransactionOf(r, e.Tenant, uint64(fact("record")))
	if currency := e.Text("currency"); currency != "" {
		return t, Step{account.Money{Amount: fact("amount"), Currency: currency}, fact("billed"), fact("charges")}
	}
	return t, whole(&t)
}
