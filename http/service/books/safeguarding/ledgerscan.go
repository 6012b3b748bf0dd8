package safeguarding

import (
	"cmp"
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// boundLedger is a ledger of the ledger API, with all that stands between its books and its bank on any day.
type boundLedger struct {
	book.Bank
	height uint64                // of the chain at the moment
	first  map[string]ledger.Day // that a statement covers, by currency
	opened map[closing]bool      // the days of opening balances, which a statement covers if they have a line

	loaded   bool
	lines    []openLine
	matched  map[closing]ledger.Sums // the transactions that have lines, by their day
	lineless []lineless
	places   map[string]int // in lineless, by the currency and the id of the transaction
}

// openLine is a line that was not posted on its own day.
type openLine struct {
	book.ListedLine
	booking
	isUnclaimed bool // it is a credit that somebody will get
}

// lineless is a transaction on a bound account that has no line, or the sum of several.
type lineless struct {
	booking
	currency   string
	payout     store.ID
	reversedOn ledger.Day
	// These are set for the debit of a payout. Those of one file of outcomes have one time.
	batch     uint64
	settledAt store.Time
	requested ledger.Day
}

// unreadDay is the reference of the sum that stands for the transactions of a day which cannot be read one by one.
const unreadDay = "sum of the day, because the archive cannot be read"

// ledgerOf returns nil for a payment API.
func ledgerOf(r store.Reader, tenant string) *boundLedger {
	bank, err := book.BankOf(r, tenant)
	if err != nil {
		return nil
	}
	l := &boundLedger{
		Bank: bank, height: ledger.Size(r), first: map[string]ledger.Day{}, opened: map[closing]bool{},
		matched: map[closing]ledger.Sums{}, places: map[string]int{},
	}
	for _, s := range payment.Statements(r, tenant) {
		l.opened[closing{s.Currency, dayOf(s.Opening.Day)}] = true
		day := dayOf(s.FirstDay())
		l.first[s.Currency] = min(day, cmp.Or(l.first[s.Currency], day))
	}
	return l
}

// load reads every line once for all surveys, and the transactions of those days whose lines do not add up to them.
func (l *boundLedger) load(s *survey) error {
	if l.loaded {
		return nil
	}
	all := func(v *store.View, after store.Cursor) iter.Seq2[store.Cursor, book.ListedLine] {
		return book.LinesAt(store.Ascending, v, l.Tenant, "", after)
	}
	err := scan(s, all, func(v *store.View, line *book.ListedLine) { l.addLine(v, line, s.moment) })
	for _, bound := range l.Accounts {
		last := ledger.DayOf(s.moment) + 1 // The ledger's zone may be a day ahead.
		for day := cmp.Or(l.first[bound.Currency], ledger.DayOf(l.BoundAt)); day <= last && err == nil; day++ {
			err = l.findLineless(s, bound, day)
		}
	}
	l.loaded = err == nil
	return err
}

func (l *boundLedger) addLine(v *store.View, line *book.ListedLine, moment store.Time) {
	if line.At > moment {
		return
	}
	day := max(ledger.DayOf(store.TimeOf(line.Day.Time())), 1)
	if l.opened[closing{line.Currency, day}] {
		l.first[line.Currency] = min(l.first[line.Currency], day)
	}
	if ledger.HeightOf(line.State.Transaction) > l.height {
		line.State = payment.LineState{Status: payment.LineWaiting, Payout: line.State.Payout}
	} else if line.State.Transaction != "" {
		sums := l.matched[closing{line.Currency, line.PostedOn}]
		sums.Debits += max(line.Amount, 0)
		sums.Credits += max(-line.Amount, 0)
		l.matched[closing{line.Currency, line.PostedOn}] = sums
		if line.PostedOn == day {
			return
		}
	}
	stated := line.Stated(v)
	undoesDebit := stated.Reversal && line.State.Payout == ""
	isCertain := line.State.Reason != payment.Doubtful && line.State.Reason != payment.Recalled
	l.lines = append(l.lines, openLine{
		ListedLine: *line, isUnclaimed: line.Amount > 0 && isCertain && !undoesDebit,
		booking: booking{bank: true, day: day, amount: line.Amount, reference: stated.External},
	})
}

// findLineless adds the transactions of one day that have no line. Their sum follows from the account's, so it is
// right even if they cannot all be named.
func (l *boundLedger) findLineless(s *survey, bound book.BoundAccount, day ledger.Day) error {
	matched := l.matched[closing{bound.Currency, day}]
	var sums ledger.Sums
	err := s.account.books.Part(func(v *store.View) {
		a, _ := ledger.Get(v, bound.ID)
		sums = a.Sums(v, day, day, l.height)
	})
	w := dayWalk{bound: bound, after: ledger.Position{Day: day}, debits: sums.Debits - matched.Debits, credits: sums.Credits - matched.Credits}
	rest := booking{day: day}
	for err == nil && w.goesOn() {
		err = s.account.books.Part(func(v *store.View) {
			if l.walk(v, &w) != nil {
				rest.reference = unreadDay
			}
		})
	}
	if w.debits != w.credits {
		rest.amount = w.credits - w.debits
		l.lineless = append(l.lineless, lineless{booking: rest, currency: bound.Currency})
	}
	return err
}

// dayWalk is how far the transactions of a day have been read, and what of those without a line has not been found yet.
type dayWalk struct {
	bound           book.BoundAccount
	after           ledger.Position
	debits, credits ledger.Amount
	ended           bool
}

func (w *dayWalk) goesOn() bool { return !w.ended && (w.debits > 0 || w.credits > 0) }

// walk reads the next part of a day.
func (l *boundLedger) walk(v *store.View, w *dayWalk) (err error) {
	defer store.CatchArchiveError(&err)
	w.ended = true
	a, _ := ledger.Get(v, w.bound.ID)
	read := 0
	for posted := range a.Lines(v, w.after, w.after.Day) {
		if read == partRows {
			w.ended = false
			return nil
		}
		read++
		w.after = posted.Position
		if book.HasLineAt(v, l.Tenant, posted.Height) || posted.Height > l.height {
			continue
		}
		f := ledger.FactAt(v, posted.Height-1)
		w.debits -= max(-posted.Net, 0)
		w.credits -= max(posted.Net, 0)
		l.addLineless(v, &f, lineless{booking: booking{day: posted.Day, amount: posted.Net}, currency: a.Currency})
	}
	return nil
}

func (l *boundLedger) addLineless(r store.Reader, f *ledger.Fact, t lineless) {
	original, reverses := l.places[t.currency+book.OriginalOf(f)]
	if reverses {
		l.lineless[original].reversedOn = t.day
		return
	}
	t.reference = cmp.Or(book.ReferenceOf(f), f.TransactionID())
	t.payout = payment.NamedIn(f)
	if t.payout != "" && t.amount > 0 {
		p, _ := payment.LedgerPayout(r, t.payout)
		t.batch = p.Out.Batch
		t.settledAt = p.EndedAt
		t.requested = ledger.DayOf(p.CreatedAt)
	}
	l.places[t.currency+f.TransactionID()] = len(l.lineless)
	l.lineless = append(l.lineless, t)
}
