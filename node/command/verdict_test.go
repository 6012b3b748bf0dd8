package command

import (
	"strings"
	"testing"

	"coffer/ledgerchain/rules"
	"coffer/node/offline"
)

func TestAVerdictCountsTheTablesThatAreNotCoveredAndNamesThemOnRequest(t *testing.T) {
	gaps := []rules.Gap{
		{What: "a rollback"},
		{What: "tables that differ", Tables: []string{"ledger.holds", "book.parties"}},
		{What: "other tables", Tables: []string{"ledger.holds"}},
	}
	for verbose, want := range map[bool]string{
		false: "not covered: a rollback\nnot covered: 2 tables that the hash chain does not prove in full; --verbose lists them, with the reasons\n",
		true:  "not covered: a rollback\nnot covered: tables that differ:\n    ledger.holds book.parties\nnot covered: other tables:\n    ledger.holds\n",
	} {
		var out strings.Builder
		detailed{Verbose: verbose}.printCoverage(&out, &offline.BackupReport{NotCovered: gaps})
		if out.String() != want {
			t.Errorf("with --verbose=%t, it prints:\n%s", verbose, out.String())
		}
	}
}
