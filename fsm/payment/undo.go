package payment

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/store"
)

// IsRecallPiece reports whether the line is one of the pieces into which staff have cut a recall. A piece cannot withhold
// the recalled money, so it must not become unmatched again.
func (l *Line) IsRecallPiece(r store.Reader) bool {
	whole := l.uncut(r)
	return l.IsPiece && whole.Reversal && whole.Amount < 0
}

// Unpost is the opposite of Unmatched.Posted: it makes a ledger's line unmatched again, under the same id. The caller must
// reverse what was posted for the line in the same command.
//
// Unpost refuses a credit whose recall is already resolved, with ErrRecallEnded. That money has left the account once, and
// the unmatched credit could be returned to its payer a second time.
func (l *Line) Unpost(ctx *fsm.Context) error {
	u, _ := FindUnmatched(ctx, l.Tenant, Bank, l.External)
	if !u.Debit && (u.TakenBack > 0 || l.hasEndedRecall(ctx)) {
		return ErrRecallEnded
	}
	u.Transaction = ""
	u.Credited = nil
	u.Reason = cmp.Or(u.Reason, NoMatch) // A line that its import has booked never had a reason.
	u.Undone = true
	u.waitAgain(ctx, l)
	l.dropPrecedent(ctx)
	l.forgetTakenBack(ctx)
	return nil
}

// waitAgain makes the row of the line l unmatched again, and keeps imports from booking it.
func (u *Unmatched) waitAgain(ctx *fsm.Context, l *Line) {
	u.EndedAt = 0
	u.EndedBy = ""
	u.Ending = ""
	u.Cleared = ""
	u.Reopened = true
	unmatched.Put(ctx, *u)
	if u.IsScreened() { // The payer was not screened again while the line was resolved.
		screening.Ask(ctx, u.Ref())
	}
	l.openRecall(ctx)
	findRecalledCredits(ctx, u.Tenant)
	touchLine(ctx, u.Tenant, u.External)
}

// forgetTakenBack lowers the TakenBack that booking the recall l has raised in its credits, so that the next booking of the
// recall does not count twice. Meanwhile the open recall keeps those credits from being returned.
func (l *Line) forgetTakenBack(ctx *fsm.Context) {
	recall, _ := openRecalls.Get(ctx, lineNamed(l.Tenant, l.External))
	for _, external := range withPieces(ctx, l.Tenant, recall.Credits) {
		credit, _ := FindUnmatched(ctx, l.Tenant, Bank, external)
		if credit.TakenBack > 0 {
			credit.TakenBack = max(credit.TakenBack+l.Amount, 0)
			unmatched.Put(ctx, credit)
		}
	}
}
