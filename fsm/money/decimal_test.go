package money_test

import (
	"math/big"
	"testing"

	"coffer/fsm/money"
)

func TestDecimalsAreNeverRounded(t *testing.T) {
	for text, want := range map[string]int64{"12.5": 1250, "0.010": 1, "7": 700, "90071992547409.91": 1<<53 - 1} {
		if got, ok := money.ParseDecimal(text, 2); !ok || got != want {
			t.Errorf("%s is %d, %v", text, got, ok)
		}
	}
	for _, text := range []string{"", ".5", "0.001", "-1", "+1", "1e2", "1.2.3", "1_0", "90071992547409.92"} {
		if got, ok := money.ParseDecimal(text, 2); ok {
			t.Errorf("%q is taken for %d", text, got)
		}
	}
}

func FuzzParseDecimal(f *testing.F) {
	f.Add("12.50", uint8(2))
	f.Add("3", uint8(0))
	f.Fuzz(func(t *testing.T, text string, decimals uint8) {
		units, ok := money.ParseDecimal(text, int(decimals%13))
		if !ok {
			return
		}
		want, valid := new(big.Rat).SetString(text)
		if got, _ := new(big.Rat).SetString(money.FormatDecimal(units, int(decimals%13))); !valid || got.Cmp(want) != 0 {
			t.Errorf("%q is read as %v", text, got)
		}
	})
}
