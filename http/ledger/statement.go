package ledger

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

func (a *area) statementRoutes() []api.Route {
	return []api.Route{api.Get("/accounts/{name}/statement", a.statement, api.Spec{
		Summary: "List the lines of an account with its running balance", Operation: "getStatement",
		Description: "Lines stand by value date, then in the order of booking. Every page has the opening and closing balance of the whole period.",
		Rejections:  fsm.Rejections{book.ErrNoAccount, ledger.ErrNotReady},
	})}
}

type statementRequest struct {
	named
	period
	Format string `query:"format" validate:"omitempty,oneof=json"`
	paging
}

type lineView struct {
	TransactionID *string       `json:"transactionId" doc:"Null for a line that stands for erased entries"`
	Date          string        `json:"date"`
	Reference     *string       `json:"reference"`
	Description   string        `json:"description"`
	Amount        ledger.Amount `json:"amount" doc:"Above zero if the account grows"`
	Balance       ledger.Amount `json:"balance"`
}

type statementView struct {
	Account  string        `json:"account"`
	Currency string        `json:"currency"`
	From     *string       `json:"from" doc:"Null from the beginning"`
	To       string        `json:"to"`
	Opening  ledger.Amount `json:"opening"`
	Closing  ledger.Amount `json:"closing"`
	Items    []lineView    `json:"items"`
	Next     api.Cursor    `json:"nextCursor,omitzero"`
}

func orNull[T ~string](text T) *T {
	if text == "" {
		return nil
	}
	return &text
}

func (a *area) statement(c *api.Call, in statementRequest) (out statementView, err error) {
	after, err := in.after(in.first)
	if err != nil {
		return out, err
	}
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		account, errAccount := find(v, l, "name", in.Name)
		offset, errZone := a.offsetOf(l, c.Time())
		if err := cmp.Or(errAccount, errZone); err != nil {
			return err
		}
		last := cmp.Or(in.last, max(in.first, offset.DayAt(store.TimeOf(c.Time()))))
		through := func(day ledger.Day) ledger.Amount {
			debits, credits := account.Through(v, day)
			return account.Signed(credits - debits)
		}
		out = statementView{Account: in.Name, Currency: account.Currency, From: orNull(in.From), To: last.String(), Opening: through(in.first - 1), Closing: through(last)}
		lines := func(yield func(ledger.Position, ledger.Line) bool) {
			account.Lines(v, after, last)(func(line ledger.Line) bool { return yield(line.Position, line) })
		}
		open := a.textsIn(v)
		out.Items, out.Next = page(c, in.paging, lines, positionCursor, func(line ledger.Line) (lineView, bool) {
			view := lineView{Date: line.Day.String(), Description: "erased", Amount: account.Signed(line.Net), Balance: account.Signed(line.Balance)}
			if line.Fact != nil {
				t := book.Summary(v, line.Fact)
				view.TransactionID, view.Reference, view.Description = &t.ID, orNull(t.Reference), cmp.Or(t.Kind, open(t.Texts).Description)
			}
			return view, true
		})
		return nil
	})
	return out, err
}
