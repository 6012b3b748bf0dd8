package ledgerimport

import (
	"cmp"
	"encoding/json/v2"
	"maps"
	"strings"
	"time"
	"unicode/utf8"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/bank/statement"
	"coffer/http/service/books"
	"coffer/store"
)

// The columns that a copy has from release 0.7 on, as the names of columns are compared.
const (
	metadataColumn = "metadata"
	holdColumn     = "hold"
	creditColumn   = "holdcredit"
	amountColumn   = "holdamount"
	capturedColumn = "holdcaptured"
	expiresColumn  = "holdexpires"
	closedColumn   = "closedthrough"
	statedColumn   = "statedthrough"
	usedByColumn   = "usedby"
)

var wholeCopyColumns = []string{metadataColumn, holdColumn, creditColumn, amountColumn, capturedColumn, expiresColumn, closedColumn, statedColumn, usedByColumn}

// copied holds the cells of a copy that wait until the file has shown how its amounts and dates are written.
type copied struct {
	holds      []heldCells    // one for each of Plan.Holds
	holdByID   map[string]int // places in Plan.Holds
	closed     statement.Cell
	stated     statement.Cell
	statedLine int
}

type heldCells struct {
	account          int
	amount, captured statement.Cell
}

// isWrittenByCoffer tells the rows whose quotes can be trusted.
func (r *reader) isWrittenByCoffer(in statement.SheetRow) bool {
	return isExported(in) || r.isWhole && (in.Cell(holdColumn)+in.Cell(usedByColumn) != "" || declaresAccount(in))
}

// addMetadata adds the pairs of a row to those that earlier rows have given the same object.
func addMetadata(pairs *map[string]string, in statement.SheetRow) error {
	cell := strings.TrimSpace(in.Verbatim(metadataColumn))
	if cell == "" {
		return nil
	}
	var given map[string]*string
	if json.Unmarshal([]byte(api.Uncell(cell)), &given) != nil {
		return faultAt(in.Line(), `the metadata must be a JSON object of texts, such as {"order":"17"}`)
	}
	all := make(map[string]string, len(*pairs)+len(given))
	maps.Copy(all, *pairs)
	for name, value := range given {
		if before, isGiven := all[name]; value == nil || isGiven && before != *value {
			return faultAt(in.Line(), "each key of the metadata must have one text, and the same in all rows of its account, hold or transaction")
		}
		all[name] = *value
	}
	if !fitsMetadata(all) {
		return faultAt(in.Line(), "the metadata must have at most 32 keys of 1 to 64 characters, each with a text of at most 512 characters")
	}
	*pairs = all
	return nil
}

func fitsMetadata(pairs map[string]string) bool {
	for name, value := range pairs {
		if !books.FitsPair(name, value) {
			return false
		}
	}
	return len(pairs) <= book.MaxPairs
}

func checkDescription(line int, text string) error {
	if utf8.RuneCountInString(text) > maxDescription || strings.ContainsRune(text, 0) {
		return faultAt(line, "the description must have at most %d characters, and no NUL", maxDescription)
	}
	return nil
}

// copiedTexts returns the reference and the description of an account's or a hold's row. A cell with only padding is empty.
func copiedTexts(in statement.SheetRow) (reference, description string) {
	reference, description = textsOf(in, true)
	if in.Cell("reference") == "" {
		reference = ""
	}
	if in.Cell("description") == "" {
		description = ""
	}
	return reference, description
}

// accountTexts reads the description and metadata from the row that declares an account.
func (r *reader) accountTexts(a *Account, in statement.SheetRow) error {
	_, description := copiedTexts(in)
	a.Description = cmp.Or(a.Description, strings.Clone(description))
	return cmp.Or(checkDescription(in.Line(), description), addMetadata(&a.Metadata, in))
}

// closing reads the row with the last closed day.
func (r *reader) closing(in statement.SheetRow) (err error) {
	if r.closedLine != 0 || in.Cell(r.account) != "" {
		return faultAt(in.Line(), "closed_through must stand in one row of its own")
	}
	r.closedLine = in.Line()
	r.copied.closed, err = r.date(in.Line(), in.Cell(closedColumn))
	return err
}

// hold reads the row of an open hold on the account at a place. A further row of the same hold only adds metadata.
func (r *reader) hold(account int, in statement.SheetRow) error {
	line, id := in.Line(), in.Cell(holdColumn)
	reference, description := copiedTexts(in)
	h := Hold{
		ID: strings.Clone(id), Reference: strings.Clone(cmp.Or(reference, idPrefix+id)), Description: strings.Clone(description),
		Posting: Posting{Debit: r.Accounts[account].Name, Credit: strings.Clone(in.Cell(creditColumn))}, line: line,
	}
	cells := heldCells{account: account}
	var errAmount, errCaptured, errExpiry error
	cells.amount, errAmount = r.amount(line, "hold_amount", in.Cell(amountColumn), r.Accounts[account].Currency)
	cells.captured, errCaptured = r.amount(line, "hold_captured", in.Cell(capturedColumn), r.Accounts[account].Currency)
	h.ExpiresAt, errExpiry = expiry(line, in.Cell(expiresColumn))
	if err := cmp.Or(checkID(line, "hold", id), checkID(line, "reference", h.Reference), checkDescription(line, description), errAmount, errCaptured, errExpiry); err != nil {
		return err
	}
	if in.Cell("transaction")+in.Cell("debit")+in.Cell("credit") != "" {
		return faultAt(line, "the row of a hold must have no transaction, debit or credit")
	}
	at, seen := r.copied.holdByID[id]
	if !seen {
		at = len(r.Holds)
		r.copied.holdByID[h.ID] = at
		r.Holds = append(r.Holds, h)
		r.copied.holds = append(r.copied.holds, cells)
	}
	first := &r.Holds[at]
	if first.Posting != h.Posting || first.Reference != h.Reference || first.ExpiresAt != h.ExpiresAt || r.copied.holds[at] != cells {
		return faultAt(line, "the hold has other terms above, in line %d: all rows of a hold must agree", first.line)
	}
	return addMetadata(&first.Metadata, in)
}

func expiry(line int, text string) (store.Time, error) {
	if text == "" {
		return 0, nil
	}
	at, err := time.Parse(time.RFC3339Nano, text)
	if err != nil || at.Year() <= 1970 {
		return 0, faultAt(line, "hold_expires must be empty, or a time with its offset, such as 2026-11-30T18:00:00Z")
	}
	return store.TimeOf(at), nil
}

// settleCopy completes the holds and the closed period, and checks what a dry run of single steps cannot.
func (r *reader) settleCopy(w ways) {
	lines := map[string]int{} // by reference
	for i, cells := range r.copied.holds {
		h := &r.Holds[i]
		_ = r.note(r.settleHold(h, cells, w.amounts)) // It returns only faults of the file.
		if first, isTaken := lines[h.Reference]; isTaken {
			r.refuse(h.line, "the hold of line %d has the reference %q too, and a reference is unique: change one", first, h.Reference)
		}
		lines[h.Reference] = h.line
	}
	if date, _ := r.copied.closed.In(w.dates); date != 0 {
		var err error
		r.ClosedThrough, err = dayOf(r.closedLine, date)
		_ = r.note(err)
	}
	r.settleStated(w)
	r.checkClosedAccounts()
}

func (r *reader) settleHold(h *Hold, cells heldCells, way int) error {
	var errAmount, errCaptured error
	h.Amount, errAmount = r.value(cells.amount, way, h.line, cells.account)
	h.Captured, errCaptured = r.value(cells.captured, way, h.line, cells.account)
	credit, isDeclared := r.named[h.Credit]
	switch {
	case errAmount != nil || errCaptured != nil:
		return cmp.Or(errAmount, errCaptured)
	case !isDeclared || credit == cells.account || r.Accounts[credit].Currency != r.Accounts[cells.account].Currency:
		return faultAt(h.line, "hold_credit must be another account of the file in the same currency")
	case !h.fits():
		return faultAt(h.line, "hold_amount must be more than hold_captured, which must not be negative")
	}
	return nil
}

// checkClosedAccounts refuses a closed account that the file leaves with a balance or a hold.
func (r *reader) checkClosedAccounts() {
	balances, held := map[string]ledger.Amount{}, map[string]bool{}
	for i := range r.Transactions {
		for _, p := range r.Transactions[i].Postings {
			balances[p.Debit] -= p.Amount
			balances[p.Credit] += p.Amount
		}
	}
	for i := range r.Holds {
		held[r.Holds[i].Debit], held[r.Holds[i].Credit] = true, true
	}
	for _, s := range r.Statuses {
		if s.Flags == int64(ledger.Closed) && (balances[s.Account] != 0 || held[s.Account]) {
			r.refuse(s.line, "%s is closed, but the file gives it a balance or a hold: stop the application, and copy again", s.Account)
		}
	}
}
