package ledgerimport

import (
	"cmp"
	"slices"
	"strconv"

	"coffer/fsm/ledger/book"
)

// equityPrefix and a currency name the account against which opening balances and the parts of a
// large transaction are booked. They add up to zero, so an import leaves its balance as it was.
const equityPrefix = "equity:import:"

// book adds a transaction of a journal. One with too many accounts is cut into parts by their names,
// so that the order of the rows does not matter. The first part keeps the reference.
func (r *reader) book(t Transaction, legs []leg) error {
	if err := r.checkBalance(t.line, legs, "the transaction is not balanced", ""); err != nil {
		return err
	}
	if len(legs) <= MaxLegs {
		t.Postings = r.pair(legs)
		r.add(t)
		return nil
	}
	slices.SortFunc(legs, func(a, b leg) int { return cmp.Compare(r.Accounts[a.account].Name, r.Accounts[b.account].Name) })
	part, number := t, 1
	for some := range slices.Chunk(legs, book.MaxPostings) {
		r.throughEquity(part, some)
		number++
		part.Reference, part.ID = plainNumber(t.Reference)+"#"+strconv.Itoa(number), ""
	}
	return nil
}

// add leaves out and counts a transaction that moves nothing.
func (r *reader) add(t Transaction) {
	if len(t.Postings) > 0 {
		r.Transactions = append(r.Transactions, t)
	} else if r.kind == Journal {
		r.Empty++
	}
}

// pair gives each debit to the credits of its currency, in their order.
func (r *reader) pair(legs []leg) (postings []Posting) {
	for i := range legs {
		for j := range legs {
			debit, credit := &r.Accounts[legs[i].account], &r.Accounts[legs[j].account]
			if amount := min(legs[i].debit, -legs[j].debit); amount > 0 && debit.Currency == credit.Currency {
				postings = append(postings, Posting{debit.Name, credit.Name, amount})
				legs[i].debit, legs[j].debit = legs[i].debit-amount, legs[j].debit+amount
			}
		}
	}
	return postings
}

// throughEquity books each leg against the equity account of its currency. A leg of that account
// itself needs no posting, because the others leave exactly its amount there.
func (r *reader) throughEquity(t Transaction, legs []leg) {
	for _, l := range legs {
		a := r.Accounts[l.account]
		equity := &r.Accounts[r.place(Account{Name: equityPrefix + a.Currency, Type: "equity", Currency: a.Currency, line: a.line})]
		switch {
		case equity.Name == a.Name:
		case l.debit > 0:
			t.Postings = append(t.Postings, Posting{a.Name, equity.Name, l.debit})
		default:
			t.Postings = append(t.Postings, Posting{equity.Name, a.Name, -l.debit})
		}
	}
	r.add(t)
}
