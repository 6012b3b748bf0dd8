package warehouse

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/parquet-go/parquet-go"

	"coffer/http/api"
	"coffer/http/service/books/changes"
	"coffer/node/exit"
)

// script is a ledger with one transaction on each page. The tests with real nodes are in http/contract and node/tools.
type script struct {
	name, zone   string
	createdAt    api.Time
	transactions int
	// before is called for each page, and may fail it.
	before func(height int) error
}

func (s *script) page(_ context.Context, q changes.Query) (changes.Page, error) {
	height, _ := strconv.Atoi(q.After) // The beginning is 0.
	if height > s.transactions {
		return changes.Page{}, errDiverged
	}
	if s.before != nil {
		if err := s.before(height); err != nil {
			return changes.Page{}, err
		}
	}
	page := changes.Page{Ledger: s.name, CreatedAt: s.createdAt, TimeZone: s.zone, ChainSize: uint64(s.transactions)}
	if height < s.transactions {
		height++
		posting := changes.Posting{Debit: "bank", Credit: "ann", Amount: 1, Currency: "EUR"}
		page.Transactions = []changes.Transaction{{ID: "tx", Sequence: int64(height), Date: "2026-11-30", Postings: []changes.Posting{posting}}}
	}
	page.Cursor = strconv.Itoa(height)
	page.Height = uint64(height)
	page.HasMore = height < s.transactions
	return page, nil
}

func newExport(t *testing.T, transactions int) (Export, *script) {
	s := &script{name: "shop", createdAt: 1000, transactions: transactions}
	return Export{Ledger: "shop", Dir: filepath.Join(t.TempDir(), "tables"), Source: s.page, PartRows: 2}, s
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func run(t *testing.T, e Export) Added {
	t.Helper()
	added, err := e.Run(t.Context())
	check(t, err)
	return added
}

// expectRows wants the sequences from 1 on in the postings, the transactions and any further tables, each once, and no file that is half written.
func expectRows(t *testing.T, dir string, count int, further ...string) {
	t.Helper()
	for _, table := range append(further, postingsTable, transactionsTable) {
		entries, err := os.ReadDir(filepath.Join(dir, table))
		check(t, err)
		var got, want []int64
		for _, entry := range entries {
			rows, err := parquet.ReadFile[struct {
				Sequence int64 `parquet:"sequence"`
			}](filepath.Join(dir, table, entry.Name()))
			check(t, err)
			for _, row := range rows {
				got = append(got, row.Sequence)
			}
		}
		for i := range count {
			want = append(want, int64(i+1))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s has %v, want %v", table, got, want)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, partialName)); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%s is left: %v", partialName, err)
	}
}

func TestAnEmptyLedgerGivesEveryTableAFile(t *testing.T) {
	e, _ := newExport(t, 0)
	run(t, e)
	run(t, e)
	expectRows(t, e.Dir, 0)
	files, err := fs.Glob(os.DirFS(e.Dir), "*/*")
	check(t, err)
	if got := strings.ReplaceAll(strings.Join(files, " "), "/00000001.parquet", ""); got != "accounts erasures holds limits postings transactions" {
		t.Errorf("the files are %s", got)
	}
}

func TestARunAddsOnlyWhatIsNewAndEndsOnABusyLedger(t *testing.T) {
	e, s := newExport(t, 3)
	run(t, e)
	s.before = func(int) error {
		s.transactions += 2
		return nil
	}
	if added := run(t, e); added != (Added{Postings: 3, Transactions: 3}) {
		t.Errorf("the second run adds %+v", added)
	}
	expectRows(t, e.Dir, 6)
}

func TestARunThatIsKilledAroundItsCommitIsFinishedByTheNext(t *testing.T) {
	for name, c := range map[string]struct {
		unpublished []string
		isCommitted bool
	}{
		"before the commit":          {[]string{postingsTable, transactionsTable}, false},
		"before any file has moved":  {[]string{postingsTable, transactionsTable}, true},
		"before the last file moves": {[]string{postingsTable}, true},
	} {
		t.Run(name, func(t *testing.T) {
			e, s := newExport(t, 2)
			run(t, e)
			d := &directory{path: e.Dir}
			earlier, err := os.ReadFile(filepath.Join(e.Dir, stateName))
			check(t, err)
			s.transactions = 4
			run(t, e)
			check(t, os.Mkdir(d.partial(""), 0o700))
			for _, table := range c.unpublished {
				check(t, os.Rename(filepath.Join(e.Dir, table, fileName(2)), d.partialFile(table, 2)))
			}
			if !c.isCommitted {
				check(t, os.WriteFile(filepath.Join(e.Dir, stateName), earlier, 0o600))
			}

			s.transactions = 5
			run(t, e)
			expectRows(t, e.Dir, 5)
		})
	}
}

func TestAFailedRunKeepsItsWholePartsAndNoHalfFile(t *testing.T) {
	e, s := newExport(t, 5)
	s.before = func(height int) error {
		if height == 3 {
			return fmt.Errorf("write: %w", syscall.ENOSPC)
		}
		return nil
	}
	_, err := e.Run(t.Context())
	if exit.CodeOf(err) != exit.ExitDiskFull {
		t.Errorf("got %v", err)
	}
	expectRows(t, e.Dir, 2)
	s.before = nil
	run(t, e)
	expectRows(t, e.Dir, 5)
}

func TestALoaderMayMoveFilesAway(t *testing.T) {
	e, s := newExport(t, 2)
	run(t, e)
	check(t, os.RemoveAll(filepath.Join(e.Dir, postingsTable)))
	s.transactions = 3
	if added := run(t, e); added.Postings != 1 {
		t.Errorf("the run adds %+v", added)
	}
}

func TestADirectoryThatDoesNotFitIsRefusedWithItsCause(t *testing.T) {
	writeState := func(text string) func(*Export, *script) error {
		return func(e *Export, _ *script) error {
			return os.WriteFile(filepath.Join(e.Dir, stateName), []byte(text), 0o600)
		}
	}
	for cause, change := range map[string]func(*Export, *script) error{
		"the tables of another ledger, shop":          func(e *Export, _ *script) error { e.Ledger = "club"; return nil },
		"key belongs to the ledger club":              func(_ *Export, s *script) error { s.name = "club"; return nil },
		"another ledger that is also named":           func(_ *Export, s *script) error { s.createdAt, s.transactions = 2000, 1; return nil },
		"because a restore has removed them":          func(_ *Export, s *script) error { s.transactions = 1; return nil },
		"already has descriptions":                    func(e *Export, _ *script) error { e.NoTexts = true; return nil },
		"now has those of Europe/Berlin":              func(_ *Export, s *script) error { s.zone = "Europe/Berlin"; return nil },
		"but no export.json":                          func(e *Export, _ *script) error { return os.Remove(filepath.Join(e.Dir, stateName)) },
		"does not list the file postings/00000002":    writeState(`{"format":1,"ledger":"shop","ledgerCreatedAt":1000,"part":1,"cursor":"2"}`),
		"was begun with --no-texts":                   writeState(`{"format":1,"ledger":"shop","ledgerCreatedAt":1000,"part":2,"cursor":"3","noTexts":true}`),
		"is damaged, or was not written by an export": writeState(`{"format":1,"led`),
		"was written by a later release":              writeState(`{"format":3,"ledger":"shop","part":2}`),
		"another export is writing to": func(e *Export, _ *script) error {
			other, err := openDirectory(e.Dir)
			t.Cleanup(func() { check(t, other.close()) })
			return errors.Join(err, os.Remove(other.partial("")))
		},
	} {
		e, s := newExport(t, 3)
		run(t, e)
		check(t, change(&e, s))
		_, err := e.Run(t.Context())
		if exit.CodeOf(err) != exit.ExitRefused || !strings.Contains(filepath.ToSlash(fmt.Sprint(err)), cause) {
			t.Errorf("got %v, want %s", err, cause)
		}
		expectRows(t, e.Dir, 3)
	}
}

func TestEveryEmptyTextIsNull(t *testing.T) {
	const rows = 8
	var pages []changes.Page
	var want []bool
	for pattern := range 1 << rows {
		page := changes.Page{Ledger: "shop", Cursor: "1", HasMore: pattern < 1<<rows-1}
		for row := range rows {
			isReversal := pattern>>row&1 == 1
			transaction := changes.Transaction{Date: "2026-11-30"}
			if isReversal {
				transaction.Reverses = "tx"
			}
			page.Transactions = append(page.Transactions, transaction)
			want = append(want, isReversal)
		}
		pages = append(pages, page)
	}
	e := Export{Ledger: "shop", Dir: t.TempDir(), Source: func(context.Context, changes.Query) (page changes.Page, err error) {
		page, pages = pages[0], pages[1:]
		return page, nil
	}}
	run(t, e)
	got, err := parquet.ReadFile[transactionRow](filepath.Join(e.Dir, transactionsTable, fileName(1)))
	check(t, err)
	for i, isReversal := range want {
		if hasValue := got[i].Reverses != nil; hasValue != isReversal {
			t.Fatalf("row %d of the pattern %08b has a value: %v", i%rows, i/rows, hasValue)
		}
	}
}

func TestAFirstRunThatFailsLeavesNoDirectory(t *testing.T) {
	e, s := newExport(t, 1)
	s.name = "club"
	_, errRun := e.Run(t.Context())
	if _, err := os.Stat(e.Dir); errRun == nil || !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the run ends with %v, and the directory is there: %v", errRun, err == nil)
	}
}
