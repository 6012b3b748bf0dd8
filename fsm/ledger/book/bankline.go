package book

import (
	"fmt"
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// ListedLine indexes a payment.Line of a ledger by its state and its transaction. It decides nothing: it follows
// payment.Line.State, and each change is an event.
type ListedLine struct {
	Ledger   string            `cbor:"1,keyasint,omitempty"`
	Number   uint64            `cbor:"2,keyasint"`
	Day      payment.Day       `cbor:"3,keyasint"` // a later file may date a line that had no date
	State    payment.LineState `cbor:"4,keyasint"`
	PostedOn ledger.Day        `cbor:"5,keyasint,omitempty"` // the value date of its transaction

	// These never change. With them a reconciliation need not read each payment.Line.
	Amount   ledger.Amount `cbor:"6,keyasint"`
	Currency string        `cbor:"7,keyasint"`
	At       store.Time    `cbor:"8,keyasint"`
}

type lineKey = store.Pair[store.Text, store.Uint64]

func lineIn(name string, number uint64) lineKey {
	return store.PairOf(store.Text(name), store.Uint64(number))
}

var (
	listedLines   = store.NewTable("book.lines", func(l *ListedLine) lineKey { return lineIn(l.Ledger, l.Number) }).Since(BankVersion)
	linesByStatus = store.AddIndex(listedLines, "status", func(l *ListedLine) (nameKey, bool) {
		return nameIn(l.Ledger, string(l.State.Status)), true
	})
	linesByHeight = store.AddIndex(listedLines, "transaction", func(l *ListedLine) (store.Uint64, bool) {
		return store.Uint64(ledger.HeightOf(l.State.Transaction)), l.State.Transaction != ""
	})
)

// ErrNoLine answers an id that is of no line of the ledger.
var ErrNoLine = fsm.Reject(fsm.NotFound, "line_not_found")

// Stated returns what the bank has said of the line.
func (l *ListedLine) Stated(r store.Reader) payment.Line {
	stated, _ := payment.LineAt(r, l.Ledger, l.Number)
	return stated
}

// FindLine returns a line of a ledger by its id.
func FindLine(r store.Reader, name string, id store.ID) (ListedLine, error) {
	stated, _ := payment.LineByID(r, name, id)
	l, found := listedLines.Get(r, lineIn(name, stated.Number))
	if !found {
		return ListedLine{}, ErrNoLine.With(field("id"))
	}
	return l, nil
}

// BankLines visits the lines of a ledger in the order of their import: those of one status, or all for "".
func BankLines(order store.Order, r store.Reader, name string, status payment.LineStatus, after store.Cursor) iter.Seq2[store.Cursor, ListedLine] {
	if status == "" {
		return listedLines.ScanIn(order, r, store.Text(name), after)
	}
	return linesByStatus.ScanIn(order, r, nameIn(name, string(status)), after)
}

// LineOfEntry returns the line for which the transaction at a height stands.
func LineOfEntry(r store.Reader, height uint64) (ListedLine, bool) {
	for _, l := range linesByHeight.Scan(r, store.Uint64(height), nil) {
		return l, true
	}
	return ListedLine{}, false
}

// stateOf is the state in which a line is listed, or zero. The sum of a batch is listed only if it came before its parts.
func stateOf(r store.Reader, stated *payment.Line, wasListed bool) payment.LineState {
	state := stated.State(r)
	if state.Status == "" && wasListed {
		return payment.LineState{Status: payment.LineDismissed, Reason: payment.Split}
	}
	return state
}

func lineTouched(ctx *fsm.Context, stated *payment.Line) error {
	before, wasListed := listedLines.Get(ctx, lineIn(stated.Tenant, stated.Number))
	l := ListedLine{
		Ledger: stated.Tenant, Number: stated.Number, Day: stated.Day, State: stateOf(ctx, stated, wasListed), PostedOn: before.PostedOn,
		Amount: stated.Amount, Currency: stated.Currency, At: stated.At,
	}
	if l.State.Status == "" || l == before {
		return nil
	}
	if l.State.Transaction != "" && l.PostedOn == 0 {
		f := ledger.FactAt(ctx, ledger.HeightOf(l.State.Transaction)-1)
		l.PostedOn = f.Day(ctx)
	}
	listedLines.Put(ctx, l)
	e := Event{Ledger: l.Ledger, At: ctx.Tick(), Type: LineCreated, Line: &l}
	if wasListed {
		e.Type = LineUpdated
	}
	record(ctx, e)
	return nil
}

func linesAreListed(v *store.View) error {
	for _, name := range payment.BoundLedgers(v) {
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

// linesMoveBoundAccounts reads the entries in the order of the chain.
func linesMoveBoundAccounts(v *store.View) error {
	for _, l := range linesByHeight.Scan(v, store.All{}, nil) {
		stated := l.Stated(v)
		b, _ := banks.Get(v, store.Text(l.Ledger))
		f, err := FindEntry(v, l.Ledger, l.State.Transaction)
		if err != nil || !b.Moves(f.Legs, stated.Amount, stated.Currency) || f.Day(v) != l.PostedOn {
			return fmt.Errorf("line %d of %s has a transaction of another amount or day", l.Number, l.Ledger)
		}
	}
	return nil
}

// OriginOf returns the payout that an entry settles or returns, or else the line for which it was posted. Both are
// zero for any other entry.
func OriginOf(r store.Reader, f *ledger.Fact) (payment.Payment, payment.Line) {
	if id := payment.NamedIn(f); id != "" {
		p, _ := payment.LedgerPayout(r, id)
		return p, payment.Line{}
	}
	if f.PrivateText(lineMember) == "" {
		return payment.Payment{}, payment.Line{}
	}
	l, _ := LineOfEntry(r, f.Entry.Index+1)
	p, _ := payment.LedgerPayout(r, l.State.Payout)
	if p.Transaction == f.TransactionID() || p.Out.ReturnTransaction == f.TransactionID() {
		return p, payment.Line{}
	}
	return payment.Payment{}, l.Stated(r)
}
