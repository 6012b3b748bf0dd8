package safeguarding

import (
	"math/big"

	"coffer/fsm/ledger"
)

// behindExchanges returns, by currency, what customers have paid for other currencies that still lack cover.
//
// It needs no rate of the day. If a quarter of what customers have bought lacks cover, then a quarter of what they have
// paid stands behind it. The books do not say which currency paid for which, so the largest such share counts for all.
func (s *survey) behindExchanges(balances map[string]*balance) map[string]ledger.Amount {
	exchanged := s.exchangedApartFromPar()
	behind := map[string]ledger.Amount{}
	for bought, position := range exchanged {
		if position >= 0 || balances[bought] == nil {
			continue
		}
		lack := min(balances[bought].lack(), -position)
		for sold, paid := range exchanged {
			if paid > 0 {
				behind[sold] = max(behind[sold], shareOf(paid, lack, -position))
			}
		}
	}
	return behind
}

// exchangedApartFromPar returns what customers have sold of each currency, less what they have bought. It leaves out
// dollars that were changed into USDC, because those dollars are themselves the cover of that USDC.
func (s *survey) exchangedApartFromPar() map[string]ledger.Amount {
	exchanged := map[string]ledger.Amount{}
	for currency, f := range s.currencies {
		exchanged[currency] = f.exchanged
	}
	if cents := min(exchanged[dollars], -exchanged[usdc]/usdcPerCent); cents > 0 {
		exchanged[dollars] -= cents
		exchanged[usdc] += cents * usdcPerCent
	}
	return exchanged
}

// shareOf returns amount * part / whole, rounded up. The part must not exceed the whole.
func shareOf(amount, part, whole ledger.Amount) ledger.Amount {
	product := new(big.Int).Mul(big.NewInt(int64(amount)), big.NewInt(int64(part)))
	product.Add(product, big.NewInt(int64(whole-1)))
	return ledger.Amount(product.Quo(product, big.NewInt(int64(whole))).Int64())
}
