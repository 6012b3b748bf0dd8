package payment

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"iter"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// ReturnFailed is the reason why a credit is unmatched again after its return has failed to reach the payer.
const ReturnFailed = "return_failed"

// ReturnSent is the reason why a credit stays unmatched if its return was sent to the bank before a restore that lost the
// record.
const ReturnSent = "return_sent"

// ReturnsLine reports whether a payout sends a line of a statement back to its payer. It has neither
// owner nor wallet, and goes to the bank like any other. Payouts and PayoutsLike leave it out.
func (p *Payment) ReturnsLine() bool { return p.Out.Line != "" }

// ReturnsOf returns the name under which SumOf counts the payouts that return a tenant's credits to their payers.
func ReturnsOf(tenant string) string { return tenant + " returns" }

var openReturns = store.AddIndex(payments, "open_returns", func(p *Payment) (all, bool) {
	return store.PairOf(store.Text(p.Tenant), store.Newest(p.CreatedAt)), p.ReturnsLine() && p.open()
}).Since(2)

// OpenReturns iterates over the returns of lines that the bank has not settled yet, newest first.
func OpenReturns(r store.Reader, tenant string) iter.Seq2[store.Cursor, Payment] {
	if !openReturns.Ready(r) {
		return func(func(store.Cursor, Payment) bool) {}
	}
	return openReturns.Scan(r, store.Text(tenant), nil)
}

// returnID returns the id for the next payout that returns the line. The id is derived from what the bank has reported. So a
// return that a restore has lost gets the same id again, and can be recognized in the file that sent it to the bank.
func (u *Unmatched) returnID(r store.Reader) store.ID {
	name := fmt.Sprintln(u.Tenant, u.Amount, u.Currency, u.External)
	l, found := LineOf(r, u.Tenant, u.External)
	idHasNumber := found && strings.Contains(l.External, "~") // The line number after the "~" may differ after a restore.
	if idHasNumber && len(l.Mentions) > 0 {
		name = fmt.Sprintln(u.Tenant, u.Amount, u.Currency, l.stated(), l.Mentions[0].Text, l.Occurrence)
	}
	for sum := sha256.Sum256([]byte(name)); ; sum = sha256.Sum256(sum[:]) {
		if id := store.ID("po_" + hex.EncodeToString(sum[:16])); !payments.Has(r, id) {
			return id
		}
	}
}

// ReturnWasSent reports whether the return of an unmatched credit was sent to the bank and then lost by a restore. Such a
// line can only be dismissed or returned. Returning it records the lost payout again without sending it a second time.
func (u *Unmatched) ReturnWasSent(r store.Reader) bool {
	if u.Debit {
		return false
	}
	_, wasSent := lostOf(r, u.returnID(r))
	return wasSent
}

// MustGoBack reports whether a credit must not be booked because ReturnWasSent, which means that the payer already has the
// money back. Every way of booking a credit checks it.
func (u *Unmatched) MustGoBack(r store.Reader) bool {
	return u.Rail == Bank && !legacyBooksReturnedCredit(r) && len(fsm.Restores(r)) > 0 && u.ReturnWasSent(r)
}

func (l *Line) mustGoBack(r store.Reader) bool {
	u := l.unmatched()
	return u.MustGoBack(r)
}

// sendBack creates an approved payout that returns a credit to its payer, to whom the money is owed from now on. If the bank
// already got this payout before a restore, it is stored as Submitted, so that it is not sent again.
func (u *Unmatched) sendBack(ctx *fsm.Context, payer string) (Payment, error) {
	p := Payment{
		ID: u.returnID(ctx), Tenant: u.Tenant, Direction: Out, Rail: Bank, Status: Approved, Currency: u.Currency, Amount: u.Amount,
		Method: ToAccount, Destination: payer, DecidedBy: ctx.Approver, CreatedAt: ctx.Now, ApprovedAt: ctx.Now,
		Out: Outgoing{AskedBy: store.ID(ctx.Actor.ID), Line: u.External},
	}
	if lost, sent := lostOf(ctx, p.ID); sent {
		p.Out.ACH = lost.ACH
		p.Status = Submitted
		p.Out.Batch = lost.Batch
	}
	defer u.traceToPostingAfter(ctx, ledger.Size(ctx))
	transaction, err := p.postReturn(ctx, false)
	if err != nil {
		return Payment{}, err
	}
	p.Transaction = transaction
	p.save(ctx)
	return p, nil
}

// postReturn posts the amount of a return to ledger.Returning, or takes it out again if debit is set. For a bound ledger it
// posts nothing, because a returned credit never enters that ledger's books.
func (p *Payment) postReturn(ctx *fsm.Context, debit bool) (transaction string, err error) {
	if IsBound(ctx, p.Tenant) {
		return "", nil
	}
	e := bankEntry{kind: returnEntry, tenant: p.Tenant, currency: p.Currency, against: ledger.Returning, amount: p.Amount, debit: debit}
	posted, err := e.post(ctx, p.Member())
	return posted.Transaction(0), err
}

// settleReturn books that the payer has the money again.
func (p *Payment) settleReturn(ctx *fsm.Context) error {
	if _, err := p.postReturn(ctx, true); err != nil {
		return err
	}
	p.Status = Settled
	p.EndedAt = ctx.Now
	p.save(ctx)
	return nil
}

// failReturn ends a return that has not reached the payer. The credit becomes unmatched again, and its money is outside the
// books as it was before the return. Its Unmatched row gets a new id, so that no earlier approval request applies to it.
func (p *Payment) failReturn(ctx *fsm.Context, reason, external string) error {
	if p.taken(ctx, external) {
		return wallet.ErrRefConflict
	}
	status := Returned
	if p.Status != Settled {
		status = Failed
		if _, err := p.postReturn(ctx, true); err != nil {
			return err
		}
	}
	p.Status = status
	p.Reason = reason
	p.Out.ReturnedAt = ctx.Now
	p.Out.ReturnedBy = external
	p.save(ctx)
	id := externalOf(p.Tenant, Bank, p.Out.Line)
	u, _ := unmatched.Get(ctx, id)
	unmatched.Delete(ctx, id)
	line := Receipt{External: p.Out.Line, Reference: u.Reference, Amount: p.Amount, Currency: p.Currency}
	setAside(ctx, p.Tenant, Bank, &line, Credit{Payment: p.ID, Reason: ReturnFailed})
	addTakenBack(ctx, p.Tenant, p.Out.Line, u.TakenBack)
	touchLine(ctx, p.Tenant, p.Out.Line)
	return nil
}

func (u *Unmatched) endByReturn(ctx *fsm.Context, payer string) error {
	lost, _ := lostOf(ctx, u.returnID(ctx))
	p, err := u.sendBack(ctx, payer)
	u.Payment = p.ID
	u.EndedAt = ctx.Now
	u.Cleared = AsReturn
	unmatched.Put(ctx, *u)
	heldCredits.Delete(ctx, u.ID)
	if err != nil {
		return err
	}
	return p.takeKeptAnswers(ctx, lost.Answers)
}

// ErrRetired refuses a payout from a bank account that is retired. Its detail "bankAccount" names that account.
var ErrRetired = fsm.Reject(fsm.Conflict, "bank_account_retired")

// lacksWayBack reports whether the return of a credit would be a new payout from a retired bank account.
func (u *Unmatched) lacksWayBack(r store.Reader) bool {
	return IsRetired(r, u.Tenant) && !u.ReturnWasSent(r)
}

// Return sends an unmatched credit of a ledger back to its payer. The parameter payer has the format of Clear.Payer.
func (u *Unmatched) Return(ctx *fsm.Context, payer string) error {
	if !u.MayGoBack(ctx) || u.Amount > ledger.MaxAmount {
		return ErrLineUnfit
	}
	if u.lacksWayBack(ctx) {
		return ErrRetired.With(fsm.Text("bankAccount", BankAccountOf(u.Tenant)))
	}
	defer touchLine(ctx, u.Tenant, u.External)
	return u.endByReturn(ctx, payer)
}
