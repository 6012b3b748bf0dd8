package payment

import (
	"crypto/sha256"
	"encoding/hex"
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Cancelled is the failure reason of a payout that the client application or an operator has cancelled.
const Cancelled = "cancelled"

// OfLedger reports whether the payout was ordered through the ledger API. Its Wallet is then a named account of the ledger,
// and it has no Owner.
func (p *Payment) OfLedger() bool { return p.Out.Hold != "" }

// Advanced is fired when a ledger's payout is created, or when its status or its BankState changes.
var Advanced = fsm.NewHook[Advance]("payment.advanced")

// Advance is the argument of Advanced: a payout as it has just been stored.
type Advance struct {
	Payout *Payment
	IsNew  bool
}

// PayoutID derives the id of a ledger's payout from its reference and the number of the ledger's MainAccount, whichever bank
// account pays it. A payout that a restore has lost therefore gets the same id when it is ordered again, and can be
// recognized in the file that sent it to the bank.
func PayoutID(r store.Reader, ledger, reference string) store.ID {
	main, _ := BindingOf(r, ledger)
	sum := sha256.Sum256([]byte("payout " + main.Account.Number + " " + reference))
	return store.ID("po_" + hex.EncodeToString(sum[:16]))
}

// LedgerPayout returns the payout with the given id, whichever ledger it belongs to. It does not find payouts of payment
// APIs.
func LedgerPayout(r store.Reader, id store.ID) (Payment, bool) {
	p, _ := payments.Get(r, id)
	if !p.OfLedger() {
		return Payment{}, false
	}
	return p, true
}

// PayoutsIn iterates over the payouts of a tenant in one state, or in all for "". Ascending is the oldest first.
func PayoutsIn(order store.Order, r store.Reader, tenant string, s Status, after store.Cursor) iter.Seq2[store.Cursor, Payment] {
	out := store.Text(tenant + " " + string(Out))
	if s == "" {
		return byCreated.ScanIn(!order, r, out, after)
	}
	return byStatus.ScanIn(!order, r, store.PairOf(out, store.Text(s)), after)
}

var ofAccount = store.AddIndex(payments, "ledger_account", func(p *Payment) (store.Pair[store.ID, store.Newest], bool) {
	return store.PairOf(p.Wallet, store.Newest(p.CreatedAt)), p.OfLedger()
}).Since(4)

// PayoutsOfAccount is like LedgerPayoutsIn for one account of a ledger. Until an upgraded cluster has built the index, it
// also yields the payouts of the ledger's other accounts, so the caller must compare the account.
func PayoutsOfAccount(order store.Order, r store.Reader, ledger string, account store.ID, after store.Cursor) iter.Seq2[store.Cursor, Payment] {
	if !ofAccount.Ready(r) {
		return LedgerPayoutsIn(order, r, ledger, "", after)
	}
	return ofAccount.ScanIn(!order, r, account, after)
}

// Enter stores a new payout of a ledger. The payout must be Requested or Approved, and the caller must have put its money on
// hold. The caller must also have given it the tenant that LostAt names, if there is one.
//
// If the bank already got the payout before a restore, it becomes Submitted at once, so that it is not sent again. The
// statement lines and ACH responses that were kept for it are then applied, and may settle or return it.
func Enter(ctx *fsm.Context, p Payment) (Payment, error) {
	p.Direction = Out
	p.Rail = Bank
	p.Method = ToAccount
	p.CreatedAt = ctx.Now
	lost, sent := lostOf(ctx, p.ID)
	if sent {
		p.Status = Submitted
		p.Out.ACH = lost.ACH
		p.Out.Batch = lost.Batch
	}
	if p.Status != Requested {
		p.ApprovedAt = ctx.Now
	}
	p.save(ctx)
	for _, r := range lost.Lines {
		l, _ := LineOf(ctx, p.Tenant, r.External)
		u, _ := FindUnmatched(ctx, p.Tenant, Bank, r.External)
		if u.Held(ctx, AsCredit) {
			continue
		}
		if _, err := l.book(ctx, &r); err != nil {
			return Payment{}, err
		}
		touchLine(ctx, l.Tenant, l.External)
	}
	if err := p.takeKeptAnswers(ctx, lost.Answers); err != nil {
		return Payment{}, err
	}
	return p, nil
}

// IsLost reports whether a payout with these digits in its id was sent to the bank and then lost by a restore.
func IsLost(r store.Reader, digits string) bool {
	_, isLost := lostOf(r, store.ID("po_"+digits))
	return isLost
}

// LostTerms returns the Terms with which a payout was sent to the bank before a restore lost it, or zero if they are
// unknown.
func LostTerms(r store.Reader, id store.ID) Terms {
	lost, _ := lostOf(r, id)
	return lost.Terms
}

// maxLostLines is how many lines are kept for a lost payout: its debit, perhaps a return, and charges that name it.
// A further line is matched when its statement is imported again.
const maxLostLines = 100

// matchLost returns the result for a ledger's line that names no stored payout. If the line names a payout that a restore
// has lost, it is kept so that Enter can book it.
func matchLost(ctx *fsm.Context, tenant string, r *Receipt) Credit {
	lost, found := lostOf(ctx, store.ID("po_"+r.Payout))
	if !found {
		return Credit{Reason: NoMatch}
	}
	if !lost.isOf(tenant) {
		return Credit{Payment: lost.ID, Reason: OtherBank}
	}
	isKept := slices.ContainsFunc(lost.Lines, func(kept Receipt) bool { return kept.External == r.External })
	if !isKept && len(lost.Lines) < maxLostLines && !legacyKeepsNoMoreLines(ctx, &lost) {
		lost.Lines = append(slices.Clip(lost.Lines), *r)
		lostPayouts.Put(ctx, lost)
	}
	return Credit{Reason: PayoutLost}
}

// accountWaits reports whether the account of a ledger's payout is frozen or stopped.
func (p *Payment) accountWaits(r store.Reader) bool {
	a, _ := ledger.Get(r, p.Wallet)
	return a.Flags&(ledger.Freezes|ledger.Stopped) != 0
}

// Approve lets a Requested payout of a ledger go into the next batch. The caller must have checked the actor's permission.
func (p *Payment) Approve(ctx *fsm.Context) {
	p.Status = Approved
	p.ApprovedAt = ctx.Now
	p.save(ctx)
}

// Cancel frees the money of a payout that is Undispatched, unless the bank may have paid it in a refused file.
func (p *Payment) Cancel(ctx *fsm.Context) error {
	if err := p.checkRefund(ctx, ErrPayoutState.With(fsm.Text("currentStatus", p.LedgerStatus()))); err != nil {
		return err
	}
	return p.release(ctx, Cancelled, "")
}

// EndBy settles a ledger's payout with an unmatched debit, or returns it with an unmatched credit. The caller has already
// posted the money in the given transaction.
func (p *Payment) EndBy(ctx *fsm.Context, u *Unmatched, transaction string) {
	wasRequeued := p.isRequeued()
	if p.taken(ctx, u.External) {
		u = &Unmatched{Debit: u.Debit} // A file of outcomes has used the line's id.
	}
	if u.Debit {
		p.Status = Settled
		p.External = u.External
		p.Transaction = transaction
		p.Out.SettledBy = ByLine
		p.EndedAt = ctx.Now
	} else {
		p.Status = Returned
		p.Reason = ReturnedByBank
		p.Out.ReturnedBy = u.External
		p.Out.ReturnTransaction = transaction
		p.Out.ReturnedAt = ctx.Now
	}
	p.save(ctx)
	if wasRequeued {
		p.disputeByLine(ctx)
	}
}

// PayoutRule returns the guard's rule for a staff action on a payout of the named ledger. It rejects with ErrNoPayout if the
// ledger has no such payout, and with ErrPayoutState if fits returns false.
func PayoutRule(r store.Reader, name string, id store.ID, fits func(*Payment) bool) (fsm.Rule, error) {
	rule := fsm.Rule{Subject: string(id)}
	p, found := LedgerPayout(r, id)
	switch {
	case !found || p.Ledger() != name:
		return rule, ErrNoPayout.With(fsm.Text("field", "id"))
	case !fits(&p):
		return rule, ErrPayoutState.With(fsm.Text("currentStatus", p.LedgerStatus()))
	}
	return rule, nil
}

// LedgerStatus returns the status of the payment, except that a payout which failed because it was cancelled
// has the status "cancelled".
func (p *Payment) LedgerStatus() string {
	if p.Status == Failed && p.Reason == Cancelled {
		return Cancelled
	}
	return string(p.Status)
}
