package book

import (
	"iter"
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

type transactionTag struct {
	Tag    store.Bytes16 `cbor:"1,keyasint"`
	Day    ledger.Day    `cbor:"2,keyasint"`
	Height uint64        `cbor:"3,keyasint"`
}

func (t *transactionTag) key() store.Pair[store.Bytes16, store.Pair[store.Uint64, store.Uint64]] {
	return store.PairOf(t.Tag, store.PairOf(store.Uint64(t.Day), store.Uint64(t.Height)))
}

var transactionTags = store.NewTable("book.transaction_tags", (*transactionTag).key).Since(2).Scattered(store.ByScan)

// Span is the range of positions between After and Before, both excluded, and the order in which to read it.
type Span struct {
	After, Before ledger.Position
	Order         store.Order
}

// Days returns the span of the days from and through, both included, and of all days between them.
func Days(from, through ledger.Day, order store.Order) Span {
	return Span{After: ledger.Position{Day: from}, Before: ledger.Position{Day: through + 1}, Order: order}
}

// Has reports whether a position lies in the span.
func (s Span) Has(at ledger.Position) bool { return s.After.Before(at) && at.Before(s.Before) }

// Past returns the rest of a span of whole days, after the iteration has reached the position at.
func (s Span) Past(at ledger.Position) Span {
	if s.Order == store.Descending {
		s.Before = at
	} else {
		s.After = at
	}
	return s
}

// Lines iterates over the account lines of an account within the span. The span must come from Days or Past.
func (s Span) Lines(r store.Reader, a *ledger.Account) iter.Seq[ledger.Line] {
	if s.Order == store.Descending {
		return a.LinesBack(r, s.Before, s.After.Day)
	}
	return a.Lines(r, s.After, s.Before.Day-1)
}

func (s Span) journal(r store.Reader, name string) iter.Seq[ledger.Position] {
	if s.Order == store.Descending {
		return ledger.JournalBack(r, name, s.Before, s.After.Day)
	}
	return ledger.Journal(r, name, s.After, s.Before.Day-1)
}

// cursor returns the cursor at which a scan of the span begins.
func (s Span) cursor() store.Cursor {
	at := s.After
	if s.Order == store.Descending {
		at = s.Before
	}
	return store.CursorBefore(store.PairOf(store.Uint64(at.Day), store.Uint64(at.Height)))
}

// Filter selects transactions of a ledger within a span. An empty Account, Reference or Tags matches all transactions.
type Filter struct {
	Ledger    string
	Account   *ledger.Account // the transaction must have an account line on this account
	Reference string
	Tags      []store.Bytes16
	Span      Span
}

// Search iterates over the transactions that may match the filter, ordered by value date and then by booking. It yields
// a nil entry for each one that does not match, so that the caller can limit its work. It requires ledger.Ready.
func Search(r store.Reader, want Filter) iter.Seq2[ledger.Position, *ledger.Fact] {
	return func(yield func(ledger.Position, *ledger.Fact) bool) {
		visit := func(at ledger.Position, f *ledger.Fact) bool {
			if f != nil && !want.matches(r, f) {
				f = nil
			}
			return yield(at, f)
		}
		if want.Account != nil && want.Reference == "" && len(want.Tags) == 0 {
			for line := range want.Span.Lines(r, want.Account) {
				if !visit(line.Position, line.Fact) {
					return
				}
			}
			return
		}
		for at := range want.candidates(r) {
			f := ledger.FactAt(r, at.Height-1)
			if !visit(at, &f) {
				return
			}
		}
	}
}

func (want *Filter) candidates(r store.Reader) iter.Seq[ledger.Position] {
	return func(yield func(ledger.Position) bool) {
		switch {
		case want.Reference != "":
			height, ok := ByReference(r, want.Ledger, want.Reference)
			if !ok {
				return
			}
			f := ledger.FactAt(r, height-1)
			at := ledger.Position{Day: f.Day(r), Height: height}
			if want.Span.Has(at) {
				yield(at)
			}
		case len(want.Tags) > 0:
			for _, t := range transactionTags.ScanIn(want.Span.Order, r, want.Tags[0], want.Span.cursor()) {
				at := ledger.Position{Day: t.Day, Height: t.Height}
				if !want.Span.Has(at) || !yield(at) {
					return
				}
			}
		default:
			want.Span.journal(r, want.Ledger)(yield)
		}
	}
}

func (want *Filter) matches(r store.Reader, f *ledger.Fact) bool {
	if f.Erased {
		return false
	}
	moves := func(leg ledger.Leg) bool { return leg.Account == want.Account.ID && leg.Net != 0 }
	if want.Account != nil && !slices.ContainsFunc(f.Legs, moves) {
		return false
	}
	if len(want.Tags) == 0 {
		return true
	}
	height := f.Entry.Index + 1
	d, _ := detailsOf(r, f)
	texts := textsNow(r, height, d.Texts)
	return isTransactionOf(r, want.Ledger, height) && texts.hasTags(want.Tags)
}
