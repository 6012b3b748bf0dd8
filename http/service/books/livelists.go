package books

import (
	"cmp"
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api/clock"
	"coffer/store"
)

// Rows reads the sums of accounts by day, and no transaction that is older than the moment.
func (b *Live) Rows(s Scope, first string) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		names := newNamer(s)
		for i := range b.ledgers {
			l := &b.ledgers[i]
			from, wanted := first, l.Name == s.Ledger
			if s.Ledger == "" {
				from, wanted = Within(l.Name, first)
			}
			if wanted && !b.rowsOf(l, names, from, yield) {
				return
			}
		}
	}
}

// rowsOf visits the rows of one ledger from a name on, and tells that the caller wants more.
func (b *Live) rowsOf(l *liveLedger, names *namer, from string, yield func(Row, error) bool) bool {
	var failed error
	more := inParts(b, yield, func(v *store.View) (rows []Row, more bool) {
		read := 0
		for name, a := range ledger.Chart(v, l.Name, from) {
			from = name
			read++
			if read > partRows || b.spent() {
				return rows, true
			}
			s := names.scope
			row, listed := RowOf(names.account(v, name, &a), b.sums(v, l, &a, s))
			if listed && s.BalanceDays {
				row.BalanceDays, failed = a.BalanceDays(v, s.From, s.To, b.heightFor(v, l, s))
			}
			if failed != nil {
				return rows, false
			}
			b.accounts++
			b.reached = row.Name
			if listed {
				rows = append(rows, row)
			}
		}
		return rows, false
	})
	if more && failed != nil {
		yield(Row{}, failed)
		return false
	}
	return more
}

// listPostings replaces the legs with the debit and the credit of each posting, if there are several postings.
func (t *Transaction) listPostings(postings []ledger.Posting, accounts map[store.ID]Account) {
	if len(postings) > 0 {
		t.Legs = nil
	}
	for _, p := range postings {
		t.Legs = append(t.Legs, Leg{accounts[p.Debit], p.Amount}, Leg{accounts[p.Credit], -p.Amount})
	}
}

// Transactions merges the journals of the ledgers.
func (b *Live) Transactions(s Scope) iter.Seq2[Transaction, error] {
	return func(yield func(Transaction, error) bool) {
		names, after := newNamer(s), ledger.Position{Day: s.From}
		inParts(b, yield, func(v *store.View) (part []Transaction, more bool) {
			positions, shown := b.positions(v, s, after), map[store.ID]Account{}
			for _, after = range positions {
				if after.Height > b.height {
					continue
				}
				f := ledger.BookedAt(v, after.Height-1)
				t := Transaction{Entry: EntryOf(v, b.keys, &f), Reverses: book.GivenBackBy(&f)}
				if s.WithBookings {
					t.Booking = BookingOf(&f)
					t.Booking.BankLines = bankLinesOf(v, &f)
				}
				for _, leg := range f.Legs {
					if _, known := shown[leg.Account]; !known {
						a, _ := ledger.Get(v, leg.Account)
						shown[a.ID] = names.account(v, ledger.NameOf(v, a.ID), &a)
					}
					if leg.Net != 0 {
						t.Legs = append(t.Legs, Leg{shown[leg.Account], -leg.Net})
					}
				}
				if s.WithMetadata {
					t.Metadata = b.texts(v, book.CurrentTexts(v, &f)).Metadata
				}
				if s.WithPostings {
					t.listPostings(book.PostingsOf(v, &f), shown)
				}
				if len(t.Legs) > 0 {
					part = append(part, t)
				}
				if len(shown) > 4*partRows { // Transactions may have 256 accounts each.
					return part, true
				}
			}
			return part, len(positions) == partRows
		})
	}
}

// positions returns the next transactions of a scope, at most partRows.
func (b *Live) positions(v *store.View, s Scope, after ledger.Position) (next []ledger.Position) {
	order := func(x, y ledger.Position) int {
		return cmp.Or(cmp.Compare(x.Day, y.Day), cmp.Compare(x.Height, y.Height))
	}
	for _, l := range b.ledgers {
		if s.Ledger != "" && l.Name != s.Ledger {
			continue
		}
		before := len(next)
		for at := range ledger.Journal(v, l.Name, after, s.Last()) {
			if len(next)-before == partRows || before == partRows && order(at, next[before-1]) > 0 {
				break
			}
			next = append(next, at)
		}
		if len(next) > before {
			slices.SortFunc(next, order)
			next = next[:min(len(next), partRows)]
		}
	}
	return next
}

// Statement reads the balances at once, and the lines when they are visited.
func (b *Live) Statement(s Scope, name string) (st Statement, err error) {
	at := slices.IndexFunc(b.ledgers, func(l liveLedger) bool { return l.Name == s.Ledger })
	if at < 0 {
		return st, book.ErrNoLedger.With(fsm.Text("name", s.Ledger))
	}
	l, now := &b.ledgers[at], clock.Now(b.reader)
	offset, err := OffsetAt(l.Zone, now)
	if err != nil {
		return st, err
	}
	var id store.ID
	err = b.part(func(v *store.View) {
		if a, found := ledger.Named(v, l.Name, name); found {
			id, st = a.ID, StatementOf(s, newNamer(s).account(v, name, &a), b.sums(v, l, &a, s), store.TimeOf(now), offset)
		}
	})
	if err == nil && id == "" {
		err = book.ErrNoAccount.With(fsm.Text("field", "name"), fsm.Text("account", name))
	}
	st.Lines = b.lines(s, id, st.Opening)
	return st, err
}

func (b *Live) lines(s Scope, id store.ID, opening ledger.Amount) iter.Seq2[Line, error] {
	return func(yield func(Line, error) bool) {
		after, balance := ledger.Position{Day: s.From}, opening
		inParts(b, yield, func(v *store.View) (part []Line, more bool) {
			a, _ := ledger.Get(v, id)
			read := 0
			for line := range a.Lines(v, after, s.Last()) {
				if read++; read > partRows {
					return part, true
				}
				if line.Height > b.height { // So is the rest of its day, which on a busy account grows faster than it is read.
					after = ledger.Position{Day: line.Day + 1}
					return part, true
				}
				after, balance = line.Position, balance+a.Signed(line.Net)
				part = append(part, Line{EntryOf(v, b.keys, line.Fact), a.Signed(line.Net), balance})
			}
			return part, false
		})
	}
}
