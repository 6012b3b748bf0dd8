package operator

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/qash/wire"
	"coffer/http/service/bank/payee"
	"coffer/store"
)

func (a *area) payoutRoutes() []api.Route {
	return []api.Route{api.Get("/payouts", a.payouts, api.Spec{
		Summary: "List payouts with their whole destinations, pending ones first", Auth: wire.Operator, Audited: true,
		Description: "To pay by hand, first make the entry for a payable payout, which keeps it out of files. Pay only if it then has no batch.",
	})}
}

type payoutsRequest struct {
	Status string `query:"status" validate:"omitempty,oneof=PENDING COMPLETED FAILED"`
	wire.Page
}

// likeStatus names one of the states behind each word.
var likeStatus = map[string]payment.Status{wire.Pending: payment.Approved, wire.Completed: payment.Settled, wire.Failed: payment.Failed}

type payout struct {
	ID            store.ID         `json:"id"`
	PaymentID     store.ID         `json:"paymentId" doc:"The same"`
	Reference     string           `json:"transactionId"`
	Partner       string           `json:"partnerId"`
	User          store.ID         `json:"userId"`
	Status        string           `json:"status" validate:"oneof=PENDING COMPLETED FAILED"`
	Amount        ledger.Amount    `json:"amount"`
	Asset         string           `json:"asset"`
	Destination   wire.Destination `json:"destination"`
	Payable       bool             `json:"payable" doc:"No file has taken it to the bank, no entry about it waits, and the partner's money covers it"`
	Batch         int64            `json:"batch,omitzero" doc:"Number of the file that has"`
	FailureReason string           `json:"failureReason,omitzero"`
	CreatedAt     api.Time         `json:"createdAt"`
	payee.BankState
}

type payoutList struct {
	Payouts []payout   `json:"payouts"`
	Next    api.Cursor `json:"nextCursor,omitzero"`
}

func (a *area) payouts(c *api.Call, in payoutsRequest) (wire.Data[payoutList], error) {
	var out payoutList
	err := c.Read(func(v *store.View) error {
		rows, people := payment.Payouts(v, identity.Qash, in.Cursor.Store()), a.Personal.In(v)
		if in.Status != "" {
			rows = payment.PayoutsLike(v, identity.Qash, likeStatus[in.Status], in.Cursor.Store())
		}
		payable := payment.Payable(v, identity.Qash)
		out.Payouts, out.Next = api.List(rows, in.Limit, func(p payment.Payment) payout {
			return payout{
				ID: p.ID, PaymentID: p.ID, Reference: p.Out.Reference, Partner: p.Tenant, User: p.Owner, Status: wire.StatusOf(p), Amount: p.Amount, Asset: p.Currency,
				Destination: wire.DestinationOf(personal.Value[payment.BankAccount](people, p.Destination)),
				Payable:     payable(&p), Batch: int64(p.Out.Batch), FailureReason: people.Text(p.Reason), CreatedAt: api.Time(p.CreatedAt),
				BankState: payee.ShowBankState(p.BankState(), people.Text),
			}
		})
		return nil
	})
	return wire.OK(out), err
}
