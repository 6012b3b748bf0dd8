// Package funds keeps the money of VirtuOZ's customers: a wallet for each currency, and a
// transaction for each movement, which staff approve, flag and reconcile. Package wallet moves
// the money, package payment carries it to and from banks.
package funds

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/screening"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "funds",
		Tables: fsm.Tables{
			Bound:   []store.Shape{positions, payIns, transactions},
			Unbound: []store.Shape{lines},
		},
		Commands: []fsm.Handler{
			fsm.Handle(RequestPayout, requestPayout), fsm.Handle(Enter, enter), fsm.Handle(EnterOwn, enterOwn),
			fsm.Handle(Flag, flag), fsm.Handle(Resolve, resolve), fsm.Handle(Reconcile, reconcile),
		},
		Listens: []fsm.Listener{
			member.Registered.Listen(registered), member.Leaving.Listen(leaving), member.Left.Listen(left),
			payment.Arriving.Listen(arriving), payment.Concluded.Listen(concluded), kyc.Stepped.Listen(identityJudged),
			payment.Updated.Listen(payoutUpdated), payment.ReferenceEntered.Listen(referenceEntered),
			payment.Missed.Listen(missed), payment.DebitTaken.Listen(debitTaken), screening.Changed.Listen(screened),
		},
		Invariants: []fsm.Invariant{
			{Name: "escrow holds what buyers have in it", Check: escrowAddsUp},
			{Name: "transactions agree with holds, suspense and rails", Check: transactionsAgree},
		},
	}
}

func escrowAddsUp(v *store.View) error {
	sums := map[string]ledger.Amount{}
	for _, p := range positions.Scan(v, store.All{}, nil) {
		sums[p.Currency] += p.InEscrow
	}
	for s := range ledger.Supplies(v, identity.VirtuOZ) {
		if has := available(v, house(ledger.Escrow, s.Currency, "")); has != sums[s.Currency] {
			return fmt.Errorf("escrow holds %d %s, buyers have %d in it", has, s.Currency, sums[s.Currency])
		}
	}
	return nil
}

// carriedAs is how a transaction stands, by the state of its payment.
var carriedAs = map[payment.Status]Status{
	payment.Approved: Pending, payment.Submitted: Pending, payment.Settled: Posted, payment.Credited: Posted,
	payment.Failed: Declined, payment.Returned: Reversed, payment.Reversed: Reversed,
}

func transactionsAgree(v *store.View) error {
	for _, t := range transactions.Scan(v, store.All{}, nil) {
		want := t.Review.Held
		if t.Status == Pending && t.Type != ManualCredit && !t.Type.isOwn() && t.Type != CryptoDeposit && !screening.IsBlocked(v, t.Reference.ID) {
			want += t.Amount
		}
		switch p := t.carrier(v); {
		case t.held(v) != want:
			return fmt.Errorf("transaction %s holds %d instead of %d", t.ID, t.held(v), want)
		case t.InSuspense(v) > 0 && !isFlagged(&t):
			return fmt.Errorf("transaction %s has money in suspense, and no flag", t.ID)
		case t.Record != 0 && (carriedAs[p.Status] != t.Status || p.Amount != t.Amount):
			return fmt.Errorf("transaction %s of %d is %s, its payment of %d is %s", t.ID, t.Amount, t.Status, p.Amount, p.Status)
		}
	}
	return nil
}

// held is what the ledger has reserved for a transaction and its review.
func (t *Transaction) held(r store.Reader) ledger.Amount {
	sum, _ := ledger.HoldOf(r, t.ID)
	for _, leg := range t.credited() {
		h, _ := ledger.HoldOf(r, t.holdOn(leg))
		sum.Amount += h.Amount
	}
	return sum.Amount
}
