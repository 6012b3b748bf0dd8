package network

import (
	"cmp"
	"math/rand/v2"

	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/http/api"
	"coffer/http/vaultspay/carddata"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type authorizeRequest struct {
	named
	cardNumber
	Expiry            string         `json:"expiryDate,omitempty" doc:"MM/YY"`
	CVV               string         `json:"cvv,omitempty" validate:"omitempty,number,len=3"`
	PIN               string         `json:"pin,omitempty" validate:"omitempty,number,min=4,max=12"`
	PINBlock          string         `json:"pinBlock,omitempty" validate:"omitempty,hexadecimal,len=32" doc:"ISO 9564-1 format 4 under the key of the call"`
	Type              account.Type   `json:"transactionType" validate:"required,oneof=PURCHASE ATM_WITHDRAWAL BALANCE_INQUIRY"`
	Entry             clearing.Entry `json:"entryMode" validate:"required,oneof=CHIP CONTACTLESS MAGSTRIPE ECOM MANUAL"`
	Amount            api.Integer    `json:"amount" validate:"required,min=0" doc:"A purchase of 0 checks the card"`
	Currency          string         `json:"currencyCode" validate:"required,len=3,alpha,uppercase"`
	Billed            api.Integer    `json:"billingAmount,omitzero" validate:"min=0"`
	Merchant          merchant       `json:"merchant" validate:"required"`
	ThreeDS           *threeDS       `json:"threeDs,omitempty"`
	MerchantInitiated bool           `json:"merchantInitiated,omitzero"`
}

// AcceptsUnknown holds unless the unknown field may be the amount, because processors add fields to their messages.
func (in *authorizeRequest) AcceptsUnknown([]string) bool { return in.Amount.Set }

type threeDS struct {
	Status string `json:"status" validate:"required,oneof=Y A N U R"`
}

// Check looks at what depends on other members.
func (in *authorizeRequest) Check() *api.Violation {
	_, isMonth := carddata.ParseExpiry(in.Expiry)
	return cmp.Or(
		unless(in.given(), "pan", "is required"), unless(isMonth || in.Expiry == "", "expiryDate", "must be MM/YY"),
		unless(in.PIN == "" || in.PINBlock == "", "pinBlock", "must be left out when pin is sent"),
		unless(in.Amount.Value > 0 || in.Type != account.Withdrawal, "amount", "must be at least 1"))
}

func (a *area) authorize(c *api.Call, in authorizeRequest) (authorization, error) {
	d := draft{
		Message: clearing.Message{Reference: in.Reference, Money: money(in.Amount, in.Currency), Billed: ledger.Amount(in.Billed.Value)},
		number:  in.cardNumber, data: carddata.Clear{Expiry: in.Expiry, CVV: in.CVV, PIN: in.PIN}, pinBlock: in.PINBlock,
		needsCVV: in.Entry.Remote() && !in.MerchantInitiated, merchant: &in.Merchant, content: &in,
	}
	// Were these among the facts, repeating a reference would test guesses that nobody counts.
	in.CVV, in.PIN, in.PINBlock = "", "", ""
	if err := a.seal(c, &d); err != nil {
		return authorization{}, err
	}
	request := clearing.Request{Message: d.Message, Type: in.Type, Entry: in.Entry, MerchantInitiated: in.MerchantInitiated, Caller: rand.Uint64() | 1}
	if in.ThreeDS != nil {
		request.ThreeDS = in.ThreeDS.Status
	}
	answer, err := clearing.Authorize.Submit(c, a.Proposer, request)
	switch {
	case err != nil:
	case answer.Question.Caller == request.Caller:
		answer, err = a.ask(c, &in, &d.card, answer)
	case answer.Authorization.Standing.Stage == clearing.Deciding:
		answer, err = a.await(c, in.Reference)
	}
	return authorizationOf(&answer.Authorization), err
}

func find(c *api.Call, in wire.ByID) (out authorization, err error) {
	err = c.Read(func(v *store.View) error {
		found, ok := clearing.Find(v, c.Actor().Tenant, uint64(in.ID))
		if !ok {
			return wire.ErrNotFound
		}
		out = authorizationOf(&found)
		return nil
	})
	return out, err
}
