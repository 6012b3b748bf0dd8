package bank

import (
	"net/http"
	"slices"
	"unicode/utf8"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/identity/rbac"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/payee"
	"coffer/http/personal"
	"coffer/store"
)

// linesPath is where a console has the routes that clear lines. The four APIs with a bank account
// share them, and only the console's own forms reach them: see console.Console.Area.
const linesPath = "/lines"

var clearingCodes = api.Codes{
	identity.ErrSecondPerson.Code:  {Message: "Another person has to do this: you have asked for it, or the wallet is yours."},
	rbac.ErrStepUp.Code:            {Message: "Give a new code of your second factor."},
	approval.ErrLapsed.Code:        {Message: "The person who has asked for this is suspended, or has lost the role or the second factor for it. It can only be rejected."},
	approval.ErrNotFound.Code:      {Message: "There is no such request."},
	approval.ErrDecided.Code:       {Message: "The request has been decided, or has expired."},
	payment.ErrNoUnmatched.Code:    {Message: "The line waits no more."},
	payment.ErrRecallOpen.Code:     {Message: payment.RecallAdvice},
	payment.ErrLineScreened.Code:   {Message: "The line waits for screening. Only the decision on its case lets it go on."},
	payment.ErrLineUnfit.Code:      {Message: "Only a credit can be credited or returned, and only a debit that names no open payout can be taken from a customer. A line can be booked as a payout only while that awaits it."},
	payment.ErrMayBePayout.Code:    {Message: "The customer has a payout, and would pay for it twice or get it back twice: this line has about its amount, or that of its batch. If the line is that debit, split it into its payouts. If the books have this money already, close the line. If it is other money, say so in the form."},
	payment.ErrAwaitsNoDebit.Code:  {Message: "One of the payouts is unknown, is named twice, is in another currency, or awaits no debit."},
	payment.ErrPartsMisfitted.Code: {Message: "Name at least one payout or a part of the amount. Each part must be above zero, together they may not exceed the line, and there may be 1,000. If the bank has rejected a payout of the batch, import that report first."},
	payment.ErrNoPayee.Code:        {Message: "No such customer, wallet, account or partner can take this currency."},
	wallet.ErrInactive.Code:        {Message: "The wallet is closed."},
	wallet.ErrRefConflict.Code:     {Message: "Another payment is booked under the bank’s id of this line."},
	ledger.ErrCurrency.Code:        {Message: "The payee cannot take the currency of this line."},
	ledger.ErrTooLarge.Code:        {Message: "The books cannot take this amount."},
}

// clearingAreas has the routes for the bank accounts of the console's parts, if they have any.
func clearingAreas(c *console.Console) []api.Area {
	ask := api.Spec{Auth: api.Bearer, Hidden: true, NoDryRun: true, Version: payment.ClearLine.Since, Rejections: payment.ClearLine.Rejects}
	for _, part := range c.Parts {
		_, roles := payment.Clearers(part.Platform)
		ask.Roles = append(ask.Roles, roles...)
	}
	if len(ask.Roles) == 0 {
		return nil
	}
	for _, part := range c.Parts {
		if part.Clearing.Guard != nil {
			part.Clearing.Guard(&ask)
		}
	}
	decide := ask
	decide.Rejections = slices.Concat(ask.Rejections, approval.ApproveWish.Rejects)
	handlers := clearer{c}
	return []api.Area{c.Area(linesPath, clearingCodes, api.Post("/clear", handlers.clearLine, ask), api.Post("/decide", handlers.decideClearing, decide))}
}

// clearer has the handlers of one console's routes.
type clearer struct{ *console.Console }

type clearRequest struct {
	Tenant   string          `json:"tenant" validate:"required,max=100"`
	ID       store.ID        `json:"id" validate:"required,max=100"`
	As       payment.ClearAs `json:"as" validate:"required,oneof=credit return charge interest dismiss debit payout split"`
	Payee    string          `json:"payee,omitempty" mod:"trim" validate:"max=254"`
	Name     string          `json:"name,omitempty" mod:"trim" validate:"max=140"`
	Account  string          `json:"account,omitempty" mod:"trim" validate:"max=100"`
	BIC      string          `json:"bic,omitempty" mod:"trim" validate:"max=30"`
	Message  string          `json:"message,omitempty" mod:"trim" validate:"max=140"`
	Address  *payee.Address  `json:"address,omitempty"`
	Payouts  []string        `json:"payouts,omitempty" validate:"max=1000,dive,max=100"`
	NoPayout bool            `json:"noPayout,omitzero"`
	Amounts  string          `json:"amounts,omitempty" validate:"max=30000"`
	Reason   string          `json:"reason,omitempty" mod:"trim" validate:"max=500"`
}

// Check wants what the way of clearing needs, and an account that a bank can read.
func (in *clearRequest) Check() *api.Violation {
	number, _, err := money.ReadAccount(in.Account)
	if err != nil {
		return &api.Violation{Field: "account", Reason: err.Error()}
	}
	_, isBIC := money.ReadBIC(in.BIC)
	for _, rule := range []struct {
		broken        bool
		field, reason string
	}{
		{in.As == payment.AsCredit && in.Payee == "", "payee", "must be given"},
		{in.As == payment.AsDebit && in.Payee == "", "payee", "must be given"},
		{in.As == payment.AsReturn && in.Name == "", "name", "must be given"},
		{in.As == payment.AsReturn && in.Account == "", "account", "must be given"},
		{in.As == payment.AsDismissed && in.Reason == "", "reason", "must be given"},
		{utf8.RuneCountInString(number) > money.MaxAccount, "account", "must have at most " + console.Number(money.MaxAccount) + " characters"},
		{in.BIC != "" && !isBIC, "bic", "must be a BIC of 8 or 11 letters and digits"},
	} {
		if rule.broken {
			return &api.Violation{Field: rule.field, Reason: rule.reason}
		}
	}
	return nil
}

type clearAnswer struct {
	Waits bool `json:"waits"`
}

// StatusCode is 202 while a second person has to agree.
func (a clearAnswer) StatusCode() int {
	if a.Waits {
		return http.StatusAccepted
	}
	return http.StatusOK
}

// clearLine encrypts under the appliance's key, as a line's own texts are: they outlive who asks.
func (c clearer) clearLine(call *api.Call, in clearRequest) (clearAnswer, error) {
	if err := payee.CheckVersion(call, in.Address != nil); err != nil {
		return clearAnswer{}, err
	}
	key, err := c.Personal.Of(call, "")
	if err != nil {
		return clearAnswer{}, err
	}
	order := payment.Clear{Tenant: in.Tenant, ID: in.ID, As: in.As, NoPayout: in.NoPayout, Note: key.Seal(in.Reason)}
	switch in.As {
	case payment.AsReturn:
		order.Payer = personal.SealValue(key, payment.BankAccount{
			Owner: in.Name, Number: in.Account, BIC: in.BIC, Note: in.Message, Address: in.Address.Stored(),
		}.Electronic())
	case payment.AsCredit, payment.AsDebit:
		if order.To, err = c.findPayee(call, in); err != nil {
			return clearAnswer{}, err
		}
	case payment.AsSplit:
		if err := c.readParts(call, in, &order); err != nil {
			return clearAnswer{}, err
		}
	}
	asked, err := approval.AskFor.Submit(call, c.Proposer, order.Act())
	return clearAnswer{Waits: asked.Wish.ID != ""}, err
}

type clearingDecision struct {
	ID      store.ID `json:"id" validate:"required,max=100"`
	Approve bool     `json:"approve,omitzero"`
}

func (c clearer) decideClearing(call *api.Call, in clearingDecision) (clearAnswer, error) {
	decision := approval.RejectWish
	if in.Approve {
		decision = approval.ApproveWish
	}
	_, err := decision.Submit(call, c.Proposer, approval.Decide{ID: in.ID})
	return clearAnswer{}, err
}
