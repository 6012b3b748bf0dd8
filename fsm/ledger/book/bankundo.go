package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// Undoing is the input of UndoLine.
type Undoing struct {
	Line   store.ID `cbor:"1,keyasint"`
	Offset Offset   `cbor:"2,keyasint,omitempty"`
}

// Rejections of UndoLine.
var (
	ErrLineNotBooked = fsm.Reject(fsm.Conflict, "line_not_booked")
	// ErrLineFinal refuses to undo a line that belongs to a payout, or to a recall that was split. Its detail "reason" says
	// which.
	ErrLineFinal = fsm.Reject(fsm.Conflict, "line_is_final")
)

// ErrLineUndone refuses an API key the booking of a line that staff have undone.
var ErrLineUndone = fsm.Reject(fsm.Conflict, "line_undone")

// ReversalKind is the Kind of the fsm.Object with which UndoLine tells its approver how it reverses a booking. The object has
// these fields.
const (
	ReversalKind        = "reversal of the booking"
	ValueDateField      = "value date"
	ClosedPeriodField   = "original date is in a closed period"
	OverridesLimitField = "overrides a limit or a freeze"
)

// UndoLine makes a statement line that is booked or matched unmatched again. It reverses the transaction that was posted
// for the line, and leaves alone one that the line was only matched to. Lines that were matched to one transaction together
// are undone together, and so are both lines of a transfer that was posted for one of them. Afterwards only staff can resolve those lines.
//
// The reversal has the date of the booking, or the first open day if that date is in a closed period. If the account no longer
// has the money, the reversal overdraws it, and is marked as forced. A sanctions hold on the account refuses it.
var UndoLine = fsm.Command[Undoing, ListedLine]{
	Name: "book.undo_line/1", Since: 6, Rejects: fsm.Rejections{
		ErrReadOnly, ErrNoBank, ErrNoLine, ErrLineNotBooked, ErrLineFinal, payment.ErrRecallEnded, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge,
	},
	Words: fsm.Words{
		RequestTitle: "Undoing of a statement line",
		Act:          "undo the booking or match of {ledgerLine:Line} in the ledger {ledger:Ledger}",
		Button:       "Undo {sum}",
		Done:         "Undid the booking or match of {sum}",
		Warning:      "The line becomes unmatched again, and only staff can resolve it. A transaction that was booked for the line is reversed. A transaction that it was only matched with stays as it is.",
		Group:        "money",
	},
	Guard: fsm.Guard[Undoing]{
		Roles: []string{identity.Treasurer},
		Staff: undoingRule,
	},
}

func undoingRule(r store.Reader, name string, c Undoing) (fsm.Rule, error) {
	l, err := FindLine(r, name, c.Line)
	if err != nil {
		return fsm.Rule{}, err
	}
	return fsm.Rule{Subject: UndoingSubject(l.State.Transaction), AsKey: true}, l.checkBooked()
}

// UndoingSubject returns the subject (see fsm.Rule) of the request to undo the lines of a transaction.
func UndoingSubject(transaction string) string { return "undoing " + transaction }

func (l *ListedLine) checkBooked() error {
	if l.State.Status != payment.LineBooked {
		return ErrLineNotBooked
	}
	return nil
}

// CheckUndoable returns the rejection with which UndoLine refuses a line that is not booked, or is final. It may read the
// archive.
func (l *ListedLine) CheckUndoable(r store.Reader) error {
	if err := l.checkBooked(); err != nil {
		return err
	}
	stated := l.Stated(r)
	u, _ := payment.FindUnmatched(r, l.Tenant, payment.Bank, stated.External)
	switch {
	case u.Cleared != payment.AsPosted || l.endsPayout(r):
		return ErrLineFinal.With(fsm.Text("reason", "it has settled or returned a payout"))
	case stated.IsRecallPiece(r):
		return ErrLineFinal.With(fsm.Text("reason", "it is a part of a recall that was split"))
	}
	return nil
}

// endsPayout reports whether the transaction of a booked line is the debit or the return of a payout.
func (l *ListedLine) endsPayout(r store.Reader) bool {
	f := ledger.FactAt(r, ledger.HeightOf(l.State.Transaction)-1)
	payout, _ := OriginOf(r, &f)
	capturesPayouts := f.PrivateText(lineMember) != "" && f.PrivateText(holdMember) != ""
	return payout.ID != "" || capturesPayouts
}

func undoLine(ctx *fsm.Context, c Undoing) (ListedLine, error) {
	name, err := writableBankLedger(ctx)
	if err != nil {
		return ListedLine{}, err
	}
	l, err := FindLine(ctx, name, c.Line)
	if err != nil {
		return ListedLine{}, err
	}
	if err := l.CheckUndoable(ctx); err != nil {
		return ListedLine{}, err
	}
	ctx.Evidence = fsm.StatedByBank
	height := ledger.HeightOf(l.State.Transaction)
	f := ledger.FactAt(ctx, height-1)
	together, isBooking := l.UndoneWith(ctx, &f)
	for i := range together {
		if err := together[i].CheckUndoable(ctx); err != nil {
			return ListedLine{}, err
		}
	}
	for i := range together {
		stated := together[i].Stated(ctx)
		if err := stated.Unpost(ctx); err != nil {
			return ListedLine{}, err
		}
	}
	b, _ := banks.Get(ctx, store.Text(l.Tenant))
	if isBooking {
		err = b.reverseBooking(ctx, &f, c.Offset)
		// The booking keeps its trace and the reversal gets one too, so the postings of a line still add up to its amount.
		for i := range together {
			stated := together[i].Stated(ctx)
			stated.Trace(ctx, height)
			stated.Trace(ctx, ledger.Size(ctx))
		}
	} else {
		b.endMatch(ctx, &f)
		untraceMatches(ctx, &f, together)
	}
	if err != nil {
		return ListedLine{}, err
	}
	return FindLine(ctx, name, c.Line)
}

// UndoneWith returns the lines that UndoLine makes unmatched together with l, including l. The entry is that of l's
// transaction. The result isBooking says that UndoLine reverses the transaction, because it was posted for one of those lines.
func (l *ListedLine) UndoneWith(r store.Reader, f *ledger.Fact) (lines []ListedLine, isBooking bool) {
	height := f.Entry.Index + 1
	lines = LinesOfEntry(r, height)
	origin, _ := FindLine(r, l.Ledger(), store.ID(f.PrivateText(lineMember)))
	if origin.State.Transaction == l.State.Transaction && !reversals.Has(r, store.Uint64(height)) {
		return lines, true
	}
	return slices.DeleteFunc(lines, func(other ListedLine) bool { return other.Tenant != l.Tenant }), false
}

// reverseBooking reverses the transaction that was posted for a line. The approver learns its date, and whether it is
// forced, so an approval is refused if the month was closed or the money was spent after the request.
func (b *Bank) reverseBooking(ctx *fsm.Context, f *ledger.Fact, offset Offset) error {
	booked := f.Day(ctx)
	r := Reversal{ID: f.TransactionID(), Draft: Draft{Day: max(booked, ledger.LockOf(ctx, b.Ledger()).Through+1), Offset: offset}}
	if r.Draft.Day > offset.today(ctx) { // The booking was made with another offset of the ledger's zone.
		r.Draft.Offset = latestOffset
	}
	err := ledger.Append(ctx, func(poster *ledger.Poster) error {
		// No statement line will come for the reversal, so it must stay out of the index of unstated transactions.
		c := postingContext{ctx: ctx, ledger: b.Ledger(), poster: poster, hasLineAt: func(string) bool { return true }}
		_, err := c.reverse(&r)
		if !ledger.ErrFunds.Is(err) && !ledger.ErrFrozen.Is(err) && !ledger.ErrCeiling.Is(err) {
			return err
		}
		r.Force = true
		r.Draft.Force = true
		_, err = c.reverse(&r)
		return err
	})
	fields := []fsm.Field{{Name: ValueDateField, Value: r.Draft.Day.String(), Changes: true}}
	if r.Draft.Day != booked {
		fields = append(fields, fsm.Flag(ClosedPeriodField, true))
	}
	if r.Force {
		fields = append(fields, fsm.Flag(OverridesLimitField, true))
	}
	ctx.NoteObject(fsm.Object{Kind: ReversalKind, ID: r.ID, Fields: fields})
	return err
}

// latestOffset is that of the time zone in which a day begins first.
const latestOffset Offset = 14 * 3600

// endMatch lists a transaction that has lost its lines as unstated again, so that its own line finds it.
func (b *Bank) endMatch(ctx *fsm.Context, f *ledger.Fact) {
	noteMatched(ctx, f, false)
	height := f.Entry.Index + 1
	for _, bound := range b.Accounts {
		start, hasIndex := indexStarts.Get(ctx, bound.ID)
		amount := b.Movement(f.Legs, bound.Currency)
		if amount != 0 && hasIndex && height >= start.Height && IsUnstated(ctx, b.Tenant, height) {
			unstated.Put(ctx, Unstated{Account: bound.ID, Day: f.Day(ctx), Height: height, Amount: amount})
		}
	}
}

// untraceMatches takes the lines off a transaction that they were matched with. A line that has booked it stays.
func untraceMatches(ctx *fsm.Context, f *ledger.Fact, lines []ListedLine) {
	for i := range lines {
		stated := lines[i].Stated(ctx)
		if f.PrivateText(lineMember) != string(stated.ID()) {
			stated.Untrace(ctx, f.Entry.Index+1)
		}
	}
}

// isByStaff reports whether a member of staff runs the command, in the role of a key of the ledger.
func isByStaff(ctx *fsm.Context) bool {
	_, isStaff := identity.Get(ctx, identity.AEVION, store.ID(ctx.Actor.ID))
	return isStaff
}
