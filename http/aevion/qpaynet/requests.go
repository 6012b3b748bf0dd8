package qpaynet

import (
	"crypto/rand"
	"encoding/hex"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) requestRoutes() []api.Route {
	return []api.Route{
		api.Post("/requests", a.request, api.Spec{
			Summary:     "Ask for a payment by a link",
			Description: "notifyUrl gets one request.paid, signed with notifySecret, which is shown once.",
			Auth:        api.Bearer, Status: http.StatusCreated, Rejections: wallet.RequestPayment.Rejects,
		}),
		api.Get("/requests", a.requests, api.Spec{Summary: "Own payment requests, newest first", Auth: api.Bearer, Codes: []string{api.CodeInvalidCursor}}),
		api.Get("/requests/{id}", a.publicRequest, api.Spec{
			Summary: "What the link of a payment request shows", Description: "The id is the token of the link.",
			Auth: api.Public, Rate: api.RatePublic, NotFound: wallet.ErrNoRequest,
		}),
		api.Post("/requests/{id}/pay", a.payRequest, api.Spec{
			Summary: "Pay a payment request, 0.1% fee", Description: "The id is the token of the link. Of many payers at once one succeeds.",
			Auth: api.Bearer, Rate: api.RateMoney, Rejections: wallet.PayRequest.Rejects, NotFound: wallet.ErrNoRequest,
		}),
		api.Get("/requests/{id}/deliveries", a.requestDelivery, api.Spec{
			Summary: "What has become of the message to notifyUrl", Auth: api.Bearer,
		}),
		api.Delete("/requests/{id}", a.cancelRequest, api.Spec{
			Summary: "Cancel a pending payment request", Auth: api.Bearer, Rejections: wallet.CancelRequest.Rejects, NotFound: wallet.ErrNoPending,
			Unknown: api.AcceptUnknown,
		}),
	}
}

type askRequest struct {
	ToWalletID store.ID `json:"toWalletId" validate:"required,id" doc:"Wallet to be paid into; must belong to the caller"`
	wire.Amount
	Memo        string   `json:"memo,omitempty" validate:"max=500" doc:"Shown to whoever has the link"`
	Description string   `json:"description,omitempty" validate:"max=500" doc:"The same as memo"`
	ExpiresAt   api.Time `json:"expiresAt,omitzero" null:"strict" doc:"Never without it"`
	NotifyURL   string   `json:"notifyUrl,omitempty" validate:"omitempty,max=2000,http_url" code:"http_url=notifyUrl_must_be_http_or_https"`
}

type requestView struct {
	ID         store.ID `json:"id"`
	Token      string   `json:"token"`
	ToWalletID store.ID `json:"toWalletId"`
	wire.AmountSum
	Currency  string               `json:"currency"`
	Memo      string               `json:"memo"`
	Status    wallet.RequestStatus `json:"status"`
	NotifyURL *string              `json:"notifyUrl"`
	ExpiresAt api.Time             `json:"expiresAt" nullable:"true"`
	PaidAt    api.Time             `json:"paidAt" nullable:"true"`
	PaidBy    *store.ID            `json:"paidBy" doc:"Wallet that has paid"`
	CreatedAt api.Time             `json:"createdAt"`
}

// requestOf shows a payment request to its owner, whose texts are read by text.
func requestOf(r wallet.PaymentRequest, now store.Time, text func(string) string) requestView {
	return requestView{
		ID: r.ID, Token: text(r.Shown), ToWalletID: r.Wallet, AmountSum: wire.AmountSum(wire.In(r.Currency, r.Amount)), Currency: r.Currency,
		Memo: text(r.Memo), Status: r.StatusAt(now), NotifyURL: given(text(r.NotifyURL)),
		ExpiresAt: api.Time(r.ExpiresAt), PaidAt: paidAt(&r), PaidBy: wire.Given(r.PaidBy), CreatedAt: api.Time(r.CreatedAt),
	}
}

func paidAt(r *wallet.PaymentRequest) api.Time {
	if r.Status != wallet.Paid {
		return 0
	}
	return api.Time(r.EndedAt)
}

type askResponse struct {
	requestView
	PayURL       string `json:"payUrl" doc:"Give it to whoever shall pay"`
	NotifySecret string `json:"notifySecret,omitzero" doc:"Shown only now"`
}

// requestPaid is the message that an owner gets, and notifyUrl.
const requestPaid = "request.paid"

// draw makes a token or a secret of 128 random bits.
func draw(prefix string) string {
	var bits [16]byte
	_, _ = rand.Read(bits[:]) // never fails: the runtime stops the program instead
	return prefix + hex.EncodeToString(bits[:])
}

func (a *Area) request(c *api.Call, in askRequest) (askResponse, error) {
	if !in.ExpiresAt.IsZero() && in.ExpiresAt <= wire.Now(c) {
		return askResponse{}, api.Invalid("expiresAt", "must be in the future")
	}
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return askResponse{}, err
	}
	token, secret := draw("pay_"), ""
	if in.NotifyURL != "" {
		secret = draw("whsec_")
	}
	if in.Memo == "" {
		in.Memo = in.Description
	}
	made, err := wallet.RequestPayment.Submit(c, a.Proposer, wallet.Ask{
		Wallet: in.ToWalletID, Amount: ledger.Amount(in.Minor()), Currency: in.Currency(), Memo: key.Seal(in.Memo),
		Token: a.Tokens.Hash(token), Shown: key.Seal(token), NotifyURL: key.Seal(in.NotifyURL), Secret: key.Seal(secret), ExpiresAt: in.ExpiresAt.Store(), Surface: "aevion",
	})
	if err != nil {
		return askResponse{}, wire.Money(err)
	}
	out := askResponse{requestView: requestOf(made.Request, made.Request.CreatedAt, key.Text), NotifySecret: secret}
	out.PayURL = a.Link(made.Frontend, "/qpaynet/r/"+out.Token)
	if out.Token != token { // a repeated request
		out.NotifySecret = ""
	}
	return out, nil
}

type requestsRequest struct {
	wire.Page
	Status wallet.RequestStatus `query:"status" validate:"omitempty,oneof=pending paid cancelled expired"`
}

type requestsResponse struct {
	Requests []requestView `json:"requests"`
	Next     api.Cursor    `json:"nextCursor,omitzero"`
}

func (a *Area) requests(c *api.Call, in requestsRequest) (requestsResponse, error) {
	out := requestsResponse{Requests: []requestView{}}
	err := c.Read(func(v *store.View) error {
		var last store.Cursor
		own := a.Personal.In(v)
		for cursor, r := range wallet.RequestsOf(v, user(c), in.Status, in.After()) {
			if len(out.Requests) == in.Limit {
				out.Next = api.Cursor(last)
				break
			}
			last = append(last[:0], cursor...)
			out.Requests = append(out.Requests, requestOf(r, wire.Now(c).Store(), own.Text))
		}
		return nil
	})
	return out, err
}

type linkRequest struct {
	Token string `path:"id" validate:"id" doc:"Token of the link"`
}

type publicRequestView struct {
	ID    store.ID `json:"id"`
	Token string   `json:"token"`
	wire.AmountSum
	Currency  string               `json:"currency"`
	Memo      string               `json:"memo"`
	PayeeName string               `json:"payeeName"`
	Status    wallet.RequestStatus `json:"status"`
	PaidAt    api.Time             `json:"paidAt" nullable:"true"`
	ExpiresAt api.Time             `json:"expiresAt" nullable:"true"`
	CreatedAt api.Time             `json:"createdAt"`
}

func (a *Area) publicRequest(c *api.Call, in linkRequest) (out publicRequestView, err error) {
	err = c.Read(func(v *store.View) error {
		r, ok := wallet.RequestByToken(v, c.Actor().Tenant, a.Tokens.Hash(in.Token))
		if !ok {
			return wallet.ErrNoRequest
		}
		people := a.Personal.In(v)
		payee, _ := identity.Get(v, r.Tenant, r.Owner)
		out = publicRequestView{
			ID: r.ID, Token: in.Token, AmountSum: wire.AmountSum(wire.In(r.Currency, r.Amount)), Currency: r.Currency,
			Memo: people.Text(r.Memo), PayeeName: people.Text(payee.Name), Status: r.StatusAt(wire.Now(c).Store()),
			PaidAt: paidAt(&r), ExpiresAt: api.Time(r.ExpiresAt), CreatedAt: api.Time(r.CreatedAt),
		}
		return nil
	})
	return out, err
}

type payRequest struct {
	linkRequest
	FromWalletID store.ID `json:"fromWalletId" validate:"required,id" doc:"Wallet to debit; must belong to the caller"`
}

type payResponse struct {
	OK            bool     `json:"ok"`
	RequestID     store.ID `json:"requestId"`
	TransactionID string   `json:"transactionId"`
	wire.AmountSum
	wire.FeeSum
	wire.NewBalanceSum
	Currency      string   `json:"currency"`
	PaidAt        api.Time `json:"paidAt"`
	LedgerEntryID string   `json:"ledgerEntryId"`
}

func (a *Area) payRequest(c *api.Call, in payRequest) (payResponse, error) {
	paid, err := wallet.PayRequest.Submit(c, a.Proposer, wallet.Payer{Token: a.Tokens.Hash(in.Token), Wallet: in.FromWalletID, Booking: transfers, Message: requestPaid})
	done := paid.Moved
	return payResponse{
		OK: true, RequestID: paid.Request, TransactionID: done.Out, Currency: done.Currency,
		AmountSum: wire.AmountSum(wire.In(done.Currency, done.Amount)), FeeSum: wire.FeeSum(wire.In(done.Currency, done.Fee)),
		NewBalanceSum: wire.NewBalanceSum(wire.In(done.Currency, done.FromBalance)), PaidAt: api.Time(done.At), LedgerEntryID: done.Entry,
	}, wire.Money(err)
}

func (a *Area) cancelRequest(c *api.Call, in walletRequest) (okResponse, error) {
	_, err := wallet.CancelRequest.Submit(c, a.Proposer, wallet.EndRequest{ID: in.ID})
	return okResponse{true}, err
}

type requestDeliveryView struct {
	RequestID   store.ID `json:"requestId"`
	NotifyURL   string   `json:"notifyUrl"`
	Status      string   `json:"status" doc:"pending until the request is paid, too"`
	Attempts    int64    `json:"attempts"`
	LastError   *string  `json:"lastError"`
	NextRetryAt api.Time `json:"nextRetryAt" nullable:"true"`
	DeliveredAt api.Time `json:"deliveredAt" nullable:"true"`
}

func (a *Area) requestDelivery(c *api.Call, in walletRequest) (out requestDeliveryView, err error) {
	err = c.Read(func(v *store.View) error {
		r, own := wallet.OwnRequest(v, user(c), in.ID)
		if !own || r.NotifyURL == "" {
			return &api.Problem{Kind: fsm.NotFound, Code: api.CodeNotFound}
		}
		d, sent := outbox.Sent(v, r.Tenant, r.ID)
		if !sent {
			d.Status = outbox.Pending
		}
		out = requestDeliveryView{
			RequestID: r.ID, NotifyURL: a.Personal.In(v).Text(r.NotifyURL), Status: string(d.Status), Attempts: d.Attempts,
			LastError: given(d.LastError), DeliveredAt: api.Time(d.DeliveredAt),
		}
		switch d.Status {
		case outbox.Dead:
			out.Status = "dead_letter"
		case outbox.Retrying:
			out.NextRetryAt = api.Time(d.NextAt)
		}
		return nil
	})
	return out, err
}
