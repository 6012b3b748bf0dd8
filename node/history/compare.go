package history

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/ledgerchain"
	"coffer/store"
)

// Entry is what an operator reads about one entry of a hash chain. It has no personal data.
type Entry struct {
	Height      uint64    `json:"height"`
	Time        time.Time `json:"time"`
	Kind        string    `json:"kind"`
	Transaction string    `json:"transactionId,omitempty"`
	Amount      int64     `json:"amount,omitempty"`
	Currency    string    `json:"currency,omitempty"`
}

// String returns one line of a list.
func (e Entry) String() string {
	line := fmt.Sprintf("%d  %s  %s", e.Height, e.Time.UTC().Format(time.RFC3339), e.Kind)
	if e.Transaction == "" {
		return line
	}
	return fmt.Sprintf("%s  %s  %s %s", line, e.Transaction, money.Format(e.Amount, e.Currency), e.Currency)
}

// Page is a part of the hash chain of one copy.
type Page struct {
	Size    uint64  // of the whole chain
	Hash    string  // of the entry at the height that was asked for; empty if there is none
	Entries []Entry // those that follow that height
}

// pageLength lets a page fit into one reply of a peer.
const pageLength = 100

// Chain reads the page of one copy at a height.
type Chain func(height uint64) (Page, error)

// Answer returns a page as JSON, for the recovery of another node.
func (c Chain) Answer(height uint64) ([]byte, error) {
	page, err := c(height)
	if err != nil {
		return nil, err
	}
	return json.Marshal(page)
}

// ChainOf reads the chain of a state. It fails for entries that are in a missing archive.
func ChainOf(db *store.DB) Chain {
	return func(height uint64) (p Page, err error) {
		defer store.CatchArchiveError(&err)
		v := db.Latest()
		defer v.Close()
		p.Size = ledgerchain.Size(v)
		if height > p.Size {
			return p, nil
		}
		if height > 0 {
			hash := ledger.FactAt(v, height-1).Entry.Chain
			p.Hash = hex.EncodeToString(hash[:])
		}
		for index := height; index < min(p.Size, height+pageLength); index++ {
			p.Entries = append(p.Entries, entryOf(ledger.FactAt(v, index)))
		}
		return p, nil
	}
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

// MaxListed is how many entries a Surplus lists. It counts all.
const MaxListed = 10_000

// Surplus is what the chain of one copy has, and that of another lacks.
type Surplus struct {
	Holder  string  `json:"holder"`
	Count   uint64  `json:"count"`
	Entries []Entry `json:"entries"` // the first MaxListed
}

// Compare returns what each of two chains has after their last common entry.
func Compare(a, b Chain) (onlyA, onlyB Surplus, err error) {
	common, err := commonHeight(a, b)
	if err == nil {
		onlyA, err = surplusAfter(a, common)
	}
	if err == nil {
		onlyB, err = surplusAfter(b, common)
	}
	return onlyA, onlyB, err
}

// commonHeight searches from the end with growing steps, so it reads no entry that is much older than the fork.
func commonHeight(a, b Chain) (uint64, error) {
	const beyondAll = 1 << 62
	endA, errA := a(beyondAll)
	endB, errB := b(beyondAll)
	if errA != nil || errB != nil {
		return 0, errors.Join(errA, errB)
	}
	low, high := uint64(0), min(endA.Size, endB.Size) // The answer lies between them.
	for step := uint64(1); low < high; step *= 2 {
		height := max(high-min(step-1, high), low+(high-low+1)/2)
		atA, errA := a(height)
		atB, errB := b(height)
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

func surplusAfter(chain Chain, height uint64) (s Surplus, err error) {
	for len(s.Entries) < MaxListed {
		page, err := chain(height + uint64(len(s.Entries)))
		if err != nil {
			return s, err
		}
		s.Count = page.Size - min(height, page.Size)
		if len(page.Entries) == 0 {
			break
		}
		s.Entries = append(s.Entries, page.Entries...)
	}
	return s, nil
}
