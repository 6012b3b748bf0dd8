package custody_test

import (
	"strings"
	"testing"

	"coffer/fsm/custody"
	"coffer/fsm/ledger"
)

func TestExactAmountsAreRoundedInFavourOfTheBooks(t *testing.T) {
	for _, c := range []struct {
		text     string
		decimals int
		down, up ledger.Amount
	}{
		{"50", 18, 50_000_000, 50_000_000},
		{"0.000000000000000001", 18, 0, 1},
		{"1.5", 2, 1_500_000, 1_500_000},
		{"0", 0, 0, 0},
		{"9007199254.7409911", 18, ledger.MaxAmount, 0},
	} {
		n, ok := custody.ParseNative(c.text, c.decimals)
		down, _ := n.Ledger(c.decimals, custody.TokenDecimals, ledger.Down)
		up, fits := n.Ledger(c.decimals, custody.TokenDecimals, ledger.Up)
		if !ok || n.Format(c.decimals) != c.text || down != c.down || up != c.up || fits != (c.up >= c.down) {
			t.Errorf("%s is %s, rounded %d and %d", c.text, n, down, up)
		}
	}
}

func TestOnlyPlainDigitsAreAmounts(t *testing.T) {
	for _, text := range []string{"", ".5", "5.", "-1", "+1", "1e3", "1_0", "0x1", "1.001", "1.2.3", strings.Repeat("9", 76)} {
		if n, ok := custody.ParseNative(text, 2); ok {
			t.Errorf("%q is read as %s", text, n)
		}
	}
}

func FuzzParseNative(f *testing.F) {
	f.Add("012.50", uint8(18))
	f.Fuzz(func(t *testing.T, text string, decimals uint8) {
		n, _ := custody.ParseNative(text, int(decimals))
		again, ok := custody.ParseNative(n.Format(int(decimals)), int(decimals))
		if more := n.Plus("9"); !ok || again != n || more.Minus("9") != n || more.Compare(n) != 1 {
			t.Errorf("%q is %s, then %s", text, n, again)
		}
	})
}
