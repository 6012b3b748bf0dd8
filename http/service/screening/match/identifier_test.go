package match

import (
	"testing"

	"coffer/http/service/screening/list"
)

func document(text string) []list.Identifier {
	return []list.Identifier{{Kind: list.Document, Text: text}}
}

func TestAnIMONumberHitsAsAnIdentifierAndInAText(t *testing.T) {
	for _, listed := range []string{"IMO 1234567", "1234567", "IMO no. 1234567"} {
		x := New(Source{"own", []list.Entry{{ID: "ship", Type: list.Vessel, Identifiers: document(listed)}}})
		for _, q := range []Query{
			{Identifiers: document("IMO1234567")},
			{Identifiers: document("1234567"), Type: list.Company},
			{Name: "Freight MV New Dawnlark IMO 1234567", IsText: true},
			{Name: "New Dawnlark (imo no.: 1234567)"},
		} {
			expect(t, x, q, "ship: identifier")
		}
	}
}

func TestOtherDigitsAreNoIMONumber(t *testing.T) {
	for _, q := range []Query{
		{Name: "Invoice 1234567", IsText: true},
		{Name: "Massimo 1234567", IsText: true},
		{Name: "IMO 12345678", IsText: true},
		{Identifiers: document("1234567"), Type: list.Person},
	} {
		expect(t, index(), q, "")
	}
}
