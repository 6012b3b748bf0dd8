package book

import (
	"iter"
	"math/bits"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// details are what the entry of a transaction does not hold. They stand in a journal in the order of
// the chain, so they cost no key of their own and move to the archive with their entries.
type details struct {
	Splits   []split         `cbor:"1,keyasint,omitempty"` // none for a single posting
	Balances []ledger.Amount `cbor:"2,keyasint,omitempty"` // afterwards, by leg
	Texts    Texts           `cbor:"3,keyasint,omitempty"`
}

// split is a posting between two legs of an entry.
type split struct {
	Debit  uint64        `cbor:"1,keyasint,omitempty"`
	Credit uint64        `cbor:"2,keyasint,omitempty"`
	Amount ledger.Amount `cbor:"3,keyasint"`
}

// pageHeights is how many heights one page covers.
const pageHeights = 256

// page marks the heights of one ledger's transactions. The pages of Platform mark those of all
// ledgers, and so count their way to the details.
type page struct {
	Ledger string                `cbor:"1,keyasint"`
	Number uint64                `cbor:"2,keyasint,omitempty"`
	First  uint64                `cbor:"3,keyasint,omitempty"` // number of the details of its first mark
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

// DetailsHistory lets details follow their entries to the archive.
var DetailsHistory = store.History{Journal: &allDetails.RawJournal, Before: func(r store.Reader, at store.Time) uint64 {
	for height := range heightsOf(r, Platform, ledger.EntriesHistory.Before(r, at)) {
		number, _ := detailsNumber(r, height)
		return number
	}
	return allDetails.Length(r)
}}

func pageKey(name string, number uint64) store.Pair[store.Text, store.Uint64] {
	return store.PairOf(store.Text(name), store.Uint64(number))
}

func (p *page) has(height uint64) bool { return p.Marks[height%pageHeights/8]&(1<<(height%8)) != 0 }

// keepDetails stores the details of a ledger's newest transaction.
func keepDetails(ctx *fsm.Context, name string, height uint64, d details) {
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

// isOf tells that the entry at a height is a transaction of a ledger of this API.
func isOf(r store.Reader, name string, height uint64) bool {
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

// heightsOf visits the transactions of a ledger above a height, in the order of booking.
func heightsOf(r store.Reader, name string, above uint64) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		var first store.Cursor
		if number := above / pageHeights; number > 0 { // A scan begins behind a whole key.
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

// EraseTexts destroys description and metadata of the entry at an index, and tells that it is a
// transaction of a ledger of this API. Nothing else of such an entry is personal, and statements need it.
func EraseTexts(ctx *fsm.Context, index uint64) bool {
	f := ledger.FactAt(ctx, index)
	d, own := detailsOf(ctx, &f)
	eraseRevisions(ctx, &f)
	if d.Texts.Sealed == "" && len(d.Texts.Tags) == 0 {
		return own
	}
	retag(ctx, &f, d.Texts.Tags, nil)
	number, _ := detailsNumber(ctx, index+1)
	d.Texts = Texts{}
	allDetails.Rewrite(ctx, number, store.Encode(&d))
	return true
}
