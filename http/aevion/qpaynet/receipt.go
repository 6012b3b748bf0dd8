package qpaynet

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"net/http"

	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

type counterpartyView struct {
	Name string `json:"name"`
}

type receiptView struct {
	ReceiptNumber string `json:"receiptNumber"`
	TransactionID string `json:"transactionId"`
	Type          string `json:"type"`
	Status        string `json:"status"`
	wire.AmountSum
	wire.FeeSum
	Currency     string               `json:"currency"`
	Memo         string               `json:"memo"`
	WalletID     store.ID             `json:"walletId"`
	Counterparty *counterpartyView    `json:"counterparty"`
	IssuedAt     api.Time             `json:"issuedAt"`
	ReceiptURL   string               `json:"receiptUrl"`
	Ledger       *wire.ChainReference `json:"ledger"`
}

// receiptResponse is a receipt as JSON, or as a page when a browser asks.
type receiptResponse struct {
	receiptView
	amount, fee int64
	html        bool
}

func (a *Area) receipt(c *api.Call, in transactionRequest) (out receiptResponse, err error) {
	out.html = api.WantsPage(c.Header("Accept"))
	err = c.Read(func(v *store.View) error {
		m, err := ownMovement(v, user(c), in.ID)
		if err != nil {
			return err
		}
		people := a.Personal.In(v)
		t := current(v, &m, people)
		out.amount, out.fee = m.Amount, feeOf(&m)
		out.receiptView = receiptView{
			ReceiptNumber: "R-" + m.At.Std().Format("20060102") + "-" + m.ID[len(m.ID)-8:],
			TransactionID: m.ID, Type: t.Type, Status: t.Status, AmountSum: t.AmountSum, FeeSum: t.FeeSum, Currency: t.Currency, Memo: t.Memo, WalletID: t.WalletID,
			IssuedAt: t.CreatedAt, ReceiptURL: a.receiptURL(settings.Frontend(v), m.ID),
			Ledger: wire.ReferenceOf(v, &m),
		}
		if t.CounterpartyWalletID != nil {
			out.Counterparty = counterparty(v, people, c.Actor().Tenant, *t.CounterpartyWalletID)
		}
		return nil
	})
	return out, err
}

func counterparty(v *store.View, people *personal.Reader, tenant string, id store.ID) *counterpartyView {
	w, ok := wallet.Get(v, tenant, id)
	if !ok {
		return nil
	}
	u, _ := identity.Get(v, tenant, w.Owner)
	return &counterpartyView{Name: people.Text(u.Name)}
}

//go:embed receipt.html
var receiptPage string

var receiptTemplate = template.Must(template.New("receipt").Parse(receiptPage))

// Respond writes the receipt in the form that was asked for.
func (r receiptResponse) Respond(c *api.Call, w http.ResponseWriter) error {
	w.Header().Add("Vary", "Accept")
	if !r.html {
		body, err := c.JSON(&r.receiptView)
		if err != nil {
			return err
		}
		return api.Content{Media: "application/json; charset=utf-8", Body: body}.Respond(c, w)
	}
	var page bytes.Buffer
	if err := receiptTemplate.Execute(&page, map[string]any{
		"Receipt": r.receiptView, "Amount": money.Format(r.amount, r.Currency), "Fee": money.Format(r.fee, r.Currency), "IssuedAt": store.Time(r.IssuedAt).String(),
	}); err != nil {
		return fmt.Errorf("render receipt: %w", err)
	}
	w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'")
	return api.Content{Media: "text/html; charset=utf-8", Body: page.Bytes()}.Respond(c, w)
}
