package payouts

import (
	"cmp"

	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

func (a *area) withdrawRoutes() []api.Route {
	const waits = "Waits up to 10 seconds for the chain, and answers the payout as it stands. So does a repeat under its Idempotency-Key."
	return []api.Route{
		api.Post("/WithdrawAsset", a.withdraw, api.Spec{
			Summary: "Pay tokens out", Description: waits + "\n\n" + destinationRules, Follows: true, Rejections: treasury.Pay.Rejects.And(wire.ErrTwoCustomers, wire.ErrReverts),
			IsRepeat: api.RepeatIf(repeatsPayout),
		}),
		api.Post("/withdraw/approve", a.decide, api.Spec{
			Summary: "Approve or reject a payout", Description: waits + "\n\n" + approvalRules, Follows: true, Rejections: treasury.Decide.Rejects.And(wire.ErrTwoCustomers, wire.ErrReverts),
			Words: wire.AskerSuspended,
		}),
		api.Post("/withdraw/speed-up", a.speedUp, api.Spec{
			Summary: "Replace a signed payout by one with a higher fee", Rejections: treasury.SpeedUp.Rejects.And(wire.ErrTwoCustomers),
			Description: "The fee rises by at least 12.5 % at the next look at the chain, if cap and coins allow it. The nonce stays, so only one of them can pay.",
		}),
		api.Post("/withdraw/cancel", a.cancel, api.Spec{
			Summary: "Cancel a payout", Rejections: treasury.Cancel.Rejects.And(wire.ErrTwoCustomers), Unknown: api.AcceptUnknown,
		}),
	}
}

type withdrawRequest struct {
	To         wire.Address `json:"walletAddress" validate:"required"`
	User       string       `json:"userId" validate:"required,max=128"`
	CustomerID string       `json:"customerId,omitempty"`
	Amount     api.JSON     `json:"amount" required:"true" holds:"number string" doc:"Tokens, such as 20.5, as a number or as text"`
	wire.CustomerHeader
}

func (a *area) order(c *api.Call, in withdrawRequest) (o hotwallet.Order, err error) {
	id, idErr := in.Customer(c, in.CustomerID)
	amount, amountErr := wire.Tokens("amount", in.Amount)
	switch err := cmp.Or(idErr, amountErr); {
	case err != nil:
		return o, err
	case amount == "":
		return o, api.Invalid("amount", wire.Required)
	case amount == "0":
		return o, api.Invalid("amount", "must be more than 0")
	}
	c.DependsOn(string(amount)) // to its last digit
	o = hotwallet.Order{Customer: string(id), User: in.User, To: string(in.To), Amount: amount}
	if key := c.Header("Idempotency-Key"); key != "" {
		o.Key, err = a.Personal.Hash(c, personal.Facts, key)
	}
	return o, err
}

func (a *area) withdraw(c *api.Call, in withdrawRequest) (reply, error) {
	o, err := a.order(c, in)
	if err != nil {
		return reply{}, err
	}
	o.Sight, err = a.look(c, func(v *store.View) (hotwallet.Customer, bool) {
		found, refused := treasury.Get(v, c.Actor(), store.ID(o.Customer), access.Pay)
		h := found.Custody
		waits := h.Chain.TokenKnown && o.Amount.Above(h.Settings.AutoLimit)
		return h, refused == nil && !waits && !h.Covers(v, o.Amount)
	})
	if err != nil {
		return reply{}, err
	}
	payout, err := treasury.Pay.Submit(c, a.Proposer, o)
	if err != nil {
		return reply{}, err
	}
	return outcome(a.follow(c, payout), "Withdraw completed", "Withdraw pending")
}

type subjectRequest struct {
	ID         store.ID `json:"transactionId" validate:"required,len=24,hexadecimal"`
	CustomerID string   `json:"customerId,omitempty"`
	wire.CustomerHeader
}

func (in subjectRequest) subject(c *api.Call) (treasury.Subject, error) {
	customer, err := in.Optional(c, in.CustomerID)
	return treasury.Subject{ID: in.ID, Customer: customer}, err
}

type decisionRequest struct {
	subjectRequest
	Approve *bool `json:"approve" validate:"required" nullable:"false"`
}

func (a *area) decide(c *api.Call, in decisionRequest) (reply, error) {
	s, err := in.subject(c)
	if err != nil {
		return reply{}, err
	}
	sight, err := a.look(c, func(v *store.View) (hotwallet.Customer, bool) {
		found, t, refused := treasury.Find(v, c.Actor(), s, access.Decide)
		return found.Custody, refused == nil && *in.Approve && t.Status() == hotwallet.Waiting && !found.Custody.Covers(v, found.Tokens(t.Amount))
	})
	if err != nil {
		return reply{}, err
	}
	payout, err := treasury.Decide.Submit(c, a.Proposer, treasury.Decision{Subject: s, Approve: *in.Approve, Sight: sight})
	if err != nil {
		return reply{}, err
	}
	return outcome(a.follow(c, payout), "Withdraw approved and completed", "Withdraw approved, transfer pending")
}

func (a *area) cancel(c *api.Call, in subjectRequest) (reply, error) {
	s, err := in.subject(c)
	if err != nil {
		return reply{}, err
	}
	payout, err := treasury.Cancel.Submit(c, a.Proposer, s)
	if payout.Transaction.Status() == hotwallet.Pending {
		return wire.Say("Withdraw cancellation pending", wire.TransactionOf(payout)), err
	}
	return wire.Say("Withdraw cancelled", wire.TransactionOf(payout)), err
}

func (a *area) speedUp(c *api.Call, in subjectRequest) (reply, error) {
	s, err := in.subject(c)
	if err != nil {
		return reply{}, err
	}
	payout, err := treasury.SpeedUp.Submit(c, a.Proposer, s)
	return wire.Say("Higher fee requested", wire.TransactionOf(payout)), err
}

// repeatsPayout reports whether the Idempotency-Key, which a payout keeps for ever, has led to an earlier payout.
func repeatsPayout(v *store.View, _ string, out reply) bool {
	_, found := hotwallet.Get(v, out.Result.ID)
	return found
}
