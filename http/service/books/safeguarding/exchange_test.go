package safeguarding_test

import (
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
)

// pesosChangedIntoUSDC has 170,000 COP at the bank. Customers have changed 160,000 of them into 40 USDC, and the rest are fees.
func pesosChangedIntoUSDC(t *testing.T) *desk {
	t.Helper()
	d, _ := qash(bank.New(t, fsmtest.Options{}, anyPosting))
	d.unstated = 17_000_000
	d.state(1)
	d.move("bank:qash:COP", "settlement:qash:COP", 17_000_000)
	d.move("settlement:qash:COP", "fees:qash:COP", 1_000_000)
	d.move("settlement:qash:COP", "exchange:qash:COP", 16_000_000)
	d.move("exchange:qash:USDC", "settlement:qash:USDC", 40_000_000)
	return d
}

// splits wants the bank's balance in a currency to be explained by these figures, without a shortfall.
func (d *desk) splits(currency string, owed, behindExchange, own ledger.Amount) {
	d.Helper()
	var got []ledger.Amount
	for _, i := range d.report(1).Items {
		if i.Currency == currency {
			got = []ledger.Amount{i.Owed, i.BehindExchange, i.Own, *i.Difference, *i.Shortfall}
		}
	}
	d.Equal(got, []ledger.Amount{owed, behindExchange, own, 0, 0})
}

func TestPesosBehindUncoveredUSDCAreOwedAndNotOwn(t *testing.T) {
	d := pesosChangedIntoUSDC(t)
	d.splits("COP", 16_000_000, 16_000_000, 1_000_000)
	d.Equal(d.causes(), "qash/USDC uncovered")
	var text strings.Builder
	d.must(d.report(1).Write(&text, "table"))
	d.Equal(strings.Contains(text.String(), "Customers of qash have changed 160000.00 COP into another currency, which you do not hold in full."), true)
}

func TestPesosBecomeOwnAsTheirUSDCGetsCover(t *testing.T) {
	d := pesosChangedIntoUSDC(t)
	d.move("bank:qash:USD", "capital:qash:USD", 3000)
	d.splits("COP", 4_000_000, 4_000_000, 13_000_000)
	d.move("bank:qash:USD", "capital:qash:USD", 1000)
	d.splits("COP", 0, 0, 17_000_000)
}

func TestDollarsThatCoverTheirOwnUSDCFreeNoPesos(t *testing.T) {
	d := pesosChangedIntoUSDC(t)
	d.move("bank:qash:USD", "settlement:qash:USD", 6000)
	d.move("settlement:qash:USD", "exchange:qash:USD", 6000)
	d.move("exchange:qash:USDC", "settlement:qash:USDC", 60_000_000)
	d.splits("COP", 16_000_000, 16_000_000, 1_000_000)
}

func TestDollarsBehindUncoveredPesosAreOwedAndNotOwn(t *testing.T) {
	exchanged(t, "COP", 16_000_000).splits("USD", 5000, 4000, 0)
}

func TestPlayMoneyStandsBehindNoExchange(t *testing.T) {
	d, _ := qash(bank.New(t, fsmtest.Options{}, anyPosting))
	d.state(1)
	d.move("funding:qash:COP:sandbox", "settlement:qash:COP", 16_000_000)
	d.move("settlement:qash:COP", "exchange:qash:COP", 16_000_000)
	d.move("exchange:qash:USDC", "settlement:qash:USDC", 40_000_000)
	d.splits("COP", 0, 0, 0)
}
