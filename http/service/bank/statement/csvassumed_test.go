package statement

import (
	"fmt"
	"strings"
	"testing"
)

const plainColumns = "date=D,amount=A,currency=EUR"

// withStatuses is a bank's export that has one row for each status.
func withStatuses(header string, statuses ...string) string {
	lines := []string{"D;A;" + header}
	for i, status := range statuses {
		lines = append(lines, fmt.Sprintf("2026-03-%02d;1,50;%s", i+1, status))
	}
	return strings.Join(lines, "\n") + "\n"
}

func mustReadLegacy(t *testing.T, text, columns string) Statement {
	t.Helper()
	file, err := Read(strings.NewReader(text), Options{Columns: columns, Legacy: true})
	if err != nil {
		t.Fatal(err)
	}
	return file.Statements[0]
}

func wantLegacyRefused(t *testing.T, text, columns, want string) {
	t.Helper()
	_, err := Read(strings.NewReader(text), Options{Columns: columns, Legacy: true})
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want a refusal with %q", err, want)
	}
}

func wantCaveat(t *testing.T, s Statement, want string) {
	t.Helper()
	if len(s.Caveats) != 1 || !strings.Contains(s.Caveats[0], want) {
		t.Errorf("got the caveats %q, want one with %q", s.Caveats, want)
	}
}

func TestOnlyALegacyLedgerReadsItsOwnKindWithAColumnOfStates(t *testing.T) {
	const text = "state," + ownHeader + "CA,a,1,EUR,Rent\nOK,b,2,EUR,Rent\nca,c,3,EUR,Rent\n"
	for _, kept := range []string{"", plainColumns + ",booked=Done"} {
		s := mustReadLegacy(t, text, kept)
		noDiff(t, 3, len(s.Entries))
		noDiff(t, []string{`Rows are treated as booked although their status in column 1 is not known: "CA". ` +
			"To confirm that, add booked=CA to --columns, or status=none if no column holds a status."}, s.Caveats)
	}
	wantTextRefused(t, text, "", "--columns status=none")
}

func TestOnlyALegacyLedgerTakesUnknownStatusesForBooked(t *testing.T) {
	for name, c := range map[string]struct {
		text, explicit  string
		booked, pending int
	}{
		"states":                  {withStatuses("State", "CA", "NY"), "booked=CA,booked=NY", 2, 0},
		"empty cells":             {withStatuses("Status", "", ""), "booked=(empty)", 2, 0},
		"a word beside booked":    {withStatuses("Payment status", "Booked", "Sent"), "booked=Sent", 2, 0},
		"a word with a comma":     {withStatuses("Status", "Paid, thanks"), `booked="Paid, thanks"`, 1, 0},
		"empty beside pending":    {withStatuses("Status", "", "Pending"), "booked=(empty)", 1, 1},
		"a text under Info":       {withStatuses("Info", "Umsatz Januar", "Rent"), "booked=Umsatz Januar", 2, 0},
		"a state beside a status": {withStatuses("State;Status", "CA;Booked", "NY;Pending"), "booked=CA", 1, 1},
	} {
		t.Run(name, func(t *testing.T) {
			wantTextRefused(t, c.text, plainColumns, "is not known to mean booked")
			assumed := mustReadLegacy(t, c.text, plainColumns)
			noDiff(t, []int{c.booked, c.pending}, []int{len(assumed.Entries), assumed.Pending})
			wantCaveat(t, assumed, "add "+c.explicit+" to --columns")

			assumed.Caveats = nil
			noDiff(t, assumed, mustReadLegacy(t, c.text, plainColumns+","+c.explicit))
		})
	}
}

func TestACaveatNamesOnlyTheFirstUnknownStatuses(t *testing.T) {
	s := mustReadLegacy(t, withStatuses("State", "AK", "AL", "AR", "AZ", "CA", "CO", "CT"), plainColumns)
	wantCaveat(t, s, `"AZ", "CA", and more.`)
}

func TestALegacyLedgerRefusesAnUnknownStatusThatMayMeanUnbooked(t *testing.T) {
	for name, c := range map[string]struct{ text, columns, want string }{
		"before a pending row":      {withStatuses("Status", "Held", "Pending"), "", `line 2: the status "Held"`},
		"after a failed row":        {withStatuses("Status", "Failed", "Held"), "", `line 3: the status "Held"`},
		"after an empty cell":       {withStatuses("Status", "", "Held", "Pending"), "", `line 3: the status "Held"`},
		"empty beside a failed row": {withStatuses("Status", "", "Failed", "Pending"), "", `the status "(empty)"`},
		"with a word for failed":    {withStatuses("Status", "Payment failed"), "", `the status "Payment failed"`},
		"with words for pending":    {withStatuses("Status", "On hold (review)"), "", `the status "On hold (review)"`},
		"in wide letters":           {withStatuses("Status", "Ｐｅｎｄｉｎｇ"), "", "is not known to mean booked"},
		"with a negation":           {withStatuses("Status", "NOT_BOOKED"), "", `the status "NOT_BOOKED"`},
		"beside an explained word":  {withStatuses("Status", "Sent", "Held"), ",booked=Sent", `the status "Held"`},
		"in a named column":         {withStatuses("Stav", "Held"), ",status=Stav", `the status "Held"`},
		"beside another column":     {withStatuses("State;Outcome", "CA;Failed"), "", `column 4 says "Failed"`},
	} {
		t.Run(name, func(t *testing.T) { wantLegacyRefused(t, c.text, plainColumns+c.columns, c.want) })
	}
}

func TestALegacyLedgerBooksNoRowThatIsKnownToBeUnbooked(t *testing.T) {
	s := mustReadLegacy(t, withStatuses("State;Status", "CA;Failed", "NY;Processing"), plainColumns)
	noDiff(t, []int{0, 1, 1, 0}, []int{len(s.Entries), s.Pending, s.Failed, len(s.Caveats)})
}

func TestOnlyALegacyLedgerLeavesOutAPendingRowOfAnotherWidth(t *testing.T) {
	const booked = "D;A;T\n2026-03-02;1,50;Rent\n"
	for row, refusal := range map[string]string{
		"Pending;2,00;Shop;Paris\n": "the row has 4 cells",
		"Pending;2,00":              "the file seems to be incomplete",
	} {
		wantTextRefused(t, booked+row, plainColumns, refusal)
		s := mustReadLegacy(t, booked+row, plainColumns)
		noDiff(t, []int{1, 1}, []int{len(s.Entries), s.Pending})
		wantCaveat(t, s, "left out: 1, the first on line 3")
	}
	wantLegacyRefused(t, withStatuses("T;Status", "Rent;pending;Booked"), plainColumns, "the row has 5 cells")
	wantLegacyRefused(t, withStatuses("T;Status", "Rent;failed;again"), plainColumns, "the row has 5 cells")
}

func TestALegacyLedgerSeesABatchOnlyInPartsThatAddUp(t *testing.T) {
	const columns = plainColumns + ",text=T"
	const charges = "D;A;Each;T\n2026-03-02;7,00;;Rent\n;;1,08;Rate\n;;0,50;Charge\n"
	noDiff(t, true, mustReadText(t, charges, columns).Statements[0].Entries[0].Batch)
	single := mustReadLegacy(t, charges, columns)
	noDiff(t, false, single.Entries[0].Batch)
	wantCaveat(t, single, "do not add up to the entry's amount: 1, the first on line 2")
	noDiff(t, 0, len(mustReadLegacy(t, charges, columns+",text=Each").Caveats))

	for _, whole := range []string{"7,00", "-7,00"} {
		batch := mustReadLegacy(t, "D;A;Each;T\n2026-03-02;"+whole+";;Sum\n;;1,00;Ann\n;;2,00;Bob\n;;4,00;Eve\n", columns)
		noDiff(t, true, batch.Entries[0].Batch)
		noDiff(t, 0, len(batch.Caveats))
	}
}
