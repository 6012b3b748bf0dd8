package payment_test

import (
	"testing"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

func TestGapsBetweenStatements(t *testing.T) {
	var source uint64
	of := func(format, sequence string, from payment.Day, opening ledger.Amount, to payment.Day, closing ledger.Amount) payment.Statement {
		source++
		return payment.Statement{
			Source: source, Currency: "EUR", Format: format, Sequence: sequence,
			Opening: payment.Balance{Day: 20260300 + from, Amount: opening}, Closing: payment.Balance{Day: 20260300 + to, Amount: closing},
		}
	}
	const camt, mt = "camt.053", "mt940"
	dollars, interim := of(camt, "", 3, 77, 3, 78), of("camt.052", "", 3, 77, 3, 78)
	dollars.Currency, interim.Interim = "USD", true
	closingAlone := of(camt, "2", 3, 0, 3, 6)
	closingAlone.Opening = payment.Balance{}
	for name, c := range map[string]struct {
		chain []payment.Statement
		gaps  int
	}{
		"a weekend lies between":         {[]payment.Statement{of(camt, "1", 6, 0, 6, 5), of(camt, "2", 9, 5, 9, 7)}, 0},
		"a day is left out":              {[]payment.Statement{of(camt, "", 2, 0, 2, 5), of(camt, "", 4, 6, 4, 7)}, 1},
		"a number is left out":           {[]payment.Statement{of(camt, "1", 2, 0, 2, 5), of(camt, "3", 4, 5, 4, 7)}, 1},
		"the one left out has led back":  {[]payment.Statement{of(camt, "1", 2, 0, 2, 5), of(camt, "3", 2, 0, 2, 5)}, 1},
		"a statement is issued again":    {[]payment.Statement{of(camt, "1", 2, 0, 2, 5), of(camt, "2", 2, 0, 2, 5)}, 0},
		"a new year begins with one":     {[]payment.Statement{of(camt, "250", 2, 0, 2, 5), of(camt, "1", 3, 5, 3, 7)}, 0},
		"numbers are a day and a run":    {[]payment.Statement{of(mt, "6801", 9, 0, 9, 5), of(mt, "6901", 9, 5, 10, 7)}, 0},
		"numbers are a year and a count": {[]payment.Statement{of(camt, "2025248", 2, 0, 2, 5), of(camt, "2026001", 3, 5, 3, 7)}, 0},
		"numbers are days of the year":   {[]payment.Statement{of(camt, "65", 6, 0, 6, 5), of(camt, "68", 9, 5, 9, 7)}, 0},
		"numbers are dates":              {[]payment.Statement{of(camt, "20260306", 6, 0, 6, 5), of(camt, "20260309", 9, 5, 9, 7)}, 0},
		"such numbers hide no balance":   {[]payment.Statement{of(mt, "6801", 9, 0, 9, 5), of(mt, "7001", 10, 6, 11, 7)}, 1},
		"one between has only a closing": {[]payment.Statement{of(camt, "1", 2, 0, 2, 5), closingAlone, of(camt, "3", 4, 6, 4, 7)}, 0},
		"a page is left out":             {[]payment.Statement{of(mt, "1/1", 2, 0, 2, 5), of(mt, "1/3", 2, 6, 2, 7)}, 1},
		"periods overlap":                {[]payment.Statement{of(camt, "", 1, 0, 5, 9), of(camt, "", 3, 4, 7, 12), of(camt, "", 7, 10, 9, 3)}, 0},
		"two formats have a day":         {[]payment.Statement{of(mt, "7", 1, 0, 2, 5), of(camt, "1", 2, 0, 2, 5), of(mt, "8", 2, 5, 3, 7)}, 0},
		"one format has a part of a day": {[]payment.Statement{of(camt, "", 2, 0, 2, 27), of(camt, "", 2, 27, 2, 67), of(mt, "1", 2, 0, 2, 27)}, 0},
		"one of a day has no number":     {[]payment.Statement{of(camt, "1", 2, 0, 2, 5), of(camt, "2", 3, 5, 3, 7), of(camt, "", 3, 7, 3, 9), of(camt, "3", 3, 9, 3, 4)}, 0},
		"such a day hides no gap":        {[]payment.Statement{of(camt, "1", 2, 0, 2, 5), of(camt, "2", 3, 6, 3, 7), of(camt, "", 3, 7, 3, 9), of(camt, "3", 3, 9, 3, 4)}, 1},
		"others are not in the chain":    {[]payment.Statement{of(camt, "", 2, 0, 2, 5), dollars, interim, of(camt, "", 4, 5, 4, 7)}, 0},
	} {
		if got := payment.Gaps(c.chain); len(got) != c.gaps {
			t.Errorf("%s: the gaps are %+v, want %d", name, got, c.gaps)
		}
	}
}
