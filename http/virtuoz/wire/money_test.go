package wire

import (
	"strings"
	"testing"

	"coffer/fsm/ledger"
)

func TestAmountsHaveOneFormAndAreNeverRounded(t *testing.T) {
	for text, want := range map[string]ledger.Amount{
		"8000.00 USD": 800_000, "8000 USD": 800_000, "0.1 KWD": 100, "0.000000001 ETH": 1, "90071992547409.91 USD": ledger.MaxAmount,
		"90071992547409.92 USD": 0, "0.00 USD": 0, "1.000 USD": 0, "1.0 JPY": 0, "01 USD": 0, "1. USD": 0, ".5 USD": 0,
		"-1 USD": 0, "+1 USD": 0, "1e3 USD": 0, "1\n USD": 0, "1 usd": 0, "1 COP": 0,
	} {
		amount, currency, _ := strings.Cut(text, " ")
		m := Money{Amount: Amount(amount), Currency: currency}
		if wrong := m.Check(); m.Minor() != want || (wrong == nil) != (want > 0) {
			t.Errorf("%q is %d, %v", text, m.Minor(), wrong)
		}
	}
}

func FuzzAmountIsWrittenAsItWasRead(f *testing.F) {
	f.Add("0.25", "BTC")
	f.Fuzz(func(t *testing.T, text, currency string) {
		units, wrong := Amount(text).In(currency, "amount")
		rest, begins := strings.CutPrefix(Format(units, currency), text)
		if wrong == nil && (!begins || strings.Trim(rest, ".0") != "") {
			t.Errorf("%q is %d", text, units)
		}
	})
}
