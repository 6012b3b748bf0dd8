package accounts

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api/personal"
	"coffer/http/service/bank/payee"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

var typeNames = map[account.Type]string{
	account.Purchase: "Purchase", account.Withdrawal: "ATM Withdrawal", account.Refund: "Refund",
	account.Transfer: "Transfer", account.Deposit: "Deposit", account.Dispute: "Dispute",
}

type transactionView struct {
	ID           uint64            `json:"id"`
	UUID         string            `json:"transactionId"`
	Type         string            `json:"transactionType"`
	At           wire.Time         `json:"dateTime"`
	State        account.State     `json:"status"`
	TotalCharges ledger.Amount     `json:"totalCharges"`
	Narration    string            `json:"narration"`
	Card         *transactionCard  `json:"card"`
	Billing      transactionAmount `json:"billingAmount"`
	Sender       *party            `json:"senderAccount"`
	Receiver     *party            `json:"receiverAccount"`
	Merchant     *account.Merchant `json:"merchant"`
	payee.BankState
}

type transactionCard struct {
	ID       uint64       `json:"id"`
	LastFour string       `json:"lastFourDigits"`
	Type     issuing.Type `json:"cardType"`
}

type transactionAmount struct {
	Amount   ledger.Amount `json:"amount"`
	Currency string        `json:"currencyCode"`
	Side     string        `json:"amountType" doc:"DEBIT, or CREDIT where no account of the app pays"`
}

// party is an account of the app, or one elsewhere.
type party struct {
	ID       *uint64 `json:"id"`
	User     *uint64 `json:"userId"`
	Title    string  `json:"accountTitle"`
	LastFour string  `json:"accountNumber" doc:"The last four digits"`
	Type     *string `json:"accountType"`
	IBAN     *string `json:"iban"`
}

func showTransaction(v *store.View, people *personal.Reader, t *account.Transaction) transactionView {
	out := transactionView{
		ID: t.Number, UUID: t.UUID(), Type: typeNames[t.Type], At: wire.Time(t.At), State: t.State, TotalCharges: t.Charges.Total(),
		Narration: narration(people, t), Billing: transactionAmount{t.Amount, t.Currency, "DEBIT"},
		Sender: showParty(v, people, t.Tenant, t.Account), Merchant: wire.OrNull(merchantOf(people, t)),
	}
	switch iban := people.Text(t.Payee.IBAN); {
	case t.Incoming():
		out.Sender, out.Receiver, out.Billing.Side = nil, out.Sender, "CREDIT"
	case t.Receiver != 0:
		out.Receiver = showParty(v, people, t.Tenant, t.Receiver)
	case iban != "":
		out.Receiver = &party{Title: people.Text(t.Payee.Title), LastFour: lastFour(iban), IBAN: &iban}
	}
	if t.Type == account.Transfer {
		if p, goesToBank := payment.OfRecord(v, t.Tenant, t.Number); goesToBank {
			out.BankState = payee.ShowBankState(p.BankState(), people.Text)
		}
	}
	if card, ok := issuing.Get(v, t.Tenant, t.Card.Number); ok {
		out.Card = &transactionCard{card.Number, card.PAN.LastFour, card.Type}
	}
	return out
}

func showParty(v *store.View, people *personal.Reader, tenant string, number uint64) *party {
	a, _ := account.Get(v, tenant, number)
	return &party{&a.Number, &a.Holder, people.Text(a.Title(v)), lastFour(a.Digits), wire.OrNull(accountType), wire.OrNull(a.IBAN(v))}
}

func lastFour(text string) string { return text[max(0, len(text)-4):] }

func merchantOf(people *personal.Reader, t *account.Transaction) account.Merchant {
	return personal.Value[account.Merchant](people, t.Card.Merchant)
}

func narration(people *personal.Reader, t *account.Transaction) string {
	return cmp.Or(people.Text(t.Narration), merchantOf(people, t).Name, typeNames[t.Type])
}

type transactionDetails struct {
	transactionView
	Original      transactionAmount `json:"transactionAmount" doc:"The merchant's"`
	Conversions   conversions       `json:"conversions"`
	Charges       []chargeView      `json:"charges"`
	ResponseCode  *string           `json:"responseCode"`
	DeclineReason *string           `json:"declineReason"`
}

type conversions struct {
	Rate string `json:"transactionToBillingCR" doc:"A decimal"`
}

type chargeView struct {
	Title     string        `json:"title"`
	Fixed     ledger.Amount `json:"fixed"`
	Percent   string        `json:"value" doc:"Percent of the amount, on top of fixed"`
	Type      string        `json:"chargeType" doc:"PERCENTAGE, or FIXED without one"`
	Amount    ledger.Amount `json:"billingAmount"`
	Inclusive bool          `json:"inclusive"`
}

func showDetails(v *store.View, people *personal.Reader, t *account.Transaction) transactionDetails {
	out := transactionDetails{
		transactionView: showTransaction(v, people, t), Conversions: conversions{cmp.Or(t.Card.Rate, "1")},
		ResponseCode: wire.OrNull(t.Card.ResponseCode), DeclineReason: wire.OrNull(t.Card.DeclineReason),
	}
	original := cmp.Or(t.Card.Original, account.Money{Amount: t.Amount, Currency: t.Currency})
	out.Original = transactionAmount{original.Amount, original.Currency, out.Billing.Side}
	for _, c := range t.Charges {
		shown := chargeView{Title: out.Type + " Fee", Fixed: c.Fixed, Percent: "0", Type: "FIXED", Amount: c.Amount}
		if share, _ := money.ParseDecimal(c.Percent, 4); share > 0 {
			shown.Percent, shown.Type = c.Percent, "PERCENTAGE"
		}
		if c.Foreign {
			shown.Title = "Foreign " + shown.Title
		}
		out.Charges = append(out.Charges, shown)
	}
	return out
}
