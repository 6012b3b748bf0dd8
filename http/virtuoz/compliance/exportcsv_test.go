package compliance

import (
	"slices"
	"testing"
)

func TestAnExportCountsTheTransactionsThatItsReportLeavesOut(t *testing.T) {
	for omitted, want := range map[int]bool{0: false, 3: true} {
		d := dossier{OmittedTransactions: omitted}
		countsThem := func(row []string) bool {
			return slices.Contains(row, "transactions_omitted") && slices.Contains(row, "3")
		}
		if got := slices.ContainsFunc(d.reportRows(), countsThem); got != want {
			t.Errorf("with %d omitted transactions, the CSV has their count: %t", omitted, got)
		}
	}
}
