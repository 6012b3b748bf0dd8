package qmaskcard

import (
	"cmp"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *Area) chargeRoutes() []api.Route {
	return []api.Route{
		api.Post("/charges", a.charge, api.Spec{
			Summary:     "Charge a mask",
			Description: "A merchant names its virtualPan, the owner its id. A declined charge is listed, uses up nothing and is remembered by no key.",
			Auth:        api.Bearer, Rate: api.RateMoney, Status: http.StatusCreated, Repeats: true, NoDryRun: true,
			Rejections: fsm.Rejections{identity.ErrAuthRequired, mask.ErrNoCard, mask.ErrNotOwner, wallet.ErrRefConflict, mask.ErrRevoked, mask.ErrExpired,
				mask.ErrCurrency, mask.ErrMerchant, mask.ErrCategory, mask.ErrAboveLimit, mask.ErrRisk, mask.ErrNoFunds},
			IsRepeat: api.RepeatIf(repeatsCharge),
		}),
		api.Get("/charges", a.charges, api.Spec{
			Summary: "Charges of own masks, or those that the caller has made, newest first", Auth: api.Bearer,
			Description: "A call examines at most 5,000 charges, so a filtered page may be short and still carry nextCursor.",
		}),
		api.Post("/charges/{id}/refund", a.refund, api.Spec{
			Summary: "Give money of a charge back", Description: "By who has charged: in parts or at once, in all never more than was paid.",
			Auth: api.Bearer, Rate: api.RateMoney, Rejections: mask.RefundCharge.Rejects, NotFound: mask.ErrNoCharge,
		}),
	}
}

// maxCharge is the most that one charge may be, in minor units.
const maxCharge = 100_000_000

type chargeRequest struct {
	VirtualPAN string   `json:"virtualPan,omitempty" mod:"trim,lower" validate:"max=100" doc:"Of the customer's mask"`
	MaskID     store.ID `json:"maskId,omitempty" validate:"omitempty,id" doc:"Instead: of an own mask"`
	wire.Amount
	currency
	MerchantName     string `json:"merchantName,omitempty" mod:"trim" validate:"max=100"`
	MerchantCategory string `json:"merchantCategory,omitempty" mod:"trim" validate:"max=50"`
	GeoCountry       string `json:"geoCountry,omitempty" mod:"trim,upper" validate:"omitempty,len=2,alpha"`
	PaymentRef       string `json:"paymentRef,omitempty" validate:"max=100" doc:"Your own permanent key of this payment"`
}

// Check wants one mask and an amount within bounds.
func (r *chargeRequest) Check() *api.Violation {
	switch {
	case (r.VirtualPAN == "") == (r.MaskID == ""):
		return &api.Violation{Field: "virtualPan", Reason: "give either virtualPan or maskId"}
	case r.Minor() > maxCharge:
		return &api.Violation{Field: "amountCents", Reason: "must be at most 100000000"}
	}
	return nil
}

type chargeResponse struct {
	ID             store.ID          `json:"id"`
	MaskID         store.ID          `json:"maskId"`
	Status         mask.ChargeStatus `json:"status"`
	AmountCents    ledger.Amount     `json:"amountCents"`
	Currency       string            `json:"currency"`
	RiskScore      int64             `json:"riskScore"`
	RiskModel      string            `json:"riskModel,omitzero" doc:"The model that has given the score; absent if the rules have"`
	RemainingCents ledger.Amount     `json:"remainingCents" doc:"Of the mask's limit"`
	AutoRevoked    bool              `json:"autoRevoked" doc:"The mask was for one payment"`
	Flagged        bool              `json:"flagged"`
	TransactionID  *string           `json:"transactionId" doc:"Of the caller's wallet"`
	LedgerEntryID  string            `json:"ledgerEntryId"`
	CreatedAt      api.Time          `json:"createdAt"`
	Idempotent     bool              `json:"idempotent,omitzero" doc:"Answered from the paymentRef"`
}

// StatusCode is that of something new, unless the paymentRef has answered.
func (r chargeResponse) StatusCode() int {
	if r.Idempotent {
		return http.StatusOK
	}
	return http.StatusCreated
}

func (a *Area) charge(c *api.Call, in chargeRequest) (chargeResponse, error) {
	order, err := a.order(c, &in)
	if err != nil {
		return chargeResponse{}, err
	}
	done, err := mask.ChargeCard.Submit(c, a.Proposer, order)
	if err != nil {
		if mask.ErrNoCard.Is(err) {
			c.Charge(wire.GuessCost)
		}
		return chargeResponse{}, declined(err)
	}
	return chargeResponse{
		ID: done.ID, MaskID: done.Card, Status: mask.Authorized, AmountCents: done.Amount, Currency: done.Currency, RiskScore: done.Risk, RiskModel: done.Model,
		RemainingCents: done.Left, AutoRevoked: done.Ended, Flagged: done.Flagged, TransactionID: wire.Given(done.Transaction),
		LedgerEntryID: done.Entry, CreatedAt: api.Time(done.At), Idempotent: done.Repeated,
	}, nil
}

// order puts a charge into the domain's words. Names are hashed for locks and for
// the chain, and encrypted under the key of who writes them.
func (a *Area) order(c *api.Call, in *chargeRequest) (order mask.Order, err error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return order, err
	}
	order = mask.Order{
		Card: in.MaskID, Amount: ledger.Amount(in.Minor()), Currency: cmp.Or(in.currency.Currency, in.Amount.Currency()),
		Merchant: mask.Name{Text: key.Seal(in.MerchantName)}, Category: mask.Name{Text: key.Seal(in.MerchantCategory)},
		Country: in.GeoCountry, Channel: "online", Reference: in.PaymentRef, Booking: payments,
	}
	if in.VirtualPAN != "" {
		order.Proof = a.proof(in.VirtualPAN)
	}
	if order.Merchant.Hash, err = a.hidden(c, personal.Merchant, in.MerchantName); err != nil {
		return order, err
	}
	order.Category.Hash, err = a.hidden(c, personal.Category, in.MerchantCategory)
	return order, err
}

// declined shows a charge that was declined; other refusals stay as they are.
func declined(err error) error {
	refusal, ok := fsm.AsRejection(err)
	if !ok {
		return err
	}
	detail := func(name string) fsm.Detail { d, _ := refusal.Detail(name); return d }
	id := detail(wallet.ChargeID)
	if id.Text == "" {
		return err
	}
	return &api.Problem{Kind: refusal.Kind, Code: refusal.Code, Fields: []api.Field{
		{Name: "id", Value: id.Text}, {Name: "maskId", Value: detail("cardId").Text}, {Name: "status", Value: string(mask.Declined)},
		{Name: "reason", Value: reasonOf(refusal.Code)}, {Name: "amountCents", Value: detail("amount").Number},
		{Name: "currency", Value: detail("currency").Text}, {Name: "riskScore", Value: detail("riskScore").Number},
	}}
}

// reasonOf is the contract's word for what has declined a charge.
func reasonOf(code string) string { return codes.Answer(&api.Problem{Code: code}).Code }

type refundRequest struct {
	ID store.ID `path:"id" validate:"id"`
	wire.Part
}

type refundResponse struct {
	OK             bool          `json:"ok"`
	ChargeID       store.ID      `json:"chargeId"`
	RefundedCents  ledger.Amount `json:"refundedCents"`
	RemainingCents ledger.Amount `json:"remainingCents" doc:"Of the charge"`
	TransactionID  *string       `json:"transactionId"`
	LedgerEntryID  string        `json:"ledgerEntryId"`
}

func (a *Area) refund(c *api.Call, in refundRequest) (refundResponse, error) {
	done, err := mask.RefundCharge.Submit(c, a.Proposer, mask.Refund{Charge: in.ID, Amount: ledger.Amount(in.Minor()), Currency: in.Currency(), Booking: refunds})
	return refundResponse{
		OK: true, ChargeID: in.ID, RefundedCents: done.Amount, RemainingCents: done.Left, TransactionID: wire.Given(done.Transaction), LedgerEntryID: done.Entry,
	}, wire.Money(err)
}

// repeatsCharge reports whether the paymentRef has led to an earlier charge.
func repeatsCharge(_ *store.View, _ string, out chargeResponse) bool {
	return out.Idempotent
}
