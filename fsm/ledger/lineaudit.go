package ledger

import (
	"cmp"
	"errors"
	"fmt"
	"hash/maphash"
	"iter"

	"coffer/ledgerchain/rules"
	"coffer/store"
)

// linesFollower verifies the index of account lines against the chain. The index consists of the stretches and daily sums
// of every account, and the journal and turnovers of every tenant.
//
// The follower divides the entries into stretches in the same way as Account.index. Instead of keeping the finished
// stretches, it keeps a sum of their hashes for each account. So it reads the chain and each table only once, and in
// order.
type linesFollower struct {
	*Replay
	isIndexed bool
	seed      maphash.Seed // random, so that nobody can construct other rows with the same sum
	lines     []accountLines
	page      journalPage // the page of the latest transaction
	marks     int
	turnovers map[turnoverKey]Turnover
}

// accountLines is what linesFollower tracks for one account. Add adds the hash of each stretch that it derives from the
// entries, and Finish subtracts the hash of each stored stretch. If both agree, the sum ends at zero.
type accountLines struct {
	newest  Stretch
	hashes  uint64 // the sum of the hashes of the stretches before newest
	lastDay Day    // the latest value date among those stretches
}

func followLines(p *Replay) Follower {
	return &linesFollower{
		Replay: p, isIndexed: Indexed(p.View), seed: maphash.MakeSeed(),
		lines: make([]accountLines, len(p.Books.Accounts)), turnovers: map[turnoverKey]Turnover{},
	}
}

// Add checks that the journal lists the entry, and adds the entry's lines to the stretches of their accounts.
func (f *linesFollower) Add(s *Step) error {
	if len(s.Legs) == 0 || !f.isIndexed && !s.IsNamed() {
		return nil
	}
	at := Position{Day(s.Day), s.Height()}
	if f.page.Day != at.Day || f.page.Number != at.Height/pageEntries || f.page.Tenant != s.Ledger() {
		f.page = journalPageOf(f.View, s.Ledger(), at)
	}
	if !f.page.has(at.Height) {
		return fmt.Errorf("entry %d has another date, or is not in the journal", s.Index)
	}
	f.marks++
	for _, leg := range s.Legs {
		l := &f.lines[leg.Account.Number]
		if l.newest.endsBefore(at.Day) {
			f.endStretch(leg.Account, l)
		}
		l.newest.add(at, Amount(leg.Net))
	}
	return nil
}

// endStretch finishes the account's newest stretch, and adds its hash to the sum. It hashes the stretch in its stored
// form, in which the first stretch of a day has no count of lines.
func (f *linesFollower) endStretch(a *rules.Account, l *accountLines) {
	ended := l.newest
	isFirst := ended.Day > l.lastDay
	if ended.Day < l.lastDay {
		first, hasRow := stretches.Get(f.View, keyOfStretch(store.ID(a.ID), ended.Day, 0))
		isFirst = !hasRow || first.Stretch.First == ended.First
	}
	if isFirst {
		ended.Lines = 0
	}
	l.hashes += maphash.Comparable(f.seed, ended)
	l.lastDay = max(l.lastDay, ended.Day)
	l.newest = Stretch{}
}

// Finish compares the stored index with what Add has derived. It scans the tables of accounts, daily sums and stretches
// in step, which works because all three are ordered by account id.
func (f *linesFollower) Finish() error {
	blocks := newPeeker(dayBlocks.Scan(f.View, store.All{}, nil), func(b *dayBlock) bool { return f.covers(b.Account) })
	defer blocks.stop()
	rows := newPeeker(stretches.Scan(f.View, store.All{}, nil), func(p *placed) bool { return f.covers(p.Account) })
	defer rows.stop()
	for _, a := range accounts.Scan(f.View, store.All{}, nil) {
		if !f.covers(a.ID) {
			continue
		}
		if err := f.compareAccount(&a, blocks, rows); err != nil {
			return fmt.Errorf("account %s: %w", a.ID, err)
		}
	}
	if blocks.hasNext || rows.hasNext {
		return fmt.Errorf("account %s has daily totals or index rows of its entries that are out of place", cmp.Or(blocks.next.Account, rows.next.Account))
	}
	return cmp.Or(f.compareJournal(), f.compareTurnovers())
}

func (f *linesFollower) covers(account store.ID) bool { return f.isIndexed || IsOwn(account) }

func (f *linesFollower) compareAccount(a *Account, blocks *peeker[dayBlock], rows *peeker[placed]) error {
	l := &f.lines[f.Books.Find(string(a.ID)).Number]
	all := daySum{Debits: a.Newest.Debits, Credits: a.Newest.Credits}
	f.countTurnover(a, a.Newest.Day, all)
	for blocks.hasNext && blocks.next.Account == a.ID {
		block := blocks.take()
		if len(block.Days) == 0 {
			return fmt.Errorf("its block %d has no day", block.Number)
		}
		for _, d := range block.Days {
			if d.Day <= all.Day || uint64(d.Day/blockDays) != block.Number || !f.takeStretches(a.ID, d, l, rows) {
				return fmt.Errorf("the sums of %s are out of place, or differ from the index of that day's entries", d.Day)
			}
			all.Day = d.Day
			all.Debits += d.Debits
			all.Credits += d.Credits
			f.countTurnover(a, d.Day, d)
		}
	}
	if all.Debits != a.Debits || all.Credits != a.Credits {
		_, isAnyErased := newestErased(f.View)
		if !isAnyErased || all.Debits > a.Debits || all.Credits > a.Credits {
			return fmt.Errorf("it has debits %d and credits %d, its days %d and %d", a.Debits, a.Credits, all.Debits, all.Credits)
		}
	}
	if f.From == 0 && (l.hashes != 0 || l.newest != a.Newest) {
		return errors.New("the index of the account's entries differs from the hash chain")
	}
	return nil
}

// takeStretches reads the stored stretches of one day, and subtracts their hashes from the account's sum. It reports
// whether the stretches are in order and add up to the day's sums d.
func (f *linesFollower) takeStretches(account store.ID, d daySum, l *accountLines, rows *peeker[placed]) bool {
	if d.Stretches <= 1 {
		l.hashes -= maphash.Comparable(f.seed, d.only(Stretch{}))
		return d.Stretches == 1 && d.First != 0 && d.First <= d.Last && d.Last <= Size(f.View)
	}
	sum := daySum{Day: d.Day}
	for last := uint64(0); sum.Stretches < d.Stretches; sum.Stretches++ {
		p := rows.take()
		s := p.Stretch
		isInOrder := last < s.First && s.First <= s.Last && s.Last <= Size(f.View)
		if !isInOrder || s.Day != d.Day || p != (placed{account, sum.Stretches, sum.Credits - sum.Debits, s}) {
			return false
		}
		l.hashes -= maphash.Comparable(f.seed, s)
		sum.Debits += s.Debits
		sum.Credits += s.Credits
		last = s.Last
	}
	return sum == d
}

// compareJournal checks that the journals have no extra marks and no empty pages. Counting the marks is enough, because
// Add has already found the mark of each transaction.
func (f *linesFollower) compareJournal() error {
	marks := 0
	for _, p := range journals.Scan(f.View, store.All{}, nil) {
		if !f.isIndexed && !namesAccounts(f.View, p.Tenant) {
			continue
		}
		if p.Marks == (journalPage{}).Marks {
			return fmt.Errorf("the journal of %s has an empty page on %s", p.Tenant, p.Day)
		}
		for place := range uint64(pageEntries) {
			if height := p.Number*pageEntries + place; p.has(height) && f.Covers(height) {
				marks++
			}
		}
	}
	if marks != f.marks {
		return fmt.Errorf("the journals list %d transactions, the chain has %d", marks, f.marks)
	}
	return nil
}

func (f *linesFollower) countTurnover(a *Account, day Day, d daySum) {
	if d.Debits == 0 && d.Credits == 0 {
		return
	}
	key := (&Turnover{Tenant: a.Tenant, Currency: a.Currency, Day: day}).key()
	t := f.turnovers[key]
	t.count(a, d.Debits, d.Credits)
	f.turnovers[key] = t
}

func (f *linesFollower) compareTurnovers() error {
	if !f.isIndexed {
		return nil
	}
	for _, t := range turnovers.Scan(f.View, store.All{}, nil) {
		derived, hasLines := f.turnovers[t.key()]
		// If the debits are too large, the fees may have been capped. They then depend on the order of booking, and are
		// not compared.
		_, tooLarge := t.Debits.Amount()
		if !hasLines || derived.Debits != t.Debits || tooLarge == nil && derived.Fees != t.Fees {
			return fmt.Errorf("%s of %s on %s: accounts have debits of %d and fees of %d, the turnover says %d and %d",
				t.Currency, t.Tenant, t.Day, derived.Debits, derived.Fees, t.Debits, t.Fees)
		}
		delete(f.turnovers, t.key())
	}
	if len(f.turnovers) > 0 {
		return fmt.Errorf("%d days have lines and no turnover", len(f.turnovers))
	}
	return nil
}

// peeker wraps a scan so that the caller can look at the next row before taking it. It skips the rows for which wanted is
// false. After the last row, next is the zero value.
type peeker[T any] struct {
	next    T
	hasNext bool
	pull    func() (store.Cursor, T, bool)
	stop    func()
	wanted  func(*T) bool
}

func newPeeker[T any](scan iter.Seq2[store.Cursor, T], wanted func(*T) bool) *peeker[T] {
	p := &peeker[T]{wanted: wanted}
	p.pull, p.stop = iter.Pull2(scan)
	p.take()
	return p
}

func (p *peeker[T]) take() T {
	taken := p.next
	for {
		_, p.next, p.hasNext = p.pull()
		if !p.hasNext || p.wanted(&p.next) {
			return taken
		}
	}
}
