package user

import (
	"net/http"
	"strings"

	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) payoutRoutes() []api.Route {
	return []api.Route{api.Post("/payout", a.payout, api.Spec{
		Summary: "Pay out to a Colombian bank account", Auth: wire.User, Status: http.StatusCreated, Rejections: payment.OrderPayout.Rejects,
		Words: wire.Stopped,
		Description: "The money leaves the account at once, and comes back if the payout fails. " +
			"The sandbox answers within two seconds; there, account numbers that end in 9999 are closed.",
		IsRepeat: api.RepeatIf(repeatsPayout),
	})}
}

type payoutRequest struct {
	Reference string `json:"transactionId" mod:"lower" validate:"required,uuid" doc:"Names the payout for good: the same facts again answer the first one"`
	wire.Amount
	Asset       string           `json:"asset" validate:"required,oneof=COP"`
	Description string           `json:"description,omitempty" mod:"trim" validate:"max=255"`
	Provider    string           `json:"provider,omitempty" validate:"omitempty,oneof=cobre"`
	From        store.ID         `json:"fromAccountId,omitempty" validate:"max=100" doc:"The user's oldest COP account when absent"`
	Destination wire.Destination `json:"destination" validate:"required"`
}

type payoutResponse struct {
	Success   bool     `json:"success"`
	PaymentID store.ID `json:"paymentId"`
	ID        store.ID `json:"id" doc:"The same"`
	Status    string   `json:"status" validate:"oneof=PENDING COMPLETED FAILED"`
}

func (a *area) payout(c *api.Call, in payoutRequest) (payoutResponse, error) {
	key, err := a.Personal.Of(c, self(c))
	if err != nil {
		return payoutResponse{}, err
	}
	order := payment.Order{Reference: in.Reference, Payout: payment.Payout{
		Transfer: wallet.Transfer{From: in.From, Amount: in.Minor(), Currency: in.Asset, Memo: key.Seal(in.Description), Booking: wire.Booking},
		Method:   payment.ToAccount, Destination: personal.SealValue(key, in.Destination.Account()),
	}}
	if order.Facts, err = a.Personal.Hash(c, personal.Facts, in.Reference+key.Text(order.Payout.Destination)); err != nil {
		return payoutResponse{}, err
	}
	if *a.sandbox() && strings.HasSuffix(in.Destination.Number, "9999") {
		order.Fails = "account_closed"
	}
	p, err := payment.OrderPayout.Submit(c, a.Proposer, order)
	return payoutResponse{true, p.ID, p.ID, wire.StatusOf(p)}, wire.NameConflict("transactionId", err)
}

func (a *area) tellPayout(kind string) api.Teller {
	return func(v *store.View, e outbox.Event) []api.Message {
		p := payment.OfEvent(v, &e)
		return []api.Message{{User: p.Owner, Type: kind, Data: wire.PayoutOf(a.Personal.In(v), p)}}
	}
}

// repeatsPayout reports whether the transactionId has led to an earlier payout.
func repeatsPayout(v *store.View, tenant string, out payoutResponse) bool {
	_, found := payment.Get(v, tenant, out.ID)
	return found
}
