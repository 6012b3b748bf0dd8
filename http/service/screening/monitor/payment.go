package monitor

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// payment is what one entry does to one customer.
type payment struct {
	height   uint64
	at       store.Time
	amount   ledger.Amount // below zero if it leaves; zero if the entry is no payment of the customer
	currency string
	others   []store.ID // the customers on its other side; the chain does not say who is outside
	leg      int        // the customer's first
}

func (p *payment) size() ledger.Amount { return max(p.amount, -p.amount) }

// goesLike reports whether p is a payment with the currency and the direction of another.
func (p *payment) goesLike(other *payment) bool {
	return p.amount != 0 && p.amount < 0 == (other.amount < 0) && p.currency == other.currency
}

// customersIn returns those who stand behind the accounts of an entry, in the order of its legs.
func (r *reader) customersIn(f *ledger.Fact) (all []*customer) {
	for _, leg := range f.Legs {
		for _, c := range r.account(leg.Account).customers {
			if !slices.ContainsFunc(all, func(known *customer) bool { return known.key() == c.key() }) {
				all = append(all, c)
			}
		}
	}
	return all
}

// paymentsOf returns what an entry is to a customer. That is one payment, unless money has both come and left in it.
// Then what has come stands first.
func (r *reader) paymentsOf(f *ledger.Fact, c *customer) []payment {
	net := r.paymentOf(f, c)
	if c.ref.Owner != "" {
		return []payment{net}
	}
	came := payment{height: net.height, at: net.at, currency: c.currency, leg: net.leg}
	left := came
	for _, posting := range book.PostingsOf(r.view, f) {
		debit, credit := r.account(posting.Debit), r.account(posting.Credit)
		switch {
		case debit.aside || credit.aside || debit.isOf(c) == credit.isOf(c):
		case credit.isOf(c):
			came.add(posting.Amount, debit)
		default:
			left.add(-posting.Amount, credit)
		}
	}
	if came.amount == 0 || left.amount == 0 {
		return []payment{net}
	}
	return []payment{came, left}
}

func (p *payment) add(amount ledger.Amount, other *account) {
	p.amount = p.amount.PlusCapped(amount)
	if len(other.customers) > 0 && !slices.Contains(p.others, other.customers[0].ref.ID) {
		p.others = append(p.others, other.customers[0].ref.ID)
	}
}

// paymentOf returns what an entry has moved between a customer and others. What moves between the
// customer's own accounts cancels out, and fees are left out.
func (r *reader) paymentOf(f *ledger.Fact, c *customer) payment {
	p := payment{height: f.Entry.Index + 1, at: store.Time(f.Entry.Time)}
	var net, opposite ledger.Amount
	for i, leg := range slices.Backward(f.Legs) {
		if a := r.account(leg.Account); a.isOf(c) {
			net = net.PlusCapped(leg.Net)
			p.currency = a.currency
			p.leg = i
		}
	}
	if net == 0 {
		return p
	}
	for _, leg := range f.Legs {
		a := r.account(leg.Account)
		isOpposite := leg.Net != 0 && leg.Net < 0 != (net < 0) && a.currency == p.currency
		if !isOpposite || a.aside || a.isOf(c) {
			continue
		}
		opposite = opposite.PlusCapped(max(leg.Net, -leg.Net))
		if len(a.customers) > 0 {
			p.others = append(p.others, a.customers[0].ref.ID) // A joint account is one payer.
		}
	}
	p.amount = min(max(net, -net), opposite)
	if c.ref.Owner != "" && len(f.Legs) == 2 && f.Amount > 0 { // The fee of a payout waits on the same account as its amount.
		p.amount = min(p.amount, ledger.Amount(f.Amount))
	}
	if net < 0 {
		p.amount = -p.amount
	}
	return p
}

// transactionOf returns the id under which the customer knows a payment.
func (r *reader) transactionOf(c *customer, p *payment) string {
	f := r.entry(p.height)
	if c.ref.Owner == "" {
		return f.TransactionID()
	}
	return ledger.SiblingOf(f.TransactionID(), p.leg)
}
