package clearing

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// Inquiry is the type of a request that asks for the balance.
const Inquiry account.Type = "BALANCE_INQUIRY"

// Entry is how a merchant has got the data of a card.
type Entry string

// The entry modes.
const (
	Chip        Entry = "CHIP"
	Contactless Entry = "CONTACTLESS"
	Magstripe   Entry = "MAGSTRIPE"
	Online      Entry = "ECOM"
	Manual      Entry = "MANUAL"
)

// Remote tells that no terminal has read the card.
func (e Entry) Remote() bool { return e == Online || e == Manual }

// Request is the input of Authorize.
type Request struct {
	Message           Message      `cbor:"1,keyasint"`
	Type              account.Type `cbor:"2,keyasint"` // a purchase, a withdrawal or an Inquiry
	Entry             Entry        `cbor:"3,keyasint"`
	ThreeDS           string       `cbor:"4,keyasint,omitempty"` // Y, A, N, U or R
	MerchantInitiated bool         `cbor:"5,keyasint,omitempty"`
	Caller            uint64       `cbor:"6,keyasint,omitempty"` // drawn for each call, see Question
}

// Authorize judges a payment and holds its money. A decline is an answer, and no rejection.
// An answer of the stage Deciding is not the last word: see Question and Decided.
var Authorize = fsm.Command[Request, Answer]{
	Name: "clearing.authorize/1", Rejects: fsm.Rejections{account.ErrReference, account.ErrCurrency, ledger.ErrTooLarge},
	Words: fsm.Words{Title: "Card authorization"},
}

func authorize(ctx *fsm.Context, r Request) (Answer, error) {
	m, tenant := &r.Message, ctx.Actor.Tenant
	if first, used, err := receipts.Recall(ctx, tenant, m.Reference, m.Facts); used {
		return first.answer(ctx, tenant), err
	}
	before := earlyFor(ctx, m.Reference)
	a := newAttempt(ctx, &r, &before)
	if err := a.describe(ctx, m); err != nil {
		return Answer{}, err
	}
	if err := a.conclude(a.judge()); err != nil {
		return Answer{}, err
	}
	if err := a.catchUp(&before); err != nil {
		return Answer{}, err
	}
	standing := a.standing()
	receipts.Keep(ctx, tenant, m.Reference, m.Facts, receipt{Authorization: a.Number, Standing: standing})
	if standing.Stage == Deciding {
		a.question.Balance = a.account.Funds(ctx).Available
	}
	return Answer{Authorization: a.authorization(standing), Question: a.question}, nil
}

// attempt is a request on its way through the checks.
type attempt struct {
	payment
	ctx       *fsm.Context
	request   *Request
	account   account.Account
	question  Question
	cleared   account.Transaction // by clearings that have overtaken it; zero without any
	defaulted defaulted           // of those clearings
}

func newAttempt(ctx *fsm.Context, r *Request, e *early) *attempt {
	a, tenant := &attempt{ctx: ctx, request: r, defaulted: e.Defaulted}, ctx.Actor.Tenant
	presented, _ := r.Message.Card.Card(ctx, tenant)
	a.card = presented.ForPayment(ctx)
	a.account, _ = account.Get(ctx, tenant, a.card.Account)
	var first account.Transaction
	if e.Cleared != 0 {
		first, _ = account.TransactionOf(ctx, tenant, e.Cleared)
	}
	switch {
	case a.card.Number == 0 || r.Type == Inquiry || r.Message.Money.Amount <= 0:
		a.Transaction = account.Unlisted(ctx, tenant, r.Type)
	case first.Card.Number == a.card.Number && first.Account == a.account.Number:
		first.Count(ctx, account.OfCard(a.card.Lineage), 0) // limits see the payment once, and it may turn out to be a withdrawal
		a.cleared, a.Transaction = first, first
		a.Type, a.Card = r.Type, account.CardPayment{}
	default:
		a.Transaction = account.Begin(ctx, &a.account, r.Type)
	}
	a.Card.Number = a.card.Number
	return a
}

// conclude does what the checks have found.
func (a *attempt) conclude(d Decline) error {
	switch {
	case d != passed && a.cleared.Number != 0:
		return a.declineCleared(d)
	case d != passed:
		return a.decline(a.ctx, d)
	case !a.listed():
		a.Card.Available = a.account.Funds(a.ctx).Available
		return a.advance(a.ctx, informed)
	}
	a.Card.Open, a.Card.ExpiresAt = a.Card.Asked, a.At.Add(holdTime(a.request.Message.Merchant.MCC))
	if a.cleared.Number != 0 {
		a.publish(a.ctx, AuthorisedEvent, whole(&a.Transaction))
		return a.takeOver(Held)
	}
	if a.question.Endpoint != "" {
		return a.advance(a.ctx, asked)
	}
	return a.approve(a.ctx)
}

// holdTime is longer for car hire and lodging, which are billed at their end.
func holdTime(mcc string) int64 {
	if mcc >= "3351" && mcc <= "3999" || mcc == "7011" || mcc == "7512" {
		return 30 * store.Day
	}
	return 7 * store.Day
}

func (p *payment) decline(ctx *fsm.Context, d Decline) error {
	p.Card.ResponseCode, p.Card.DeclineReason, p.Card.Open = d.Code, d.Reason, account.Part{}
	p.publish(ctx, DeclinedEvent, whole(&p.Transaction))
	return p.advance(ctx, declined)
}

// approve holds the money of a purchase, and posts that of a withdrawal.
func (p *payment) approve(ctx *fsm.Context) error {
	if err := p.hold(ctx); err != nil || p.Type != account.Withdrawal {
		return err
	}
	_, err := p.capture(ctx, &Message{Money: p.original(p.Card.Open)}, p.Card.Open)
	return err
}

func (p *payment) hold(ctx *fsm.Context) error {
	p.Card.ResponseCode = Approved
	err := p.advance(ctx, approved)
	step := whole(&p.Transaction)
	step.Charges = p.Charges.Total()
	p.publish(ctx, AuthorisedEvent, step)
	return err
}
