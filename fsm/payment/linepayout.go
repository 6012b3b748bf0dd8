package payment

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Share names one of the payouts that a line pays or returns. See Line.Pay.
type Share struct {
	Payout store.ID `cbor:"1,keyasint"`
	// Names is the value that Line.Names would have if the bank had listed the payout separately. It lets a later file that
	// does list the payout be matched with the part created for it.
	Names uint64 `cbor:"2,keyasint,omitempty"`
}

// Pay resolves a debit, or a credit for ACH returns, that is the sum of several payouts. It serves both ledgers and payment
// APIs. Each payout gets a line of its own, as if the bank had listed it separately. Each further amount, and any remainder,
// becomes a new unmatched line, and an amount below zero becomes a credit for returns. If the parts exceed a debit, its
// NettedReturns get lines too. The caller must have validated the parts.
func (l *Line) Pay(ctx *fsm.Context, shares []Share, further ...ledger.Amount) error {
	var parts []Line
	rest, sign := l.Amount, ledger.Amount(cmp.Compare(l.Amount, 0))
	for _, share := range shares {
		p, _ := payments.Get(ctx, share.Payout)
		parts = append(parts, Line{Amount: sign * p.Amount, Names: share.Names})
		rest -= sign * p.Amount
	}
	for _, amount := range further {
		rest -= sign * amount
	}
	for _, p := range l.NettedReturns(ctx, rest) {
		shares = append(slices.Clip(shares), Share{Payout: p.ID})
		parts = append(parts, Line{Amount: p.Amount, ReturnSum: p.Amount})
		rest -= p.Amount
	}
	for _, amount := range further {
		parts = append(parts, Line{Amount: sign * amount, ReturnSum: max(-amount, 0)})
	}
	if rest != 0 {
		parts = append(parts, Line{Amount: rest})
	}
	ofLedger := IsBound(ctx, l.Tenant)
	if ofLedger && len(parts) == 1 {
		return l.Attach(ctx, shares[0].Payout)
	}
	ctx.Bulk()
	l.divide(ctx, parts)
	reason := NoPayout
	if ofLedger {
		reason = NoMatch
		dropLine(ctx, externalOf(l.Tenant, Bank, l.External))
		touchLine(ctx, l.Tenant, l.External)
	}
	for i, share := range shares {
		if err := parts[i].Attach(ctx, share.Payout); err != nil {
			return err
		}
	}
	for _, part := range parts[len(shares):] {
		waits := Credit{Reason: reason}
		if part.ReturnSum != 0 {
			waits.Reason = ACHReturn
		}
		part.follow(ctx, waits)
	}
	return nil
}

// Attach books a line that has a payout's amount as if the line had named that payout, so the OutcomeRules decide what
// happens. If the rules do not accept the line in the payout's current state, the line is left unmatched.
func (l *Line) Attach(ctx *fsm.Context, payout store.ID) error {
	if legacyAttachesWithoutRules(ctx) {
		return l.attachInVersion4(ctx, payout)
	}
	p, _ := payments.Get(ctx, payout)
	if !p.OfLedger() {
		defer asImport(ctx)()
		p.passIDToPart(ctx, l)
	}
	if p.mayLeave() && l.Amount < 0 && p.taken(ctx, l.External) { // A file of outcomes has given the line's id to another payout.
		if err := p.settle(ctx, ""); err != nil {
			return err
		}
		p.takeLine(ctx, l)
		return nil
	}
	matched, err := p.matchPayout(ctx, l.receipt())
	switch {
	case err != nil:
		return err
	case matched.Reason != "" && matched.Reason != OtherState:
		return refusalFor(matched.Reason)
	}
	l.follow(ctx, matched)
	return nil
}

// passIDToPart handles a payout to which a file of outcomes has given the id of a whole line that is now divided. It
// replaces that id with the id of the payout's own part.
func (p *Payment) passIDToPart(ctx *fsm.Context, part *Line) {
	whole, isPart := LineAt(ctx, part.Tenant, part.Entry)
	switch {
	case isPart && p.External == whole.External:
		p.External = part.External
	case isPart && p.Out.ReturnedBy == whole.External:
		p.Out.ReturnedBy = part.External
	default:
		return
	}
	p.save(ctx)
}

// asImport makes the current actor an operator, as in an import, until the returned function is called. Staff need this to
// book a line, because they may be users of a different tenant than the customer.
func asImport(ctx *fsm.Context) (end func()) {
	staff := ctx.Actor
	ctx.Actor = fsm.Actor{Kind: fsm.Operator, ID: staff.ID}
	return func() { ctx.Actor = staff }
}

// receipt returns the line as a Receipt for the debit or the return of a payout. A credit is always marked as a reversal.
func (l *Line) receipt() *Receipt {
	return &Receipt{External: l.External, Amount: max(l.Amount, -l.Amount), Currency: l.Currency, Debit: l.Amount < 0, Reversal: l.Amount > 0}
}

// follow applies the result of matching a line. If the result has a Reason, the line is stored as unmatched. Otherwise any
// open Unmatched row of the line is removed.
func (l *Line) follow(ctx *fsm.Context, matched Credit) {
	r := l.receipt()
	if matched.Reason == "" {
		endWait(ctx, externalOf(l.Tenant, Bank, l.External), r.Amount, l.Currency)
	} else {
		setAside(ctx, l.Tenant, Bank, r, matched)
	}
	touchLine(ctx, l.Tenant, l.External)
}

// unmatched returns a new Unmatched row, not yet stored, for a ledger's line or for a part of a line.
func (l *Line) unmatched() Unmatched {
	return Unmatched{
		ID: l.ID(), Tenant: l.Tenant, Rail: Bank, External: l.External, Amount: max(l.Amount, -l.Amount), Currency: l.Currency, At: l.At, Debit: l.Amount < 0,
	}
}

// divide stores parts that replace an unmatched line. The caller sets only Amount, Names and ReturnSum in each part, and divide fills
// in the rest from the line. Afterwards the caller must book each part or store it as unmatched, and must resolve the
// original line.
func (l *Line) divide(ctx *fsm.Context, parts []Line) {
	intake := IntakeOf(ctx, l.Tenant)
	for i, given := range parts {
		intake.Lines++
		part := Line{
			Tenant: l.Tenant, Number: intake.Lines, External: fmt.Sprintf("%s#%d", l.External, i+1), Entry: l.Number,
			Amount: given.Amount, Names: given.Names, Account: l.Account, Currency: l.Currency,
			Day: l.Day, ValueDay: l.ValueDay, Undated: l.Undated, At: l.At, References: l.References, Mentions: l.Mentions,
			ReturnSum: cmp.Or(l.ReturnSum, given.ReturnSum), ReportedIn: l.ReportedIn,
		}
		part.Reversal = part.ReturnSum != 0
		for part.idIsUsed(ctx) {
			part.External += "~"
		}
		lines.Put(ctx, part)
		parts[i] = part
	}
	intake.Steps++ // Invalidate any prepared import step, which would use the same line numbers.
	intakes.Put(ctx, intake)
	l.Parts = int64(len(parts))
	lines.Put(ctx, *l)
	splits.Put(ctx, split{Tenant: l.Tenant, External: l.External, Debit: l.Amount < 0})
}
