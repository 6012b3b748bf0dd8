package audit

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/ledgerchain/rules"
)

func TestStatedFilesAreReadUnderTheNamesOfTiles(t *testing.T) {
	h := newHistory(0)
	export := h.export(len(h.rows))
	export.Stated.ListsAccounts = true
	export.Stated.Calendar = rules.Calendar{{0, 3600}}
	files := filesOf(export)
	plain := verify(t, Snapshot{Dir: files})
	expect(t, plain, ExitOK, "verified")

	resign(files, func(m *manifest) {
		for i, file := range m.files {
			at := slices.Index(plainNames.all(), file.path)
			if at >= 0 {
				m.files[i].path = tileNames.all()[at]
				files[m.files[i].path] = files[file.path]
				delete(files, file.path)
			}
		}
	})
	renamed := verify(t, Snapshot{Dir: files})
	expect(t, renamed, ExitOK, "verified")
	if diff := cmp.Diff(plain.NotCovered, renamed.NotCovered); diff != "" {
		t.Errorf("the report leaves other things open (-plain +renamed):\n%s", diff)
	}

	files[tileNames.calendar].Data = []byte("no JSON\n")
	resign(files, func(*manifest) {})
	expect(t, verify(t, Snapshot{Dir: files}), ExitDamaged, "tile/7/002")
}
