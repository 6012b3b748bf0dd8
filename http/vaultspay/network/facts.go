package network

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
)

// original names the authorization that a message follows.
type original struct {
	Authorization wire.ID `json:"authorizationId,omitzero"`
	Follows       string  `json:"originalReference,omitempty" validate:"omitempty,printascii,max=36" doc:"Its networkReference"`
}

func (o original) message(n named) clearing.Message {
	return clearing.Message{Reference: n.Reference, Authorization: uint64(o.Authorization), Follows: o.Follows}
}

// fact is what clearings and refunds share.
type fact struct {
	named
	original
	cardNumber
	Billed   api.Integer `json:"billingAmount,omitzero" validate:"min=1"`
	Merchant *merchant   `json:"merchant,omitempty"`
}

// Check wants something to find the card by.
func (in *fact) Check() *api.Violation {
	return unless(in.original != original{} || in.given(), "authorizationId", "is required unless originalReference or pan is sent")
}

func (in *fact) draft(content any, amount api.Integer, currency string) *draft {
	d := &draft{Message: in.message(in.named), number: in.cardNumber, merchant: in.Merchant, content: content}
	d.Money, d.Billed = money(amount, currency), ledger.Amount(in.Billed.Value)
	return d
}

func (a *area) post(c *api.Call, command fsm.Command[clearing.Message, clearing.Answer], d *draft) (posting, error) {
	if err := a.seal(c, d); err != nil {
		return posting{}, err
	}
	answer, err := command.Submit(c, a.Proposer, d.Message)
	return postingOf(&answer), err
}

type clearRequest struct {
	fact
	Amount   api.Integer `json:"amount,omitzero" null:"money" validate:"min=1" doc:"Unless given, the authorized amount less partial reversals and partial clearings"`
	Currency string      `json:"currencyCode,omitempty" validate:"omitempty,len=3,alpha,uppercase" doc:"That of the authorization unless given, else the card's"`
	Final    *bool       `json:"final,omitempty" doc:"Releases the rest of the hold; true unless given"`
}

// AcceptsUnknown holds unless the unknown field may be the amount, because the message reports what has happened.
func (in *clearRequest) AcceptsUnknown([]string) bool { return in.Amount.Set }

func (a *area) clear(c *api.Call, in clearRequest) (posting, error) {
	d := in.draft(&in, in.Amount, in.Currency)
	if d.Partial = in.Final != nil && !*in.Final; !d.Partial {
		in.Final = nil // the default is the same content
	}
	return a.post(c, clearing.Clear, d)
}

type refundRequest struct {
	fact
	Amount   api.Integer `json:"amount" validate:"required,min=1"`
	Currency string      `json:"currencyCode" validate:"required,len=3,alpha,uppercase"`
}

// AcceptsUnknown holds unless the unknown field may be the amount, because the message reports what has happened.
func (in *refundRequest) AcceptsUnknown([]string) bool { return in.Amount.Set }

func (a *area) refund(c *api.Call, in refundRequest) (posting, error) {
	return a.post(c, clearing.Refund, in.draft(&in, in.Amount, in.Currency))
}

type reverseRequest struct {
	named
	original
	Amount api.Integer `json:"amount,omitzero" null:"money" validate:"min=1" doc:"In the merchant's currency; all unless given"`
}

// AcceptsUnknown holds unless the unknown field may be the amount, because the message reports what has happened.
func (in *reverseRequest) AcceptsUnknown([]string) bool { return in.Amount.Set }

// Check wants an authorization.
func (in *reverseRequest) Check() *api.Violation {
	return unless(in.original != original{}, "authorizationId", "is required unless originalReference is sent")
}

func (a *area) reverse(c *api.Call, in reverseRequest) (_ authorization, err error) {
	m := in.message(in.named)
	m.Money = money(in.Amount, "")
	if m.Facts, err = a.facts(c, &in); err != nil {
		return authorization{}, err
	}
	answer, err := clearing.Reverse.Submit(c, a.Proposer, m)
	if answer.Authorization.Number == 0 {
		answer.Authorization.Reference = in.Follows
	}
	return authorizationOf(&answer.Authorization), err
}
