package command

import (
	"strings"
	"testing"

	"coffer/ledgerchain/rules"
	"coffer/node/offline"
)

func TestTheVerdictOnABackupNamesTablesOnlyForAnAuditor(t *testing.T) {
	gaps := []rules.Gap{{What: "a rollback"}, {What: "tables that differ", Tables: []string{"ledger.holds"}}}
	for signed, namesTables := range map[string]bool{"": false, "2 entries": true} {
		var out strings.Builder
		printCoverage(&out, &offline.BackupReport{Signed: signed, NotCovered: gaps})
		text := out.String()
		namesGaps := strings.Contains(text, "not covered: a rollback\nnot covered: tables that differ")
		if !namesGaps || strings.Contains(text, "ledger.holds") != namesTables || strings.Contains(text, "notCovered") == namesTables {
			t.Errorf("with the checkpoint %q, it prints:\n%s", signed, text)
		}
	}
}
