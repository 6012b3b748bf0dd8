package books

import (
	"bufio"
	"encoding/csv"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// copyHeader adds to the journal's columns what another ledger needs to guard the money as this one does.
var copyHeader = slices.Concat(journalHeader, []string{
	"reverses", "type", "overdraft", "account_status", "ceiling", "metadata",
	"hold", "hold_credit", "hold_amount", "hold_captured", "hold_expires", "closed_through", "stated_through", "used_by",
})

// journalCopy writes a whole ledger for the import: the last closed day, what must not be done again, a row for each account
// and for each open hold, and then the journal with its postings, and with its reversals and refunds marked. It writes
// nothing if the ledger has something that guards money and that the file cannot carry.
func journalCopy(out *bufio.Writer, books Source, r Request) error {
	live, isLive := books.(*Live)
	if !isLive || r.Ledger == "" || r.From != 0 || r.To != 0 {
		return unsuitable("the format copy always covers one whole ledger and needs a running node: name a ledger, and give no dates")
	}
	found, err := live.survey()
	if err != nil {
		return err
	}
	file := copyFile{Writer: csv.NewWriter(out)} // It shares the buffer, so only the caller flushes.
	file.write(copyHeader)
	if found.closedThrough != 0 {
		file.write(cellsOf(map[string]string{"closed_through": found.closedThrough.String()}))
	}
	found.writePast(&file)
	for a, err := range live.chart(r.Scope) {
		if err != nil {
			return err
		}
		if a.state.Flags&ledger.Stopped != 0 || a.state.Recalled != 0 {
			return ErrNotCopied.With(fsm.Text("reason", "screening or a recall has stopped the account "+a.Name+" meanwhile"))
		}
		file.writeWith(a.texts.Metadata, a.cells())
	}
	for _, h := range found.openHolds() {
		file.writeWith(h.texts.Metadata, h.cells())
	}
	r.WithPostings = true // A refund mirrors postings, so the net effect on each account is not enough.
	r.WithMetadata = true
	for t, err := range live.Transactions(r.Scope) {
		if err != nil {
			return err
		}
		if file.writeTransaction(&t); file.err != nil {
			break
		}
	}
	return file.err
}

// copyFile writes the rows of a copy, and keeps the first error.
type copyFile struct {
	*csv.Writer
	err error
}

func (f *copyFile) write(row []string) {
	if f.err == nil {
		f.err = f.Write(row)
	}
}

var metadataColumn = slices.Index(copyHeader, "metadata")

// writeWith writes a row with metadata. If that is too large for one row, it repeats the row for the rest, without a debit or a
// credit.
func (f *copyFile) writeWith(metadata map[string]string, row []string) {
	if len(metadata) == 0 {
		f.write(row)
	}
	for _, row[metadataColumn] = range metadataCells(metadata) {
		f.write(row)
		row[slices.Index(copyHeader, "debit")], row[slices.Index(copyHeader, "credit")] = "", ""
	}
}

func (f *copyFile) writeTransaction(t *Transaction) {
	metadata := t.Metadata
	for _, row := range t.rows() {
		row = append(row, t.Reverses)
		f.writeWith(metadata, append(row, make([]string, len(copyHeader)-len(row))...))
		metadata = nil
	}
}

// maxMetadataCell keeps a row well below what the import reads, even if every character of the cell needs a quote.
const maxMetadataCell = 16 << 10

// metadataCells writes metadata as JSON objects, usually one. They have no apostrophe of their own, so api.Uncell restores them exactly.
func metadataCells(metadata map[string]string) (cells []string) {
	names, part := slices.Sorted(maps.Keys(metadata)), map[string]string{}
	size := 0
	for i, name := range names {
		part[name] = metadata[name]
		size += len(`\u0000`) * (len(name) + len(metadata[name]))
		if size > maxMetadataCell || i == len(names)-1 {
			cells = append(cells, api.Cell(strings.ReplaceAll(string(AppendPairs(nil, part)), "'", `\u0027`)))
			clear(part)
			size = 0
		}
	}
	return cells
}

// cellsOf returns a row of a copy from its cells by column.
func cellsOf(cells map[string]string) []string {
	row := make([]string, len(copyHeader))
	for i, column := range copyHeader {
		row[i] = cells[column]
	}
	return row
}

func (b *Live) texts(v *store.View, sealed string) Texts {
	if sealed == "" {
		return Texts{}
	}
	return personal.Value[Texts](b.keys.In(v), sealed)
}

// CopyStatuses are the values of the column account_status.
var CopyStatuses = map[ledger.Flags]string{
	0: "open", ledger.Frozen: "frozen", ledger.FrozenByStaff: "frozen-by-staff", ledger.Freezes: "frozen-by-both", ledger.Closed: "closed",
}

// chartedAccount is an account with what restricts it.
type chartedAccount struct {
	Account
	state ledger.Account
	texts Texts
}

func (a *chartedAccount) cells() []string {
	limit := func(amount ledger.Amount) string {
		if amount == book.Unlimited {
			return "unlimited"
		}
		return a.Decimal(amount)
	}
	status := a.state.Flags & ledger.Freezes
	if a.state.Flags&ledger.Closed != 0 {
		status = ledger.Closed
	}
	return cellsOf(map[string]string{
		"description": api.Cell(a.texts.Description), "account": a.Name, "currency": a.Currency, "type": a.Type(),
		"overdraft": limit(book.OverdraftOf(&a.state)), "account_status": CopyStatuses[status], "ceiling": limit(book.CeilingOf(&a.state)),
	})
}

// chart iterates over all accounts of one ledger by name, each as it is when it is read.
func (b *Live) chart(s Scope) iter.Seq2[chartedAccount, error] {
	return func(yield func(chartedAccount, error) bool) {
		names, from := newNamer(s), ""
		inParts(b, yield, func(v *store.View) (part []chartedAccount, more bool) {
			for name, a := range ledger.Chart(v, s.Ledger, from) {
				if len(part) == partRows {
					from = name
					return part, true
				}
				part = append(part, chartedAccount{names.account(v, name, &a), a, b.texts(v, book.Describe(v, a).Texts)})
			}
			return part, false
		})
	}
}

// openHold is a hold that reserves money.
type openHold struct {
	book.Hold
	account Account
	texts   Texts
}

func (h *openHold) cells() []string {
	s := &h.State
	cells := map[string]string{
		"reference": api.Cell(s.Reference), "description": api.Cell(h.texts.Description), "account": h.Debit, "currency": h.account.Currency,
		"hold": string(s.ID), "hold_credit": h.Credit, "hold_amount": h.account.Decimal(s.Amount), "hold_captured": h.account.Decimal(s.Taken),
	}
	if s.ExpiresAt != 0 {
		cells["hold_expires"] = s.ExpiresAt.Std().UTC().Format(time.RFC3339Nano)
	}
	return cellsOf(cells)
}
