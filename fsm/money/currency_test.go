package money_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/money"
)

func TestTheTableNamesEachCurrencyOnce(t *testing.T) {
	form, seen := regexp.MustCompile(`^([A-Z]{3} \d{3}|[A-Z]{3,5} )$`), map[string]bool{}
	for _, c := range money.Currencies() {
		if seen[c.Code] || !form.MatchString(c.Code+" "+c.Numeric) || money.Of(c.Code) != c {
			t.Errorf("%+v", c)
		}
		seen[c.Code] = true
	}
	for code, numeric := range map[string]string{"KZT": "398", "AUD": "036", "JPY": "392", "KWD": "414", "BTC": ""} {
		if got := money.Of(code).Numeric; got != numeric {
			t.Errorf("%s is %q", code, got)
		}
	}
}

func TestAmountsAreWrittenWithTheDecimalsOfTheirCurrency(t *testing.T) {
	for code, want := range map[string]string{
		"JPY": "2500000", "KZT": "25000.00", "KWD": "2500.000", "CLF": "250.0000", "USDC": "2.500000", "TOKEN": "2.500000",
		"BTC": "0.02500000", "ETH": "0.002500000", "XTS": "25000.00", "unknown": "25000.00",
	} {
		if got, negative := money.Format(int64(2_500_000), code), money.Format(int64(-2_500_000), code); got != want || negative != "-"+want {
			t.Errorf("%s: %s and %s, want %s", code, got, negative, want)
		}
	}
}

// A log of version 1 can name any three letters as the currency of a card payment.
func TestCardRatesKeepTheDecimalsOfVersion1(t *testing.T) {
	first := map[int]string{
		0: "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF", 3: "BHD IQD JOD KWD LYD OMR TND", 6: "TRX", 8: "BTC", 9: "ETH",
	}
	for n := range 26 * 26 * 26 {
		code, want := string([]byte{'A' + byte(n/676), 'A' + byte(n/26%26), 'A' + byte(n%26)}), 2
		for decimals, codes := range first {
			if slices.Contains(strings.Fields(codes), code) {
				want = decimals
			}
		}
		if got := money.CardDecimals(code); got != want {
			t.Errorf("%s has %d decimals, and had %d", code, got, want)
		}
	}
}
