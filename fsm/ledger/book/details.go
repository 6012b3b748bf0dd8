package book

import (
	"iter"
	"math/bits"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// details holds the data of a transaction that is not in its entry. Details are stored in a journal in chain order, so
// they need no key of their own, and they move to the archive with their entries.
type details struct {
	Splits   []split         `cbor:"1,keyasint,omitempty"` // none for a single posting
	Balances []ledger.Amount `cbor:"2,keyasint,omitempty"` // the balance after the transaction, for each leg
	Texts    Texts           `cbor:"3,keyasint,omitempty"`
}

// split is a posting between two legs of an entry. Debit and Credit are indexes of legs.
type split struct {
	Debit  uint64        `cbor:"1,keyasint,omitempty"`
	Credit uint64        `cbor:"2,keyasint,omitempty"`
	Amount ledger.Amount `cbor:"3,keyasint"`
}

// pageHeights is how many heights one page covers.
const pageHeights = 256

// page is a bitmap of the heights that hold one ledger's transactions. The pages of Platform mark the transactions of
// all ledgers, so counting their marks gives the position of a transaction's details in the journal.
type page struct {
	Ledger string                `cbor:"1,keyasint"`
	Number uint64                `cbor:"2,keyasint,omitempty"`
	First  uint64                `cbor:"3,keyasint,omitempty"` // journal position of the details of the first marked height
	Marks  [pageHeights / 8]byte `cbor:"4,keyasint"`
}

// reversal says which transaction has reversed another.
type reversal struct {
	Height uint64 `cbor:"1,keyasint"`
	By     uint64 `cbor:"2,keyasint"`
}

var (
	allDetails = store.NewJournal[details]("book.details").Since(2)
	pages      = store.NewTable("book.pages", func(p *page) store.Pair[store.Text, store.Uint64] { return pageKey(p.Ledger, p.Number) }).Since(2).Dense()
	reversals  = store.NewTable("book.reversals", func(r *reversal) store.Uint64 { return store.Uint64(r.Height) }).Since(2)
)

// DetailsHistory moves details to the archive together with their entries.
var DetailsHistory = store.History{Journal: &allDetails.RawJournal, Before: func(r store.Reader, at store.Time) uint64 {
	return firstDetailsAbove(r, ledger.EntriesHistory.Before(r, at))
}}

// firstDetailsAbove returns the journal position of the details of the first transaction above the given height. If there
// is no such transaction yet, it returns the position that the next transaction's details will get.
func firstDetailsAbove(r store.Reader, above uint64) uint64 {
	for height := range heightsOf(r, Platform, above) {
		number, _ := detailsNumber(r, height)
		return number
	}
	return allDetails.Length(r)
}

func pageKey(name string, number uint64) store.Pair[store.Text, store.Uint64] {
	return store.PairOf(store.Text(name), store.Uint64(number))
}

func (p *page) has(height uint64) bool { return p.Marks[height%pageHeights/8]&(1<<(height%8)) != 0 }

// storeDetails stores the details of a ledger's newest transaction.
func storeDetails(ctx *fsm.Context, name string, height uint64, d details) {
	number := allDetails.Add(ctx, d)
	for _, name := range [...]string{name, Platform} {
		p, known := pages.Get(ctx, pageKey(name, height/pageHeights))
		if !known {
			p = page{Ledger: name, Number: height / pageHeights, First: number}
		}
		p.Marks[height%pageHeights/8] |= 1 << (height % 8)
		pages.Amend(ctx, &p)
	}
}

// isTransactionOf reports whether the entry at the given height is a transaction of the named ledger. It is always
// false for a built-in ledger.
func isTransactionOf(r store.Reader, name string, height uint64) bool {
	p, _ := pages.Get(r, pageKey(name, height/pageHeights))
	return p.has(height)
}

func detailsNumber(r store.Reader, height uint64) (number uint64, ok bool) {
	p, _ := pages.Get(r, pageKey(Platform, height/pageHeights))
	at := height % pageHeights / 8
	before := bits.OnesCount8(p.Marks[at] & (1<<(height%8) - 1))
	for _, marks := range p.Marks[:at] {
		before += bits.OnesCount8(marks)
	}
	return p.First + uint64(before), p.has(height)
}

// detailsOf returns the details of an entry that is a transaction between named accounts.
func detailsOf(r store.Reader, f *ledger.Fact) (details, bool) {
	if f.Module != Platform {
		return details{}, false
	}
	number, ok := detailsNumber(r, f.Entry.Index+1)
	if !ok {
		return details{}, false
	}
	return allDetails.At(r, number), true
}

// heightsOf iterates over the heights of a ledger's transactions that are greater than above, in booking order.
func heightsOf(r store.Reader, name string, above uint64) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		var first store.Cursor
		if number := above / pageHeights; number > 0 { // A scan starts after the key in its cursor, so pass the previous page.
			first = store.CursorBefore(store.Uint64(number - 1))
		}
		for _, p := range pages.Scan(r, store.Text(name), first) {
			for height := max(p.Number*pageHeights, above+1); height < (p.Number+1)*pageHeights; height++ {
				if p.has(height) && !yield(height) {
					return
				}
			}
		}
	}
}

// EraseTexts deletes the description and metadata of the entry at the given index. It reports whether
// the entry is a transaction of the ledger API. The rest of such an entry is kept, because it is not
// personal data and statements need it.
func EraseTexts(ctx *fsm.Context, index uint64) bool {
	f := ledger.FactAt(ctx, index)
	d, own := detailsOf(ctx, &f)
	eraseRevisions(ctx, &f)
	if own && hasOrigin(&f) {
		hiddenParties.Put(ctx, hiddenParty{Height: index + 1})
	}
	if d.Texts.Sealed == "" && len(d.Texts.Tags) == 0 {
		return own
	}
	retag(ctx, &f, d.Texts.Tags, nil)
	number, _ := detailsNumber(ctx, index+1)
	d.Texts = Texts{}
	allDetails.Rewrite(ctx, number, store.Encode(&d))
	return true
}
