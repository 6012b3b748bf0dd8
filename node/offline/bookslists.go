package offline

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/service/books"
	"coffer/store"
)

// sum adds up the lines of a scope by account, unless it was the last one too.
func (b *exportedBooks) sum(s books.Scope) error {
	if b.sums != nil && b.summed == s {
		return nil
	}
	all := map[*exportedAccount]ledger.Sums{}
	err := b.scan("sums", func(f *ledger.Fact) (err error) {
		day := f.DayIn(b.calendar)
		for _, leg := range f.Legs {
			a := b.chart[leg.Account]
			sums := all[a]
			switch {
			case !a.in(s) || day > s.Last():
				return nil
			case day < s.From:
				sums.Opening, err = sums.Opening.Plus(leg.Net)
			case leg.Net < 0:
				sums.Debits, err = sums.Debits.Plus(-leg.Net)
			default:
				sums.Credits, err = sums.Credits.Plus(leg.Net)
			}
			if err != nil {
				return ledger.ErrTooLarge
			}
			all[a] = sums
		}
		return nil
	})
	if err == nil {
		b.summed, b.sums = s, all
	}
	return err
}

func (b *exportedBooks) sumsOf(a *exportedAccount) ledger.Sums {
	sums := b.sums[a]
	sums.Opening += a.forward
	return sums
}

// Rows reads all entries once for each scope.
func (b *exportedBooks) Rows(s books.Scope, first string) iter.Seq2[books.Row, error] {
	return func(yield func(books.Row, error) bool) {
		if err := b.sum(s); err != nil {
			yield(books.Row{}, err)
			return
		}
		for _, a := range b.accounts {
			if row, listed := books.RowOf(a.shown(s), b.sumsOf(a)); listed && a.in(s) && row.Name >= first && !yield(row, nil) {
				return
			}
		}
	}
}

// Transactions keeps 16 bytes for each one of the scope, and with Scope.WithBookings also its statement lines.
func (b *exportedBooks) Transactions(s books.Scope) iter.Seq2[books.Transaction, error] {
	return b.transactions(s, func(a *exportedAccount) bool { return a.in(s) })
}

// transactions iterates over those of a period that have a line on a wanted account, with only such legs.
func (b *exportedBooks) transactions(s books.Scope, wanted func(*exportedAccount) bool) iter.Seq2[books.Transaction, error] {
	counts := func(leg ledger.Leg) bool { return leg.Net != 0 && wanted(b.chart[leg.Account]) }
	return func(yield func(books.Transaction, error) bool) {
		var positions []ledger.Position
		bankLines := exportedLines{}
		err := b.scan("dates", func(f *ledger.Fact) error {
			if s.WithBookings {
				bankLines.learn(f, positions)
			}
			if day := f.DayIn(b.calendar); day >= s.From && day <= s.Last() && slices.ContainsFunc(f.Legs, counts) {
				positions = append(positions, ledger.Position{Day: day, Height: f.Entry.Index + 1})
			}
			return nil
		})
		if err != nil {
			yield(books.Transaction{}, err)
			return
		}
		slices.SortFunc(positions, func(x, y ledger.Position) int {
			return cmp.Or(cmp.Compare(x.Day, y.Day), cmp.Compare(x.Height, y.Height))
		})
		for _, at := range positions {
			f, err := b.fact(at.Height - 1)
			if err != nil {
				yield(books.Transaction{}, err)
				return
			}
			t := books.Transaction{Entry: books.Entry{ID: f.TransactionID(), Day: at.Day, Reference: book.ReferenceOf(&f)}}
			if s.WithBookings {
				t.Booking = books.BookingOf(&f)
				t.Booking.BankLines = bankLines[at.Height]
			}
			if !ledger.IsOwn(f.Legs[0].Account) {
				t.Description = f.Kind
			}
			for _, leg := range f.Legs {
				if counts(leg) {
					t.Legs = append(t.Legs, books.Leg{Account: b.chart[leg.Account].shown(s), Debit: -leg.Net})
				}
			}
			if !yield(t, nil) {
				return
			}
		}
	}
}

// Statement ends on the day of the export unless the scope says otherwise. An export does not have the zones
// of the ledgers that were created, so it takes the built-in ones', or a later day that has a transaction.
func (b *exportedBooks) Statement(s books.Scope, name string) (books.Statement, error) {
	at := slices.IndexFunc(b.accounts, func(a *exportedAccount) bool { return a.ledger == s.Ledger && a.Name == name })
	if at < 0 {
		return books.Statement{}, fmt.Errorf("the export has no account %q in the ledger %q: %w", name, s.Ledger, book.ErrNoAccount)
	}
	if err := b.sum(s); err != nil {
		return books.Statement{}, err
	}
	a := b.accounts[at]
	created := store.TimeOf(b.export.Created)
	offset := book.Offset(b.calendar.OffsetAt(created))
	if a.lastDay > offset.DayAt(created) {
		created, offset = store.Time(int64(a.lastDay)*store.Day), 0 // Of that day, only its beginning is known to have come.
	}
	statement := books.StatementOf(s, a.shown(s), b.sumsOf(a), created, offset)
	side, opening := ledger.Account{Kind: a.Kind}, statement.Opening
	statement.Lines = func(yield func(books.Line, error) bool) {
		balance := opening
		for t, err := range b.transactions(s, func(other *exportedAccount) bool { return other == a }) {
			line := books.Line{Entry: t.Entry}
			for _, leg := range t.Legs {
				line.Amount += side.Signed(-leg.Debit)
			}
			balance += line.Amount
			if line.Balance = balance; !yield(line, err) {
				return
			}
		}
	}
	return statement, nil
}
