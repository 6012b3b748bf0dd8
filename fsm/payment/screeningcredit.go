package payment

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Screening is the reason why a credit is unmatched while screening has not cleared it. Meanwhile nobody can credit, return
// or dismiss it, with the exception described at Unmatched.Held.
const Screening = "screening"

// AsBlocked marks a credit whose money a screening case has blocked. Staff cannot choose it in a Clear.
const AsBlocked ClearAs = "block"

// heldCredit keeps what is needed to continue processing a credit once screening has cleared it.
type heldCredit struct {
	ID      store.ID `cbor:"1,keyasint"`           // of the Unmatched
	Receipt *Receipt `cbor:"2,keyasint,omitempty"` // set if the line has not been through matching yet
	Reason  string   `cbor:"3,keyasint,omitempty"` // why the line was unmatched before screening held it
}

var heldCredits = store.NewTable("payment.held_credits", func(h *heldCredit) store.ID { return h.ID }).Since(screening.Since)

// Ref identifies an unmatched line as a subject of screening.
func (u *Unmatched) Ref() screening.Ref {
	return screening.Ref{ID: u.ID, Kind: screening.Credit, Tenant: u.Ledger()}
}

// IsScreened reports whether screening applies to the line, which is so for an unmatched credit on the bank rail.
func (u *Unmatched) IsScreened() bool {
	return u.Rail == Bank && !u.Debit && u.Waits()
}

// Held reports whether screening keeps staff from clearing the line in the given way. A line that screening has rejected may
// still be returned to its payer.
func (u *Unmatched) Held(r store.Reader, as ClearAs) bool {
	s, _ := screening.SubjectOf(r, u.ID)
	returnsRejectedLine := s.Standing == screening.Rejected && as == AsReturn
	return u.IsScreened() && screening.Holds(r, u.ID) && !returnsRejectedLine
}

// dropLine deletes the Unmatched row with the given id, because its money is now accounted for in another way. It also tells
// an open screening case that the case can no longer hold the money. It calls Delete even if there is no such row, because
// that call is part of the digests of logs written by released versions.
func dropLine(ctx *fsm.Context, id externalID) {
	u, _ := unmatched.Get(ctx, id)
	unmatched.Delete(ctx, id)
	if u.Debit {
		u.EndRecall(ctx)
	}
	if heldCredits.Has(ctx, u.ID) {
		heldCredits.Delete(ctx, u.ID)
	}
	// Overtake can fail only when it moves blocked money back, and a line with blocked money is no longer unmatched.
	_ = screening.Overtake(ctx, u.ID)
}

// bookScreened is like book, but first applies screening to an imported credit. The credit is matched at once only if its
// check is current and has no new hit. Otherwise it is held for a decision by staff, or for a check by the leader. A credit
// for ACH returns skips screening, because matching it moves no money.
func (l *Line) bookScreened(ctx *fsm.Context, r *Receipt, basis screening.Basis, check *screening.Check) (Credit, error) {
	if r.Debit || l.ReturnSum != 0 || !screening.On(ctx) {
		return l.book(ctx, r)
	}
	id := externalOf(l.Tenant, Bank, l.External)
	u, stated := unmatched.Get(ctx, id)
	_, _, used := booked(ctx, id)
	waitHasEnded := stated && !u.Waits()
	if used || splits.Has(ctx, id) || waitHasEnded || u.Reopened {
		return l.book(ctx, r)
	}
	isChecked := check != nil && basis.IsCurrent(ctx)
	isNew := func(f screening.Finding) bool { return screening.IsNew(ctx, u.ID, &f, ctx.Now) }
	if isChecked && !slices.ContainsFunc(check.Findings, isNew) && !screening.Stops(ctx, u.ID) {
		defer basis.Cite(ctx, store.ID(l.External))()
		return l.book(ctx, r)
	}
	held := *r
	held.External = l.External
	setAside(ctx, l.Tenant, Bank, &held, Credit{Reason: Screening})
	u, _ = unmatched.Get(ctx, id)
	heldCredits.Put(ctx, heldCredit{ID: u.ID, Receipt: r})
	u.Reason = Screening
	unmatched.Put(ctx, u)
	if !screening.Stops(ctx, u.ID) {
		screening.Ask(ctx, u.Ref())
	}
	if !isChecked {
		return Credit{Reason: Screening, Line: l.External}, nil
	}
	s, _ := screening.SubjectOf(ctx, u.ID)
	check.Ref = u.Ref()
	check.Asked = s.Asked
	err := screening.Record(ctx, basis, check)
	if p, _, used := booked(ctx, id); used { // The hit is on a list that opens a case and does not stop the credit.
		return Credit{Payment: p.ID, Transaction: p.Transaction}, err
	}
	u, _ = unmatched.Get(ctx, id)
	return Credit{Payment: u.Payment, Reason: u.Reason, Line: l.External}, err
}

func screenedCredit(ctx *fsm.Context, c *screening.Change) error {
	u, found := unmatchedByID.Get(ctx, c.Ref.ID)
	defer touchLine(ctx, u.Tenant, u.External)
	// The file of returns moves the money of a credit for ACH returns, so blocking or rejecting the credit would move it twice.
	awaitsReturns := u.Reason == ACHReturn
	if c.Blocks() || c.Rejects() {
		if !found || !u.Waits() || u.Amount > ledger.MaxAmount || awaitsReturns {
			return screening.ErrUnfit
		}
	}
	if c.Blocks() || c.Unblocks() {
		if err := u.park(ctx, c); err != nil {
			return err
		}
	}
	switch {
	case !found || !u.Waits() || awaitsReturns:
		return nil
	case c.Rejects() && c.WayBack != "" && !u.lacksWayBack(ctx):
		return u.returnRejected(ctx, c.WayBack)
	case c.Standing == screening.Clear:
		defer FollowRecalls(ctx, u.Tenant, u.External)
		return u.goOn(ctx)
	case u.Reason != Screening:
		heldCredits.Put(ctx, heldCredit{ID: u.ID, Reason: u.Reason})
		u.Reason = Screening
		unmatched.Put(ctx, u)
	}
	return nil
}

// park posts a blocked credit to the account for blocked credits, or reverses that posting when the credit is unblocked. A
// bound ledger has no such account, so its line just stays unmatched.
func (u *Unmatched) park(ctx *fsm.Context, c *screening.Change) error {
	if IsBound(ctx, c.Ref.Tenant) {
		return nil
	}
	defer u.traceToPostingAfter(ctx, ledger.Size(ctx))
	err := screening.Park(ctx, c, u.Tenant, ledger.System(u.Tenant, ledger.Bank, u.Currency), blockedCredits(u.Tenant, u.Currency), u.Currency, u.Amount)
	if err != nil {
		return err
	}
	if c.Blocks() {
		u.EndedAt = ctx.Now
		u.Cleared = AsBlocked
	} else {
		releases.Put(ctx, Released{Tenant: u.Tenant, Currency: u.Currency, Amount: u.Amount, From: u.EndedAt, Until: ctx.Now, Height: ledger.Size(ctx)})
		u.EndedAt = 0
		u.Cleared = ""
	}
	unmatched.Put(ctx, *u)
	return nil
}

func (u *Unmatched) returnRejected(ctx *fsm.Context, payer string) error {
	screening.Exempt(ctx, screening.Ref{ID: u.returnID(ctx), Kind: screening.Payout, Tenant: u.Ledger()})
	return u.endByReturn(ctx, payer)
}

// goOn continues with a credit that screening has cleared. If screening held the line before it was matched, the line is
// matched now, as its import would have done. Otherwise, or if it has been recalled, it stays unmatched for its other
// reason.
func (u *Unmatched) goOn(ctx *fsm.Context) error {
	held, wasHeld := heldCredits.Get(ctx, u.ID)
	if !wasHeld {
		return nil
	}
	heldCredits.Delete(ctx, u.ID)
	l, _ := LineOf(ctx, u.Tenant, u.External)
	if held.Receipt == nil || u.Reason == Recalled {
		u.Reason = cmp.Or(held.Reason, u.Reason)
		unmatched.Put(ctx, *u)
		return nil
	}
	defer screening.Cite(ctx, u.ID)()
	node := ctx.Actor
	defer func() { ctx.Actor = node }()
	ctx.Actor = fsm.Actor{Kind: fsm.Operator}
	credit, err := l.book(ctx, held.Receipt)
	if credit.Repeated {
		endWait(ctx, externalOf(u.Tenant, Bank, u.External), u.Amount, u.Currency)
	}
	return err
}
