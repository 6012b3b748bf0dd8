package network

import (
	"cmp"
	"strconv"

	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/vaultspay/carddata"
	"coffer/http/vaultspay/webhooks/decision"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type amounts struct {
	Amount          ledger.Amount `json:"amount"`
	Currency        string        `json:"currencyCode" doc:"The merchant's"`
	Billed          ledger.Amount `json:"billingAmount"`
	BillingCurrency *string       `json:"billingCurrencyCode"`
	Charges         ledger.Amount `json:"totalCharges"`
}

func amountsOf(original, billed account.Money, charges ledger.Amount) amounts {
	return amounts{original.Amount, original.Currency, billed.Amount, wire.OrNull(billed.Currency), charges}
}

type response struct {
	Code   string  `json:"responseCode"`
	Reason *string `json:"declineReason"`
}

func responseOf(code, reason string) response {
	return response{cmp.Or(code, clearing.Approved), wire.OrNull(reason)}
}

type authorization struct {
	ID        uint64  `json:"id"`
	Record    *uint64 `json:"transactionRecordId" doc:"Null for an inquiry, an amount of 0 and an unknown card"`
	UUID      *string `json:"transactionId"`
	Reference string  `json:"networkReference"`
	Card      *uint64 `json:"cardId"`
	Token     *uint64 `json:"cardToken"`
	Status    string  `json:"status" validate:"oneof=HELD CAPTURED REVERSED EXPIRED DECLINED INFO UNMATCHED" doc:"UNMATCHED, with the id 0, answers a reversal that waits for its authorization"`
	response
	Approval  *string `json:"authorizationCode"`
	DecidedBy string  `json:"decidedBy" validate:"oneof=RULES PARTNER TIMEOUT"`
	amounts
	Rate      string         `json:"conversionRate"`
	Held      ledger.Amount  `json:"heldAmount" doc:"With its charges"`
	Captured  ledger.Amount  `json:"capturedAmount"`
	Reversed  ledger.Amount  `json:"reversedAmount" doc:"By reversals"`
	Refunded  ledger.Amount  `json:"refundedAmount"`
	Available *ledger.Amount `json:"availableBalance" doc:"Null but for an inquiry"`
	ExpiresAt wire.Time      `json:"expiresAt" nullable:"true"`
	CreatedAt wire.Time      `json:"createdAt"`
}

func authorizationOf(a *clearing.Authorization) authorization {
	s := &a.Standing
	out := authorization{
		ID: a.Number, Reference: a.Reference, Card: wire.OrNull(a.Card), Token: wire.OrNull(a.Token), Status: s.Stage.String(),
		response: responseOf(a.Decline.Code, a.Decline.Reason), DecidedBy: s.DecidedBy.String(),
		amounts: amountsOf(a.Money, a.Billed, s.Charges), Rate: cmp.Or(a.Rate, "1"),
		Held: s.Held, Captured: s.Captured, Reversed: s.Reversed, Refunded: s.Refunded,
		ExpiresAt: wire.Time(a.ExpiresAt), CreatedAt: wire.Time(a.At),
	}
	if a.UUID != "" {
		out.Record, out.UUID = &a.Number, &a.UUID
	}
	if a.Code != 0 {
		out.Approval = new(strconv.FormatUint(a.Code, 10))
	}
	if a.Inquiry {
		out.Available = &a.Available
	}
	return out
}

type posting struct {
	ID   uint64 `json:"id" doc:"Of the transaction record"`
	UUID string `json:"transactionId"`
	Card uint64 `json:"cardId"`
	amounts
	Status        account.State  `json:"status" validate:"oneof=SUCCESS"`
	Authorization *authorization `json:"authorization"`
}

func postingOf(a *clearing.Answer) posting {
	p := &a.Posting
	out := posting{ID: p.Record, UUID: p.UUID, Card: p.Card, amounts: amountsOf(p.Money, p.Billed, p.Charges), Status: account.Succeeded}
	if a.Authorization.Number != 0 {
		out.Authorization = new(authorizationOf(&a.Authorization))
	}
	return out
}

// news is the members of a webhook about a payment.
type news struct {
	Transaction step           `json:"transaction"`
	Card        carddata.Brief `json:"card"`
}

type step struct {
	ID   uint64 `json:"id"`
	UUID string `json:"transactionId"`
	amounts
	response
	Merchant *account.Merchant `json:"merchant"`
}

func (a *area) tell(what string) api.Teller {
	return func(v *store.View, e outbox.Event) []api.Message {
		t, s := clearing.StepOf(v, &e)
		card, _ := issuing.Get(v, t.Tenant, t.Card.Number)
		told := step{
			t.Number, t.UUID(), amountsOf(s.Money, account.Money{Amount: s.Billed, Currency: t.Currency}, s.Charges),
			responseOf(t.Card.ResponseCode, t.Card.DeclineReason), personal.Value[*account.Merchant](a.Personal.In(v), t.Card.Merchant),
		}
		return []api.Message{{User: card.User, Type: "card.transaction." + what, Data: news{told, carddata.BriefOf(&card)}}}
	}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{
		Name: "CardTransaction", Summary: "A card payment has another status", Data: news{},
		Types: []string{
			"card.transaction.authorised", "card.transaction.declined", "card.transaction.posted", "card.transaction.reversed",
			"card.transaction.refunded",
		},
	},
	{
		Name: "Decision", Summary: "The partner is asked to approve a card payment", Data: question{}, Reply: decision.Reply{},
		Types: []string{outbox.DecisionRequest},
	},
}
