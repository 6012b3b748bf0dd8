package rules

import (
	"testing"

	"coffer/ledgerchain"
)

// pay adds a transaction with the given amount and the net effects on the accounts book:1, book:2 and book:4.
func (s *story) pay(private string, amount, first, second, fourth int64) *story {
	s.balances["book:1"] += first
	s.balances["book:2"] += second
	s.balances["book:4"] += fourth
	return s.add(ledgerchain.KindPosting, `{"amountCents":%d,"currency":"EUR","postings":[["book:1",%d],["book:2",%d],["book:4",%d]],"private":{"date":"2026-03-01"%s}}`,
		amount, first, second, fourth, private)
}

func TestRefundsTogetherMustNotExceedTheirOriginal(t *testing.T) {
	const original = "tx_00000000000004000000000000000000" // of the entry with index 4
	const refunds, reverses = `,"refunds":"` + original + `"`, `,"reverses":"` + original + `"`
	order := func(amount int64) *story {
		return newStory().open("book:4", "shop", "fees").pay("", amount, -100, 90, 10)
	}
	for name, c := range map[string]struct {
		story     *story
		isRefused bool
	}{
		"two parts that make the whole":             {order(100).pay(refunds, 30, 30, -27, -3).pay(refunds, 70, 70, -63, -7), false},
		"a part and a whole reversal":               {order(100).pay(refunds, 30, 30, -27, -3).pay(reverses, 100, 100, -90, -10), true},
		"two reversals":                             {order(100).pay(reverses, 100, 100, -90, -10).pay(reverses, 100, 100, -90, -10), true},
		"more of the fee than was paid":             {order(100).pay(refunds, 11, 11, 0, -11), true},
		"a refund in the direction of its original": {order(100).pay(refunds, 5, -5, 5, 0), true},
		"money that had passed through the seller":  {order(110).pay(refunds, 100, 100, -100, 0), false},
		"a refund that comes before its original":   {newStory().open("book:4", "shop", "fees").pay(refunds, 5, 5, -5, 0), true},
	} {
		fault := c.story.replay().Finish()
		if isRefused := fault != nil; isRefused != c.isRefused || isRefused && fault.Reason != "refund_exceeds_original" {
			t.Errorf("%s: %v", name, fault.Err())
		}
	}
}
