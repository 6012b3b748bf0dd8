package account

import (
	"cmp"
	"iter"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/serial"
	"coffer/store"
)

// Line is one change of a balance: a row of the account's ledger and of the day's
// settlement. It never changes.
type Line struct {
	Tenant      string        `cbor:"1,keyasint"`
	Number      uint64        `cbor:"2,keyasint"` // within the tenant, from 1 without a gap
	At          store.Time    `cbor:"3,keyasint"`
	Account     uint64        `cbor:"4,keyasint"`
	Transaction uint64        `cbor:"5,keyasint"`
	Movement    Movement      `cbor:"6,keyasint"`
	Amount      ledger.Amount `cbor:"7,keyasint"` // signed as the account sees it
	Balance     ledger.Amount `cbor:"8,keyasint"` // posted, after it
	Reference   string        `cbor:"9,keyasint,omitempty"`
	Original    Money         `cbor:"10,keyasint,omitempty"`
	Previous    uint64        `cbor:"11,keyasint,omitempty"` // line of the same transaction
}

const lineNumbers serial.Kind = "line"

var lines = store.NewTable("account.lines", func(l *Line) serial.Key { return serial.KeyOf(l.Tenant, l.Number) })

// LineOf returns a line of a tenant.
func LineOf(r store.Reader, tenant string, number uint64) (Line, bool) {
	return lines.Get(r, serial.KeyOf(tenant, number))
}

// Lines lists the ledger of the account.
func (a *Account) Lines() serial.List { return lineNumbers.In(strconv.FormatUint(a.Number, 10)) }

// Lines visits all that was posted for the transaction, newest first.
func (t *Transaction) Lines(r store.Reader) iter.Seq[Line] {
	return func(yield func(Line) bool) {
		l, ok := LineOf(r, t.Tenant, t.LastLine)
		for ok && yield(l) {
			l, ok = LineOf(r, t.Tenant, l.Previous)
		}
	}
}

// addLine completes and stores a line, unless nothing has moved.
func (t *Transaction) addLine(ctx *fsm.Context, a *Account, l Line) error {
	if l.Amount == 0 {
		return nil
	}
	day := runningDay(ctx, t.Tenant)
	if err := day.add(a.Currency, &l); err != nil {
		return ledger.ErrTooLarge
	}
	l.Tenant, l.Number, l.At, l.Account, l.Transaction = t.Tenant, day.Before+day.Lines, ctx.Now, a.Number, t.Number
	l.Reference, l.Previous, t.LastLine = cmp.Or(l.Reference, t.Reference), t.LastLine, l.Number
	days.Put(ctx, day)
	lines.Put(ctx, l)
	noteOverdraft(ctx, &l)
	a.Lines().Add(ctx, l.Number)
	return nil
}
