package safeguarding

import (
	"coffer/fsm/ledger"
	"coffer/store"
)

// batchID is the payouts of one file in one currency.
type batchID struct {
	api, currency string
	number        uint64
}

// batchedPayout is a settled payout for which the bank has stated no line of its amount.
type batchedPayout struct {
	id            store.ID
	requested     ledger.Day
	posting, line booking
}

// batchedPayouts groups such payouts by their batches, in the order in which those were met.
type batchedPayouts struct {
	order []batchID
	of    map[batchID][]batchedPayout
}

func (b *batchedPayouts) add(batch batchID, p batchedPayout) {
	if b.of == nil {
		b.of = map[batchID][]batchedPayout{}
	}
	if b.of[batch] == nil {
		b.order = append(b.order, batch)
	}
	b.of[batch] = append(b.of[batch], p)
}

// pairBatch pairs the payouts that people have settled by hand with their shares of the one debit
// that the bank has made for them. Without such a debit each is paired on its own.
func (s *survey) pairBatch(currency string, payouts []batchedPayout) {
	debit := s.debitOf(currency, payouts)
	for _, p := range payouts {
		if debit.day != 0 {
			p.line = debit.shareOf(p.posting)
		}
		s.pair(currency, p.id, p.posting, p.line)
	}
}

// debitOf returns the line with the sum of several payouts: one under whose reference a payout was
// settled, or one that a person has dismissed. It is zero if there is none.
func (s *survey) debitOf(currency string, payouts []batchedPayout) booking {
	if len(payouts) < 2 {
		return booking{}
	}
	var total ledger.Amount
	var requested ledger.Day
	for _, p := range payouts {
		total, requested = s.sum(total, -p.posting.amount), max(requested, p.requested)
	}
	for _, p := range payouts {
		if p.line.amount == total {
			return p.line
		}
	}
	for _, d := range s.lines.bySum[sum{currency, total}] {
		if !d.used && d.day >= requested-1 { // the bank's time zone may be a day behind
			d.used = true
			return d.booking
		}
	}
	return booking{}
}

// shareOf is the part of a line that cancels a posting.
func (b booking) shareOf(posting booking) booking {
	b.amount = -posting.amount
	return b
}
