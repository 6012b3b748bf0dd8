package book

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// ErrHoldOfPayout refuses to end or change the hold of a payout. Its detail "payoutId" names the payout.
var ErrHoldOfPayout = fsm.Reject(fsm.Conflict, "hold_of_payout")

// onPaymentConcluded moves the money of a ledger's payout that has ended. A rejection must change nothing, because the
// import of the bank's file continues after it.
func onPaymentConcluded(ctx *fsm.Context, p *payment.Payment) error {
	if !p.OfLedger() {
		return nil
	}
	b, _ := banks.Get(ctx, store.Text(p.Tenant))
	bound, _ := b.In(p.Currency)
	switch p.Status {
	case payment.Settled:
		return settlePayout(ctx, p, bound.ID)
	case payment.Returned:
		return returnPayout(ctx, p, bound.ID)
	default:
		if err := releaseAndRecord(ctx, p.Out.Hold); err != nil {
			return err
		}
		return releaseFee(ctx, p)
	}
}

func releaseAndRecord(ctx *fsm.Context, hold store.ID) error {
	released, err := ledger.Release(ctx, hold)
	if err == nil {
		recordHold(ctx, HoldReleased, released)
	}
	return err
}

// settlePayout captures the holds of the payout and of its fee.
func settlePayout(ctx *fsm.Context, p *payment.Payment, bound store.ID) error {
	posting := ledger.Posting{Debit: p.Wallet, Credit: bound, Amount: p.Amount}
	done, err := pastStops(ctx, posting, func() (Booked, error) {
		return postBankMovement(ctx, lineOrToday(ctx, p, p.External), posting, ledger.Text(holdMember, string(p.Out.Hold)), p.Member())
	})
	if err != nil {
		return err
	}
	hold, err := takeHold(ctx, p)
	if err != nil {
		return err
	}
	p.Transaction = done.ID
	recordCapture(ctx, hold, done.ID)
	noteInCases(ctx, p.Ledger(), posting, done.ID)
	return bookFee(ctx, p, done.Day)
}

// pastStops calls post while screening does not stop the two accounts of a posting. Only the postings of a payout that the
// bank has already paid or returned may do so, and the caller must then call noteInCases.
func pastStops(ctx *fsm.Context, posting ledger.Posting, post func() (Booked, error)) (Booked, error) {
	ledger.SetStopped(ctx, posting.Debit, false)
	ledger.SetStopped(ctx, posting.Credit, false)
	defer updateStopped(ctx, []store.ID{posting.Debit, posting.Credit})
	return post()
}

// noteInCases notes a transaction in the screening cases of the parties of both accounts of its posting.
func noteInCases(ctx *fsm.Context, name string, posting ledger.Posting, transaction string) {
	for _, party := range append(PartiesOf(ctx, posting.Debit), PartiesOf(ctx, posting.Credit)...) {
		screening.Note(ctx, name, party, ledger.HeightOf(transaction))
	}
}

func returnPayout(ctx *fsm.Context, p *payment.Payment, bound store.ID) error {
	if checkFeeCanReturn(ctx, p) != nil {
		return payment.ErrWalletClosed
	}
	done, err := postBankMovement(ctx, lineOrToday(ctx, p, p.Out.ReturnedBy), ledger.Posting{Debit: bound, Credit: p.Wallet, Amount: p.Amount}, p.Member())
	if ledger.ErrClosed.Is(err) {
		return payment.ErrWalletClosed
	}
	p.Out.ReturnTransaction = done.ID
	if err != nil {
		return err
	}
	return returnFee(ctx, p, p.Wallet, done.Day)
}

// lineOrToday returns the statement line with the bank's id external. If that id came from a file of payout outcomes,
// the result has no date, so its transaction is dated today.
func lineOrToday(r store.Reader, p *payment.Payment, external string) *payment.Line {
	l, _ := payment.LineOf(r, p.Tenant, external)
	l.Tenant = p.Tenant
	return &l
}

func takeHold(ctx *fsm.Context, p *payment.Payment) (ledger.Hold, error) {
	hold, _ := ledger.HoldOf(ctx, p.Out.Hold)
	return ledger.Take(ctx, hold, hold.Amount, true)
}

// isBankTransaction reports whether an entry is matched to a statement line, or belongs to a payout
// whose line is still to come.
func isBankTransaction(r store.Reader, f *ledger.Fact) bool {
	_, hasLine := LineOfEntry(r, f.Entry.Index+1)
	return hasLine || payoutNamedIn(f) != ""
}

func checkPayoutHolds(v *store.View) error {
	wanted := map[payment.Status]ledger.HoldStatus{
		payment.Requested: ledger.Held, payment.Approved: ledger.Held, payment.Submitted: ledger.Held,
		payment.Settled: ledger.Captured, payment.Returned: ledger.Captured, payment.Failed: ledger.Released,
	}
	for _, name := range payment.BoundTenants(v) {
		for _, p := range payment.All(v, name, payment.Out, nil) {
			hold, _ := ledger.HoldOf(v, p.Out.Hold)
			follows := hold.Status == wanted[p.Status] && hold.Amount == p.Amount && hold.Account == p.Wallet
			if p.OfLedger() && !follows {
				return fmt.Errorf("payout %s of %d is %s, and its hold of %d is %s", p.ID, p.Amount, p.Status, hold.Amount, hold.Status)
			}
			if err := checkPayoutFee(v, &p, wanted[p.Status]); err != nil {
				return err
			}
		}
	}
	return nil
}
