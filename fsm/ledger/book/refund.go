package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// A refund gives back a part of a transaction. Its entry names the original in the field refundsMember, and each refund has
// a row in the table refunds. Only a transaction that gives back all of its original at once is a reversal, with the field
// reversesMember and a row in the table reversals. The bank's statements treat the two differently: a reversal cancels its
// original, so neither awaits a statement line, whereas a refund and its original each await their own.

// refundVersion is the state-machine version from which a transaction can be refunded in parts.
const refundVersion = 6

// MaxRefunds is how many refunds of one transaction may leave something of it. It bounds the list in the transaction.
const MaxRefunds = 1000

// ErrExceedsOriginal refuses a refund of more than is left of a posting. Its detail "remaining" says how much that is.
var ErrExceedsOriginal = fsm.Reject(fsm.Conflict, "exceeds_original")

// refund records one refund of the transaction at Height.
type refund struct {
	Height uint64     `cbor:"1,keyasint"`
	Number uint64     `cbor:"2,keyasint"` // from 1 for each original
	ID     string     `cbor:"3,keyasint"` // of the refund's transaction; stored so that listing it needs no archive
	At     store.Time `cbor:"4,keyasint"`
	// Left holds what has not been given back after this refund, for each posting of the original.
	Left []ledger.Amount `cbor:"5,keyasint"`
}

type refundKey = store.Pair[store.Uint64, store.Uint64]

func keyOfRefund(height, number uint64) refundKey {
	return store.PairOf(store.Uint64(height), store.Uint64(number))
}

var refunds = store.NewTable("book.refunds", func(r *refund) refundKey { return keyOfRefund(r.Height, r.Number) }).Since(refundVersion)

// isRefunded reports whether the transaction at the given height has a refund. Most have none, and this costs less than a scan.
func isRefunded(r store.Reader, height uint64) bool { return refunds.Has(r, keyOfRefund(height, 1)) }

// latestRefund returns the last refund of the transaction at the given height that was booked by the given time.
func latestRefund(r store.Reader, height uint64, by store.Time) (refund, bool) {
	if !isRefunded(r, height) {
		return refund{}, false
	}
	for _, row := range refunds.ScanIn(store.Descending, r, store.Uint64(height), nil) {
		if row.At <= by {
			return row, true
		}
	}
	return refund{}, false
}

func hasAny(amounts []ledger.Amount) bool {
	return slices.ContainsFunc(amounts, func(a ledger.Amount) bool { return a != 0 })
}

func amountsOf(postings []Posting) []ledger.Amount {
	amounts := make([]ledger.Amount, len(postings))
	for i, p := range postings {
		amounts[i] = p.Amount
	}
	return amounts
}

// mirror returns the postings that give back the given amount of each posting. It leaves out amounts of zero.
func mirror(postings []Posting, amounts []ledger.Amount) (mirrored []Posting) {
	for i, p := range postings {
		if amounts[i] != 0 {
			mirrored = append(mirrored, Posting{Debit: p.Credit, Credit: p.Debit, Amount: amounts[i]})
		}
	}
	return mirrored
}

// Remainder returns the postings that would give back all that is left of a transaction.
func (t *Transaction) Remainder() []Posting {
	if len(t.Refunds) > 0 {
		return t.Refundable
	}
	return mirror(t.Postings, amountsOf(t.Postings))
}

// listRefunds fills in the refunds that a transaction had at the given time. A reversal counts as its only refund. The
// transaction must have its postings and its field ReversedBy.
func (t *Transaction) listRefunds(r store.Reader, height uint64, by store.Time) {
	if isRefunded(r, height) {
		for _, row := range refunds.Scan(r, store.Uint64(height), nil) {
			if row.At <= by {
				t.Refunds = append(t.Refunds, row.ID)
				t.Refundable = mirror(t.Postings, row.Left)
			}
		}
	}
	if len(t.Refunds) == 0 && t.ReversedBy != "" {
		t.Refunds = []string{t.ReversedBy}
	}
}

// TakeRefund returns what is left of each posting of an original after a refund. It rejects a posting of the refund that
// mirrors none of the original, or that takes more than is left. If the original has several postings between the same two
// accounts, the refund takes from them in their order.
func TakeRefund(original []Posting, left []ledger.Amount, refunded []Posting) ([]ledger.Amount, error) {
	left = slices.Clone(left)
	for index, p := range refunded {
		wanted, isMirror := p.Amount, false
		for i, o := range original {
			if o.Debit == p.Credit && o.Credit == p.Debit {
				isMirror = true
				taken := min(wanted, left[i])
				left[i] -= taken
				wanted -= taken
			}
		}
		if !isMirror {
			return nil, invalid("postings", "must each mirror a posting of the original, but the original has none that debits "+p.Credit+" and credits "+p.Debit)
		}
		if wanted > 0 {
			return nil, ErrExceedsOriginal.With(
				field("postings"), fsm.Number("index", int64(index)), fsm.Text("account", p.Debit), fsm.Number("remaining", int64(p.Amount-wanted)))
		}
	}
	return left, nil
}

// giveBack books a refund or a reversal of the original, which is at the given height. Without postings in the request it
// gives back all that is left.
func (c *postingContext) giveBack(r *Reversal, original *Transaction, height uint64) (Booked, error) {
	latest, hasRefunds := latestRefund(c.ctx, height, End.At)
	if !hasRefunds {
		latest.Left = amountsOf(original.Postings)
	}
	d := &r.Draft
	d.Postings = r.Postings
	if len(d.Postings) == 0 {
		d.Postings = mirror(original.Postings, latest.Left)
	}
	left, err := TakeRefund(original.Postings, latest.Left, d.Postings)
	if err != nil {
		return Booked{}, err
	}
	if !hasRefunds && !hasAny(left) {
		done, err := c.book(d, ledger.Transaction{Overdraft: r.Force, Private: []ledger.Member{ledger.Text(reversesMember, original.ID)}})
		if err == nil {
			reversals.Put(c.ctx, reversal{Height: height, By: c.posted.Height})
			for _, b := range c.bankAccounts() {
				b.endUnstated(c.ctx, original.Day, height)
			}
		}
		return done, err
	}
	if latest.Number >= MaxRefunds && hasAny(left) {
		return Booked{}, invalid("postings", "cannot be sent, because the transaction has 1,000 refunds already; leave them out to give back all that remains")
	}
	done, err := c.book(d, ledger.Transaction{Overdraft: r.Force, Private: []ledger.Member{ledger.Text(refundsMember, original.ID)}})
	if err == nil {
		refunds.Put(c.ctx, refund{Height: height, Number: latest.Number + 1, ID: done.ID, At: done.At, Left: left})
	}
	return done, err
}
