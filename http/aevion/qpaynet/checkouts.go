package qpaynet

import (
	"errors"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/egress"
	"coffer/http/service/stripe"
	"coffer/store"
)

func (a *Area) checkoutRoutes() []api.Route {
	return []api.Route{
		api.Post("/deposit/checkout", a.openCheckout, api.Spec{
			Summary: "Top up by card or bank transfer",
			Description: "Nothing moves until the money has come. Open checkouts count for the daily cap for 24 hours. " +
				"Amounts are in the minor units of ISO 4217. Coffer converts them where those of Stripe differ (ISK, UGX and MGA), and never rounds. " +
				"So a card payment or its refund must be a multiple of 100 minor units in MGA, and of 10 in BHD, JOD, KWD, OMR and TND.",
			Auth: api.Bearer, Rate: api.RateMoney,
			Rejections: payment.OpenCheckout.Rejects, Codes: []string{codeRejected},
		}),
		api.Get("/deposit/checkout/{id}", a.checkout, api.Spec{
			Summary: "One own checkout", Auth: api.Bearer,
			Rejections: fsm.Rejections{payment.ErrNoCheckout}, NotFound: payment.ErrNoCheckout,
		}),
		api.Get("/me/deposits", a.ownDeposits, api.Spec{Summary: "Own checkouts, newest first", Auth: api.Bearer}),
		api.Post("/deposit/confirm-stub", a.confirmStub, api.Spec{
			Summary: "Pay a checkout of the sandbox", Auth: api.Bearer, Rate: api.RateMoney,
			Rejections: payment.SettleSandbox.Rejects,
		}),
		a.standingRoute(),
	}
}

// codeRejected answers a checkout that its provider does not take.
const codeRejected = "provider_rejected"

// providers are the contract's words for rails, and statuses those for payments.
var (
	providers = map[string]string{payment.Sandbox: "stub", payment.Bank: "bank", payment.Stripe: "stripe"}
	railNames = map[string]string{"stub": payment.Sandbox, "bank": payment.Bank, "stripe": payment.Stripe}
	statuses  = map[payment.Status]string{
		payment.Requested: "open", payment.Credited: "paid", payment.Expired: "expired", payment.Reversed: "reversed",
	}
	statusNames = map[string]payment.Status{
		"open": payment.Requested, "paid": payment.Credited, "expired": payment.Expired, "reversed": payment.Reversed,
	}
)

type checkoutRequest struct {
	WalletID store.ID `json:"walletId" validate:"required,id"`
	wire.Amount
	Provider string `json:"provider,omitempty" validate:"omitempty,oneof=stripe bank stub" doc:"Default: the first one offered"`
}

// leastCheckout is the smallest amount that providers take.
const leastCheckout = 100

// Check wants an amount worth a payment.
func (r *checkoutRequest) Check() *api.Violation {
	if r.Minor() < leastCheckout {
		return &api.Violation{Field: "amount", Reason: "must be at least 100"}
	}
	return nil
}

type bankView struct {
	Name      string `json:"name"`
	IBAN      string `json:"iban"`
	BIC       string `json:"bic"`
	Reference string `json:"reference" doc:"Has to stand on the transfer"`
}

type checkoutResponse struct {
	ID       store.ID `json:"id"`
	URL      string   `json:"url" doc:"Where the customer pays"`
	Provider string   `json:"provider" validate:"oneof=stripe bank stub"`
	Status   string   `json:"status" validate:"oneof=open"`
	wire.AmountSum
	Currency string    `json:"currency"`
	Bank     *bankView `json:"bank,omitzero" doc:"Where a bank transfer goes"`
}

func (a *Area) openCheckout(c *api.Call, in checkoutRequest) (checkoutResponse, error) {
	cards := a.cards()
	opened, err := payment.OpenCheckout.Submit(c, a.Proposer, payment.Checkout{
		Prefix: "chk", Wallet: in.WalletID, Amount: ledger.Amount(in.Minor()), Currency: in.Amount.Currency(),
		Rail: railNames[in.Provider], Cards: cards != nil, Booking: checkouts,
	})
	if err != nil {
		return checkoutResponse{}, wire.Money(err)
	}
	p := &opened.Payment
	out := checkoutResponse{
		ID: p.ID, URL: a.Link(opened.Frontend, depositPage) + "?cid=" + string(p.ID), Provider: providers[p.Rail], Status: "open",
		AmountSum: wire.AmountSum(wire.In(p.Currency, p.Amount)), Currency: p.Currency,
	}
	switch {
	case p.Rail == payment.Bank:
		out.Bank = &bankView{Name: opened.Name, IBAN: opened.IBAN, BIC: opened.BIC, Reference: p.In.Reference}
	case p.Rail == payment.Stripe && !c.DryRun():
		// The checkout is committed. If this node ends here, it stays open and unpaid.
		out.URL, err = a.openPage(c, cards, &opened)
	case p.Rail == payment.Stripe:
		if _, refusal := stripe.Price(p); refusal != nil {
			err = pageProblem(refusal)
		}
	}
	return out, err
}

// depositPage shows what becomes of a checkout.
const depositPage = "/qpaynet/deposit"

// openPage asks Stripe for the page of a checkout. One that nobody can pay is over, so
// that it does not count for the cap.
func (a *Area) openPage(c *api.Call, cards *stripe.Rail, opened *payment.Opened) (string, error) {
	front, id := a.Link(opened.Frontend, depositPage), opened.Payment.ID
	url, refusal := cards.Page(c, &opened.Payment, "QPayNet", front+"/success?cid="+string(id), front+"?cancelled=1")
	if refusal == nil {
		return url, nil
	}
	a.Logger.Warn("a checkout has no page", "checkout", id, "err", refusal)
	expiry := payment.Expiry{IDs: []store.ID{id}, Reason: codeRejected}
	if _, err := payment.ExpireCheckouts.Submit(stripe.Provider{Caller: c.Aside(), Tenant: c.Actor().Tenant}, a.Proposer, expiry); err != nil {
		a.Logger.Warn("a checkout without a page stays open", "checkout", id, "err", err)
	}
	return "", pageProblem(refusal)
}

// pageProblem tells a customer why there is no page.
func pageProblem(refusal error) error {
	if errors.Is(refusal, egress.ErrRehearsal) { // Trying again would not help.
		return &api.Problem{Kind: fsm.Invalid, Code: codeRejected, Cause: refusal, Fields: []api.Field{{Name: "reason", Value: "rehearsal"}}}
	}
	problem := &api.Problem{Kind: fsm.Unavailable, Code: api.CodeUnavailable, Cause: refusal}
	if errors.Is(refusal, stripe.ErrRefused) {
		problem = &api.Problem{Kind: fsm.Invalid, Code: codeRejected, Cause: refusal}
	}
	if amount, ok := errors.AsType[stripe.AmountError](refusal); ok {
		problem.Fields = []api.Field{{Name: "reason", Value: string(amount)}}
	}
	return problem
}

type depositView struct {
	ID       store.ID `json:"id"`
	WalletID store.ID `json:"walletId"`
	wire.AmountSum
	Currency      string    `json:"currency"`
	Provider      string    `json:"provider" validate:"oneof=stripe bank stub"`
	Status        string    `json:"status" validate:"oneof=open paid expired reversed"`
	TransactionID *string   `json:"transactionId"`
	CreatedAt     api.Time  `json:"createdAt"`
	CompletedAt   *api.Time `json:"completedAt"`
	Bank          *bankView `json:"bank,omitzero" doc:"Where a bank transfer goes, while it is awaited"`

	FailedRefunds []failedRefundView `json:"failedRefunds,omitzero" doc:"Refunds that have not reached the card; only where one checkout is read"`
}

func depositOf(p *payment.Payment) depositView {
	view := depositView{
		ID: p.ID, WalletID: p.Wallet, AmountSum: wire.AmountSum(wire.In(p.Currency, p.Amount)), Currency: p.Currency,
		Provider: providers[p.Rail], Status: statuses[p.Status], CreatedAt: api.Time(p.CreatedAt),
	}
	if p.Transaction != "" {
		at := api.Time(p.EndedAt)
		view.TransactionID, view.CompletedAt = &p.Transaction, &at
	}
	return view
}

type checkoutID struct {
	ID store.ID `path:"id" validate:"id"`
}

func (a *Area) checkout(c *api.Call, in checkoutID) (out depositView, err error) {
	err = c.Read(func(v *store.View) error {
		p, ok := payment.Owned(v, user(c), payment.In, in.ID)
		if !ok {
			return payment.ErrNoCheckout
		}
		out = depositOf(&p)
		out.FailedRefunds = failedRefundsOf(v, &p)
		if account, err := payment.BankOf(v, p.Tenant); err == nil && p.Rail == payment.Bank && p.Status == payment.Requested {
			out.Bank = &bankView{Name: account.Name, IBAN: account.Number, BIC: account.BIC, Reference: p.In.Reference}
		}
		return nil
	})
	return out, err
}

type depositsResponse struct {
	Deposits []depositView `json:"deposits"`
	Next     api.Cursor    `json:"nextCursor,omitzero"`
}

func (a *Area) ownDeposits(c *api.Call, in wire.Page) (out depositsResponse, err error) {
	err = c.Read(func(v *store.View) error {
		page, next := store.Collect(payment.ByOwner(v, user(c), payment.In, in.After()), in.Limit)
		out.Deposits, out.Next = make([]depositView, len(page)), api.Cursor(next)
		for i := range page {
			out.Deposits[i] = depositOf(&page[i])
		}
		return nil
	})
	return out, err
}

type confirmStubRequest struct {
	ID store.ID `json:"id" validate:"required,id"`
}

type creditedResponse struct {
	OK            bool   `json:"ok"`
	TransactionID string `json:"transactionId"`
}

func (a *Area) confirmStub(c *api.Call, in confirmStubRequest) (creditedResponse, error) {
	p, err := payment.SettleSandbox.Submit(c, a.Proposer, payment.Settle{ID: in.ID, Cards: a.cards() != nil})
	return creditedResponse{OK: true, TransactionID: p.Transaction}, err
}
