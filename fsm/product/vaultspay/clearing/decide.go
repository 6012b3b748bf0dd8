package clearing

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Decider is who had the last word on an authorization.
type Decider uint8

// The deciders. Their numbers are stored.
const (
	ByRules Decider = iota
	ByPartner
	ByTimeout
)

// String is the name that others are told.
func (d Decider) String() string { return [...]string{"RULES", "PARTNER", "TIMEOUT"}[d] }

// Question tells one caller to ask the partner, and then to submit Decide. Others may see it
// in a replayed result: they wait, so the partner is asked once.
type Question struct {
	Caller   uint64        `cbor:"1,keyasint,omitempty"` // of the Request
	Endpoint store.ID      `cbor:"2,keyasint,omitempty"`
	Account  uint64        `cbor:"3,keyasint,omitempty"`
	Balance  ledger.Amount `cbor:"4,keyasint,omitempty"` // available beside the hold
}

// Grace is how long after the partner's time a node may report, before it is taken for failed.
const Grace = 2 * store.Second

// partnerAgrees cannot wait below the log: it puts the question, and Decide declines in its place.
func partnerAgrees(a *attempt) Decline {
	if s, ok := outbox.Decider(a.ctx, a.Tenant); ok {
		a.question = Question{Caller: a.request.Caller, Endpoint: s.ID, Account: a.Account}
		a.Card.ApproveOnTimeout, a.DueAt = s.ApproveOnTimeout, a.At.Add(s.TimeoutMillis*store.Millisecond+Grace)
	}
	return passed
}

// Verdict is the input of Decide.
type Verdict struct {
	Authorization uint64 `cbor:"1,keyasint"`
	Answered      bool   `cbor:"2,keyasint,omitempty"` // else the partner's default counts
	Approved      bool   `cbor:"3,keyasint,omitempty"`
}

// Decide settles a Question. What was settled meanwhile stays, and is the answer.
var Decide = fsm.Command[Verdict, Answer]{
	Name: "clearing.decide/1", Rejects: fsm.Rejections{ErrMessage, ledger.ErrTooLarge},
	Words: fsm.Words{Title: "Decision on an authorization"},
}

func decide(ctx *fsm.Context, v Verdict) (Answer, error) {
	p, err := (&Message{Authorization: v.Authorization}).original(ctx, ctx.Actor.Tenant)
	switch {
	case err != nil:
		return Answer{}, err
	case p.stage() != Deciding:
	case v.Answered:
		err = p.settle(ctx, ByPartner, v.Approved)
	default:
		err = p.settle(ctx, ByTimeout, p.Card.ApproveOnTimeout)
	}
	answer, _ := Decided(ctx, p.Tenant, p.Reference)
	return answer, err
}

var refusals = map[Decider]Decline{ByPartner: {"05", "PARTNER_DECLINED"}, ByTimeout: {"05", "DECISION_TIMEOUT"}}

// settle ends the wait for the partner.
func (p *payment) settle(ctx *fsm.Context, by Decider, approve bool) error {
	defer p.answered(ctx)
	p.Card.DecidedBy = uint8(by)
	if !approve {
		return p.decline(ctx, refusals[by])
	}
	if a, _ := account.Get(ctx, p.Tenant, p.Account); wallet.Screened(ctx, a.Wallet) { // The stop has come since the question.
		return p.decline(ctx, accountUnavailable)
	}
	return p.approve(ctx)
}

// answered makes the present standing the answer to the request, for good.
func (p *payment) answered(ctx *fsm.Context) {
	receipts.Revise(ctx, p.Tenant, p.Reference, receipt{Authorization: p.Number, Standing: p.standing()})
}
