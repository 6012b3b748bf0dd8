package hotwallet

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "hotwallet",
		Tables: fsm.Tables{
			Bound:   []store.Shape{customers, wallets, transactions, sums},
			Unbound: []store.Shape{fingerprints, slots, checkpoints},
		},
		Commands: []fsm.Handler{
			fsm.Handle(Pin, pin), fsm.Handle(Observe, observe), fsm.Handle(Rewind, rewind),
			fsm.Handle(Note, note), fsm.Handle(Sign, sign), fsm.Handle(Expire, expire),
		},
		Listens: []fsm.Listener{identity.Suspended.Listen(askerSuspended), screening.Changed.Listen(screened)},
		Invariants: []fsm.Invariant{
			{Name: "sums of tokens are those of their transactions", Check: sumsAddUp},
			{Name: "the ledger has the tokens that have settled", Check: settledIsPosted},
			{Name: "a payout has one nonce that can pay it, and is held until that is final", Check: paidOnce},
		},
	}
}

func sumsAddUp(v *store.View) error {
	added := map[store.Text]custody.Native{}
	for _, t := range transactions.Scan(v, store.All{}, nil) {
		for _, s := range t.shares() {
			added[s.Name] = added[s.Name].Plus(s.Amount)
		}
	}
	for _, s := range sums.Scan(v, store.All{}, nil) {
		if added[s.Name] != s.Amount {
			return fmt.Errorf("a sum is %s, its transactions have %s", s.Amount, added[s.Name])
		}
		delete(added, s.Name)
	}
	if len(added) > 0 {
		return fmt.Errorf("%d sums are missing", len(added))
	}
	return nil
}

func settledIsPosted(v *store.View) error {
	net := map[store.ID]ledger.Amount{}
	for _, t := range transactions.Scan(v, store.All{}, nil) {
		c, _ := customers.Get(v, store.Text(t.Customer))
		p, _ := c.postingOf(t)
		if t.Posted != 0 && (t.Posted != p.Amount || t.State != custody.Settled) {
			return fmt.Errorf("%s is %s and worth %d, but %d is posted", t.ID, t.State, p.Amount, t.Posted)
		}
		if screening.IsBlocked(v, t.ID) {
			net[p.Debit] -= p.Amount
		}
		net[p.Debit] -= t.Posted
		net[p.Credit] += t.Posted
	}
	for c := range Customers(v) {
		for _, part := range []string{hotPart, depositPart} {
			id := c.account(ledger.Settlement, part)
			if a, _ := ledger.Get(v, id); a.Balance() != net[id] {
				return fmt.Errorf("%s has %d, transactions have posted %d", id, a.Balance(), net[id])
			}
		}
	}
	return nil
}

func paidOnce(v *store.View) error {
	live := map[store.ID]Slot{}
	for _, s := range slots.Scan(v, store.All{}, nil) {
		if w, _ := WalletAt(v, s.Customer, s.Sender); s.Nonce >= w.Nonce {
			return fmt.Errorf("nonce %d of %s is signed and would be given again", s.Nonce, s.Sender)
		}
		if s.Coins != "" || s.Stopgap() || s.Final && s.Outcome != paid {
			continue
		}
		if _, twice := live[s.Transaction]; twice {
			return fmt.Errorf("two nonces can pay %s", s.Transaction)
		}
		live[s.Transaction] = Slot{Outcome: s.Outcome, Final: s.Final}
	}
	for _, t := range transactions.Scan(v, store.All{}, nil) {
		if c, _ := customers.Get(v, store.Text(t.Customer)); c.BuiltIn || !t.ours() {
			continue
		}
		s, signed := live[t.ID]
		if t.State.InFlight() != (signed && !s.Final) || (t.State == custody.Settled) != s.Final || t.Moved != (s.Outcome == paid) {
			return fmt.Errorf("%s is %s, which its nonce does not bear out", t.ID, t.State)
		}
	}
	return nil
}
