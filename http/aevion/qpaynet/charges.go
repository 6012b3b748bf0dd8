package qpaynet

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) chargeRoutes() []api.Route {
	byKey := api.Require(MerchantKey).Saying("api_key_required")
	return []api.Route{
		api.Post("/merchant/charge", a.charge, api.Spec{
			Summary:     "Charge a customer's wallet, 0.1% fee",
			Description: "The wallet must let the merchant: see merchantCharges. There is no dry run: it would tell the customer's balance, and the customer nothing.",
			Auth:        byKey, Scope: wallet.ScopeCharge, Rate: api.RateMoney, Codes: wire.SignatureCodes, NoDryRun: true,
			Reads:      wire.SignatureHeaders,
			Rejections: wallet.ChargeCustomer.Rejects.And(identity.ErrInvalidKey), IsRepeat: api.RepeatIf(repeatsCharge),
		}),
		api.Get("/merchant/charges", a.charges, api.Spec{
			Summary:     "Charges of the key's wallet, newest first",
			Description: "A call examines at most 5,000 rows, so a page may be short and still carry nextCursor.",
			Auth:        byKey, Scope: wallet.ScopeRead, Rejections: identity.KeyRejections, Codes: []string{api.CodeInvalidCursor},
		}),
		api.Post("/merchant/refund", a.refundCharge, api.Spec{
			Summary:     "Give a customer money of a charge back",
			Description: "In parts or at once, in all never more than was paid. The fee stays.",
			Auth:        byKey, Scope: wallet.ScopeRefund, Rate: api.RateMoney, Codes: wire.SignatureCodes,
			Reads:      wire.SignatureHeaders,
			Rejections: wallet.RefundCharge.Rejects.And(identity.ErrInvalidKey),
		}),
	}
}

type chargeRequest struct {
	CustomerWalletID store.ID `json:"customerWalletId" validate:"required,id" doc:"Wallet to debit"`
	wire.Amount
	wire.Memo
	PaymentRef string `json:"paymentRef,omitempty" validate:"max=100" doc:"Your own permanent key of this payment"`
}

type chargeResponse struct {
	OK            bool   `json:"ok"`
	TransactionID string `json:"transactionId"`
	wire.AmountSum
	wire.FeeSum
	Currency         string   `json:"currency"`
	CustomerWalletID store.ID `json:"customerWalletId"`
	PaymentRef       *string  `json:"paymentRef"`
	Status           string   `json:"status"`
	Idempotent       bool     `json:"idempotent" doc:"Answered from the paymentRef"`
	LedgerEntryID    string   `json:"ledgerEntryId"`
	CreatedAt        api.Time `json:"createdAt"`
}

func (a *Area) charge(c *api.Call, in chargeRequest) (chargeResponse, error) {
	memo, err := a.merchantMemo(c, in.Memo.Text())
	if err != nil {
		return chargeResponse{}, err
	}
	done, err := wallet.ChargeCustomer.Submit(c, a.Proposer, wallet.Charge{
		Customer: in.CustomerWalletID, Amount: ledger.Amount(in.Minor()), Currency: in.Amount.Currency(),
		Memo: memo, Reference: in.PaymentRef, Booking: charges,
	})
	return chargeResponse{
		OK: true, TransactionID: done.In, Currency: done.Currency, CustomerWalletID: in.CustomerWalletID, PaymentRef: given(in.PaymentRef),
		AmountSum: wire.AmountSum(wire.In(done.Currency, done.Amount)), FeeSum: wire.FeeSum(wire.In(done.Currency, done.Fee)),
		Status: "completed", Idempotent: done.Repeated, LedgerEntryID: done.Entry, CreatedAt: api.Time(done.At),
	}, wire.Money(err)
}

// merchantMemo encrypts a memo under the key of the merchant's owner, who writes it.
func (a *Area) merchantMemo(c *api.Call, text string) (memo string, err error) {
	if text == "" {
		return "", nil
	}
	err = c.Read(func(v *store.View) error {
		k, _ := identity.KeyOf(v, c.Actor(), store.TimeOf(c.Time()))
		owner, err := a.Personal.Find(v, k.Owner)
		if err == nil {
			memo = owner.Seal(text)
		}
		return err
	})
	return memo, err
}

type chargesRequest struct {
	wire.Page
	PaymentRef string `query:"paymentRef" validate:"max=100"`
}

type chargeView struct {
	TransactionID    string   `json:"transactionId"`
	CustomerWalletID store.ID `json:"customerWalletId"`
	wire.AmountSum
	wire.RefundedSum
	Currency   string   `json:"currency"`
	PaymentRef *string  `json:"paymentRef"`
	Status     string   `json:"status"`
	CreatedAt  api.Time `json:"createdAt"`
}

type chargesResponse struct {
	Charges []chargeView `json:"charges"`
	Next    api.Cursor   `json:"nextCursor,omitzero"`
}

func chargeOf(v *store.View, m *ledger.Movement) chargeView {
	return chargeView{
		TransactionID: m.ID, CustomerWalletID: m.Legs[0].Account, Currency: m.Currency,
		AmountSum:   wire.AmountSum(wire.In(m.Currency, m.Amount)),
		RefundedSum: wire.RefundedSum(wire.In(m.Currency, wallet.RefundedOf(v, m))),
		PaymentRef:  given(m.PrivateText("paymentRef")), Status: statusOf(v, m), CreatedAt: api.Time(m.At),
	}
}

func (a *Area) charges(c *api.Call, in chargesRequest) (chargesResponse, error) {
	out := chargesResponse{Charges: []chargeView{}}
	err := c.Read(func(v *store.View) error {
		k, _ := identity.KeyOf(v, c.Actor(), store.TimeOf(c.Time()))
		if in.PaymentRef != "" {
			if m, ok := wallet.ChargeOf(v, k.For, "", in.PaymentRef); ok {
				out.Charges = append(out.Charges, chargeOf(v, &m))
			}
			return nil
		}
		examined := 0
		page, next, err := ledger.HistoryOf(v, k.For).Page(in.After(), in.Limit, func(m *ledger.Movement) bool {
			examined++
			return wallet.IsCharge(m)
		})
		if err != nil {
			return err
		}
		c.Examined(examined)
		for i := range page {
			out.Charges = append(out.Charges, chargeOf(v, &page[i]))
		}
		out.Next = api.Cursor(next)
		return nil
	})
	return out, err
}

type chargeRefundRequest struct {
	TxID       string `json:"txId,omitempty" validate:"omitempty,id" doc:"transactionId of the charge"`
	PaymentRef string `json:"paymentRef,omitempty" validate:"max=100" doc:"Instead: its paymentRef"`
	wire.Part
}

// Check wants exactly one of the two names of a charge.
func (r *chargeRefundRequest) Check() *api.Violation {
	if (r.TxID == "") == (r.PaymentRef == "") {
		return &api.Violation{Field: "txId", Reason: "give either txId or paymentRef"}
	}
	return nil
}

type chargeRefundResponse struct {
	OK           bool   `json:"ok"`
	RefundID     string `json:"refundId"`
	OriginalTxID string `json:"originalTxId"`
	wire.RefundedSum
	wire.RemainingSum
	LedgerEntryID string `json:"ledgerEntryId"`
}

func (a *Area) refundCharge(c *api.Call, in chargeRefundRequest) (chargeRefundResponse, error) {
	done, err := wallet.RefundCharge.Submit(c, a.Proposer, wallet.ChargeRefund{
		Transaction: in.TxID, Reference: in.PaymentRef, Amount: ledger.Amount(in.Minor()), Currency: in.Currency(), Booking: charges,
	})
	return chargeRefundResponse{
		OK: true, RefundID: done.Transaction, OriginalTxID: done.Original, LedgerEntryID: done.Entry,
		RefundedSum:  wire.RefundedSum(wire.In(done.Currency, done.Amount)),
		RemainingSum: wire.RemainingSum(wire.In(done.Currency, done.Left)),
	}, wire.Money(err)
}

// repeatsCharge reports whether the paymentRef has led to an earlier charge.
func repeatsCharge(_ *store.View, _ string, out chargeResponse) bool {
	return out.Idempotent
}
