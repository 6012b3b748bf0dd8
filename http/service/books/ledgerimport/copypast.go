package ledgerimport

import (
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// Past is a book.Past of a copy: a reference that is used up, or the last day of the old ledger's statement lines.
type Past struct {
	Kind      book.PastKind `json:"kind" validate:"oneof=payout hold lines"`
	Reference string        `json:"reference,omitempty" validate:"max=200"`
	Through   payment.Day   `json:"through,omitzero" doc:"As the number YYYYMMDD"`

	line int
}

func (p *Past) size() int { return len(p.Reference) + members }

// usedReference reads the row with the reference of a past payout or of an ended hold.
func (r *reader) usedReference(in statement.SheetRow) error {
	reference, _ := copiedTexts(in)
	kind := book.PastKind(strings.ToLower(in.Cell(usedByColumn)))
	hasMore := in.Cell(r.account)+in.Cell("transaction")+in.Cell(statedColumn) != ""
	if kind != book.PastPayout && kind != book.PastHold || reference == "" || hasMore {
		return faultAt(in.Line(), "used_by must be payout or hold, in a row that has only a reference beside it")
	}
	r.Past = append(r.Past, Past{Kind: book.PastKind(strings.Clone(string(kind))), Reference: strings.Clone(reference), line: in.Line()})
	return checkID(in.Line(), "reference", reference)
}

// lastStated reads the row with the last day of the statement lines.
func (r *reader) lastStated(in statement.SheetRow) (err error) {
	if r.copied.statedLine != 0 || in.Cell(r.account) != "" {
		return faultAt(in.Line(), "stated_through must stand in one row of its own")
	}
	r.copied.statedLine = in.Line()
	r.copied.stated, err = r.date(in.Line(), in.Cell(statedColumn))
	return err
}

func (r *reader) settleStated(w ways) {
	date, _ := r.copied.stated.In(w.dates)
	if date == 0 {
		return
	}
	day, err := dayOf(r.copied.statedLine, date)
	_ = r.note(err) // It returns only faults of the file.
	r.Past = append(r.Past, Past{Kind: book.PastLines, Through: book.BankDayOf(day), line: r.copied.statedLine})
}
