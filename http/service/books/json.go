package books

import (
	"bufio"
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"iter"

	"coffer/fsm/ledger"
)

// RowView is a Row in JSON.
type RowView struct {
	Name        string         `json:"name"`
	Type        string         `json:"type"`
	Currency    string         `json:"currency"`
	Opening     ledger.Amount  `json:"opening" doc:"Debits are positive"`
	Debits      ledger.Amount  `json:"debits"`
	Credits     ledger.Amount  `json:"credits"`
	Closing     ledger.Amount  `json:"closing" doc:"Opening plus debits less credits"`
	BalanceDays *ledger.Amount `json:"balanceDays,omitzero" doc:"If asked for: the sum of the balances at the end of each day, on the side on which the account grows"`
}

// View is the row in JSON.
func (r Row) View() RowView {
	return RowView{r.Name, r.Type(), r.Currency, r.Opening, r.Debits, r.Credits, r.Closing, nil}
}

// LineView is a Line in JSON.
type LineView struct {
	TransactionID string        `json:"transactionId"`
	Date          string        `json:"date"`
	Reference     *string       `json:"reference"`
	Description   string        `json:"description"`
	Amount        ledger.Amount `json:"amount" doc:"Above zero if the account grows"`
	Balance       ledger.Amount `json:"balance"`
}

// View is the line in JSON.
func (l Line) View() LineView {
	view := LineView{l.ID, l.Day.String(), nil, l.Description, l.Amount, l.Balance}
	if l.Reference != "" {
		view.Reference = &l.Reference
	}
	return view
}

// StatementView is a Statement in JSON, but for its lines.
type StatementView struct {
	Account  string        `json:"account"`
	Currency string        `json:"currency"`
	From     *string       `json:"from" doc:"Null from the beginning"`
	To       string        `json:"to"`
	Opening  ledger.Amount `json:"opening"`
	Closing  ledger.Amount `json:"closing"`
	AsOf     string        `json:"asOf,omitempty" doc:"Today, if the period is not over. The closing balance is then the one so far"`
}

// View is the statement in JSON.
func (s *Statement) View() StatementView {
	view := StatementView{s.Name, s.Currency, nil, s.To.String(), s.Opening, s.Closing, ""}
	if !s.Interim.IsZero() {
		view.AsOf = s.closingDay().String()
	}
	if s.From != 0 {
		view.From = new(s.From.String())
	}
	return view
}

// streamed is a list that is encoded while it is read.
type streamed[T, View any] struct {
	items  iter.Seq2[T, error]
	view   func(T) (View, error)
	failed *error // keeps the cause, which the encoder would wrap
}

// MarshalJSONTo implements json.MarshalerTo.
func (s streamed[T, View]) MarshalJSONTo(out *jsontext.Encoder) error {
	if err := out.WriteToken(jsontext.BeginArray); err != nil {
		return err
	}
	for item, err := range s.items {
		view, wrong := s.view(item)
		if *s.failed = cmp.Or(err, wrong); *s.failed != nil {
			return *s.failed
		}
		if err := json.MarshalEncode(out, view); err != nil {
			return err
		}
	}
	return out.WriteToken(jsontext.EndArray)
}

func trialJSON(out *bufio.Writer, books Source, r Request) (failed error) {
	var report struct {
		Items  streamed[Row, RowView] `json:"items"`
		Totals Totals                 `json:"totals"`
	}
	add := func(row Row) (RowView, error) { return row.View(), report.Totals.Add(row) }
	report.Items = streamed[Row, RowView]{TrialBalance(books, r.Scope, r.Depth, ""), add, &failed}
	err := json.MarshalWrite(out, &report)
	return cmp.Or(failed, err, out.WriteByte('\n'))
}

func statementJSON(out *bufio.Writer, s *Statement) (failed error) {
	err := json.MarshalWrite(out, struct {
		StatementView
		Items streamed[Line, LineView] `json:"items"`
	}{s.View(), streamed[Line, LineView]{s.Lines, func(l Line) (LineView, error) { return l.View(), nil }, &failed}})
	return cmp.Or(failed, err, out.WriteByte('\n'))
}
