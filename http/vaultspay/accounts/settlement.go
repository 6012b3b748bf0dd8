package accounts

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/csv"
	"fmt"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func settlementRoutes() []api.Route {
	return []api.Route{api.Get("/settlements/{date}", reading(settlement), api.Spec{
		Summary: "The movements and totals of one day", Scope: wire.Read, Rejections: fsm.Rejections{wire.ErrNotFound},
	})}
}

// pathDate is a date that exists. Anything else is a malformed path.
type pathDate string

// UnmarshalJSON reads a string of one.
func (d *pathDate) UnmarshalJSON(value []byte) error {
	*d = pathDate(bytes.Trim(value, `"`))
	_, err := time.Parse(time.DateOnly, string(*d))
	return err
}

type settlementRequest struct {
	Date pathDate `path:"date" doc:"Such as 2026-05-04"`
	Part wire.ID  `query:"part" doc:"1 unless given"`
}

type settlementView struct {
	Date      string     `json:"date"`
	Final     bool       `json:"final" doc:"It never changes again"`
	Positions []position `json:"currencies"`
	Part      uint64     `json:"part"`
	Parts     uint64     `json:"parts"`
	FileName  string     `json:"fileName"`
	Hash      string     `json:"sha256" doc:"Of the CSV, in hexadecimal"`
	Content   string     `json:"content" doc:"Base64 of the CSV"`
}

type position struct {
	Currency string          `json:"currencyCode"`
	Opening  ledger.Amount   `json:"opening"`
	Closing  ledger.Amount   `json:"closing"`
	Totals   []movementTotal `json:"totals"`
}

type movementTotal struct {
	Movement account.Movement `json:"movement"`
	Count    int64            `json:"count"`
	Amount   ledger.Amount    `json:"amount"`
}

func settlement(c *api.Call, v *store.View, in settlementRequest) (settlementView, error) {
	parsed, _ := time.Parse(time.DateOnly, string(in.Date))
	tenant, date, now := c.Actor().Tenant, store.TimeOf(parsed), store.TimeOf(c.Time())
	running := account.Running(v, tenant, now)
	if date > max(running, account.DateOf(v, now)) {
		return settlementView{}, wire.ErrNotFound
	}
	day := account.DayOf(v, tenant, date)
	out := settlementView{Date: string(in.Date), Final: date < running, Positions: positions(&day), Part: uint64(max(1, in.Part)), Parts: day.Parts()}
	if out.Part > out.Parts {
		return settlementView{}, unknown("part")
	}
	first, last := day.Part(out.Part)
	c.Examined(int(last + 1 - first))
	file := settlementFile(v, tenant, first, last)
	out.FileName = fmt.Sprintf("settlement-%s-%d.csv", in.Date, out.Part)
	out.Hash, out.Content = fmt.Sprintf("%x", sha256.Sum256(file)), base64.StdEncoding.EncodeToString(file)
	return out, nil
}

func positions(day *account.Day) (list []position) {
	for _, p := range day.Positions {
		shown := position{Currency: p.Currency, Opening: p.Opening, Closing: p.Closing}
		for _, total := range p.Totals {
			shown.Totals = append(shown.Totals, movementTotal(total))
		}
		list = append(list, shown)
	}
	return list
}

// settlementFile is made only of what never changes, not even when a user is deleted.
func settlementFile(v *store.View, tenant string, first, last uint64) []byte {
	file := bytes.NewBufferString("postedAt,movement,amount,currencyCode,accountId,userId,transactionId,cardId,merchantAmount,merchantCurrency,reference\n")
	table := csv.NewWriter(file)
	for number := first; number <= last; number++ {
		l, _ := account.LineOf(v, tenant, number)
		a, _ := account.Get(v, tenant, l.Account)
		t, _ := account.TransactionOf(v, tenant, l.Transaction)
		_ = table.Write([]string{ // a buffer takes everything
			wire.Time(l.At).String(), string(l.Movement), cell(l.Amount), a.Currency, cell(a.Number), cell(a.Holder), t.UUID(),
			cell(t.Card.Number), cell(l.Original.Amount), l.Original.Currency, api.Cell(l.Reference),
		})
	}
	table.Flush()
	return file.Bytes()
}

// cell is empty for zero.
func cell[N uint64 | ledger.Amount](number N) string {
	if number == 0 {
		return ""
	}
	return fmt.Sprint(number)
}

type settlementReady struct {
	Date string `json:"date"`
}

func tellReady(_ *store.View, e outbox.Event) []api.Message {
	return []api.Message{{Type: account.ReadyEvent, Data: settlementReady{e.Text("date")}}}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{Name: "Settlement", Summary: "A day's settlement can be read", Data: settlementReady{}, Types: []string{account.ReadyEvent}},
}
