package warehouse

import (
	"errors"
	"os"

	"github.com/parquet-go/parquet-go"

	"coffer/http/service/books/changes"
)

// part is the files that one commit adds.
type part struct {
	number       int64
	rows         Added
	postings     tableFile[postingRow]
	transactions tableFile[transactionRow]
	accounts     tableFile[accountRow]
	holds        tableFile[holdRow]
	limits       tableFile[limitsRow]
	erasures     tableFile[erasureRow]
}

func (d *directory) newPart() *part {
	p := &part{number: d.state.Part + 1}
	p.postings = tableFile[postingRow]{path: d.partialFile(postingsTable, p.number), scratch: d.partial("")}
	p.transactions = tableFile[transactionRow]{path: d.partialFile(transactionsTable, p.number), scratch: d.partial("")}
	p.accounts = tableFile[accountRow]{path: d.partialFile(accountsTable, p.number), scratch: d.partial("")}
	p.holds = tableFile[holdRow]{path: d.partialFile(holdsTable, p.number), scratch: d.partial("")}
	p.limits = tableFile[limitsRow]{path: d.partialFile(limitsTable, p.number), scratch: d.partial("")}
	p.erasures = tableFile[erasureRow]{path: d.partialFile(erasuresTable, p.number), scratch: d.partial("")}
	return p
}

func (p *part) add(page *changes.Page) error {
	rows, err := rowsOf(page)
	if err != nil {
		return err
	}
	p.rows = p.rows.plus(Added{
		int64(len(rows.postings)), int64(len(rows.transactions)), int64(len(rows.accounts)),
		int64(len(rows.holds)), int64(len(rows.limits)), int64(len(rows.erasures)),
	})
	return errors.Join(
		p.postings.write(rows.postings), p.transactions.write(rows.transactions), p.accounts.write(rows.accounts),
		p.holds.write(rows.holds), p.limits.write(rows.limits), p.erasures.write(rows.erasures),
	)
}

// finish puts the files on disk. A table without rows gets a file only in the part that begins it.
func (p *part) finish(beginsIncluded bool) error {
	isFirst := p.number == 1
	return errors.Join(
		p.postings.finish(isFirst), p.transactions.finish(isFirst), p.accounts.finish(isFirst),
		p.holds.finish(beginsIncluded), p.limits.finish(beginsIncluded), p.erasures.finish(beginsIncluded),
	)
}

// abandon closes the files that are not finished.
func (p *part) abandon() {
	p.postings.abandon()
	p.transactions.abandon()
	p.accounts.abandon()
	p.holds.abandon()
	p.limits.abandon()
	p.erasures.abandon()
}

// The pages of a row group wait in scratch files, so that the memory of a run does not grow with the ledger.
const (
	rowGroupRows = 128 << 10
	pageBytes    = 64 << 10
)

// tableFile is one Parquet file, which is created with its first row.
type tableFile[Row any] struct {
	path, scratch string
	file          *os.File
	writer        *parquet.GenericWriter[Row]
}

func (t *tableFile[Row]) create() (err error) {
	t.file, err = os.OpenFile(t.path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o640) //nolint:gosec // A loader may read it as a member of the group.
	if err != nil {
		return err
	}
	t.writer = parquet.NewGenericWriter[Row](t.file,
		parquet.Compression(&parquet.Snappy), parquet.MaxRowsPerRowGroup(rowGroupRows), parquet.PageBufferSize(pageBytes),
		parquet.ColumnPageBuffers(parquet.NewFileBufferPool(t.scratch, "pages-*")),
		// Every warehouse reads these oldest forms of a page and of its texts.
		parquet.DataPageVersion(1), parquet.DefaultEncodingFor(parquet.ByteArray, &parquet.Plain),
	)
	return nil
}

func (t *tableFile[Row]) write(rows []Row) error {
	if len(rows) == 0 {
		return nil
	}
	if t.file == nil {
		if err := t.create(); err != nil {
			return err
		}
	}
	_, err := t.writer.Write(rows)
	return err
}

func (t *tableFile[Row]) finish(evenIfEmpty bool) error {
	if t.file == nil && evenIfEmpty {
		if err := t.create(); err != nil {
			return err
		}
	}
	if t.file == nil {
		return nil
	}
	err := errors.Join(t.writer.Close(), t.file.Sync(), t.file.Close())
	t.file = nil
	return err
}

func (t *tableFile[Row]) abandon() {
	if t.file != nil {
		t.writer.Reset(nil) // That releases the scratch files.
		_ = t.file.Close()  // The file is discarded.
	}
}
