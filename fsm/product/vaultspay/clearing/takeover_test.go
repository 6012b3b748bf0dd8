package clearing_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
)

// ahead is a message with the card's number that overtakes a request.
func (s *shop) ahead(r clearing.Request, amount ledger.Amount, currency string, partial bool) clearing.Message {
	m := s.byPAN(amount, currency)
	m.Follows, m.Partial = r.Message.Reference, partial
	return m
}

func TestAnEarlyClearingWithoutACurrencyIsPricedInThatOfItsAuthorization(t *testing.T) {
	s := newShop(t)
	r := s.purchase(10_000, "USD")
	must(s, clearing.Clear, s.ahead(r, 10_000, "", false))
	s.has(-10_000, 0)
	s.authorize(r)
	s.has(-36_725, 0)
}

func TestAnEarlyClearingThatNamesACurrencyKeepsItsPriceBesideOneThatNamesNone(t *testing.T) {
	s := newShop(t)
	r := s.purchase(4000, "JPY")
	must(s, clearing.Clear, s.ahead(r, 2500, "AED", true))
	must(s, clearing.Clear, s.ahead(r, 2000, "", true))
	s.Equal(s.authorize(r).Standing, clearing.Standing{Stage: clearing.Held, Captured: 7500, Held: 2500})
	s.has(-10_000, 2500)
}

func TestWhatALowerPriceGivesBackPaysForTheHold(t *testing.T) {
	s := newShop(t)
	s.Set("VAULTSPAY_RATES", `{"PKR/AED":"0.01"}`)
	r := s.purchase(2*credit, "PKR")
	must(s, clearing.Clear, s.ahead(r, credit, "", true))
	s.authorize(r)
	s.has(-2000, 1000)
}

func TestAnEarlyRefundIsNotHeldToAGuessedPrice(t *testing.T) {
	s := newShop(t)
	r := s.purchase(10_000, "USD")
	must(s, clearing.Clear, s.ahead(r, 10_000, "", false))
	must(s, clearing.Refund, s.ahead(r, 10_000, "USD", false))
	s.authorize(r)
	_ = fsmtest.Rejects(s.Machine, clearing.Refund, s.following(r, 1), clearing.ErrMessage)
	s.has(0, 0)
}

func TestFundsAreCheckedForWhatIsNotYetCleared(t *testing.T) {
	for asked, held := range map[ledger.Amount]ledger.Amount{credit: 40_000, credit + 1: 0} {
		s := newShop(t)
		r := s.purchase(asked, "AED")
		must(s, clearing.Clear, s.ahead(r, 60_000, "AED", true))
		s.Equal(s.authorize(r).Decline.Reason == "INSUFFICIENT_FUNDS", held == 0)
		s.has(-60_000-held, held)
	}
}

func TestLimitsCountAnEarlyClearingOnce(t *testing.T) {
	for asked, want := range map[ledger.Amount]string{100: "", 101: "LIMIT_EXCEEDED"} {
		s := newShop(t)
		must(s, clearing.SetLimit, clearing.NewLimit{Card: s.card.Number, ID: dailyAmount, Type: account.Purchase, Value: 100})
		must(s, clearing.SetLimit, clearing.NewLimit{Card: s.card.Number, ID: 5, Type: account.Purchase, Value: 1}) // of payments
		r := s.purchase(asked, "AED")
		must(s, clearing.Clear, s.ahead(r, 60, "AED", true))
		s.Equal(s.authorize(r).Decline.Reason, want)
		s.answers(s.purchase(41, "AED"), "61 LIMIT_EXCEEDED")
	}
}
