package warehouse

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/http/service/books/changes"
)

// including gives each page of a script a hold, limits and an erasure, if the query asks for them.
func (s *script) including(ctx context.Context, q changes.Query) (changes.Page, error) {
	page, err := s.page(ctx, q)
	if q.Include != "" && len(page.Transactions) > 0 {
		sequence := page.Transactions[0].Sequence
		page.Holds = []changes.Hold{{Sequence: sequence}}
		page.Limits = []changes.Limits{{Sequence: sequence}}
		page.Erasures = []changes.Erasure{{Sequence: sequence, Height: page.Height}}
	}
	if q.CatchUpTo != "" {
		page.Transactions = nil
		page.HasMore = page.Cursor != q.CatchUpTo
	}
	return page, err
}

// exportAsRelease04 leaves a directory as that release did, which knew no holds, limits or erasures.
func exportAsRelease04(t *testing.T, e Export, s *script) {
	t.Helper()
	e.Source = s.page
	run(t, e)
	d := &directory{path: e.Dir}
	check(t, d.readState())
	d.state.Format = formatPlain
	d.state.IncludedCursor = ""
	text, err := json.Marshal(d.state)
	check(t, err)
	check(t, os.WriteFile(filepath.Join(e.Dir, stateName), text, 0o600))
	for _, table := range []string{holdsTable, limitsTable, erasuresTable} {
		check(t, os.RemoveAll(filepath.Join(e.Dir, table)))
	}
}

func warningsOf(t *testing.T, e Export) string {
	t.Helper()
	var said strings.Builder
	e.Progress = &said
	run(t, e)
	return said.String()
}

func TestTheIncludedTablesCatchUpWhereverARunIsCut(t *testing.T) {
	for cutAt := range 7 {
		e, s := newExport(t, 3)
		exportAsRelease04(t, e, s)
		s.transactions = 5
		pages := 0
		e.Source = func(ctx context.Context, q changes.Query) (changes.Page, error) {
			pages++
			if pages == cutAt+1 {
				return changes.Page{}, context.Canceled
			}
			return s.including(ctx, q)
		}
		if _, err := e.Run(t.Context()); !errors.Is(err, context.Canceled) {
			check(t, err)
		}
		e.Source = s.including
		for range 2 {
			s.transactions++
			run(t, e)
		}
		expectRows(t, e.Dir, 7, holdsTable, limitsTable, erasuresTable)
	}
}

func TestARunWarnsOfAnErasureOnlyIfFilesMayHaveItsTexts(t *testing.T) {
	for _, noTexts := range []bool{false, true} {
		e, s := newExport(t, 3)
		e.Source = s.including
		e.NoTexts = noTexts
		warnsFirst := strings.Contains(warningsOf(t, e), "metadata were erased")
		s.transactions++
		warnsLater := strings.Contains(warningsOf(t, e), "metadata were erased")
		if warnsFirst || warnsLater == noTexts {
			t.Errorf("with NoTexts %v, the first run warns: %v, and the second: %v", noTexts, warnsFirst, warnsLater)
		}
	}
}
