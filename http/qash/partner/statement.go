package partner

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"net/http"
	"strconv"

	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) statementRoutes() []api.Route {
	return []api.Route{api.Get("/statement", a.statement, api.Spec{
		Summary: "Movements of a settlement balance, oldest first", Auth: wire.Partner, Media: []string{"application/json", "text/csv"},
		Sets:        []api.Parameter{api.NextCursor},
		Description: "An answer has at most 5,000 movements. If there are more, nextCursor and the header Coffer-Next-Cursor lead on.",
	})}
}

const mostLines = 5000

type statementRequest struct {
	Asset  string `query:"asset" validate:"required,oneof=USD COP USDC"`
	From   string `query:"from" validate:"omitempty,datetime=2006-01-02" doc:"First day, UTC"`
	To     string `query:"to" validate:"omitempty,datetime=2006-01-02" doc:"Last day, UTC"`
	Format string `query:"format" validate:"omitempty,oneof=json csv"`
	Cursor int64  `query:"cursor" validate:"min=0" doc:"nextCursor of the answer before"`
}

// Check wants the days in order.
func (in *statementRequest) Check() *api.Violation {
	if in.To != "" && in.To < in.From {
		return &api.Violation{Field: "to", Reason: "must not be earlier than from"}
	}
	return nil
}

// span returns the number of the last line before those that are asked for, and of the
// last one of them.
func (in *statementRequest) span(v *store.View, account store.ID) (before, last int64) {
	if in.From != "" {
		from, _ := binding.ParseBound(in.From) // Both are dates.
		before = wallet.LinesUpTo(v, account, from.First(api.UTC)-1)
	}
	last = wallet.LineCount(v, account)
	if in.To != "" {
		to, _ := binding.ParseBound(in.To)
		last = wallet.LinesUpTo(v, account, to.Last(api.UTC))
	}
	return min(max(before, in.Cursor), last), last
}

type movement struct {
	ID        string        `json:"id"`
	CreatedAt api.Time      `json:"createdAt"`
	Type      string        `json:"type" validate:"oneof=FUNDING FUNDING_REVERSED WITHDRAWN DEPOSIT REVERSAL"`
	Asset     string        `json:"asset"`
	Amount    ledger.Amount `json:"amount" doc:"Below zero for what leaves the balance"`
	Balance   ledger.Amount `json:"balance" doc:"After it"`
	AccountID store.ID      `json:"accountId,omitzero" doc:"Of the user"`
	Reference string        `json:"reference,omitzero" doc:"The bank's, or the externalId of a deposit"`
}

type statement struct {
	Asset     string        `json:"asset"`
	Opening   ledger.Amount `json:"openingBalance"`
	Closing   ledger.Amount `json:"closingBalance"`
	Movements []movement    `json:"movements"`
	Next      int64         `json:"nextCursor,omitzero"`
}

type statementResponse struct {
	Success bool      `json:"success"`
	Data    statement `json:"data"`

	asCSV bool
}

func (a *area) statement(c *api.Call, in statementRequest) (statementResponse, error) {
	s := statement{Asset: in.Asset}
	err := c.Read(func(v *store.View) error {
		account, people := settlement.Account(c.Actor().Tenant, in.Asset), a.Personal.In(v)
		before, last := in.span(v, account)
		if last > before+mostLines {
			last, s.Next = before+mostLines, before+mostLines
		}
		s.Opening = wallet.BalanceAfterLine(v, account, before)
		s.Closing = wallet.BalanceAfterLine(v, account, last)
		for number := before + 1; number <= last; number++ {
			s.Movements = append(s.Movements, movementOf(v, people, c.Actor().Tenant, in.Asset, number))
		}
		return nil
	})
	c.Examined(len(s.Movements))
	return statementResponse{true, s, in.Format == "csv"}, err
}

var fundingTypes = map[payment.Status]string{payment.Credited: "FUNDING", payment.Reversed: "FUNDING_REVERSED", payment.Settled: "WITHDRAWN"}

func movementOf(v *store.View, people *personal.Reader, tenant, asset string, number int64) movement {
	account := settlement.Account(tenant, asset)
	m, left := wallet.Line(v, account, number)
	shown := movement{ID: m.ID, CreatedAt: api.Time(m.At), Asset: asset, Amount: m.NetOf(account), Balance: left}
	switch m.Kind {
	case settlement.DepositKind:
		d, _ := settlement.DepositOf(v, tenant, m.ID)
		shown.Type, shown.AccountID, shown.Reference = "DEPOSIT", d.Order.Payment.Wallet, personal.Value[wire.Source](people, d.Order.Source).ExternalID
	case settlement.ReversalKind:
		shown.Type, shown.AccountID = "REVERSAL", m.Account
	case "escrow-lock", "escrow-release": // Staff have paid the balance out, or that payout has failed.
		p, _ := payment.OfMovement(v, &m)
		shown.Type, shown.Reference = "WITHDRAWN", string(p.ID)
		if shown.Amount > 0 {
			shown.Type = "FUNDING"
		}
	default:
		p, _ := payment.FundingOf(v, &m)
		shown.Type, shown.Reference = fundingTypes[p.Status], p.External
	}
	return shown
}

// Respond writes the format that was asked for.
func (r *statementResponse) Respond(c *api.Call, w http.ResponseWriter) error {
	if r.Data.Next != 0 {
		c.SetHeader("Coffer-Next-Cursor", strconv.FormatInt(r.Data.Next, 10))
	}
	if r.asCSV {
		return api.Content{Media: "text/csv; charset=utf-8", Body: r.Data.table()}.Respond(c, w)
	}
	body, err := c.JSON(r)
	if err != nil {
		return err
	}
	return api.Content{Media: "application/json; charset=utf-8", Body: body}.Respond(c, w)
}

// table is the statement as CSV (RFC 4180).
func (s *statement) table() []byte {
	rows := [][]string{{"id", "createdAt", "type", "asset", "amount", "balance", "accountId", "reference"}}
	for _, m := range s.Movements {
		rows = append(rows, []string{m.ID, m.CreatedAt.String(), m.Type, m.Asset, fmt.Sprint(m.Amount), fmt.Sprint(m.Balance), string(m.AccountID), api.Cell(m.Reference)})
	}
	var file bytes.Buffer
	out := csv.NewWriter(&file)
	out.UseCRLF = true
	_ = out.WriteAll(rows) // into memory
	return file.Bytes()
}

func (a *area) tellFunding(v *store.View, e outbox.Event) []api.Message {
	number, _ := e.Number("line")
	return []api.Message{{Type: "settlement.funded", Data: movementOf(v, a.Personal.In(v), e.Tenant, e.Text("currency"), number)}}
}
