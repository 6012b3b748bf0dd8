package escrow_test

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/store"
)

// model is escrow as the contract's text has it, with none of the domain's code. Its acts
// return the code of a refusal, or ok.
type model struct {
	money  map[string]ledger.Amount // of customers by name, and of the house
	trades []*trade                 // newest first
	queue  []*trade                 // in dispute, oldest first
}

type trade struct {
	id                    store.ID
	buyer, seller, opener string
	amount, bps           ledger.Amount
	status                escrow.Status
	proposed              ledger.Amount // for the seller
	agreed                []string
}

const ok, forbidden, wrongState = "ok", "forbidden", "invalid_state"

var customers, judges = []string{"ann", "bob", "cid"}, []string{"judge", "second"}

func (t *trade) party(who string) bool { return who == t.buyer || who == t.seller }

func (m *model) move(t *trade, to escrow.Status) string {
	t.status, t.agreed = to, nil
	if m.queue = slices.DeleteFunc(m.queue, func(other *trade) bool { return other == t }); to == "disputed" {
		m.queue = append(m.queue, t)
	}
	return ok
}

func (m *model) pay(t *trade, toSeller ledger.Amount, to escrow.Status) string {
	fee := toSeller * t.bps / 10_000
	m.money[t.buyer] += t.amount - toSeller
	m.money[t.seller] += toSeller - fee
	m.money["house"] += fee
	return m.move(t, to)
}

func (m *model) fund(t *trade, who string) string {
	switch {
	case who != t.buyer:
		return forbidden
	case t.status != "created":
		return wrongState
	case m.money[who] < t.amount:
		return "insufficient_balance"
	}
	m.money[who] -= t.amount
	return m.move(t, "funded")
}

func (m *model) release(t *trade, who string) string {
	switch {
	case who != t.buyer:
		return forbidden
	case t.status != "funded":
		return wrongState
	case t.seller == "":
		return m.pay(t, 0, "released")
	}
	return m.pay(t, t.amount, "released")
}

func (m *model) cancel(t *trade, who string) string {
	switch {
	case !t.party(who):
		return forbidden
	case t.status != "created":
		return wrongState
	}
	return m.move(t, "cancelled")
}

func (m *model) dispute(t *trade, who string) string {
	switch {
	case !t.party(who):
		return forbidden
	case t.status != "funded" || t.seller == "":
		return wrongState
	}
	t.opener = who
	return m.move(t, "disputed")
}

func (m *model) reject(t *trade, who string) string {
	switch {
	case t.status != "disputed":
		return wrongState
	case t.party(who) && who != t.opener:
		return forbidden
	case t.party(who) && t.agreed != nil:
		return wrongState
	}
	return m.move(t, "funded")
}

func (m *model) resolve(t *trade, who string, toSeller ledger.Amount) string {
	switch {
	case t.status != "funded" && t.status != "disputed":
		return wrongState
	case who == t.buyer && toSeller != t.amount, who == t.seller && toSeller != 0:
		return forbidden
	case t.seller == "" && toSeller != 0:
		return wrongState
	case t.party(who) || t.amount < 1_000_00:
	case t.agreed == nil || t.proposed != toSeller:
		t.proposed, t.agreed = toSeller, []string{who}
		return ok
	case t.agreed[0] == who:
		return "second_person_required"
	}
	return m.pay(t, toSeller, "resolved")
}
