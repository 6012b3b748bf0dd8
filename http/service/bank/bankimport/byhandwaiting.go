package bankimport

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// namedNobody are the reasons for which a line waits until a file says whose it is.
var namedNobody = []string{payment.NoPartner, payment.NoAccount, payment.NoCheckout, payment.NoPayout, payment.NoMatch}

// doubtWaitingLines marks the items that say whose a waiting line is, if people have booked its amount in another
// way since it began to wait. Each such booking casts doubt on one item of the file.
func (p *planner) doubtWaitingLines(sources []*source) {
	var items []*item
	since := p.view.Applied().Time
	for _, s := range sources {
		for i := range s.items {
			it := &s.items[i]
			if it.namesPayeeOfWaitingLine() {
				items = append(items, it)
				since = min(since, it.same.At, store.TimeOf(it.same.Day.Time()))
			}
		}
	}
	if len(items) == 0 {
		return
	}
	entered := p.enteredByHand(since)
	for _, it := range items {
		key := sum{it.entry.Currency, it.amount()}
		if entered[key] > 0 {
			entered[key]--
			it.byHand = true
		}
	}
}

func (it *item) namesPayeeOfWaitingLine() bool {
	l := it.same
	if l == nil || l.waits == nil || l.Doubt != "" || !slices.Contains(namedNobody, l.waits.Reason) {
		return false
	}
	return it.named != nil && !it.namesPayout() && len(it.transactions) == 0
}

// enteredByHand counts what has moved on the bank account in the books since a time, and has no line.
func (p *planner) enteredByHand(since store.Time) map[sum]int {
	entered := map[sum]int{}
	bank, err := book.BankOf(p.view, p.tenant)
	if err == nil {
		for _, bound := range bank.Accounts {
			for _, u := range p.unstatedNear(bound.Currency, payment.DayOf(since)) {
				if u.Day >= ledger.DayOf(since) {
					entered[sum{bound.Currency, u.Amount}]++
				}
			}
		}
		return entered
	}
	for _, f := range payment.UnstatedFundings(p.view, p.tenant, payment.DayOf(since)) {
		entered[sum{f.Currency, f.Amount}]++
	}
	for _, deposit := range payment.UnstatedDeposits(p.view, p.tenant, since) {
		entered[sum{deposit.Currency, deposit.Amount}]++
	}
	for _, payout := range payment.UnstatedReturns(p.view, p.tenant, payment.DayOf(since)) {
		if payout.Status == payment.Returned && payout.Out.ReturnedAt >= since {
			entered[sum{payout.Currency, payout.Amount}]++
		}
	}
	return entered
}
