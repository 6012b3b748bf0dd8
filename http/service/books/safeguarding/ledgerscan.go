package safeguarding

import (
	"cmp"
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// boundLedger is a bank account of a ledger of the ledger API, with all that stands between its books and its bank on any day.
type boundLedger struct {
	book.Bank
	height uint64                // of the chain at the moment
	first  map[string]ledger.Day // that a statement covers, by currency
	opened map[closing]bool      // the days of opening balances, which a statement covers if they have a line

	isRetired      bool
	isOneOfSeveral bool

	loaded   bool
	lines    []openLine
	matched  map[closing]ledger.Sums // the transactions that have lines, by their day
	lineless []lineless
	places   map[string]int            // in lineless, by the currency and the id of the transaction
	moved    map[closing]ledger.Amount // the sums of the lines of each day, without possible repeats

	// These are filled only if isOneOfSeveral is set.
	namingLines       []openLine            // all lines that name another bank account of the ledger
	mayBeTransfers    map[uint64]bool       // the heights of the transactions that findTransfers has to look at
	transfers         map[uint64]bool       // those that it has found to be transfers
	linelessTransfers map[transactionIn]int // their places in lineless
}

// transactionIn is the part of a transaction that is in one currency.
type transactionIn struct {
	currency string
	height   uint64
}

// openLine is a line that was not posted on its own day.
type openLine struct {
	book.ListedLine
	booking
	isUnclaimed bool   // it is a credit that somebody will get
	counterpart string // the tenant of the other bank account, if the bank states it as a transfer between the ledger's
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
	if len(bank.UnusedPrefixes(r)) > 0 {
		bank.Safeguard = nil // A misspelt prefix must not hide a shortfall, so all liabilities count.
	}
	l := &boundLedger{
		Bank: bank, height: ledger.Size(r), first: map[string]ledger.Day{}, opened: map[closing]bool{},
		matched: map[closing]ledger.Sums{}, places: map[string]int{}, moved: map[closing]ledger.Amount{}, isRetired: payment.IsRetired(r, tenant),
		mayBeTransfers: map[uint64]bool{}, transfers: map[uint64]bool{}, linelessTransfers: map[transactionIn]int{},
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
		first := cmp.Or(l.first[bound.Currency], ledger.DayOf(l.BoundAt))
		if l.isOneOfSeveral && err == nil {
			err = l.findEarlyTransfers(s, bound, first)
		}
		for day := first; day <= last && err == nil; day++ {
			err = l.findLineless(s, dayWalk{bound: bound, after: ledger.Position{Day: day}})
		}
	}
	l.loaded = err == nil
	return err
}

// findEarlyTransfers adds the transfers to a new bank account that were posted shortly before its first day. Other
// transactions of that time belong to the opening balance, but a transfer does not if it is larger than that balance.
func (l *boundLedger) findEarlyTransfers(s *survey, bound book.BoundAccount, first ledger.Day) error {
	opening := s.account.openingBalance(bound.Currency)
	for day := max(first-payment.TransferDays, 1); day < first; day++ {
		if err := l.findLineless(s, dayWalk{bound: bound, after: ledger.Position{Day: day}, isEarly: true, opening: opening}); err != nil {
			return err
		}
	}
	return nil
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
	}
	if countsAtBank(line.State) {
		l.moved[closing{line.Currency, day}] += line.Amount
	}
	counterpart := l.noteTransfer(v, line, day)
	if line.State.Transaction != "" {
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
		ListedLine: *line, isUnclaimed: line.Amount > 0 && isCertain && !undoesDebit && counterpart == "", counterpart: counterpart,
		booking: booking{bank: true, day: day, amount: line.Amount, reference: stated.External},
	})
}

// noteTransfer keeps what findTransfers needs of a line. It returns the tenant of the bank account that the line names, if any.
func (l *boundLedger) noteTransfer(v *store.View, line *book.ListedLine, day ledger.Day) (counterpart string) {
	if !l.isOneOfSeveral || !countsAtBank(line.State) {
		return ""
	}
	stated := line.Stated(v)
	if stated.IsOwnTransfer() && line.State.Reason != payment.Recalled {
		counterpart = stated.Counterpart
		l.namingLines = append(l.namingLines, openLine{ListedLine: *line, booking: booking{bank: true, day: day, amount: line.Amount}, counterpart: counterpart})
	}
	if line.State.Transaction == "" {
		return counterpart
	}
	height := ledger.HeightOf(line.State.Transaction)
	if counterpart != "" || line.PostedOn != day && len(book.LinesOfEntry(v, height)) > 1 {
		l.mayBeTransfers[height] = true
	}
	return counterpart
}

// findLineless adds the transactions of one day that have no line. Their sum follows from the account's, so it is
// right even if they cannot all be named.
func (l *boundLedger) findLineless(s *survey, w dayWalk) error {
	bound, day := w.bound, w.after.Day
	matched := l.matched[closing{bound.Currency, day}]
	var sums ledger.Sums
	err := s.account.books.Part(func(v *store.View) {
		a, _ := ledger.Get(v, bound.ID)
		sums = a.Sums(v, day, day, l.height)
	})
	w.debits = sums.Debits - matched.Debits
	w.credits = sums.Credits - matched.Credits
	rest := booking{day: day}
	for err == nil && w.goesOn() {
		err = s.account.books.Part(func(v *store.View) {
			if l.walk(v, &w) != nil {
				rest.reference = unreadDay
			}
		})
	}
	if w.debits != w.credits && !w.isEarly {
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
	// isEarly is set for a day before the bank account's first, and opening is then its opening balance.
	isEarly bool
	opening ledger.Amount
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
		t := lineless{booking: booking{day: posted.Day, amount: posted.Net}, currency: a.Currency}
		t.isTransfer = l.isOneOfSeveral && l.Counterpart(v, f.Legs, a.Currency) != ""
		if !w.isEarly || l.countsEarly(&f, &t, w.opening) {
			l.addLineless(v, &f, t)
		}
	}
	return nil
}

// countsEarly reports whether a transaction is a transfer that findEarlyTransfers looks for, or the reversal of one.
func (l *boundLedger) countsEarly(f *ledger.Fact, t *lineless, opening ledger.Amount) bool {
	if original := book.OriginalOf(f); original != "" {
		_, isKept := l.places[t.currency+original]
		return isKept
	}
	return t.isTransfer && -t.amount > max(opening, 0)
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
	if t.isTransfer {
		l.mayBeTransfers[f.Entry.Index+1] = true
		l.linelessTransfers[transactionIn{t.currency, f.Entry.Index + 1}] = len(l.lineless)
	}
	l.places[t.currency+f.TransactionID()] = len(l.lineless)
	l.lineless = append(l.lineless, t)
}
