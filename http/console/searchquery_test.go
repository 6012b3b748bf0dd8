package console

import (
	"math/big"
	"strings"
	"testing"

	"coffer/fsm/ledger"
)

func TestAQueryIsReadAsPeopleTypeIt(t *testing.T) {
	type reading struct {
		number                               uint64
		lastFour, day, amount, currency, why string
	}
	const day = "2026-12-01"
	for text, want := range map[string]reading{
		"52": {number: 52, amount: "52.00"}, "2,052": {number: 2052}, "2052": {number: 2052, lastFour: "2052", amount: "2052.00"}, "052": {}, "0": {},
		"5,2": {amount: "5.20"}, "-0.5 eur": {amount: "0.50", currency: "EUR"}, "12.50 JPY": {},
		"0052": {lastFour: "0052"}, "**** **** 0052": {lastFour: "0052"}, "•••• 4242": {lastFour: "4242"}, "xxxx-0052": {lastFour: "0052"}, "0A5f": {lastFour: "0a5f"},
		"12.50 " + day:                     {day: day, amount: "12.50"},
		"12,50 EUR on " + day:              {day: day, amount: "12.50", currency: "EUR"},
		day + " 1 250,5 eur":               {day: day, amount: "1250.50", currency: "EUR"},
		"on " + day + ": USD 1,250.00":     {day: day, amount: "1250.00", currency: "USD"},
		"−2,502.50\u00a0KZT,  " + day:      {day: day, amount: "2502.50", currency: "KZT"},
		"1250 JPY " + day:                  {day: day, amount: "1250", currency: "JPY"},
		"0.00012345 BTC " + day:            {day: day, amount: "0.000123450", currency: "BTC"},
		"2,500 " + day:                     {why: "The amount is ambiguous"},
		"12.50 JPY " + day:                 {why: "The amount has too many decimals"},
		"12.50 2026-02-30":                 {why: "The day must be"},
		"99999999999999999999 EUR " + day:  {why: "The amount is too large"},
		"50 26.12.2026":                    {day: "2026-12-26", amount: "50.00"},
		"1.12.2026 12,50 EUR":              {day: day, amount: "12.50", currency: "EUR"},
		"50 26/12/2026":                    {day: "2026-12-26", amount: "50.00"},
		"50 12/26/2026":                    {day: "2026-12-26", amount: "50.00"},
		"50 2026/12/01":                    {day: day, amount: "50.00"},
		"50 01/12/2026":                    {why: "The day must be"},
		"50 26.12.26":                      {why: "The day must be"},
		"rent " + day:                      {},
		"INV-" + day + "-17 of the bakery": {},
	} {
		q := readQuery(text)
		got := reading{q.Number, q.LastFour, dayText(q.Date), q.Amount.Decimal, q.Amount.Currency, q.wrong}
		if want.why != "" && strings.HasPrefix(got.why, want.why) {
			got.why = want.why
		}
		if got != want {
			t.Errorf("%q is read as %+v, want %+v", text, got, want)
		}
	}
}

func FuzzAmountsOfQueriesCompareAsNumbers(f *testing.F) {
	f.Add("12,50 EUR on 2026-12-01", "2026-12-01 12.5")
	f.Add("9.99 2026-12-01", "0.0001 BTC 2026-12-01")
	f.Add("100 JPY 2026-12-01", "1'000.50 2026-12-01")
	f.Fuzz(func(t *testing.T, one, other string) {
		a, b := readQuery(one), readQuery(other)
		if a.Date == 0 || b.Date == 0 {
			return
		}
		x, isX := new(big.Rat).SetString(a.Amount.Decimal)
		y, isY := new(big.Rat).SetString(b.Amount.Decimal)
		if !isX || !isY || compareDecimals(a.Amount.Decimal, b.Amount.Decimal) != x.Cmp(y) {
			t.Errorf("%q and %q compare wrongly", a.Amount.Decimal, b.Amount.Decimal)
		}
	})
}

func dayText(day ledger.Day) string {
	if day == 0 {
		return ""
	}
	return day.String()
}
