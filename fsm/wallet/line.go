package wallet

import (
	"fmt"
	"iter"
	"slices"
	"sort"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// line is a transaction in the list of a wallet, of a user or of a tenant's own account.
// Links through the chain cost less; numbers find any page, and count all.
type line struct {
	Holder      store.ID `cbor:"1,keyasint"`
	Number      int64    `cbor:"2,keyasint"` // from 1 on, without a gap
	Transaction string   `cbor:"3,keyasint"` // as its first leg sees it
	// Balance is that of an account after it. A user has none.
	Balance ledger.Amount `cbor:"4,keyasint,omitempty"`
}

type lineKey = store.Pair[store.ID, store.Uint64]

func lineAt(holder store.ID, number int64) lineKey { return store.PairOf(holder, store.Uint64(number)) }

// lineCount has a row of its own: a scan for the last line would sort all that one
// command has added, each time.
type lineCount struct {
	Holder store.ID `cbor:"1,keyasint"`
	Lines  int64    `cbor:"2,keyasint"`
}

var (
	lines         = store.NewTable("wallet.lines", func(l *line) lineKey { return lineAt(l.Holder, l.Number) }).Scattered(store.ByKey)
	linesOfHolder = store.AddUnique(lines, "transaction", func(l *line) (store.Pair[store.ID, store.Text], bool) {
		return store.PairOf(l.Holder, store.Text(l.Transaction)), true
	}).Scattered()
	lineCounts = store.NewTable("wallet.line_counts", func(c *lineCount) store.ID { return c.Holder }).Scattered(store.ByKey)
)

// LineCount is how many lines an account or a user has.
func LineCount(r store.Reader, holder store.ID) int64 {
	c, _ := lineCounts.Get(r, holder)
	return c.Lines
}

// Line returns the line of a number from 1 to LineCount, and the balance that it has
// left on an account. Before the first one that is zero.
func Line(r store.Reader, holder store.ID, number int64) (m ledger.Movement, balance ledger.Amount) {
	l, _ := lines.Get(r, lineAt(holder, number))
	m, _ = ledger.Find(r, l.Transaction)
	return m, l.Balance
}

// BalanceAfterLine is the balance of Line. It reads no entry, and so needs no archive.
func BalanceAfterLine(r store.Reader, holder store.ID, number int64) ledger.Amount {
	l, _ := lines.Get(r, lineAt(holder, number))
	return l.Balance
}

// LinesUpTo counts the lines that were booked at or before a time. It needs the archive only for a time within it.
func LinesUpTo(r store.Reader, holder store.ID, at store.Time) int64 {
	later := ledger.HeightAfter(r, at)
	return int64(sort.Search(int(LineCount(r, holder)), func(i int) bool {
		l, _ := lines.Get(r, lineAt(holder, int64(i)+1))
		return ledger.HeightOf(l.Transaction) >= later
	}))
}

// FindLine returns a transaction of an account or a user. That of somebody else takes
// no longer than one of nobody: it is never read.
func FindLine(r store.Reader, holder store.ID, transaction string) (ledger.Movement, bool) {
	l, _ := linesOfHolder.Get(r, store.PairOf(holder, store.Text(transaction)))
	return ledger.Find(r, l.Transaction)
}

// Lines visits some lines of an account or a user, newest first, behind the newest so many.
// Erased ones are left out.
func Lines(r store.Reader, holder store.ID, offset, limit int64) iter.Seq[ledger.Movement] {
	return func(yield func(ledger.Movement) bool) {
		first := LineCount(r, holder) - offset
		for number := first; number > max(0, first-limit); number-- {
			if m, _ := Line(r, holder, number); m.ID != "" && !yield(m) {
				return
			}
		}
	}
}

// AddLine puts a transaction that was just posted on the lists of accounts and users.
func AddLine(ctx *fsm.Context, transaction string, holders ...store.ID) {
	for _, holder := range holders {
		number := LineCount(ctx, holder) + 1
		lineCounts.Put(ctx, lineCount{Holder: holder, Lines: number})
		lines.Put(ctx, line{Holder: holder, Number: number, Transaction: transaction, Balance: Balance(ctx, holder)})
	}
}

// holders are the wallets of the present movement and their owners, each once.
func (m *mover) holders() (all []store.ID) {
	for _, a := range [...]*ledger.Account{&m.from, &m.to} {
		if a.Owner != "" {
			all = append(all, a.ID, a.Owner)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func linesWhole(v *store.View) error {
	for _, l := range lines.Scan(v, store.All{}, nil) {
		_, found := ledger.Find(v, l.Transaction)
		if !found && !ledger.Erased(v, l.Transaction) || l.Number != 1 && !lines.Has(v, lineAt(l.Holder, l.Number-1)) {
			return fmt.Errorf("line %d of %s follows no other, or names no transaction: %s", l.Number, l.Holder, l.Transaction)
		}
	}
	for _, c := range lineCounts.Scan(v, store.All{}, nil) {
		if !lines.Has(v, lineAt(c.Holder, c.Lines)) || lines.Has(v, lineAt(c.Holder, c.Lines+1)) {
			return fmt.Errorf("line %d of %s is not its last", c.Lines, c.Holder)
		}
	}
	return nil
}
