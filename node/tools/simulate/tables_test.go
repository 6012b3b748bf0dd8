package simulate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/parquet-go/parquet-go"

	"coffer/http/service/books"
	"coffer/node/command/warehouse"
)

// tables are what a data team has exported of one ledger.
type tables struct {
	dir      string
	restores int // how many the site had had at the last run
}

// exportTables adds to the tables of every ledger, and compares their sums with its trial balance.
func (w *world) exportTables() {
	if w.isArchiveAway {
		return
	}
	all, err := w.first.Ledgers(w.ctx)
	w.must(err)
	for _, l := range all.Items {
		w.await(historyHolds, func() error { // The node may book between the export and the report.
			dir, err := w.addToTables(l.Name)
			w.must(err)
			return w.compareTables(l.Name, dir)
		})
	}
}

// addToTables begins a new directory if the export says that a restore has cut the old one's history.
func (w *world) addToTables(name string) (dir string, err error) {
	t, hasBegun := w.tables[name]
	if !hasBegun {
		t.dir = w.newDir("tables")
	}
	export := warehouse.Export{Ledger: name, Dir: t.dir, Source: warehouse.FromSocket(w.first.Call, name)}
	_, err = export.Run(w.ctx)
	if err != nil && t.restores != w.restores && strings.Contains(err.Error(), "a restore has removed them") {
		w.logEvent("  the tables of %s begin anew", name)
		export.Dir = w.newDir("tables")
		_, err = export.Run(w.ctx)
	}
	if err == nil {
		w.tables[name] = tables{export.Dir, w.restores}
	}
	return export.Dir, err
}

type accountRow struct {
	Name string `parquet:"name"`
}

type holdRow struct {
	ID        string `parquet:"id"`
	Sequence  int64  `parquet:"sequence"`
	Debit     string `parquet:"debit"`
	Credit    string `parquet:"credit"`
	Status    string `parquet:"status"`
	Amount    int64  `parquet:"amount"`
	Captured  int64  `parquet:"captured"`
	Remaining int64  `parquet:"remaining"`
	ExpiresAt *int64 `parquet:"expires_at,optional"` // in milliseconds
}

func (s *shop) copyFromTables() (ledgerCopy, error) {
	dir, err := s.addToTables(ledgerName)
	if s.isArchiveAway && isRefusedAs(err, "archive_unavailable") {
		return ledgerCopy{}, fmt.Errorf("%w: %w", errExcused, err)
	}
	s.must(err)
	c := newLedgerCopy()
	for _, a := range rowsOfTable[accountRow](s.world, dir, "accounts") {
		c.add(a.Name, copiedAccount{})
	}
	c.post(rowsOfTable[copiedPosting](s.world, dir, "postings"))
	versions := rowsOfTable[holdRow](s.world, dir, "holds")
	slices.SortFunc(versions, func(a, b holdRow) int { return cmp.Compare(a.Sequence, b.Sequence) })
	for _, row := range versions {
		h := copiedHold{ID: row.ID, Debit: row.Debit, Credit: row.Credit, Status: row.Status, Amount: row.Amount, Captured: row.Captured, Remaining: row.Remaining}
		if row.ExpiresAt != nil {
			h.ExpiresAt = time.UnixMilli(*row.ExpiresAt).UTC()
		}
		c.putHold(h)
	}
	return c, nil
}

func rowsOfTable[Row any](w *world, dir, table string) (all []Row) {
	for path := range w.readFiles(filepath.Join(dir, table)) {
		rows, err := parquet.ReadFile[Row](path)
		w.must(err)
		all = append(all, rows...)
	}
	return all
}

func (w *world) compareTables(name, dir string) error {
	isListed := map[string]bool{}
	for _, account := range rowsOfTable[accountRow](w, dir, "accounts") {
		isListed[account.Name] = true
	}
	sums := map[string]int64{}
	for _, p := range rowsOfTable[copiedPosting](w, dir, "postings") {
		if !isListed[p.Debit] || !isListed[p.Credit] {
			w.fail(historyHolds, "the tables of %s lack an account of the posting %+v", name, p)
		}
		sums[p.Debit] += p.Amount
		sums[p.Credit] -= p.Amount
	}
	var text strings.Builder
	w.must(w.first.Books(w.ctx, books.Request{Scope: books.Scope{Ledger: name}, Report: books.TrialBalanceReport, Format: "json"}, &text))
	var trial struct{ Items []books.RowView }
	w.must(json.Unmarshal([]byte(text.String()), &trial))
	for _, row := range trial.Items {
		sums[row.Name] -= int64(row.Closing)
	}
	maps.DeleteFunc(sums, func(_ string, difference int64) bool { return difference == 0 })
	if len(sums) > 0 {
		return fmt.Errorf("the tables of %s differ from its trial balance by %v", name, sums)
	}
	return nil
}
