package wallet

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// totals are what all movements of a command leave together.
type totals struct {
	moved   uint64
	height  uint64 // of the first chain entry
	first   Moved
	tallies []tally
	places  map[store.ID]int // of users in tallies, once there are many
	notices []notice
	stats   Stats
}

// tally is what they mean to one customer.
type tally struct {
	limits.Move
	scores int64 // movements with somebody else
	latest int   // number + 1 of their latest notice in totals
}

// notice is what a customer is told of all that came or went in one currency.
type notice struct {
	outbox.Notice
	before int // number + 1 of another one for the same customer, 0 for none
}

// of finds a customer's tally; they stand in order of first appearance.
func (t *totals) of(user store.ID) *tally {
	if at := t.find(user); at >= 0 {
		return &t.tallies[at]
	}
	if t.places != nil {
		t.places[user] = len(t.tallies)
	}
	t.tallies = append(t.tallies, tally{Move: limits.Move{User: user}})
	return &t.tallies[len(t.tallies)-1]
}

// fewTallies are searched faster than looked up.
const fewTallies = 8

// find returns the place of a customer's tally, -1 for none yet.
func (t *totals) find(user store.ID) int {
	if len(t.tallies) <= fewTallies {
		return slices.IndexFunc(t.tallies, func(t tally) bool { return t.User == user })
	}
	if t.places == nil {
		t.places = map[store.ID]int{}
		for i := range t.tallies {
			t.places[t.tallies[i].User] = i
		}
	}
	if at, ok := t.places[user]; ok {
		return at
	}
	return -1
}

// add counts one movement of a customer.
func (t *totals) add(one tally) *tally {
	sum := t.of(one.User)
	sum.In, sum.Out = limits.Sum(sum.In, one.In), limits.Sum(sum.Out, one.Out)
	sum.Counted, sum.Count, sum.scores = limits.Sum(sum.Counted, one.Counted), sum.Count+1, sum.scores+one.scores
	return sum
}

// notice finds what a customer is told of a kind in a currency. Few have more than one,
// however many wallets they have.
func (t *totals) notice(of *tally, kind, currency string) *outbox.Notice {
	for at := of.latest; at != 0; at = t.notices[at-1].before {
		if n := &t.notices[at-1]; n.Kind == kind && n.Currency == currency {
			return &n.Notice
		}
	}
	t.notices = append(t.notices, notice{outbox.Notice{Kind: kind, Currency: currency}, of.latest})
	of.latest = len(t.notices)
	return &t.notices[of.latest-1].Notice
}

// note gathers what follows from one movement.
func (m *mover) note(done *Moved, counted int64, posted *ledger.Posted) {
	t := &m.totals
	if t.moved == 0 {
		t.height, t.first = posted.Height, *done
	}
	t.moved++
	var points int64
	if m.from.Owner != m.to.Owner {
		points = 1
	}
	amount, fee := done.Amount, done.Fee
	if done.Currency != limits.CapCurrency {
		amount, fee = 0, 0 // sums of money are kept in one currency
	}
	if m.from.Owner != "" {
		m.caps.outgoing = limits.Sum(m.caps.outgoing, counted)
		sum := t.add(tally{Move: limits.Move{User: m.from.Owner, Out: int64(amount + fee), Counted: counted}, scores: points})
		m.notify(sum, &m.from, m.op.Payer.Notice, done, posted, 0)
	}
	if m.to.Owner != "" {
		if m.op.Back > 0 {
			amount += fee
		}
		sum := t.add(tally{Move: limits.Move{User: m.to.Owner, In: int64(amount)}, scores: points})
		m.notify(sum, &m.to, m.op.Payee.Notice, done, posted, 1)
	}
	switch {
	case m.op.Uncounted:
	case m.op.Payer.System == ledger.Funding:
		limits.RecordDeposit(m.ctx, m.to.Owner, counted)
		t.stats.Deposited = saturate(t.stats.Deposited, amount)
	case m.from.Owner != "" && m.to.Owner != "":
		t.stats.Transferred = saturate(t.stats.Transferred, amount)
	}
}

// notify keeps what a customer is told of a movement: once for all of a command, and
// not of what moves between one's own wallets.
func (m *mover) notify(of *tally, a *ledger.Account, kind string, done *Moved, posted *ledger.Posted, leg int) {
	if kind == "" || m.from.Owner == m.to.Owner {
		return
	}
	n := m.totals.notice(of, kind, a.Currency)
	if n.User == "" {
		n.User, n.Ref = a.Owner, posted.Transaction(leg)
	}
	n.Amount = limits.Sum(n.Amount, int64(done.Amount))
}

// settle stores sums and scores, one audit row and one event.
func (m *mover) settle() {
	t := &m.totals
	users := make([]store.ID, len(t.tallies))
	for i := range t.tallies {
		sum := &t.tallies[i]
		users[i] = sum.User
		limits.Record(m.ctx, sum.Move)
		t.stats.Transactions += sum.Count
		if sum.scores > 0 && m.booking.Score != "" {
			reputation.Add(m.ctx, reputation.Event{Tenant: m.tenant, User: sum.User, Kind: m.booking.Score, Source: m.booking.Module,
				Weight: m.booking.Weight * sum.scores, Facts: []fsm.Detail{fsm.Text("ledgerEntryId", t.first.Entry)}})
		}
	}
	count(m.ctx, m.tenant, t.stats)
	detail := fsm.Number("transfers", int64(t.moved))
	var balances []fsm.Detail
	if t.moved == 1 {
		detail = fsm.Text("transactionId", cmp.Or(t.first.Out, t.first.In))
		balances = t.first.balances()
	}
	identity.Audit(m.ctx, identity.MoneyTrail, m.caps.user, m.op.Action, detail)
	for i := range t.notices {
		outbox.Notify(m.ctx, t.notices[i].Notice)
	}
	if m.op.Event == "" {
		return
	}
	outbox.Emit(m.ctx, outbox.Event{Kind: m.op.Event, First: t.height, Count: t.moved, Users: users, Facts: append(balances, m.op.Facts...)})
}

// balances are those of the wallets that a movement leaves.
func (done *Moved) balances() []fsm.Detail {
	list := make([]fsm.Detail, 0, 2)
	if done.Out != "" {
		list = append(list, fsm.Number("fromBalance", int64(done.FromBalance)))
	}
	if done.In != "" {
		list = append(list, fsm.Number("toBalance", int64(done.ToBalance)))
	}
	return list
}
