package qpaynet

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *Area) transferRoutes() []api.Route {
	return []api.Route{
		api.Post("/transfer", a.transfer, api.Spec{
			Summary: "Move money between two wallets, 0.1% fee", Auth: api.Bearer, Rate: api.RateMoney,
			Rejections: wallet.TransferFunds.Rejects, IsRepeat: api.RepeatIf(repeatsTransfer),
		}),
		api.Post("/transfers/batch", a.transferBatch, api.Spec{
			Summary:     "Up to 8,190 transfers in one request",
			Description: "Each row has its own verdict and sees the rows before it; with atomic the first refused row refuses all, as the tenth unknown e-mail address always does.",
			Auth:        api.Bearer, Rate: api.RateMoney, BodyLimit: 2 << 20,
			Rejections: wallet.TransferMany.Rejects, IsRepeat: api.RepeatIf(repeatsBatch),
		}),
	}
}

type transferRequest struct {
	FromWalletID store.ID `json:"fromWalletId" validate:"required,id" doc:"Wallet to debit; must belong to the caller"`
	receiver
	wire.Amount
	wire.Memo
	PaymentRef string `json:"paymentRef,omitempty" validate:"max=100" doc:"Your own permanent key of this payment"`
}

// receiver is who gets a transfer, named in one of two ways.
type receiver struct {
	ToWalletID store.ID `json:"toWalletId,omitempty" validate:"omitempty,id" doc:"Wallet to credit"`
	ToEmail    string   `json:"toEmail,omitempty" mod:"mail" validate:"omitempty,mail" doc:"Instead: its primary wallet"`
}

// Check wants exactly one of the two.
func (r *receiver) Check() *api.Violation {
	if (r.ToWalletID == "") == (r.ToEmail == "") {
		return &api.Violation{Field: "toWalletId", Reason: "give either toWalletId or toEmail"}
	}
	return nil
}

func (a *Area) command(c *api.Call, r *transferRequest, memo string) (command wallet.Transfer, err error) {
	command = wallet.Transfer{
		From: r.FromWalletID, To: r.ToWalletID, Amount: ledger.Amount(r.Minor()),
		Currency: r.Amount.Currency(), Memo: memo, Reference: r.PaymentRef,
	}
	if r.ToEmail != "" {
		command.ToEmail, err = a.Personal.Hash(c, personal.Mail, r.ToEmail)
	}
	return command, err
}

// memo encrypts a memo under the key of its writer.
func (a *Area) memo(c *api.Call, text string) (string, error) {
	if text == "" {
		return "", nil
	}
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return "", err
	}
	return key.Seal(text), nil
}

type transferResponse struct {
	TransactionID string `json:"transactionId"`
	Currency      string `json:"currency"`
	wire.AmountSum
	wire.FeeSum
	wire.FromBalanceSum
	wire.ToBalanceSum
	ToName        string   `json:"toName,omitzero" doc:"Account name of whom toEmail has paid, or would"`
	LedgerEntryID string   `json:"ledgerEntryId"`
	ReceiptURL    string   `json:"receiptUrl"`
	CreatedAt     api.Time `json:"createdAt"`
	Idempotent    bool     `json:"idempotent,omitzero" doc:"Answered from the paymentRef"`

	received string // for legacy clients
}

// LegacyMember is the id of the transaction as its receiver sees it.
func (r transferResponse) LegacyMember() (name string, value any) { return "txInId", r.received }

func (a *Area) transfer(c *api.Call, in transferRequest) (transferResponse, error) {
	memo, err := a.memo(c, in.Memo.Text())
	if err != nil {
		return transferResponse{}, err
	}
	command, err := a.command(c, &in, memo)
	if err != nil {
		return transferResponse{}, err
	}
	command.Booking = transfers
	done, err := wallet.TransferFunds.Submit(c, a.Proposer, command)
	if err != nil {
		chargeStranger(c, err)
		return transferResponse{}, wire.Money(err)
	}
	out := a.transferred(done)
	if done.Payee != "" {
		out.ToName = a.nameOf(c, &done)
	}
	return out, nil
}

// nameOf is whom the money went to. It has moved: an answer without a name is better
// than none.
func (a *Area) nameOf(c *api.Call, done *wallet.Moved) string {
	key, err := a.Personal.Of(c, done.Payee)
	if err != nil {
		return ""
	}
	name, err := key.Open(done.PayeeName)
	if err != nil {
		return ""
	}
	return name
}

func chargeStranger(c *api.Call, err error) {
	if wallet.ErrRecipientNotFound.Is(err) {
		c.Charge(wire.GuessCost)
	}
}

func (a *Area) transferred(done wallet.Moved) transferResponse {
	return transferResponse{
		TransactionID: done.Out, Currency: done.Currency, LedgerEntryID: done.Entry,
		AmountSum:      wire.AmountSum(wire.In(done.Currency, done.Amount)),
		FeeSum:         wire.FeeSum(wire.In(done.Currency, done.Fee)),
		FromBalanceSum: wire.FromBalanceSum(wire.In(done.Currency, done.FromBalance)),
		ToBalanceSum:   wire.ToBalance(done.Currency, done.ToBalance, done.HideTo),
		ReceiptURL:     a.receiptURL(done.Frontend, done.Out), CreatedAt: api.Time(done.At), Idempotent: done.Repeated,
		received: done.In,
	}
}

// receiptURL is where a person finds the receipt of a transaction.
func (a *Area) receiptURL(frontend, transaction string) string {
	return a.Link(frontend, "/qpaynet/receipts/"+transaction)
}

type batchRequest struct {
	Transfers []transferRequest `json:"transfers" validate:"required,min=1,max=8190"`
	Atomic    bool              `json:"atomic,omitempty" doc:"The first refused row refuses all"`
}

// commonMemo is the memo that all rows have. Encrypted once, it leaves room for
// rows in the log.
func (r *batchRequest) commonMemo() string {
	first := r.Transfers[0].Memo.Text()
	if slices.ContainsFunc(r.Transfers, func(t transferRequest) bool { return t.Memo.Text() != first }) {
		return ""
	}
	return first
}

type batchResponse struct {
	Requested int           `json:"requested"`
	Succeeded int           `json:"succeededCount"`
	Failed    int           `json:"failedCount"`
	Results   []verdictView `json:"results"`
}

type verdictView struct {
	TransactionID string `json:"transactionId,omitzero"`
	wire.FeeSum
	Error string `json:"error,omitzero"`
}

func (a *Area) transferBatch(c *api.Call, in batchRequest) (batchResponse, error) {
	command := wallet.Transfers{Rows: make([]wallet.Transfer, len(in.Transfers)), Atomic: in.Atomic, Booking: transfers}
	common, err := a.memo(c, in.commonMemo())
	if err != nil {
		return batchResponse{}, err
	}
	command.Memo = common
	for i := range in.Transfers {
		memo := ""
		if common == "" {
			if memo, err = a.memo(c, in.Transfers[i].Memo.Text()); err != nil {
				return batchResponse{}, err
			}
		}
		if command.Rows[i], err = a.command(c, &in.Transfers[i], memo); err != nil {
			return batchResponse{}, err
		}
	}
	done, err := wallet.TransferMany.Submit(c, a.Proposer, command)
	if err != nil {
		chargeStranger(c, err)
		return batchResponse{}, wire.Money(err)
	}
	out := batchResponse{Requested: len(done.Rows), Results: make([]verdictView, len(done.Rows))}
	for i := range done.Rows {
		row := &done.Rows[i]
		if row.Code != "" {
			out.Failed++
			if row.Code == wallet.ErrRecipientNotFound.Code {
				c.Charge(wire.GuessCost)
			}
			out.Results[i].Error = codes.Answer(&api.Problem{Code: row.Code}).Code
			continue
		}
		out.Succeeded++
		out.Results[i].TransactionID = row.Transaction
		out.Results[i].FeeSum = wire.FeeSum(wire.In(cmp.Or(row.Currency, wire.KZT), row.Fee))
	}
	return out, nil
}

// repeatsTransfer reports whether the paymentRef has led to an earlier transfer.
func repeatsTransfer(_ *store.View, _ string, out transferResponse) bool {
	return out.Idempotent
}

// repeatsBatch reports whether some rows succeed, and each of them by an earlier transfer with its paymentRef.
func repeatsBatch(v *store.View, _ string, out batchResponse) bool {
	isNew := func(row verdictView) bool {
		_, found := ledger.Find(v, row.TransactionID)
		return row.Error == "" && !found
	}
	return out.Succeeded > 0 && !slices.ContainsFunc(out.Results, isNew)
}
