package clearing

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet/account"
	"coffer/store"
)

// Bounds of what is remembered for an authorization that has not come.
const (
	awaitedFor      = 30 * store.Day // at least
	mostEarly       = 16             // reversals, and as many refunds
	forgottenAtOnce = 2              // for each row that is written, so the table shrinks without a task
)

// early is the messages that have overtaken their authorization.
type early struct {
	Name      store.Text      `cbor:"1,keyasint"` // tenant and reference of the authorization
	Until     store.Time      `cbor:"2,keyasint"`
	Reversals []earlyReversal `cbor:"3,keyasint,omitempty"`
	Cleared   uint64          `cbor:"4,keyasint,omitempty"` // record on which its clearings are posted
	Refunds   []uint64        `cbor:"5,keyasint,omitempty"` // records of those that came before any clearing
}

type earlyReversal struct {
	Reference string        `cbor:"1,keyasint"`
	Amount    ledger.Amount `cbor:"2,keyasint,omitempty"` // 0 for all
}

var (
	earlies      = store.NewTable("clearing.early", func(e *early) store.Text { return e.Name }).Since(2)
	earliesByAge = store.AddIndex(earlies, "until", func(e *early) (store.Time, bool) { return e.Until, true })
)

var errTooManyEarly = invalid("originalReference", "does not exist, and 16 reversals wait for it already")

func earlyName(tenant, reference string) store.Text { return store.Text(tenant + "/" + reference) }

// earlyFor returns what waits for the authorization of a reference, or an empty row for it.
func earlyFor(ctx *fsm.Context, reference string) early {
	name := earlyName(ctx.Actor.Tenant, reference)
	if e, found := earlies.Get(ctx, name); found {
		return e
	}
	return early{Name: name}
}

// keep stores the row, and deletes some whose time is over.
func (e *early) keep(ctx *fsm.Context) {
	oldest, _ := store.Collect(earliesByAge.Scan(ctx, store.All{}, nil), forgottenAtOnce)
	for _, old := range oldest {
		if old.Until <= ctx.Now {
			earlies.Delete(ctx, old.Name)
		}
	}
	e.Until = ctx.Now.Add(awaitedFor)
	earlies.Put(ctx, *e)
}

// overtakes tells that the message names, by its reference alone, an authorization that may still come.
func (m *Message) overtakes(ctx *fsm.Context) bool {
	if ctx.Version < 2 || m.Follows == "" || m.Follows == m.Reference || m.Authorization != 0 {
		return false
	}
	_, used := receipts.Find(ctx, ctx.Actor.Tenant, m.Follows)
	return !used
}

// awaitReversal remembers a reversal until its authorization comes.
func (m *Message) awaitReversal(ctx *fsm.Context) error {
	e := earlyFor(ctx, m.Follows)
	if len(e.Reversals) == mostEarly {
		return errTooManyEarly
	}
	e.Reversals = append(slices.Clip(e.Reversals), earlyReversal{m.Reference, m.Money.Amount})
	e.keep(ctx)
	return nil
}

// awaitRefund remembers the record of a refund, so that it counts for its payment later.
func (m *Message) awaitRefund(ctx *fsm.Context, record uint64) {
	if e := earlyFor(ctx, m.Follows); len(e.Refunds) < mostEarly {
		e.Refunds = append(slices.Clip(e.Refunds), record)
		e.keep(ctx)
	}
}

// declineCleared declines on a new record. The earlier clearings stay on theirs, as forced ones.
func (a *attempt) declineCleared(d Decline) error {
	own := account.Begin(a.ctx, &a.account, a.Type)
	own.Reference, own.Card = a.Reference, a.Card
	own.Card.Forced, a.Reference = a.cleared.Number, a.cleared.Reference
	if err := a.takeOver(Unasked); err != nil {
		return err
	}
	a.Transaction = own
	return a.decline(a.ctx, d)
}

// takeOver books the record of earlier clearings anew, on the terms of their authorization.
// The partner is not asked about a payment that has happened.
func (a *attempt) takeOver(stage Stage) error {
	c, first := &a.Card, &a.cleared.Card
	a.cleared.Count(a.ctx, account.OfCard(a.card.Lineage), 0) // it may turn out to be a withdrawal
	a.Counted, a.question, c.ResponseCode = 0, Question{}, Approved
	c.Captured, c.Refunded, c.Charged, c.Totals = first.Captured, first.Refunded, first.Charged, first.Totals
	if first.Original.Currency != c.Original.Currency {
		var errCaptured, errRefunded error
		c.Captured, errCaptured = a.worth(first.Captured.Billed)
		c.Refunded, errRefunded = a.worth(first.Refunded.Billed)
		if err := cmp.Or(errCaptured, errRefunded); err != nil {
			return err
		}
		c.Totals = account.Totals{Kept: true, Billed: c.Captured, Partial: c.Captured.Original, Final: first.Totals.Final}
	}
	before := a.posted()
	err := a.rebook(a.ctx, stage, &a.request.Message)
	a.tellReturn(a.ctx, before, a.posted())
	return err
}

// catchUp applies to a new authorization the refunds and reversals that have overtaken it.
func (a *attempt) catchUp(e *early) error {
	if e.Until == 0 {
		return nil
	}
	earlies.Delete(a.ctx, e.Name)
	for _, number := range e.Refunds {
		if err := a.booked(a.ctx).countEarlyRefund(a.ctx, number); err != nil {
			return err
		}
	}
	for _, r := range e.Reversals {
		if err := a.applyReversal(a.ctx, r.Reference, r.Amount); err != nil {
			return err
		}
	}
	if a.stage() != Deciding {
		a.question = Question{}
	}
	return nil
}

// countEarlyRefund counts a refund that is posted already, if it went to the account that pays.
func (p *payment) countEarlyRefund(ctx *fsm.Context, record uint64) error {
	back, _ := account.TransactionOf(ctx, p.Tenant, record)
	if back.Account != p.Account {
		return nil
	}
	part, err := p.price(ctx, &Message{Money: back.Card.Original, Billed: back.Amount})
	if err != nil {
		return err
	}
	return p.countRefund(ctx, part, !back.Card.NetworkRate && back.Card.Original.Currency == p.Card.Original.Currency)
}
