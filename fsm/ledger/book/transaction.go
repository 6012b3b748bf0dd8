package book

import (
	"cmp"
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// The kind of a transaction's entry, and its private members beside the date.
const (
	transactionEntry = "posting"
	referenceMember  = "reference"
	reversesMember   = "reverses"
	holdMember       = "hold"
)

// Transaction is an entry as the clients of a ledger see it.
type Transaction struct {
	ID         string     `cbor:"1,keyasint"`
	Entry      string     `cbor:"2,keyasint"`
	At         store.Time `cbor:"3,keyasint"`
	Day        ledger.Day `cbor:"4,keyasint"`
	Reference  string     `cbor:"5,keyasint,omitempty"`
	Texts      string     `cbor:"6,keyasint,omitempty"` // sealed
	Postings   []Posting  `cbor:"7,keyasint"`
	Balances   []Balance  `cbor:"8,keyasint,omitempty"` // as its booking has left them; none in a built-in ledger
	Reverses   string     `cbor:"9,keyasint,omitempty"`
	ReversedBy string     `cbor:"10,keyasint,omitempty"`
	Hold       store.ID   `cbor:"11,keyasint,omitempty"` // that it captures
	Kind       string     `cbor:"12,keyasint,omitempty"` // of the entry, in a built-in ledger
	Repeated   bool       `cbor:"13,keyasint,omitempty"` // Reverse has found it
}

// ErrNoTransaction answers an id that is unknown, or of another ledger.
var ErrNoTransaction = fsm.Reject(fsm.NotFound, "transaction_not_found")

// FindEntry returns the entry of a transaction of a ledger, by the id of any of its legs.
func FindEntry(r store.Reader, name, id string) (ledger.Fact, error) {
	m, found := ledger.Find(r, id)
	if a, _ := ledger.Get(r, m.Account); !found || a.Tenant != name {
		return ledger.Fact{}, ErrNoTransaction.With(field("id"))
	}
	return ledger.FactAt(r, m.Height-1), nil
}

// Summary reads an entry that has legs, without its postings and balances.
func Summary(r store.Reader, f *ledger.Fact) Transaction {
	t, _ := summary(r, f)
	return t
}

func summary(r store.Reader, f *ledger.Fact) (Transaction, details) {
	t := Transaction{ID: f.TransactionID(), Entry: f.ID, At: store.Time(f.Entry.Time), Day: f.Day(r)}
	e, own := detailsOf(r, f)
	if !own {
		t.Kind = f.Kind
		t.Reference = ReferenceOf(f)
		return t, e
	}
	t.Reference = f.PrivateText(referenceMember)
	t.Reverses = f.PrivateText(reversesMember)
	t.Hold = store.ID(f.PrivateText(holdMember))
	t.Texts = e.Texts.Sealed
	if reversed, ok := reversals.Get(r, store.Uint64(f.Entry.Index+1)); ok {
		reversal := ledger.FactAt(r, reversed.By-1)
		t.ReversedBy = reversal.TransactionID()
	}
	return t, e
}

// ReferenceOf returns the client's name for the transaction of an entry, in any ledger.
func ReferenceOf(f *ledger.Fact) string {
	return cmp.Or(f.PrivateText(referenceMember), f.PrivateText("paymentRef"))
}

// OriginalOf returns the id of the transaction that an entry reverses, or nothing.
func OriginalOf(f *ledger.Fact) string {
	if f.Module != Platform {
		return ""
	}
	return f.PrivateText(reversesMember)
}

// OpenedBy returns the account that an entry has opened, for whoever has the chain and no accounts.
func OpenedBy(f *ledger.Fact) (a Account, decimals int, ok bool) {
	kind := slices.Index(KindNames[:], f.PrivateText("type"))
	if f.Module != Platform || f.Kind != openingEntry || kind < 1 {
		return a, 0, false
	}
	digits, _ := ledgerchain.Member(f.Private, "decimals")
	count, _ := ledgerchain.ParseInt(digits)
	state := ledger.Account{ID: store.ID(f.PrivateText("account")), Tenant: f.PrivateText("ledger"), Kind: ledger.Kind(kind), Currency: f.Currency}
	return Account{State: state, Name: f.PrivateText("name")}, int(count), true
}

// TransactionOf reads an entry that has legs.
func TransactionOf(r store.Reader, f *ledger.Fact) Transaction {
	t, e := summary(r, f)
	names := make([]string, len(f.Legs))
	for i, leg := range f.Legs {
		names[i] = ledger.NameOf(r, leg.Account)
	}
	for i, amount := range e.Balances {
		t.Balances = append(t.Balances, Balance{names[i], amount})
	}
	splits := e.Splits
	if len(splits) == 0 {
		splits = pairUp(f.Legs)
	}
	for _, s := range splits {
		t.Postings = append(t.Postings, Posting{names[s.Debit], names[s.Credit], s.Amount})
	}
	return t
}

// pairUp makes postings of legs of one currency: each debit goes to the credits in their order.
func pairUp(legs []ledger.Leg) (splits []split) {
	left := slices.Clone(legs)
	for debit := range left {
		for credit := range left {
			if amount := min(-left[debit].Net, left[credit].Net); amount > 0 {
				splits = append(splits, split{uint64(debit), uint64(credit), amount})
				left[debit].Net += amount
				left[credit].Net -= amount
			}
		}
	}
	return splits
}

type transactionTag struct {
	Tag    store.Bytes16 `cbor:"1,keyasint"`
	Day    ledger.Day    `cbor:"2,keyasint"`
	Height uint64        `cbor:"3,keyasint"`
}

func (t *transactionTag) key() store.Pair[store.Bytes16, store.Pair[store.Uint64, store.Uint64]] {
	return store.PairOf(t.Tag, store.PairOf(store.Uint64(t.Day), store.Uint64(t.Height)))
}

var transactionTags = store.NewTable("book.transaction_tags", (*transactionTag).key).Since(2)

// Filter chooses transactions of a ledger. What is empty chooses all.
type Filter struct {
	Ledger    string
	Account   *ledger.Account // on which it has a line
	Reference string
	Tags      []store.Bytes16
	After     ledger.Position
	Through   ledger.Day
}

// Search visits candidates by value date and booking, with a nil entry for one that does not fit,
// so that the caller can bound its work. It needs ledger.Ready.
func Search(r store.Reader, want Filter) iter.Seq2[ledger.Position, *ledger.Fact] {
	return func(yield func(ledger.Position, *ledger.Fact) bool) {
		visit := func(at ledger.Position, f *ledger.Fact) bool {
			if f != nil && !want.fits(r, f) {
				f = nil
			}
			return yield(at, f)
		}
		if want.Account != nil && want.Reference == "" && len(want.Tags) == 0 {
			for line := range want.Account.Lines(r, want.After, want.Through) {
				if !visit(line.Position, line.Fact) {
					return
				}
			}
			return
		}
		for at := range want.candidates(r) {
			if f := ledger.FactAt(r, at.Height-1); !visit(at, &f) {
				return
			}
		}
	}
}

func (want *Filter) candidates(r store.Reader) iter.Seq[ledger.Position] {
	return func(yield func(ledger.Position) bool) {
		switch after := want.After; {
		case want.Reference != "":
			if height, ok := ByReference(r, want.Ledger, want.Reference); ok {
				f := ledger.FactAt(r, height-1)
				day := f.Day(r)
				isAfter := day > after.Day || day == after.Day && height > after.Height
				if day <= want.Through && isAfter {
					yield(ledger.Position{Day: day, Height: height})
				}
			}
		case len(want.Tags) > 0:
			for _, t := range transactionTags.Scan(r, want.Tags[0], store.CursorBefore(store.PairOf(store.Uint64(after.Day), store.Uint64(after.Height)))) {
				if t.Day > want.Through || !yield(ledger.Position{Day: t.Day, Height: t.Height}) {
					return
				}
			}
		default:
			ledger.Journal(r, want.Ledger, after, want.Through)(yield)
		}
	}
}

func (want *Filter) fits(r store.Reader, f *ledger.Fact) bool {
	moves := func(leg ledger.Leg) bool { return leg.Account == want.Account.ID && leg.Net != 0 }
	if f.Erased || want.Account != nil && !slices.ContainsFunc(f.Legs, moves) {
		return false
	}
	if len(want.Tags) == 0 {
		return true
	}
	d, _ := detailsOf(r, f)
	return isOf(r, want.Ledger, f.Entry.Index+1) && d.Texts.have(want.Tags)
}
