package book

import (
	"cmp"
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// ListedLine indexes a ledger's payment.Line by its state and by its transaction. It only mirrors payment.Line.State,
// which decides the state. Each change of a ListedLine records an event.
type ListedLine struct {
	Tenant   string            `cbor:"1,keyasint,omitempty"` // of its bank account; see payment.TenantOf
	Number   uint64            `cbor:"2,keyasint"`
	Day      payment.Day       `cbor:"3,keyasint"` // a later file may supply a date that was missing
	State    payment.LineState `cbor:"4,keyasint"`
	PostedOn ledger.Day        `cbor:"5,keyasint,omitempty"` // the value date of the line's transaction

	// These fields never change. They are copied here so that a reconciliation need not read each payment.Line.
	Amount   ledger.Amount `cbor:"6,keyasint"`
	Currency string        `cbor:"7,keyasint"`
	At       store.Time    `cbor:"8,keyasint"`

	// Recall says what the line takes back. It is kept once the line has been booked.
	Recall payment.RecallTarget `cbor:"9,keyasint,omitempty" since:"6"`
}

type lineKey = store.Pair[store.Text, store.Uint64]

func lineIn(tenant string, number uint64) lineKey {
	return store.PairOf(store.Text(tenant), store.Uint64(number))
}

var (
	listedLines   = store.NewTable("book.lines", func(l *ListedLine) lineKey { return lineIn(l.Tenant, l.Number) }).Since(bankVersion)
	linesByStatus = store.AddIndex(listedLines, "status", func(l *ListedLine) (nameKey, bool) {
		return nameIn(l.Tenant, string(l.State.Status)), true
	})
	linesByHeight = store.AddIndex(listedLines, "transaction", func(l *ListedLine) (store.Uint64, bool) {
		return store.Uint64(ledger.HeightOf(l.State.Transaction)), l.State.Transaction != ""
	})
)

// ErrNoLine means that the ledger has no statement line with the given id.
var ErrNoLine = fsm.Reject(fsm.NotFound, "line_not_found")

// Ledger returns the name of the line's ledger.
func (l *ListedLine) Ledger() string { return payment.LedgerOf(l.Tenant) }

// Stated returns the line as the bank's statement reported it.
func (l *ListedLine) Stated(r store.Reader) payment.Line {
	stated, _ := payment.LineAt(r, l.Tenant, l.Number)
	return stated
}

// FindLine returns a line by its id, at whichever bank account of the ledger it is.
func FindLine(r store.Reader, name string, id store.ID) (ListedLine, error) {
	stated, _ := payment.LineInLedger(r, name, id)
	l, found := listedLines.Get(r, lineIn(stated.Tenant, stated.Number))
	if !found {
		return ListedLine{}, ErrNoLine.With(field("id"))
	}
	return l, nil
}

// LineOfEntry returns a statement line that is matched to the transaction at the given height, at any bank account.
func LineOfEntry(r store.Reader, height uint64) (ListedLine, bool) {
	for _, l := range linesByHeight.Scan(r, store.Uint64(height), nil) {
		return l, true
	}
	return ListedLine{}, false
}

// HasLineAt reports whether a statement line of one bank account is matched to the transaction at the given height.
func HasLineAt(r store.Reader, tenant string, height uint64) bool {
	for _, line := range linesByHeight.Keys(r, store.Uint64(height), nil) {
		if line.First == store.Text(tenant) {
			return true
		}
	}
	return false
}

// LinesOfEntry returns all statement lines that are matched to the transaction at the given height. There are several if staff
// have matched them together, or if the transaction is a transfer between the ledger's bank accounts.
func LinesOfEntry(r store.Reader, height uint64) (lines []ListedLine) {
	for _, l := range linesByHeight.Scan(r, store.Uint64(height), nil) {
		lines = append(lines, l)
	}
	return lines
}

// stateOf returns the state in which a line is listed, or zero if the line is not to be listed. A line with the total
// of a batch is listed only if it arrived before the lines of the batch's parts.
func stateOf(r store.Reader, stated *payment.Line, wasListed bool) payment.LineState {
	state := stated.State(r)
	if state.Status == "" && wasListed {
		return payment.LineState{Status: payment.LineDismissed, Reason: payment.Split}
	}
	return state
}

func onLineTouched(ctx *fsm.Context, stated *payment.Line) error {
	before, wasListed := listedLines.Get(ctx, lineIn(stated.Tenant, stated.Number))
	l := ListedLine{
		Tenant: stated.Tenant, Number: stated.Number, Day: stated.Day, State: stateOf(ctx, stated, wasListed), PostedOn: before.PostedOn,
		Amount: stated.Amount, Currency: stated.Currency, At: stated.At,
	}
	if !legacyOmitsRecallTargets(ctx) {
		l.Recall = cmp.Or(stated.RecallTarget(ctx), before.Recall)
	}
	if l.State.Status == "" || l == before {
		return nil
	}
	if before.State.Status == payment.LineBooked && l.State.Status == payment.LineWaiting && !legacyKeepsDayOfUndoneBooking(ctx) { // See UndoLine.
		l.PostedOn = 0
	}
	if l.State.Transaction != "" && l.PostedOn == 0 {
		f := ledger.FactAt(ctx, ledger.HeightOf(l.State.Transaction)-1)
		l.PostedOn = f.Day(ctx)
		b, _ := banks.Get(ctx, store.Text(l.Tenant))
		b.endUnstated(ctx, l.PostedOn, f.Entry.Index+1)
	}
	hasNewTransaction := l.State.Transaction != "" && l.State.Transaction != before.State.Transaction
	if hasNewTransaction {
		stated.Trace(ctx, ledger.HeightOf(l.State.Transaction))
	}
	listedLines.Put(ctx, l)
	l.recordStep(ctx, before.State)
	e := Event{Ledger: l.Ledger(), At: ctx.Tick(), Type: LineCreated, Line: &l, BankAccount: payment.BankAccountOf(l.Tenant)}
	if wasListed {
		e.Type = LineUpdated
	}
	record(ctx, e)
	if hasNewTransaction {
		l.matchOtherSide(ctx)
	}
	return nil
}

func checkListedLines(v *store.View) error {
	for _, name := range payment.BoundTenants(v) {
		for number := range payment.IntakeOf(v, name).Lines {
			stated, _ := payment.LineAt(v, name, number+1)
			l, listed := listedLines.Get(v, lineIn(name, number+1))
			if state := stateOf(v, &stated, listed); state != l.State {
				return fmt.Errorf("line %d of %s is listed as %+v, and is %+v", number+1, name, l.State, state)
			}
		}
	}
	return nil
}

// checkLineTransactions checks that the transaction of each line moves the bound account by the amount of its lines, and has
// the value date that is listed. It reads the entries in chain order.
func checkLineTransactions(v *store.View) error {
	for _, l := range linesByHeight.Scan(v, store.All{}, nil) {
		stated := l.Stated(v)
		b, _ := banks.Get(v, store.Text(l.Tenant))
		f, err := FindEntry(v, l.Ledger(), l.State.Transaction)
		fits := b.Moves(f.Legs, stated.Amount, stated.Currency) || b.Moves(f.Legs, b.matchedSum(v, l.State.Transaction, l.Currency), l.Currency)
		if err != nil || !fits || f.Day(v) != l.PostedOn {
			return fmt.Errorf("line %d of %s has a transaction of another amount or day", l.Number, l.Tenant)
		}
	}
	return nil
}

// payoutNamedIn returns the id of the payout that an entry settles or returns, or whose fee it books or gives back.
func payoutNamedIn(f *ledger.Fact) store.ID { return cmp.Or(payment.NamedIn(f), FeeOf(f)) }

// hasOrigin reports whether an entry was posted for a statement line or a payout.
func hasOrigin(f *ledger.Fact) bool { return f.PrivateText(lineMember) != "" || payoutNamedIn(f) != "" }

// OriginOf returns the payout that an entry settles, returns or charges for, or else the statement line for which the entry was
// posted. Both results are zero for any other entry.
func OriginOf(r store.Reader, f *ledger.Fact) (payment.Payment, payment.Line) {
	if id := payoutNamedIn(f); id != "" {
		p, _ := payment.LedgerPayout(r, id)
		return p, payment.Line{}
	}
	if f.PrivateText(lineMember) == "" {
		return payment.Payment{}, payment.Line{}
	}
	a, _ := ledger.Get(r, f.Legs[0].Account)
	l, _ := FindLine(r, a.Tenant, store.ID(f.PrivateText(lineMember)))
	p, _ := payment.LedgerPayout(r, l.State.Payout)
	if p.Transaction == f.TransactionID() || p.Out.ReturnTransaction == f.TransactionID() {
		return p, payment.Line{}
	}
	return payment.Payment{}, l.Stated(r)
}
