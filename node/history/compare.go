package history

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/ledgerchain"
	"coffer/store"
)

// Entry is what an operator reads about an entry of the hash chain, a payout or a file for the bank. It has no personal data.
type Entry struct {
	Height      uint64    `json:"height,omitempty"`
	Time        time.Time `json:"time"`
	Kind        string    `json:"kind"`
	Transaction string    `json:"transactionId,omitempty"`
	Tenant      string    `json:"tenant,omitempty"` // whose bank account a payout or a file is of
	Payout      string    `json:"payoutId,omitempty"`
	Batch       uint64    `json:"batch,omitempty"`
	Payouts     int64     `json:"payouts,omitempty"` // how many the batch has
	Amount      int64     `json:"amount,omitempty"`
	Currency    string    `json:"currency,omitempty"`
}

// String returns one line of a list.
func (e Entry) String() string {
	line := e.Time.UTC().Format(time.RFC3339) + "  " + e.Kind
	amount := money.Format(e.Amount, e.Currency) + " " + e.Currency
	switch {
	case e.Batch != 0:
		return fmt.Sprintf("%s  batch %d of %s, with %s", line, e.Batch, e.Tenant, english.Plural(int(e.Payouts), "payout", ""))
	case e.Payout != "":
		return fmt.Sprintf("%s  %s of %s  %s", line, e.Payout, e.Tenant, amount)
	case e.Transaction != "":
		return fmt.Sprintf("%s  %s  %s", line, e.Transaction, amount)
	}
	return line
}

// Question asks a copy for a Page of its hash chain, or of its payouts and batches since a time.
type Question struct {
	After     uint64 // how many entries precede the page
	OfPayouts bool
	Since     store.Time
}

// Page is a part of a list.
type Page struct {
	Size    uint64     // of the whole list
	Hash    string     // of the chain's entry before the page; empty if there is none
	Time    store.Time // of that entry
	Entries []Entry
}

// pageLength lets a page fit into one reply of a peer.
const pageLength = 100

// Copy reads the history of one node, or of the offsite store.
type Copy func(Question) (Page, error)

// Answer answers the recovery of another node. Question and answer are JSON.
func (c Copy) Answer(question []byte) ([]byte, error) {
	var q Question
	err := json.Unmarshal(question, &q)
	if err != nil {
		return nil, err
	}
	page, err := c(q)
	if err != nil {
		return nil, err
	}
	return json.Marshal(page)
}

// CopyOf reads the history of a state. It fails for entries that are in a missing archive.
func CopyOf(db *store.DB) Copy {
	return func(q Question) (p Page, err error) {
		defer store.CatchArchiveError(&err)
		v := db.Latest()
		defer v.Close()
		if q.OfPayouts {
			return payoutsPage(v, q.Since, q.After), nil
		}
		return chainPage(v, q.After), nil
	}
}

func chainPage(v *store.View, height uint64) Page {
	p := Page{Size: ledgerchain.Size(v)}
	if height > p.Size {
		return p
	}
	if height > 0 {
		before := ledger.FactAt(v, height-1).Entry
		p.Hash = hex.EncodeToString(before.Chain[:])
		p.Time = store.Time(before.Time)
	}
	for index := height; index < min(p.Size, height+pageLength); index++ {
		p.Entries = append(p.Entries, entryOf(ledger.FactAt(v, index)))
	}
	return p
}

func entryOf(f ledger.Fact) Entry {
	e := Entry{Height: f.Entry.Index + 1, Time: store.Time(f.Entry.Time).Std().UTC(), Kind: f.Entry.Kind}
	if len(f.Legs) > 0 {
		e.Transaction = f.TransactionID()
		e.Amount = f.Amount
		e.Currency = f.Currency
	}
	return e
}

// MaxListed is how many entries of the chain a Surplus lists, and how many payouts and batches. It counts all.
const MaxListed = 10_000

// Surplus is what one copy has, and another lacks.
type Surplus struct {
	Holder  string  `json:"holder"`
	Count   uint64  `json:"count"`
	Entries []Entry `json:"entries"` // the files for the bank, then the payouts, then the entries of the chain
}

// Compare returns the entries of the chain, the payouts and the files for the bank that only one of two copies has.
func Compare(a, b Copy) (onlyA, onlyB Surplus, err error) {
	common, err := commonHeight(a, b)
	if err != nil {
		return onlyA, onlyB, err
	}
	last, errLast := a(Question{After: common})
	chainA, errA := a.listAfter(Question{After: common})
	chainB, errB := b.listAfter(Question{After: common})
	onlyA, onlyB, err = comparePayouts(a, b, last.Time)
	return onlyA.and(chainA), onlyB.and(chainB), errors.Join(errLast, errA, errB, err)
}

// and adds the entries of the chain to payouts and files. The files come first, because an operator must not overlook one.
func (s Surplus) and(chain Surplus) Surplus {
	slices.SortStableFunc(s.Entries, func(a, b Entry) int { return strings.Compare(a.Kind, b.Kind) })
	return Surplus{Count: s.Count + chain.Count, Entries: append(s.Entries, chain.Entries...)}
}

// commonHeight searches from the end with growing steps, so it reads no entry that is much older than the fork.
func commonHeight(a, b Copy) (uint64, error) {
	const beyondAll = 1 << 62
	endA, errA := a(Question{After: beyondAll})
	endB, errB := b(Question{After: beyondAll})
	if errA != nil || errB != nil {
		return 0, errors.Join(errA, errB)
	}
	low, high := uint64(0), min(endA.Size, endB.Size) // The answer lies between them.
	for step := uint64(1); low < high; step *= 2 {
		height := max(high-min(step-1, high), low+(high-low+1)/2)
		atA, errA := a(Question{After: height})
		atB, errB := b(Question{After: height})
		switch {
		case errA != nil || errB != nil:
			return 0, errors.Join(errA, errB)
		case atA.Hash == atB.Hash:
			low = height
		default:
			high = height - 1
		}
		step = min(step, beyondAll/2)
	}
	return low, nil
}

// listAfter reads a list by pages, from where a question begins.
func (c Copy) listAfter(q Question) (s Surplus, err error) {
	first := q.After
	for len(s.Entries) < MaxListed {
		page, err := c(q)
		if err != nil {
			return s, err
		}
		s.Count = page.Size - min(first, page.Size)
		if len(page.Entries) == 0 {
			break
		}
		s.Entries = append(s.Entries, page.Entries...)
		q.After += uint64(len(page.Entries))
	}
	return s, nil
}
