package funds

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// Staleness is why the approval of a manual entry could count money twice, or count money that has gone.
type Staleness string

// The causes.
const (
	HasTwin    Staleness = "twin"
	Recalled   Staleness = "credit_recalled"
	LineBooked Staleness = "line_booked"
)

// Staleness is empty unless a manual entry waits and its grounds are gone. Nobody can approve it then.
func (t *Transaction) Staleness(r store.Reader) Staleness {
	switch {
	case !t.Type.Manual() || !isPending(t) || t.Source != "":
		return ""
	case t.Twin != "":
		return HasTwin
	case t.Type == ManualCredit && payment.IsRecalled(r, identity.VirtuOZ, t.External):
		return Recalled
	case t.Type == ManualDebit && payment.IsDebitBorne(r, identity.VirtuOZ, t.External):
		return LineBooked
	}
	return ""
}

func (t *Transaction) isStale(r store.Reader) bool {
	return t.Staleness(r) != "" && !legacyApprovesStaleEntries(r)
}

// markTwins tells the waiting manual entries of a customer that a deposit or a reversal has done what they would do.
// The watches of package ledger cannot, because the accounts of the house differ, and a wallet may not exist yet.
func (t *Transaction) markTwins(ctx *fsm.Context, credited store.ID) {
	if t.User == "" || legacyMarksNoTwins(ctx) {
		return
	}
	if t.Type == ManualDebit { // A request to take a line would post to the bank's own account.
		taking := ledger.Posting{Debit: t.wallet(ctx), Credit: house(ledger.Payout, t.Currency, payment.Bank), Amount: t.Amount}
		ledger.MarkTwins(ctx, taking, string(t.ID))
	}
	if t.Type != BankDeposit && t.Type != Reversal {
		return
	}
	like := ManualDebit
	if credited == t.wallet(ctx) {
		like = ManualCredit
	}
	var twinned []Transaction
	for _, entry := range queues[PendingQueue].byUser.Scan(ctx, t.User, nil) {
		if entry.Type == like && entry.Amount == t.Amount && entry.Currency == t.Currency && entry.Twin == "" {
			twinned = append(twinned, entry)
		}
	}
	for _, entry := range twinned {
		entry.Twin = t.ID
		transactions.Put(ctx, entry)
	}
}

// isDebitedByHand reports whether a manual debit has taken the money of a line from a customer already.
func isDebitedByHand(r store.Reader, line *payment.Unmatched) bool {
	entry, found := byExternal.Get(r, store.Text(line.External))
	if !found {
		entry, _ = byExternal.Get(r, store.Text(line.BanksID()))
	}
	return entry.Type == ManualDebit && entry.Status == Posted && !legacyDebitsLineAgain(r)
}

// TryApproval returns what the approval of a pending manual entry would do now, and keeps nothing of it.
func (t Transaction) TryApproval(ctx *fsm.Context) (fsm.Effects, error) {
	return ctx.Trial(func() error {
		ctx.Actor = fsm.Actor{Kind: fsm.User, ID: string(t.CreatedBy), Tenant: identity.VirtuOZ}
		return t.carryOut(ctx, Approve)
	})
}

// withdraw lets the author of a manual entry decline it alone.
func (t *Transaction) withdraw(ctx *fsm.Context, note string) error {
	if t.CreatedBy != actingUser(ctx) {
		return identity.ErrForbidden
	}
	t.audit(ctx, string(Decline), note)
	return t.decline(ctx)
}
