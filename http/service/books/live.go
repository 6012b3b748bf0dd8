package books

import (
	"cmp"
	"context"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api/clock"
	"coffer/http/api/personal"
	"coffer/store"
)

// Live is the books of a running node as they stood in one view. It reads them later, in parts and from
// newer views, and leaves out what was booked since. So a long report keeps no view open, and still balances.
type Live struct {
	ctx     context.Context
	reader  fsm.Reader
	keys    *personal.Keys
	height  uint64
	ledgers []liveLedger // in the order of their accounts' names in a list of all

	size  uint64    // of the chain at the last part
	began time.Time // the last part

	maxAccounts, accounts int    // that Rows may read, and has read; see Bound
	reached               string // the last of them, as its row names it
}

type liveLedger struct {
	book.Ledger
	closed ledger.Day
}

// Rejections are those of Open and of the reports.
var Rejections = fsm.Rejections{ledger.ErrNotReady, ledger.ErrTooLarge}

// Open fixes the moment of a view, for one ledger or without a name for all. The view must be closed before
// the books are read. Without keys there are no descriptions.
func Open(ctx context.Context, v *store.View, reader fsm.Reader, keys *personal.Keys, name string) (*Live, error) {
	b := &Live{ctx: ctx, reader: reader, keys: keys, height: ledger.Size(v), size: ledger.Size(v)}
	l, found := book.Find(v, name)
	all := []book.Ledger{l}
	if name == "" {
		all = slices.SortedFunc(book.All(v), func(x, y book.Ledger) int { return cmp.Compare(x.Name+":", y.Name+":") })
	} else if !found {
		return nil, book.ErrNoLedger.With(fsm.Text("name", name))
	}
	for _, l := range all {
		if !l.Ready(v) {
			return nil, ledger.ErrNotReady
		}
		b.ledgers = append(b.ledgers, liveLedger{l, ledger.LockOf(v, l.Name).Through})
	}
	return b, nil
}

// partRows is how many accounts or transactions one view serves.
const partRows = 1024

// restFactor is how much longer than it has worked a report rests while payments are being made, and
// maxRest bounds that for a client that reads slowly.
const (
	restFactor = 7
	maxRest    = 300 * time.Millisecond
)

// part reads the next part.
func (b *Live) part(read func(*store.View)) error {
	if !b.began.IsZero() {
		select {
		case <-time.After(min(restFactor*time.Since(b.began), maxRest)):
		case <-b.ctx.Done():
		}
	}
	if err := b.ctx.Err(); err != nil {
		return err
	}
	if b.spent() {
		return ErrBound
	}
	return b.reader.Read(b.ctx, fsm.Stale, func(v *store.View) error {
		if b.began = (time.Time{}); ledger.Size(v) != b.size {
			b.size, b.began = ledger.Size(v), time.Now()
		}
		zone, indexed := ledger.CalendarOf(v).Zone, ledger.Indexed(v)
		if slices.ContainsFunc(b.ledgers, func(l liveLedger) bool { return l.BuiltIn() && (l.Zone != zone || !indexed) }) {
			return ledger.ErrNotReady // History is being dated anew.
		}
		read(v)
		return nil
	})
}

// inParts yields what next reads, until that says that nothing is left.
func inParts[T any](b *Live, yield func(T, error) bool, next func(v *store.View) (items []T, more bool)) bool {
	for more := true; more; {
		var items []T
		if err := b.part(func(v *store.View) { items, more = next(v) }); err != nil {
			var none T
			yield(none, err)
			return false
		}
		for _, item := range items {
			if !yield(item, nil) {
				return false
			}
		}
	}
	return true
}

// sums are those of an account at the moment.
func (b *Live) sums(v *store.View, l *liveLedger, a *ledger.Account, s Scope) ledger.Sums {
	return a.Sums(v, s.From, s.Last(), b.heightFor(v, l, s))
}

// heightFor is the height above which entries are taken back. A period that was closed at the moment cannot have changed.
func (b *Live) heightFor(v *store.View, l *liveLedger, s Scope) uint64 {
	if s.Last() <= l.closed {
		return ledger.Size(v)
	}
	return b.height
}

// Today implements Source.
func (b *Live) Today() (today ledger.Day, err error) {
	now := clock.Now(b.reader)
	for _, l := range b.ledgers {
		offset, err := OffsetAt(l.Zone, now)
		if err != nil {
			return 0, err
		}
		today = max(today, offset.DayAt(store.TimeOf(now)))
	}
	return cmp.Or(today, ledger.DayOf(store.TimeOf(now))), nil
}

// namer shows accounts, and remembers what it has learned of currencies.
type namer struct {
	scope Scope
	known map[[2]string]knownCurrency // by ledger and code
}

type knownCurrency struct {
	decimals int
	own      bool
}

func (n *namer) account(v *store.View, name string, a *ledger.Account) Account {
	c, known := n.known[[2]string{a.Tenant, a.Currency}]
	if !known {
		c.decimals, _ = book.Decimals(v, a.Tenant, a.Currency)
		c.own = book.Defines(v, a.Tenant, a.Currency)
		n.known[[2]string{a.Tenant, a.Currency}] = c
	}
	return n.scope.Shown(a.Tenant, Account{name, a.Kind, a.Currency, c.decimals}, c.own)
}

func newNamer(s Scope) *namer { return &namer{s, map[[2]string]knownCurrency{}} }

// EntryOf describes an entry that has legs. That of a built-in ledger is described by its kind and the payer's note.
func EntryOf(v *store.View, keys *personal.Keys, f *ledger.Fact) Entry {
	t := book.Heading(v, f)
	e := Entry{ID: t.ID, Day: t.Day, Reference: t.Reference, Description: t.Kind}
	if memo := f.PrivateText("memo"); memo != "" && keys != nil {
		if memo = keys.In(v).Text(memo); memo != "" {
			e.Description += ": " + memo
		}
	}
	if t.Texts != "" && keys != nil {
		e.Description = personal.Value[struct {
			Description string `json:"description"`
		}](keys.In(v), t.Texts).Description
	}
	if e.Description == "" {
		e.Description = DescribeBankEntry(v, keys, f)
	}
	return e
}
