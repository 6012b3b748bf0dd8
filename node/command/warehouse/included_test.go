package warehouse

import (
	"context"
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

// released answers as release 0.4 does.
func (s *script) released(ctx context.Context, q changes.Query) (changes.Page, error) {
	if q.Include != "" {
		return changes.Page{}, errNoInclude
	}
	return s.page(ctx, q)
}

func warningsOf(t *testing.T, e Export) string {
	t.Helper()
	var said strings.Builder
	e.Progress = &said
	run(t, e)
	return said.String()
}

func TestAnEarlierServerLeavesADirectoryThatItsOwnReleaseReads(t *testing.T) {
	e, s := newExport(t, 3)
	e.Source = s.released
	for range 2 {
		if said := warningsOf(t, e); !strings.Contains(said, "the server is an earlier release") {
			t.Errorf("the run says %q", said)
		}
	}
	expectRows(t, e.Dir, 3)
	d := &directory{path: e.Dir}
	check(t, d.readState())
	if _, err := os.Stat(filepath.Join(e.Dir, holdsTable)); err == nil || d.state.Format != formatPlain {
		t.Errorf("the format is %d, and there is a table of holds: %v", d.state.Format, err == nil)
	}

	e.Source = s.page // The upgraded server has nothing to include.
	run(t, e)
	_, err := os.Stat(filepath.Join(e.Dir, holdsTable, fileName(3)))
	check(t, err)
}

func TestTheIncludedTablesCatchUpWhereverARunIsCut(t *testing.T) {
	for _, cut := range []error{context.Canceled, errNoInclude} {
		for cutAt := range 7 {
			e, s := newExport(t, 3)
			e.Source = s.released
			run(t, e)
			s.transactions = 5
			pages := 0
			e.Source = func(ctx context.Context, q changes.Query) (changes.Page, error) {
				pages++
				if pages == cutAt+1 {
					return changes.Page{}, cut
				}
				return s.including(ctx, q)
			}
			if _, err := e.Run(t.Context()); !errors.Is(err, context.Canceled) {
				check(t, err)
			}
			for _, source := range []Source{s.including, s.including, s.released, s.including} {
				s.transactions++
				e.Source = source
				run(t, e)
			}
			expectRows(t, e.Dir, 9, holdsTable, limitsTable, erasuresTable)
		}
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
