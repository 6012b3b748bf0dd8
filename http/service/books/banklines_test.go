package books

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/ledgerchain"
)

func TestABarInABanksTextDoesNotReadAsAnotherLine(t *testing.T) {
	got := bankCells([]ledgerchain.BankLine{
		{Statement: "S | 1", Reference: "A | B", Date: "2026-03-05"},
		{Statement: "S2", Reference: "C", Date: "2026-03-06"},
	})
	want := []string{`S \| 1 | S2`, `A \| B | C`, "2026-03-05 | 2026-03-06"}
	if difference := cmp.Diff(want, got); difference != "" {
		t.Errorf("(-want +got):\n%s", difference)
	}
}
