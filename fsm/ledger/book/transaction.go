package book

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// These are the kind of a transaction's entry, and the names of the entry's private fields other than the date.
const (
	transactionEntry = ledgerchain.KindPosting
	referenceMember  = "reference"
	reversesMember   = "reverses"
	refundsMember    = "refunds"
	holdMember       = "hold"
	forceMember      = "force"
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
	Balances   []Balance  `cbor:"8,keyasint,omitempty"`  // right after the booking; none in a built-in ledger
	Reverses   string     `cbor:"9,keyasint,omitempty"`  // the original of a reversal or of a refund
	ReversedBy string     `cbor:"10,keyasint,omitempty"` // the reversal, or the refund that has left nothing
	Hold       store.ID   `cbor:"11,keyasint,omitempty"` // the hold that the transaction captures
	Kind       string     `cbor:"12,keyasint,omitempty"` // of the entry, in a built-in ledger
	Repeated   bool       `cbor:"13,keyasint,omitempty"` // Reverse found that the request repeated an earlier one
	Forced     bool       `cbor:"14,keyasint,omitempty" since:"3"`
	Screening  store.ID   `cbor:"15,keyasint,omitempty" since:"3"` // the screening that was clear at booking
	TextsAt    store.Time `cbor:"16,keyasint,omitempty" since:"5"` // in the result of an annotation; see AnnotatedTexts

	Refunds    []string  `cbor:"17,keyasint,omitempty" since:"6"` // the ids of its refunds or of its reversal, oldest first
	Refundable []Posting `cbor:"18,keyasint,omitempty" since:"6"` // what its refunds have left; see Remainder
	// HasOrigin says that the transaction was posted for a statement line or a payout. OriginOf finds them.
	HasOrigin bool `cbor:"19,keyasint,omitempty" since:"6"`
}

// ErrNoTransaction means that a transaction id is unknown, or belongs to another ledger.
var ErrNoTransaction = fsm.Reject(fsm.NotFound, "transaction_not_found")

// FindEntry returns the entry of a transaction of a ledger, by the id of any of its legs.
func FindEntry(r store.Reader, name, id string) (ledger.Fact, error) {
	m, found := ledger.Find(r, id)
	if a, _ := ledger.Get(r, m.Account); !found || a.Tenant != name {
		return ledger.Fact{}, ErrNoTransaction.With(field("id"))
	}
	return ledger.FactAt(r, m.Height-1), nil
}

// Summary returns the transaction of an entry, without postings and balances. The entry must have legs. The metadata is
// as it was booked, without later annotations.
func Summary(r store.Reader, f *ledger.Fact) Transaction {
	t, _ := summary(r, f, End.At)
	return t
}

// Heading returns what a list shows of a transaction: its ids, dates, reference, kind and texts. It costs far less than
// Summary, which also looks for everything that the transaction is linked to.
func Heading(r store.Reader, f *ledger.Fact) Transaction {
	t, _, _ := heading(r, f)
	return t
}

// heading is like Heading. It also returns the entry's details, and whether the entry is one of the ledger API.
func heading(r store.Reader, f *ledger.Fact) (t Transaction, e details, own bool) {
	t = Transaction{ID: f.TransactionID(), Entry: f.ID, At: store.Time(f.Entry.Time), Day: f.Day(r)}
	e, own = detailsOf(r, f)
	if !own {
		t.Kind = f.Kind
		t.Reference = ReferenceOf(f)
		return t, e, false
	}
	t.Reference = f.PrivateText(referenceMember)
	t.Texts = e.Texts.Sealed
	return t, e, true
}

// summary is like Summary, but leaves out a reversal or a last refund that was booked after the given time.
func summary(r store.Reader, f *ledger.Fact, by store.Time) (Transaction, details) {
	t, e, own := heading(r, f)
	if !own {
		return t, e
	}
	t.Reverses = GivenBackBy(f)
	t.HasOrigin = hasOrigin(f)
	t.Hold = store.ID(f.PrivateText(holdMember))
	t.Forced = IsForced(f)
	t.Screening = screeningOfEntry(f)
	if by > t.At {
		t.ReversedBy = reversedBy(r, f.Entry.Index+1, by)
	}
	return t, e
}

// reversedBy returns the id of the transaction that has given back the last of the one at the given height, if it was booked
// by the given time.
func reversedBy(r store.Reader, height uint64, by store.Time) string {
	if reversed, ok := reversals.Get(r, store.Uint64(height)); ok {
		reversal := ledger.FactAt(r, reversed.By-1)
		if store.Time(reversal.Entry.Time) <= by {
			return reversal.TransactionID()
		}
	}
	if latest, ok := latestRefund(r, height, by); ok && !hasAny(latest.Left) {
		return latest.ID
	}
	return ""
}

// ReferenceOf returns the client's name for the transaction of an entry, in any ledger.
func ReferenceOf(f *ledger.Fact) string {
	return cmp.Or(f.PrivateText(referenceMember), f.PrivateText("paymentRef"))
}

// GivenBackBy returns the id of the transaction that an entry reverses or refunds, or an empty string.
func GivenBackBy(f *ledger.Fact) string {
	if f.Module != Platform {
		return ""
	}
	return cmp.Or(f.PrivateText(reversesMember), f.PrivateText(refundsMember))
}

// OriginalOf returns the id of the transaction that an entry reverses as a whole, or an empty string.
func OriginalOf(f *ledger.Fact) string {
	if f.Module != Platform {
		return ""
	}
	return f.PrivateText(reversesMember)
}

// IsForced reports whether a transaction was allowed to override limits and freezes by its field force.
func IsForced(f *ledger.Fact) bool { return f.PrivateText(forceMember) != "" }

// OpenedBy returns the account that an entry opened. It is for callers that have the hash chain but
// not the table of accounts.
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

// TransactionOf returns the transaction of an entry, with its current texts. The entry must have legs.
func TransactionOf(r store.Reader, f *ledger.Fact) Transaction {
	t := asBooked(r, f, End.At)
	t.Texts = textsNow(r, f.Entry.Index+1, Texts{Sealed: t.Texts}).Sealed
	return t
}

// CurrentTexts returns only the encrypted texts of TransactionOf, and costs far less.
func CurrentTexts(r store.Reader, f *ledger.Fact) string {
	d, _ := detailsOf(r, f)
	return textsNow(r, f.Entry.Index+1, d.Texts).Sealed
}

// resultOf returns the transaction of an entry for use in a command's result. It leaves out the texts.
// Results are stored in order to respond to repeated requests, and an erasure would not reach the texts there.
func resultOf(ctx *fsm.Context, f *ledger.Fact) Transaction {
	t := TransactionOf(ctx, f)
	if !legacyKeepsTextsInResults(ctx) {
		t.Texts = ""
	}
	return t
}

// asBooked is like TransactionOf, but returns the texts with which the transaction was booked. It shows only the
// refunds and the reversal that were booked by the given time.
func asBooked(r store.Reader, f *ledger.Fact, by store.Time) Transaction {
	t, e := summary(r, f, by)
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
		t.Postings = append(t.Postings, Posting{Debit: names[s.Debit], Credit: names[s.Credit], Amount: s.Amount})
	}
	if by > t.At {
		t.listRefunds(r, f.Entry.Index+1, by)
	}
	return t
}

// PostingsOf returns the postings of a transaction of the ledger API that has more than one. It returns nil for any
// other entry. Unlike the entry's legs, the postings show money that entered an account and left it again.
func PostingsOf(r store.Reader, f *ledger.Fact) (postings []ledger.Posting) {
	e, _ := detailsOf(r, f)
	for _, s := range e.Splits {
		postings = append(postings, ledger.Posting{Debit: f.Legs[s.Debit].Account, Credit: f.Legs[s.Credit].Account, Amount: s.Amount})
	}
	return postings
}

// PairUp returns postings that have the effect of some legs, which must balance and be in one currency.
func PairUp(r store.Reader, legs []ledger.Leg) (postings []Posting) {
	for _, s := range pairUp(legs) {
		postings = append(postings, Posting{Debit: ledger.NameOf(r, legs[s.Debit].Account), Credit: ledger.NameOf(r, legs[s.Credit].Account), Amount: s.Amount})
	}
	return postings
}

// pairUp derives postings from legs in one currency. It assigns each debit to the credits in their order.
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
