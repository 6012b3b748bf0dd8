package list

import (
	"bytes"
	"encoding/csv"
	"fmt"

	"coffer/http/service/bank/statement"
)

// ofacRows reads the rows of one of OFAC's files. It holds no more than twice the longest row that is allowed.
type ofacRows struct {
	text     []byte
	source   *bytes.Reader
	in       *csv.Reader
	begin    int64 // of the row that is being read
	isStored bool
}

func newOFACRows(text []byte, b *budget) *ofacRows {
	r := &ofacRows{text: text, source: bytes.NewReader(text), isStored: b.isStored}
	r.in = csv.NewReader(r)
	r.in.LazyQuotes = true
	return r
}

// next returns a row, or io.EOF.
func (r *ofacRows) next() ([]string, error) {
	r.begin = r.in.InputOffset()
	row, err := r.in.Read()
	if !r.isStored && r.in.InputOffset()-r.begin > statement.MaxRow {
		line := 1 + bytes.Count(r.text[:r.begin], []byte("\n"))
		return nil, fmt.Errorf("line %d: the row is longer than the limit of %d KiB, or a quote in it is never closed", line, statement.MaxRow>>10)
	}
	return row, err
}

// Read stops the reader of CSV, which would buffer a row of any length. It leaves room for what that reads ahead.
func (r *ofacRows) Read(into []byte) (int, error) {
	offset := int64(len(r.text) - r.source.Len())
	if !r.isStored && offset-r.begin > 2*statement.MaxRow {
		return 0, errLongPart
	}
	return r.source.Read(into)
}
