package rules

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"

	"coffer/ledgerchain"
)

// largestAmount is the value at which the amount of an entry is capped.
const largestAmount = 1<<53 - 1

// rereadGap is how far apart two originals may be and still be read in one go.
const rereadGap = 256

// givenBack is the sum of the refunds and reversals of one transaction.
type givenBack struct {
	last   uint64 // the index of the latest of them
	amount int64
	legs   []Leg // only Account and Net are set
}

// noteGivenBack adds a refund or a reversal to the sum of its original. Finish compares the sums with the originals.
func (b *Books) noteGivenBack(e *Entry) *Fault {
	id := e.Refunds
	if id == nil {
		id = e.Reverses
	}
	if id == nil || !e.IsNamed() {
		return nil
	}
	original, _, _, err := ledgerchain.ParseTransactionID(string(id))
	if err != nil || original >= e.Index {
		return broken("refund_exceeds_original", "the id of an earlier transaction", string(id))
	}
	if original < b.given.From {
		return nil
	}
	sum := b.givenBack[original]
	sum.last = e.Index
	wrong := add(&sum.amount, e.amount)
	for _, leg := range e.Legs {
		at := slices.IndexFunc(sum.legs, func(l Leg) bool { return l.Account == leg.Account })
		if at < 0 {
			at = len(sum.legs)
			sum.legs = append(sum.legs, Leg{Account: leg.Account})
		}
		wrong = cmp.Or(wrong, add(&sum.legs[at].Net, leg.Net))
	}
	b.givenBack[original] = sum
	return wrong
}

// checkRefunds reads the originals again, in the order of the chain, and compares each with what was given back of it.
func (b *Books) checkRefunds() (wrong *Fault) {
	originals := slices.Sorted(maps.Keys(b.givenBack))
	for len(originals) > 0 && wrong == nil {
		run := 1
		for run < len(originals) && originals[run]-originals[0] < rereadGap {
			run++
		}
		b.given.Reread(originals[0], originals[run-1]+1, func(e *Entry) {
			if sum, isOriginal := b.givenBack[e.Index]; isOriginal {
				wrong = cmp.Or(wrong, sum.checkWithin(e).at(sum.last))
			}
		})
		originals = originals[run:]
	}
	return wrong
}

// checkWithin checks that no account has got back, or given back, more than the original has moved on it.
//
// An entry has only the net effect on each account. Money that has passed through an account is missing from that, but may
// be refunded. The entry's amount shows how much money that is in all, so each account may exceed its leg by so much. An
// entry in several currencies has no amount, so only its accounts are compared.
func (g *givenBack) checkWithin(original *Entry) *Fault {
	hasAmount := original.amount > 0 && original.amount < largestAmount
	if hasAmount && g.amount > original.amount {
		return broken("refund_exceeds_original", fmt.Sprintf("refunds of at most %d for entry %d", original.amount, original.Index), g.amount)
	}
	passedThrough := original.amount
	for _, leg := range original.Legs {
		passedThrough -= max(leg.Net, 0)
	}
	for _, back := range g.legs {
		at := slices.IndexFunc(original.Legs, func(l Leg) bool { return bytes.Equal(l.ID, []byte(back.Account.ID)) })
		if at < 0 {
			return broken("refund_exceeds_original", fmt.Sprintf("only accounts of entry %d", original.Index), back.Account.ID)
		}
		net := original.Legs[at].Net
		lowest, highest := min(-net, 0)-passedThrough, max(-net, 0)+passedThrough
		if hasAmount && (back.Net < lowest || back.Net > highest) {
			return broken("refund_exceeds_original", fmt.Sprintf("refunds from %d to %d on %s", lowest, highest, back.Account.ID), back.Net)
		}
	}
	return nil
}
