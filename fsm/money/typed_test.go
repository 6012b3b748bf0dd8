package money_test

import (
	"strings"
	"testing"

	"coffer/fsm/money"
)

var typedAmounts = []struct {
	text, currency string
	units          int64
}{
	{"1000", "KZT", 100000}, {"1000.5", "KZT", 100050}, {" 1000,50 ", "KZT", 100050}, {"1 000,50", "KZT", 100050}, {"1\u202f000.50", "KZT", 100050},
	{"1,000.50", "KZT", 100050}, {"1.000,50", "KZT", 100050}, {"1’000.50", "CHF", 100050}, {"1 000", "KZT", 100000}, {".5", "KZT", 50},
	{"1.000.000", "KZT", 100000000}, {"1,000,000", "KZT", 100000000}, {"1,201.20\u00a0KZT", "KZT", 120120}, {"usd 5", "USD", 500},
	{"1500", "JPY", 1500}, {"1500.00", "JPY", 1500}, {"1,500,000", "JPY", 1500000},
	{"0.125", "KWD", 125}, {"1.25", "KWD", 1250}, {"1.2340", "KWD", 1234}, {"1234,567", "KWD", 1234567}, {"1,000.125", "KWD", 1000125},
	{"2.500000", "USDC", 2500000}, {"2,5", "USDC", 2500000}, {"0,001", "BTC", 100000}, {"1.00000001", "BTC", 100000001},
	{"90,071,992,547,409.91", "KZT", 1<<53 - 1},
}

func TestAmountsAreReadAsPeopleTypeThem(t *testing.T) {
	for _, c := range typedAmounts {
		if got, err := money.ReadAmount(c.text, c.currency); got != c.units || err != nil {
			t.Errorf("%q %s is %d, %v; want %d", c.text, c.currency, got, err, c.units)
		}
	}
}

func TestThreeDigitsBehindOneMarkAreAmbiguousInEveryCurrency(t *testing.T) {
	for _, c := range money.Currencies() {
		for _, text := range []string{"1.000", "2,500", "999.999", "01.000", "1.000 " + c.Code} {
			if got, err := money.ReadAmount(text, c.Code); err == nil || !strings.Contains(err.Error(), "ambiguous") {
				t.Errorf("%q %s is %d, %v", text, c.Code, got, err)
			}
		}
	}
}

func TestARefusedAmountSaysHowToWriteIt(t *testing.T) {
	const form, decimals = "must be an amount such as 1250.50", "has too many decimals: KZT has 2"
	for _, c := range [][3]string{
		{"2,500", "KZT", "is ambiguous: write 2500 if you mean thousands, or 2.50 if you mean decimals"},
		{"1.234", "KWD", "is ambiguous: write 1234 if you mean thousands, or 1.2340 if you mean decimals"},
		{"2.500", "JPY", "is ambiguous: write 2500 if you mean thousands"},
		{"1000.000", "KZT", decimals}, {"1.0000", "KZT", decimals}, {"0.001", "KZT", decimals}, {"1.5", "JPY", "has too many decimals: JPY has 0"},
		{"1.2345", "KWD", "has too many decimals: KWD has 3"}, {"90071992547409.92", "KZT", "is too large"}, {"x", "JPY", "must be an amount such as 125050"},
		{"", "KZT", form}, {"KZT", "KZT", form}, {"5 USD", "KZT", form}, {"-5", "KZT", form}, {"1e3", "KZT", form}, {"5.", "KZT", form}, {"10 00", "KZT", form},
		{"1,00,000", "KZT", form}, {"1.000.50", "KZT", form}, {"1,000,50", "KZT", form}, {"1,000 000", "KZT", form},
	} {
		if got, err := money.ReadAmount(c[0], c[1]); err == nil || err.Error() != c[2] {
			t.Errorf("%q %s is %d, %v; want %q", c[0], c[1], got, err, c[2])
		}
	}
}

func FuzzReadAmount(f *testing.F) {
	for _, c := range typedAmounts {
		f.Add(c.text, c.currency, uint64(c.units))
	}
	swap := strings.NewReplacer(".", ",", ",", ".")
	digits := func(text string) string {
		return strings.Trim(strings.Map(func(r rune) rune {
			if r < '0' || r > '9' {
				return -1
			}
			return r
		}, text), "0")
	}
	f.Fuzz(func(t *testing.T, text, currency string, n uint64) {
		currency = money.Of(currency).Code
		if money.Of(currency).Numeric == "" && money.Decimals(currency) == 2 {
			currency = "KWD"
		}
		filled := int64(n % (1 << 53))
		if got, err := money.ReadAmount(money.Editable(filled, currency), currency); got != filled || err != nil {
			t.Errorf("%d %s is read back as %d, %v", filled, currency, got, err)
		}
		units, err := money.ReadAmount(text, currency)
		if other, otherErr := money.ReadAmount(swap.Replace(text), currency); other != units || (err == nil) != (otherErr == nil) {
			t.Errorf("%q is %d, but %d with point and comma swapped", text, units, other)
		}
		if err == nil && digits(text) != digits(money.Format(units, currency)) {
			t.Errorf("%q is %d %s", text, units, currency)
		}
	})
}
