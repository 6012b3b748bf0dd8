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

func TestTheColumnsOfABanksExportExplainNoStatusInCoffersOwnKind(t *testing.T) {
	wantTextRefused(t, "state,"+ownHeader+"CA,a,1,EUR,Rent\n", plainColumns+",booked=CA", "--columns status=none")
}

func TestAnUnknownStatusIsRefusedUntilItIsExplained(t *testing.T) {
	for name, c := range map[string]struct {
		text, word, explicit string
		booked, pending      int
	}{
		"states":                  {withStatuses("State", "CA", "NY"), "CA", "booked=CA,booked=NY", 2, 0},
		"empty cells":             {withStatuses("Status", "", ""), "(empty)", "booked=(empty)", 2, 0},
		"a word beside booked":    {withStatuses("Payment status", "Booked", "Sent"), "Sent", "booked=Sent", 2, 0},
		"a word for waiting":      {withStatuses("Status", "Booked", "Held"), "Held", "unbooked=Held", 1, 1},
		"a word with a comma":     {withStatuses("Status", "Paid, thanks"), "Paid, thanks", `booked="Paid, thanks"`, 1, 0},
		"empty beside pending":    {withStatuses("Status", "", "Pending"), "(empty)", "booked=(empty)", 1, 1},
		"a text under Info":       {withStatuses("Info", "Umsatz Januar", "Rent"), "Umsatz Januar", "booked=Umsatz Januar", 2, 0},
		"a state beside a status": {withStatuses("State;Status", "CA;Booked", "NY;Pending"), "CA", "booked=CA", 1, 1},
		"a status beside a city":  {withStatuses("City;State", "Bonn;Held", "Bonn;Pending"), "Held", "booked=Held", 1, 1},
	} {
		t.Run(name, func(t *testing.T) {
			wantTextRefused(t, c.text, plainColumns, fmt.Sprintf("the status %q in column", c.word))
			s := mustReadText(t, c.text, plainColumns+","+c.explicit).Statements[0]
			noDiff(t, []int{c.booked, c.pending}, []int{len(s.Entries), s.Pending})
		})
	}
}

func TestARowThatIsKnownToBeUnbookedNeedsNoOtherStatus(t *testing.T) {
	s := mustReadText(t, withStatuses("State;Status", "CA;Failed", "NY;Processing"), plainColumns).Statements[0]
	noDiff(t, []int{0, 1, 1}, []int{len(s.Entries), s.Pending, s.Failed})
}

func TestAPendingRowOfAnotherWidthIsRefused(t *testing.T) {
	const booked = "D;A;T\n2026-03-02;1,50;Rent\n"
	wantTextRefused(t, booked+"Pending;2,00;Shop;Paris\n", plainColumns, "the row has 4 cells")
	wantTextRefused(t, booked+"Pending;2,00", plainColumns, "the file seems to be incomplete")
	wantTextRefused(t, withStatuses("T;Status", "Rent;pending;Booked"), plainColumns, "the row has 5 cells")
	wantTextRefused(t, withStatuses("T;Status", "Rent;failed;again"), plainColumns, "the row has 5 cells")
}

func TestFiguresBelowAnEntryMakeItASumUnlessTheyAreNamedAsText(t *testing.T) {
	const columns = plainColumns + ",text=T"
	const charges = "D;A;Each;T\n2026-03-02;7,00;;Rent\n;;1,08;Rate\n;;0,50;Charge\n"
	sum := mustReadText(t, charges, columns).Statements[0]
	noDiff(t, true, sum.Entries[0].Batch)
	noDiff(t, []string{"Entries are treated as sums of several payments, because several rows below them have figures of their own: " +
		"1, the first on line 2. If those figures are never payments, add their column to --columns as text."}, sum.Caveats)
	single := mustReadText(t, charges, columns+",text=Each").Statements[0]
	noDiff(t, false, single.Entries[0].Batch)
	noDiff(t, 0, len(single.Caveats))
}
