// Package warehouse exports a ledger as tables in Parquet, for coffer ledger export. Each run adds what was booked
// since the last one.
//
// A run writes parts. A part has at most one file in each table's folder, and all of them have the part's number as
// their name. The files are first written to the folder .partial. Replacing export.json with the part's number and
// cursor then commits the part, and only after that its files move into place. So the next run after a kill either
// discards a part that was not committed, or moves the rest of one that was.
//
// Release 0.4 knew no holds, limits or erasures, so those tables have a cursor of their own. Where it lags, a run
// first adds to the other tables and then lets these catch up.
package warehouse

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"syscall"
	"time"

	"coffer/http/service/books/changes"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/visible"
)

// Export is one run.
type Export struct {
	Ledger  string
	Dir     string
	NoTexts bool
	Source  Source
	// Progress gets a line every second once the run takes more than one page, and the warnings at its end. It may be nil.
	Progress io.Writer
	// PartRows is after how many rows of one table a part ends. The default is defaultPartRows.
	PartRows int64
}

// defaultPartRows bounds the work that a killed run loses.
const defaultPartRows = 500_000

// Added counts the rows that a run has added.
type Added struct {
	Postings     int64 `json:"postings"`
	Transactions int64 `json:"transactions"`
	Accounts     int64 `json:"accounts"`
	Holds        int64 `json:"holds"`
	Limits       int64 `json:"limits"`
	Erasures     int64 `json:"erasures"`
}

func (a Added) plus(b Added) Added {
	return Added{
		a.Postings + b.Postings, a.Transactions + b.Transactions, a.Accounts + b.Accounts,
		a.Holds + b.Holds, a.Limits + b.Limits, a.Erasures + b.Erasures,
	}
}

func (a Added) most() int64 {
	return max(a.Postings, a.Transactions, a.Accounts, a.Holds, a.Limits, a.Erasures)
}

// Run adds at least all that was booked before it began. After an error, the parts that it has committed stay.
func (e Export) Run(ctx context.Context) (Added, error) {
	added, err := e.run(ctx)
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return added, fmt.Errorf("%w in %s: free some space and run the export again; it continues after its last complete file", exit.ErrDiskFull, e.Dir)
	}
	if err != nil && ctx.Err() != nil {
		return added, errors.New("the export was stopped: run it again, and it continues after its last complete file")
	}
	return added, err
}

func (e Export) run(ctx context.Context) (added Added, err error) {
	dir, err := openDirectory(e.Dir)
	if err != nil {
		return added, err
	}
	defer func() { err = errors.Join(err, dir.close()) }()
	if err := dir.checkSameExport(e.Ledger, e.NoTexts); err != nil {
		return added, err
	}
	pages := &reader{Export: e, state: dir.state, progress: display.NewProgressLines(e.Progress)}
	defer pages.warn()
	for !pages.isDone {
		rows, err := e.writePart(ctx, dir, pages)
		if err != nil {
			return added, err
		}
		added = added.plus(rows)
	}
	return added, nil
}

func (e Export) writePart(ctx context.Context, dir *directory, pages *reader) (Added, error) {
	p := dir.newPart()
	defer p.abandon()
	maxRows := cmp.Or(e.PartRows, defaultPartRows)
	for !pages.isDone && p.rows.most() < maxRows {
		page, err := pages.next(ctx)
		if err == nil {
			err = p.add(&page)
		}
		if err != nil {
			return Added{}, err
		}
	}
	return p.rows, dir.commit(p, pages.state)
}

// reader fetches the pages of one run, and checks that they continue the directory.
type reader struct {
	Export
	state    state // with the cursor of the last page
	progress *display.ProgressLines
	isDone   bool

	isCatchingUp bool // only the included tables have rows left to get
	keepsErased  bool // an erasure has come for which the directory may have the texts

	pages       int
	firstHeight uint64
	goal        uint64 // the size of the chain when the run began
	emptyAt     uint64 // a size of the chain at which the directory had no rows
	chainSize   uint64 // at the last page
	busySince   time.Time
}

// While others write to the cluster, an export rests restFactor times as long as it has worked on a page, up to maxRest.
const (
	restFactor = 19
	maxRest    = 2 * time.Second
)

func (r *reader) next(ctx context.Context) (changes.Page, error) {
	if !r.busySince.IsZero() {
		select {
		case <-time.After(min(restFactor*time.Since(r.busySince), maxRest)):
		case <-ctx.Done():
		}
	}
	began := time.Now()
	query := r.query()
	page, err := r.Source(ctx, query)
	if errors.Is(err, errDiverged) {
		return page, r.explainDivergence(ctx)
	}
	if err == nil {
		err = r.checkLedger(&page)
	}
	if err != nil {
		return page, err
	}
	if r.pages == 0 {
		r.firstHeight = page.Height
		r.goal = page.ChainSize
		r.chainSize = page.ChainSize
	}
	r.pages++
	r.busySince = time.Time{}
	if page.ChainSize != r.chainSize {
		r.busySince = began
	}
	r.chainSize = page.ChainSize
	r.noteErasures(&page)
	r.advance(query, &page)
	if !r.isDone && !r.isCatchingUp {
		r.progress.Show("exporting, by entries of the hash chain", page.Height-r.firstHeight, r.goal-r.firstHeight)
	}
	return page, nil
}

// query asks for the next page.
func (r *reader) query() changes.Query {
	switch {
	case r.isCatchingUp:
		return changes.Query{After: r.state.IncludedCursor, NoTexts: r.NoTexts, Include: changes.IncludeAll, CatchUpTo: r.state.Cursor}
	case r.state.includedLag():
		return changes.Query{After: r.state.Cursor, NoTexts: r.NoTexts}
	}
	return changes.Query{After: r.state.Cursor, NoTexts: r.NoTexts, Include: changes.IncludeAll}
}

// advance moves the state past the page that has answered a query.
func (r *reader) advance(query changes.Query, page *changes.Page) {
	r.state.Ledger = page.Ledger
	r.state.CreatedAt = int64(page.CreatedAt)
	r.state.TimeZone = page.TimeZone
	r.state.NoTexts = r.NoTexts
	if query.Include != "" {
		r.state.Format = formatIncluded
		r.state.IncludedCursor = page.Cursor
	}
	if r.isCatchingUp {
		r.isDone = !page.HasMore
		return
	}
	r.state.Cursor = page.Cursor
	if !page.HasMore || page.Height > r.goal {
		r.isCatchingUp = r.state.includedLag()
		r.isDone = !r.isCatchingUp
	}
}

// noteErasures ignores the erasures from before the directory's first page, whose texts it has never had.
func (r *reader) noteErasures(page *changes.Page) {
	if r.state.Cursor == "" {
		r.emptyAt = page.ChainSize
	}
	hasErasableTexts := !r.NoTexts || page.CreatedAt == 0 // A built-in ledger also erases references.
	for _, e := range page.Erasures {
		if hasErasableTexts && e.Height > r.emptyAt {
			r.keepsErased = true
		}
	}
}

// warn says what the tables should no longer have. A warning that cannot be printed fails no run.
func (r *reader) warn() {
	out := cmp.Or(r.Progress, io.Discard)
	if r.keepsErased {
		_, _ = visible.Fprintf(out, "warning: descriptions or metadata were erased from the ledger, but earlier files in %s may still contain them. "+
			"Export into a new directory, and delete this one (docs/back-office/import-export.md#personal-data).\n", r.Dir)
	}
}

func (r *reader) checkLedger(page *changes.Page) error {
	if page.Ledger != r.Ledger {
		return exit.Refused("the API key belongs to the ledger %s, not to %s", page.Ledger, r.Ledger)
	}
	if r.state.Ledger != "" && r.state.CreatedAt != int64(page.CreatedAt) {
		return exit.Refused("%s has the tables of another ledger that is also named %s: export this one into a new directory", r.Dir, r.Ledger)
	}
	if r.state.Ledger != "" && r.state.TimeZone != page.TimeZone {
		return exit.Refused("%s has the dates of the time zone %s, and the ledger now has those of %s: export into a new directory", r.Dir, r.state.TimeZone, page.TimeZone)
	}
	return nil
}

// explainDivergence asks for the ledger's first page, which tells another ledger from a history that was cut.
func (r *reader) explainDivergence(ctx context.Context) error {
	first, err := r.Source(ctx, changes.Query{NoTexts: true})
	if err == nil {
		err = r.checkLedger(&first)
	}
	if err != nil {
		return err
	}
	cause := "a restore has removed them"
	if first.CreatedAt == 0 { // Nothing tells the built-in ledgers of two installations apart.
		cause += ", or they are from another installation"
	}
	return exit.Refused("%s has rows that the ledger %s does not have, because %s: export into a new directory, and load the tables anew", r.Dir, r.Ledger, cause)
}
