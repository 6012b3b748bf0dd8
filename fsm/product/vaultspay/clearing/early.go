package clearing

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// Bounds of what is remembered for an authorization that has not come.
const (
	awaitedFor      = 30 * store.Day // at least
	maxEarly        = 16             // reversals
	forgottenAtOnce = 2              // for each row that is written, so the table shrinks without a task
)

// early is the messages that have overtaken their authorization.
type early struct {
	Name      store.Text      `cbor:"1,keyasint"` // tenant and reference of the authorization
	Until     store.Time      `cbor:"2,keyasint"`
	Reversals []earlyReversal `cbor:"3,keyasint,omitempty"`
	Cleared   uint64          `cbor:"4,keyasint,omitempty"` // record on which its clearings are posted
	Refunds   []uint64        `cbor:"5,keyasint,omitempty"` // records of those that came before their clearing
	Defaulted defaulted       `cbor:"6,keyasint,omitempty"`
}

// defaulted sums the early clearings that have named no currency. They are posted in that of
// their record until the authorization tells which one they meant.
type defaulted struct {
	AtRate ledger.Amount `cbor:"1,keyasint,omitempty"`
	Billed account.Part  `cbor:"2,keyasint,omitempty"` // of those that the network has billed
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

// overtakes reports whether the message names, by its reference alone, an authorization that may still come.
func (m *Message) overtakes(ctx *fsm.Context) bool {
	if legacyForgetsEarlyMessages(ctx) || m.Follows == "" || m.Follows == m.Reference || m.Authorization != 0 {
		return false
	}
	_, used := receipts.Find(ctx, ctx.Actor.Tenant, m.Follows)
	return !used
}

// awaitReversal remembers a reversal until its authorization comes.
func (m *Message) awaitReversal(ctx *fsm.Context) error {
	e := earlyFor(ctx, m.Follows)
	if len(e.Reversals) == maxEarly {
		return errTooManyEarly
	}
	e.Reversals = append(slices.Clip(e.Reversals), earlyReversal{m.Reference, m.Money.Amount})
	e.keep(ctx)
	return nil
}

// awaitCurrency remembers a clearing that has named no currency.
func (m *Message) awaitCurrency(ctx *fsm.Context) {
	e := earlyFor(ctx, m.Follows)
	if m.Billed == 0 {
		e.Defaulted.AtRate += m.Money.Amount
	} else {
		e.Defaulted.Billed = e.Defaulted.Billed.Plus(account.Part{Original: m.Money.Amount, Billed: m.Billed})
	}
	e.keep(ctx)
}

// awaitRefund remembers the record of a refund, so that it counts for its payment later.
func (m *Message) awaitRefund(ctx *fsm.Context, record uint64) {
	e := earlyFor(ctx, m.Follows)
	if !legacyKeepsNoMoreRefunds(ctx, &e) {
		e.Refunds = append(slices.Clip(e.Refunds), record)
		e.keep(ctx)
	}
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
