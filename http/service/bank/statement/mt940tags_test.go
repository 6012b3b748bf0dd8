package statement

import (
	"fmt"
	"strings"
	"testing"
)

// cutInto27 writes a text into subfields by length alone.
func cutInto27(text string) string {
	field := "166"
	for number := 20; text != ""; number++ {
		size := min(len(text), 27)
		field += fmt.Sprintf("?%d%s", number, text[:size])
		text = text[size:]
	}
	return field
}

func describedBy(t *testing.T, field string) Entry {
	t.Helper()
	return mustReadText(t, mtWith(":61:260302C1,NTRFNONREF\n:86:"+field), "").Statements[0].Entries[0]
}

func TestSEPATagsAreFoundWhereverTheSubfieldsAreCut(t *testing.T) {
	const purpose = "Invoice 7 of March, EREF+ is no tag here"
	for size := 1; size <= 35; size++ {
		id := strings.Repeat("7", size)
		e := describedBy(t, cutInto27("EREF+"+id+" KREF+RUN-4 SVWZ+Paid: "+purpose[:18]))
		noDiff(t, []string{id, "Paid:Invoice7ofMarchKREF+RUN-4"}, []string{e.EndToEnd, strings.Join(strings.Fields(e.Text), "")})
	}
	noDiff(t, "", describedBy(t, cutInto27("SVWZ+"+purpose)).EndToEnd)
}

func TestTextWithoutATagBehindAFullIDIsKept(t *testing.T) {
	e := describedBy(t, "166?20EREF+0123456789012345678901?21Rent for the month of March")
	if !strings.HasSuffix(e.Text, "Rent for the month of March") {
		t.Errorf("the text is %q", e.Text)
	}
}

func TestAnEntryKeepsTheWordingByWhichItWasStored(t *testing.T) {
	noDiff(t, &Detail{EndToEnd: "E-1 SVWZ+Rent", Code: "NTRF"}, describedBy(t, "166?20EREF+E-1 SVWZ+Rent").Former)
}

func TestAnEntryMayLackItsKindOrHaveASpaceBeforeIt(t *testing.T) {
	for line, code := range map[string]string{"C1,00 NTRFNONREF//B-1": "NTRF", "C1,00//B-1": ""} {
		wantEntries(t, mtWith(":61:260302"+line), "", Entry{Day: 20260302, ValueDay: 20260302, Amount: 100, Currency: "EUR", Reference: "B-1", Detail: Detail{Code: code}})
	}
}

func TestTheEndToEndIDIsReadWithoutSubfields(t *testing.T) {
	for field, want := range map[string]string{
		"EREF+deposit-2 SVWZ+Rent":             "deposit-2",
		"166KREF+RUN EREF+order 17\nSVWZ+Rent": "order 17",
		"EREF+deposit-2\nThank you":            "deposit-2",
		"EREF+NOTPROVIDED SVWZ+Rent":           "",
		"SVWZ+Rent EREF+typed-by-the-payer":    "",
		"EREF+":                                "",
	} {
		noDiff(t, want, describedBy(t, field).EndToEnd)
	}
}
