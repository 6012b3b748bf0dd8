package custody

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/screening"
	"coffer/store"
)

// Rejections of the domain.
var (
	ErrNotFound    = fsm.Reject(fsm.NotFound, "withdrawal_not_found")
	ErrAsset       = fsm.Reject(fsm.Invalid, "asset_not_on_network")
	ErrAddress     = fsm.Reject(fsm.Invalid, "address_invalid")
	ErrAmount      = fsm.Reject(fsm.Invalid, "chain_amount_invalid")
	ErrBeneficiary = fsm.Reject(fsm.Invalid, "beneficiary_required")
	ErrDigest      = fsm.Reject(fsm.Conflict, "digest_mismatch")
	ErrOtherFacts  = fsm.Reject(fsm.Conflict, "chain_facts_differ")
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "custody",
		Tables: fsm.Tables{
			Bound:   []store.Shape{addresses, deposits, withdrawals},
			Unbound: []store.Shape{watches, attempts},
		},
		Commands: []fsm.Handler{
			fsm.Handle(Allocate, allocate), fsm.Handle(Request, request), fsm.Handle(Sign, sign), fsm.Handle(RollBack, rollBack),
			fsm.Handle(Ingest, ingest), fsm.Handle(AttendDue, attendDue),
		},
		Listens: []fsm.Listener{screening.Changed.Listen(screened)},
		Invariants: []fsm.Invariant{
			{Name: "no address lies ahead of its counter", Check: addressesCounted},
			{Name: "deposits are booked as their chains say", Check: depositsBooked},
			{Name: "withdrawals agree with their events and their money", Check: withdrawalsBooked},
		},
	}
}

func addressesCounted(v *store.View) error {
	for _, a := range addresses.Scan(v, store.All{}, nil) {
		w := WatchOf(v, a.Network)
		if next := w.counter(a.Branch); next != nil && a.Index >= *next {
			return fmt.Errorf("%s has the address %d, and counts on at %d", a.Network, a.Index, *next)
		}
	}
	return nil
}

var depositsAs = map[DepositStatus]funds.Status{Incoming: funds.Pending, Credited: funds.Posted, Gone: funds.Declined}

func depositsBooked(v *store.View) error {
	for _, d := range deposits.Scan(v, store.All{}, nil) {
		if d.Amount == 0 || d.SeenAt == 0 {
			continue
		}
		t, _ := funds.Get(v, d.Transaction)
		takenBack := t.Status == funds.Reversed && d.Status() != Incoming
		if t.Amount != d.Amount || t.Status != depositsAs[d.Status()] && !takenBack {
			return fmt.Errorf("a deposit of %d is %s, its transaction %s of %d is %s", d.Amount, d.Status(), t.ID, t.Amount, t.Status)
		}
	}
	return nil
}

var withdrawalsAs = map[State]funds.Status{
	Requested: funds.Pending, Submitted: funds.Pending, Mined: funds.Pending, Settled: funds.Posted, Failed: funds.Declined,
}

func withdrawalsBooked(v *store.View) error {
	for _, w := range withdrawals.Scan(v, store.All{}, nil) {
		if differences := w.Replay(v).Differences; len(differences) > 0 {
			return fmt.Errorf("withdrawal %s: %+v", w.ID, differences)
		}
	}
	return nil
}

// Replay compares a withdrawal and its transaction with its events, and with the chain entry that they name.
func (w *Withdrawal) Replay(r store.Reader) *history.Replay {
	p := history.TrailOf(r, w.ID).Replay(r)
	e, _ := p.Latest(history.WithdrawalUpdated)
	t, _ := funds.Get(r, w.Transaction)
	debit := ledger.Amount(e.Amount) + w.Fee
	if legs := funds.LegsAt(r, e.Height); len(legs) > 0 {
		debit = -legs[0].Net
	}
	p.Compare("status", e.Status, string(w.Status))
	p.Compare("asset", e.Currency, w.Terms.Asset)
	p.Compare("amount", asset.Format(ledger.Amount(e.Amount), e.Currency), asset.Format(w.Terms.Amount, w.Terms.Asset))
	p.Compare("transaction.status", string(withdrawalsAs[Status(e.Status).State()]), string(t.Status))
	p.Compare("transaction.amount", asset.Format(debit, e.Currency), asset.Format(t.Amount, t.Currency))
	return p
}
