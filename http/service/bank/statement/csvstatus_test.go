package statement

import (
	"strings"
	"testing"
)

func TestARowCountsOnlyIfItsStatusMeansBooked(t *testing.T) {
	for name, c := range map[string]struct {
		header, status, columns string
		booked, pending, failed int
	}{
		"completed":                {header: "State", status: "COMPLETED", booked: 1},
		"failed":                   {header: "Status", status: "Failed", failed: 1},
		"reverted":                 {header: "Transaction status", status: "REVERTED", failed: 1},
		"announced under Info":     {header: "Info", status: "Umsatz vorgemerkt", pending: 1},
		"booked under Info":        {header: "Info", status: "Umsatz gebucht", booked: 1},
		"a text under Info":        {header: "Info", status: "Rent", booked: 1},
		"a status that is text":    {header: "Status", status: "Declined", columns: ",text=Status", failed: 1},
		"the state of an address":  {header: "State;City", status: "OH;Akron", booked: 1},
		"a word named as booked":   {header: "Stav", status: "Hotovo", columns: ",status=Stav,booked=hotovo", booked: 1},
		"a word named as unbooked": {header: "Status", status: "Held", columns: ",unbooked=Held", pending: 1},
		"empty named as booked":    {header: "Status", columns: ",booked=(empty)", booked: 1},
		"a column without status":  {header: "Status", status: "Gold", columns: ",status=none", booked: 1},
	} {
		t.Run(name, func(t *testing.T) {
			s := mustReadText(t, "D;A;"+c.header+"\n2026-03-02;1,50;"+c.status+"\n", "date=D,amount=A"+c.columns).Statements[0]
			noDiff(t, []int{c.booked, c.pending, c.failed}, []int{len(s.Entries), s.Pending, s.Failed})
		})
	}
}

func TestAnUnknownStatusRefusesTheFileWithItsFix(t *testing.T) {
	for text, want := range map[string]string{
		"D;A;Status\n2026-03-02;1,50;Held\n":          `line 2: the status "Held" in column 3 is not known to mean booked: add booked=Held or unbooked=Held`,
		"D;A;Status\n2026-03-02;1,50;\n":              "add booked=(empty)",
		"D;A;Info\n2026-03-02;1,50;Umsatz geplant\n":  `the status "Umsatz geplant"`,
		"D;A;Outcome\n2026-03-02;1,50;Failed\n":       `column 3 says "Failed", so the row may not be booked: add status=#3`,
		"status," + ownHeader + "Held,a,1,EUR,Rent\n": "change it to booked if the bank has booked the row",
	} {
		wantTextRefused(t, text, "date=D,amount=A", want)
	}
}

func TestAFailedRowOfCoffersOwnKindIsLeftOut(t *testing.T) {
	s := mustReadText(t, "status,"+ownHeader+"failed,a,1,EUR,Rent\n", "").Statements[0]
	noDiff(t, []int{0, 1}, []int{len(s.Entries), s.Failed})
}

func TestTheTextOfARowThatIsLeftOutJoinsNoOtherEntry(t *testing.T) {
	wantEntries(t, "D;A;T;Status\n2026-03-02;1,50;Rent;Booked\n2026-03-02;9,00;Top-up;Failed\n;;for Ann;\n", "date=D,amount=A,text=T",
		Entry{Day: 20260302, Amount: 150, Currency: "EUR", Detail: Detail{Text: "Rent"}})
}

func TestACollectiveEntryWithARowForEachPartIsOneBatch(t *testing.T) {
	const text = "D;A;Each;R;T\n2026-03-02;7,00;;K9;Sum\n;;3,00;K9;Ann\n;;4,00;K9;Bob\n"
	for _, file := range []string{text, strings.ReplaceAll(text, "0;K9", "0;")} {
		wantEntries(t, file, "date=D,amount=A,reference=R,text=T",
			Entry{Day: 20260302, Amount: 700, Currency: "EUR", Reference: "K9", Batch: true, Detail: Detail{Text: "Sum\nAnn\nBob"}})
	}
}

func TestAPurchaseWithoutABookingDateIsPending(t *testing.T) {
	s := mustReadText(t, "Bought;D;A;R\n2026-03-03;;-2,10;K8\n2026-03-02;2026-03-02;7,00;K9\n", "date=D,amount=A,reference=R").Statements[0]
	noDiff(t, []int{1, 1}, []int{len(s.Entries), s.Pending})
}

func TestCoffersOwnKindMayHaveAColumnThatOnlyLooksLikeAStatus(t *testing.T) {
	const text = "state," + ownHeader + "CA,a,1,EUR,Rent\n"
	for _, columns := range []string{"status=none", "booked=CA"} {
		file, err := Read(strings.NewReader(text), Options{Columns: columns})
		if err != nil {
			t.Fatalf("%s: %v", columns, err)
		}
		if entries := file.Statements[0].Entries; len(entries) != 1 || entries[0].Amount != 1 {
			t.Errorf("%s: got %+v", columns, entries)
		}
	}
	wantTextRefused(t, text, "", "--columns status=none")
	if _, err := Read(strings.NewReader("D;A\n2026-03-02;1,50\n"), Options{Columns: "status=none"}); err == nil {
		t.Error("a bank's export is read without the names of its columns")
	}
}

func TestAStateBesideACityMayStillBeAStatus(t *testing.T) {
	text := withStatuses("State;City", "Completed;Akron", "Pending;Akron", "Failed;Akron")
	for _, columns := range []string{plainColumns, plainColumns + ",text=State"} {
		s := mustReadText(t, text, columns).Statements[0]
		noDiff(t, []int{1, 1, 1, 0}, []int{len(s.Entries), s.Pending, s.Failed, len(s.Caveats)})
	}
	own := mustReadText(t, "state,city,"+ownHeader+"failed,Akron,a,1,EUR,Rent\n", "").Statements[0]
	noDiff(t, []int{0, 1}, []int{len(own.Entries), own.Failed})

	wantTextRefused(t, withStatuses("State;City", "Held;Akron", "Pending;Akron"), plainColumns, `the status "Held"`)
	wantTextRefused(t, withStatuses("State;City", ";Akron", "Pending;Akron"), plainColumns, `the status "(empty)"`)
	wantTextRefused(t, withStatuses("State;City;Outcome", "OK;Tulsa;Failed"), plainColumns, `column 5 says "Failed"`)
}

func TestAnAddressWithoutAStateIsNotPending(t *testing.T) {
	s := mustReadText(t, withStatuses("State;City;Status", ";Paris;Booked", "OH;Akron;"), plainColumns+",unbooked=(empty)").Statements[0]
	noDiff(t, []int{1, 1}, []int{len(s.Entries), s.Pending})
}

func TestAColumnCalledStatusMayHoldTheDirection(t *testing.T) {
	wantEntries(t, withStatuses("Status", "CR", "DR", "Pending"), plainColumns+",direction=Status",
		Entry{Day: 20260301, Amount: 150, Currency: "EUR"},
		Entry{Day: 20260302, Amount: -150, Currency: "EUR"})
}

func TestAPendingRowNeedsNoAmountAndNoDate(t *testing.T) {
	for _, reference := range []string{"K2", ""} {
		text := "D;A;R;T;Status\n2026-03-02;1,50;K1;Rent;Booked\n;;" + reference + ";Hotel;Pending\n"
		wantEntries(t, text, plainColumns+",reference=R,text=T",
			Entry{Day: 20260302, Amount: 150, Currency: "EUR", Reference: "K1", Detail: Detail{Text: "Rent"}})
	}
}
