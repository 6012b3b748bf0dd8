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
	hold, _ := ledger.HoldOf(ctx, p.Out.Hold)
	switch p.Status {
	case payment.Settled:
		return settlePayout(ctx, p, hold.Credit)
	case payment.Returned:
		return returnPayout(ctx, p, hold.Credit)
	default:
		released, err := ledger.Release(ctx, hold.ID)
		if err == nil {
			recordHold(ctx, HoldReleased, released)
		}
		return err
	}
}

// settlePayout captures the payout's hold. The bank has already paid, so this is the only posting that overrides a stop
// by screening. The posting is noted in the screening cases of the parties of both accounts.
func settlePayout(ctx *fsm.Context, p *payment.Payment, bound store.ID) error {
	ledger.SetStopped(ctx, p.Wallet, false)
	ledger.SetStopped(ctx, bound, false)
	posting := ledger.Posting{Debit: p.Wallet, Credit: bound, Amount: p.Amount}
	done, err := postBankMovement(ctx, lineOrToday(ctx, p, p.External), posting, ledger.Text(holdMember, string(p.Out.Hold)), p.Member())
	updateStopped(ctx, []store.ID{p.Wallet, bound})
	if err != nil {
		return err
	}
	hold, err := takeHold(ctx, p)
	if err != nil {
		return err
	}
	p.Transaction = done.ID
	recordCapture(ctx, hold, done.ID)
	for _, party := range append(PartiesOf(ctx, p.Wallet), PartiesOf(ctx, bound)...) {
		screening.Note(ctx, p.Tenant, party, ledger.HeightOf(done.ID))
	}
	return nil
}

func returnPayout(ctx *fsm.Context, p *payment.Payment, bound store.ID) error {
	done, err := postBankMovement(ctx, lineOrToday(ctx, p, p.Out.ReturnedBy), ledger.Posting{Debit: bound, Credit: p.Wallet, Amount: p.Amount}, p.Member())
	if ledger.ErrClosed.Is(err) {
		return payment.ErrWalletClosed
	}
	p.Out.ReturnTransaction = done.ID
	return err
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
	return hasLine || payment.NamedIn(f) != ""
}

func checkPayoutHolds(v *store.View) error {
	wanted := map[payment.Status]ledger.HoldStatus{
		payment.Requested: ledger.Held, payment.Approved: ledger.Held, payment.Submitted: ledger.Held,
		payment.Settled: ledger.Captured, payment.Returned: ledger.Captured, payment.Failed: ledger.Released,
	}
	for _, name := range payment.BoundLedgers(v) {
		for _, p := range payment.All(v, name, payment.Out, nil) {
			hold, _ := ledger.HoldOf(v, p.Out.Hold)
			follows := hold.Status == wanted[p.Status] && hold.Amount == p.Amount && hold.Account == p.Wallet
			if p.OfLedger() && !follows {
				return fmt.Errorf("payout %s of %d is %s, and its hold of %d is %s", p.ID, p.Amount, p.Status, hold.Amount, hold.Status)
			}
		}
	}
	return nil
}
