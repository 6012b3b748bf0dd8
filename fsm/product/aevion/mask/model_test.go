package mask_test

import (
	"math/rand/v2"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// plainCard is a card as a person would keep it on paper.
type plainCard struct {
	mask.Card
	spent   ledger.Amount
	month   int64
	revoked bool
}

type plainCharge struct {
	id   store.ID
	of   *plainCard
	left ledger.Amount // to be refunded
}

// charge says what must become of a charge, and counts it.
func (c *plainCard) charge(now store.Time, amount, purse ledger.Amount) *fsm.Rejection {
	c.turn(now)
	switch {
	case c.revoked:
		return mask.ErrRevoked
	case c.ExpiresAt <= now:
		return mask.ErrExpired
	case amount > c.Terms.Limits[0].Amount-c.spent:
		return mask.ErrAboveLimit
	case amount > purse:
		return mask.ErrNoFunds
	}
	c.spent += amount
	c.revoked = c.Terms.Once
	return nil
}

// turn begins a new page with each month.
func (c *plainCard) turn(now store.Time) {
	if month, _ := limits.MonthOf(now); c.Terms.Limits[0].Window == mask.Month && month != c.month {
		c.month, c.spent = month, 0
	}
}

// A random history of cards ends as one on paper does.
func TestCardsBehaveAsOnPaper(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	s := open(bank.New(t, fsmtest.Options{}))
	s.Verify() // so that no month ends early
	purse, paid := ledger.Amount(10_000_000), ledger.Amount(0)
	var cards []*plainCard
	var charges []*plainCharge
	for step := 0; step < 250 || len(charges) <= 5 && step < 5000; step++ {
		if len(cards) == 0 || random.IntN(12) == 0 {
			c := s.issue(func(t *mask.Terms) {
				t.Limits[0] = mask.Limit{Window: []mask.Window{mask.Total, mask.Month}[random.IntN(2)], Amount: ledger.Amount(1000 * (1 + random.IntN(5000)))}
				t.Once = random.IntN(3) == 0
			})
			cards = append(cards, &plainCard{Card: c})
		}
		c := cards[random.IntN(len(cards))]
		amount := ledger.Amount(1 + random.IntN(1_500_000))
		s.As(s.bob)
		switch action := random.IntN(10); {
		case action == 0:
			s.Advance(random.Int64N(3 * store.Day))
		case action == 1:
			s.As(s.ann)
			if err := bank.Submit(s.Bank, mask.RevokeCard, mask.Subject{ID: c.ID}); (err == nil) == c.revoked {
				t.Fatalf("step %d: revoke: %v", step, err)
			}
			c.revoked = true
		case action < 4 && len(charges) > 0:
			r := charges[random.IntN(len(charges))]
			done, err := mask.RefundCharge.Submit(s.Caller(), s.Proposer(), mask.Refund{Charge: r.id, Amount: amount, Booking: booking})
			if (err == nil) != (amount <= r.left) || err != nil && !wallet.ErrRefundExceeds.Is(err) {
				t.Fatalf("step %d: refund %d of %d: %v", step, amount, r.left, err)
			}
			r.left -= done.Amount
			r.of.turn(s.Clock)
			r.of.spent = max(0, r.of.spent-done.Amount)
			purse, paid = purse+done.Amount, paid-done.Amount
		default:
			want := c.charge(s.Clock+1, amount, purse)
			done, err := mask.ChargeCard.Submit(s.Caller(), s.Proposer(), order(c.Card, amount))
			if got, _ := fsm.AsRejection(err); (got == nil) != (want == nil) || want != nil && got.Code != want.Code {
				t.Fatalf("step %d: charge %d: %v, want %v", step, amount, err, want)
			}
			if err == nil {
				purse, paid = purse-amount, paid+amount
				charges = append(charges, &plainCharge{done.ID, c, amount})
			}
		}
		s.Equal([]ledger.Amount{s.Balance(s.purse), s.Balance(s.till)}, []ledger.Amount{purse, paid})
	}
	s.Equal(len(charges) > 5, true)
}
