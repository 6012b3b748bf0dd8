// Package changes lists the versions of a ledger's accounts, transactions and holds in the order of booking, a page at a
// time. A reader that keeps the last cursor gets each version once, and learns if a restore has cut what it has read.
// The ledger API and the admin socket serve it to coffer ledger export.
package changes

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// Query asks for a page.
type Query struct {
	After     string `query:"after" validate:"max=100" doc:"The cursor of the last page that you have"`
	NoTexts   bool   `query:"noTexts" doc:"Leaves out descriptions and metadata"`
	Include   string `query:"include" validate:"max=100" doc:"Further lists, with commas between them: holds, limits, erasures. With erasures, a page also has the versions of erased transactions without their texts"`
	CatchUpTo string `query:"catchUpTo" validate:"max=100" doc:"A cursor that you have reached without include. The pages then have only what include adds, and end with that cursor"`
}

// Page has the changes that follow a cursor.
type Page struct {
	Ledger       string        `json:"ledger"`
	CreatedAt    api.Time      `json:"createdAt" nullable:"true" doc:"Of the ledger, which tells it from another of the same name. Null for a built-in ledger"`
	TimeZone     string        `json:"timeZone" doc:"Of its dates. That of a built-in ledger can change, and all its dates with it"`
	Accounts     []Account     `json:"accounts"`
	Transactions []Transaction `json:"transactions"`
	Holds        []Hold        `json:"holds,omitzero" doc:"Only with include. Empty for a built-in ledger"`
	Limits       []Limits      `json:"limits,omitzero" doc:"Only with include. Empty for a built-in ledger"`
	Erasures     []Erasure     `json:"erasures,omitzero" doc:"Only with include"`
	Cursor       string        `json:"cursor" doc:"Send it as after, now or on another day"`
	HasMore      bool          `json:"hasMore"`
	Height       uint64        `json:"height" doc:"The place in the hash chain of the last transaction up to the cursor"`
	ChainSize    uint64        `json:"chainSize" doc:"How many entries the hash chain has now, for all ledgers"`
}

// Account is one version of an account.
type Account struct {
	Name      string   `json:"name"`
	Sequence  int64    `json:"sequence" doc:"Rises in the order of booking, with gaps"`
	Type      string   `json:"type"`
	Currency  string   `json:"currency"`
	Decimals  int      `json:"decimals"`
	Status    string   `json:"status"`
	Metadata  api.JSON `json:"metadata,omitzero" validate:"omitempty,object" values:"string"`
	ChangedAt api.Time `json:"changedAt"`
}

// Transaction is one version of a transaction.
type Transaction struct {
	ID          string    `json:"id"`
	Sequence    int64     `json:"sequence" doc:"Rises in the order of booking, with gaps"`
	Date        string    `json:"date"`
	Reference   string    `json:"reference,omitempty"`
	Description string    `json:"description,omitempty"`
	Metadata    api.JSON  `json:"metadata,omitzero" validate:"omitempty,object" values:"string"`
	Postings    []Posting `json:"postings,omitempty" doc:"Only the first version has them"`
	Reverses    string    `json:"reverses,omitempty"`
	Hold        store.ID  `json:"holdId,omitempty"`
	CreatedAt   api.Time  `json:"createdAt"`
	ChangedAt   api.Time  `json:"changedAt"`
}

// Posting is a posting with its currency.
type Posting struct {
	Debit    string        `json:"debit"`
	Credit   string        `json:"credit"`
	Amount   ledger.Amount `json:"amount"`
	Currency string        `json:"currency"`
}

// ErrDiverged refuses a cursor whose last change the ledger does not have. A restore has cut it off, or the cursor is another ledger's.
var ErrDiverged = book.ErrDiverged

// Codes words ErrDiverged.
var Codes = api.Codes{ErrDiverged.Code: {
	Message: "The ledger does not have the last change that the cursor covers. " +
		"A restore from backup has removed that change, or the cursor belongs to another ledger. Read the changes again from the start, without a cursor.",
}}

// Rejections are those of Read.
var Rejections = fsm.Rejections{ErrDiverged, ledger.ErrNotReady}

// A page ends after MaxEvents of any type, or when its postings and texts have about maxBytes.
const (
	MaxEvents = 1000
	maxBytes  = 2 << 20
)

// Read returns the page of a ledger that a query asks for.
func Read(v *store.View, keys *personal.Keys, l book.Ledger, q Query) (Page, error) {
	if !l.Ready(v) {
		return Page{}, ledger.ErrNotReady
	}
	at, err := resume(v, l, "after", q.After)
	if err != nil {
		return Page{}, err
	}
	p := newPageWriter(v, l)
	if !q.NoTexts {
		p.people = keys.In(v)
	}
	if err := p.include(q.Include); err != nil {
		return Page{}, err
	}
	p.Cursor = q.After
	if q.CatchUpTo == "" {
		p.readOn(at)
		return p.Page, nil
	}
	end, err := resume(v, l, "catchUpTo", q.CatchUpTo)
	switch {
	case err != nil:
		return Page{}, err
	case q.Include == "":
		return Page{}, api.Invalid("catchUpTo", "can be used only together with include")
	case end.At < at.At:
		return Page{}, api.Invalid("catchUpTo", "must not be an earlier cursor than the one in the parameter after")
	}
	p.catchUp(at, end)
	return p.Page, nil
}

// readOn fills the page with the events after a cursor.
func (p *pageWriter) readOn(at cursor) {
	count := 0
	var last book.Event
	for e := range (book.Feed{Ledger: p.ledger}).After(p.view, at.Position) {
		// A capture stays on the page of its transaction, or a reader would count the money as both spent and held.
		completesLast := p.Holds != nil && e.Type == book.HoldCaptured
		if p.isFull(count) && !completesLast {
			p.HasMore = true
			break
		}
		p.add(&e)
		p.addIncluded(&e)
		count++
		last = e
		at.Position = at.Past(&e)
	}
	if count > 0 {
		at.digest = digestOf(p.view, &last)
		p.Cursor = at.String()
	}
	p.Height = at.Height
}

// catchUp fills the page with the included rows between two cursors. It skips the new transactions, which the
// reader has up to the end, so its cursors have the height of the end.
func (p *pageWriter) catchUp(at, end cursor) {
	p.Cursor = end.String()
	p.Height = end.Height
	count := 0
	for e := range (book.Feed{Ledger: p.ledger}).StoredAfter(p.view, at.At) {
		if e.At > end.At {
			return
		}
		p.addIncluded(&e)
		count++
		if p.isFull(count) && e.At < end.At {
			p.HasMore = true
			p.Cursor = cursor{Position: end.Past(&e), digest: digestOf(p.view, &e)}.String()
			return
		}
	}
}

func (p *pageWriter) isFull(events int) bool { return events >= MaxEvents || p.bytes > maxBytes }
