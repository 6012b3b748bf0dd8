package warehouse

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"coffer/node/exit"
	"coffer/store/osfile"
)

const (
	stateName   = "export.json"
	lockName    = ".lock"
	partialName = ".partial"
)

// The tables, which are also the names of their folders.
const (
	postingsTable     = "postings"
	transactionsTable = "transactions"
	accountsTable     = "accounts"
	holdsTable        = "holds"
	limitsTable       = "limits"
	erasuresTable     = "erasures"
)

// tableNames has each table before those to which its rows refer.
var tableNames = [...]string{postingsTable, erasuresTable, transactionsTable, holdsTable, limitsTable, accountsTable}

// The formats of export.json. Release 0.4 refuses the second, which is right because it would drop IncludedCursor.
const (
	formatPlain    = 1 // postings, transactions and accounts
	formatIncluded = 2 // also the included tables: holds, limits and erasures
)

// state is the content of export.json. Every later release must read it.
type state struct {
	Format    int    `json:"format"`
	Ledger    string `json:"ledger"`
	CreatedAt int64  `json:"ledgerCreatedAt"` // in microseconds
	TimeZone  string `json:"timeZone"`
	NoTexts   bool   `json:"noTexts"`
	Part      int64  `json:"part"` // the number of the last part that was committed
	Cursor    string `json:"cursor"`
	// IncludedCursor says how far the included tables have come. It lags where the command or the server was release 0.4.
	IncludedCursor string `json:"includedCursor,omitempty"`
}

func (s *state) includedLag() bool { return s.IncludedCursor != s.Cursor }

// directory is that of an export, locked by this run.
type directory struct {
	path  string
	isNew bool // this run has created it
	lock  *os.File
	state state // zero before the first part
}

// openDirectory creates or locks a directory, and finishes or discards what a killed run has left.
func openDirectory(path string) (*directory, error) {
	_, err := os.Stat(path)
	d := &directory{path: path, isNew: errors.Is(err, fs.ErrNotExist)}
	// The files have a bank's books in clear, so only their owner and the owner's group may read them.
	if err := os.MkdirAll(path, 0o750); err != nil {
		return nil, fmt.Errorf("create the directory of the export: %w", err)
	}
	d.lock, err = os.OpenFile(filepath.Join(path, lockName), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("lock the directory of the export: %w", err)
	}
	err = osfile.Lock(d.lock)
	if errors.Is(err, osfile.ErrLocked) {
		err = exit.Refused("another export is writing to %s: wait until it has finished", path)
	}
	if err == nil {
		err = d.recover()
	}
	if err != nil {
		return nil, errors.Join(err, d.lock.Close())
	}
	return d, nil
}

func (d *directory) recover() error {
	if err := d.readState(); err != nil {
		return err
	}
	if err := d.publish(); err != nil {
		return err
	}
	if err := d.checkNoLaterFile(); err != nil {
		return err
	}
	if err := os.RemoveAll(d.partial("")); err != nil {
		return err
	}
	return os.Mkdir(d.partial(""), 0o700)
}

func (d *directory) readState() error {
	path := filepath.Join(d.path, stateName)
	text, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case json.Unmarshal(text, &d.state) != nil || d.state.Format < 1 || d.state.Ledger == "" || d.state.Part < 1:
		return exit.Refused("%s is damaged, or was not written by an export: export into a new directory", path)
	case d.state.Format > formatIncluded:
		return exit.Refused("%s was written by a later release of Coffer: export with that release", path)
	}
	return nil
}

// checkNoLaterFile refuses files of which export.json does not know, because the run would write their rows again.
// Earlier files may be missing, so a loader can move them away.
func (d *directory) checkNoLaterFile() error {
	for _, table := range tableNames {
		entries, err := os.ReadDir(filepath.Join(d.path, table))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		if err == nil && d.state.Part == 0 {
			return exit.Refused("%s has the folder %s, but no %s that records what was exported: export into a new directory", d.path, table, stateName)
		}
		for _, entry := range entries {
			var number int64
			_, _ = fmt.Sscanf(entry.Name(), "%d.parquet", &number) // Another name leaves it 0.
			if number > d.state.Part {
				return exit.Refused("%s does not list the file %s, so it is older than the exported files: export into a new directory",
					filepath.Join(d.path, stateName), filepath.Join(table, entry.Name()))
			}
		}
	}
	return nil
}

func (d *directory) checkSameExport(ledger string, noTexts bool) error {
	switch {
	case d.state.Ledger == "":
		return nil
	case d.state.Ledger != ledger:
		return exit.Refused("%s has the tables of another ledger, %s: give each ledger a directory of its own", d.path, d.state.Ledger)
	case d.state.NoTexts && !noTexts:
		return exit.Refused("%s was begun with --no-texts: give that flag again, or export into a new directory", d.path)
	case !d.state.NoTexts && noTexts:
		return exit.Refused("%s already has descriptions and metadata: export into a new directory for --no-texts", d.path)
	}
	return nil
}

func (d *directory) partial(name string) string { return filepath.Join(d.path, partialName, name) }

func fileName(part int64) string { return fmt.Sprintf("%08d.parquet", part) }

// partialFile is where the file of a table is written, and waits for its part to be committed.
func (d *directory) partialFile(table string, part int64) string {
	return d.partial(table + "-" + fileName(part))
}

// commit makes a part durable, together with the state after it. A part without rows only moves the cursor,
// except that every table gets a file when it begins, so that a query of an empty table works.
func (d *directory) commit(p *part, next state) error {
	next.Format = max(next.Format, formatPlain)
	next.Part = d.state.Part
	beginsIncluded := next.Format == formatIncluded && d.state.Format != formatIncluded
	if p.rows != (Added{}) || d.state.Part == 0 || beginsIncluded {
		next.Part = p.number
		if err := p.finish(beginsIncluded); err != nil {
			return err
		}
	}
	if next == d.state {
		return nil
	}
	text, err := json.MarshalIndent(next, "", "  ")
	if err != nil {
		return err
	}
	if err := osfile.WriteDurably(d.partial(stateName), append(text, '\n')); err != nil {
		return err
	}
	// This is the point of no return. After a crash from here on, the next run publishes the part.
	if err := os.Rename(d.partial(stateName), filepath.Join(d.path, stateName)); err != nil {
		return err
	}
	d.state = next
	if err := osfile.SyncDir(d.path); err != nil {
		return err
	}
	return d.publish()
}

// publish moves the files of the last committed part into their folders, unless they are there.
// Postings come last, so a query that runs meanwhile finds the accounts and the transaction of each.
func (d *directory) publish() error {
	for _, table := range slices.Backward(tableNames[:]) {
		waiting := d.partialFile(table, d.state.Part)
		if _, err := os.Stat(waiting); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		folder := filepath.Join(d.path, table)
		if err := os.MkdirAll(folder, 0o750); err != nil {
			return err
		}
		if err := os.Rename(waiting, filepath.Join(folder, fileName(d.state.Part))); err != nil {
			return err
		}
		if err := errors.Join(osfile.SyncDir(folder), osfile.SyncDir(d.path)); err != nil {
			return err
		}
	}
	return nil
}

// close discards a part that was not committed. The files of a committed one stay if they could not be published.
func (d *directory) close() error {
	var err error
	if d.publish() == nil {
		err = os.RemoveAll(d.partial(""))
	}
	err = errors.Join(err, d.lock.Close())
	if d.isNew && d.state.Part == 0 {
		// A failure leaves an empty directory, which does no harm.
		_ = os.Remove(filepath.Join(d.path, lockName))
		_ = os.Remove(d.path)
	}
	return err
}
