package funds

import (
	"cmp"
	"iter"
	"slices"
	"sort"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/history"
	"coffer/store"
)

// Begun iterates over the events of the history below a number and within a period, newest first. Each
// comes with the transaction that it has begun, or with a zero one, so that the caller can bound
// its work. Every transaction comes once. An end of zero leaves the period open.
func Begun(r store.Reader, below uint64, since, until store.Time) iter.Seq2[uint64, Transaction] {
	return func(yield func(uint64, Transaction) bool) {
		number := min(below, history.Length(r))
		if until != 0 {
			number = uint64(sort.Search(int(number), func(i int) bool { return history.At(r, uint64(i)).At > until }))
		}
		for ; number > 0; number-- {
			if e := history.At(r, number-1); e.At < since || !yield(number-1, begunBy(r, &e)) {
				return
			}
		}
	}
}

// begunBy takes the first event of a transaction, and for that of an escrow the event of its contract.
func begunBy(r store.Reader, e *history.Event) (t Transaction) {
	switch own := e.Kind == history.TransactionUpdated || e.Kind == history.PayoutUpdated || e.Kind == history.DepositUpdated; {
	case own && e.Sequence == 1:
		if t, _ = transactions.Get(r, e.Object); slices.Contains([]Type{EscrowFund, EscrowRelease, EscrowRefund, EscrowSplit}, t.Type) {
			return Transaction{}
		}
	case !own && e.Height != 0 && e.Kind != history.WalletUpdated:
		f := ledger.FactAt(r, e.Height-1)
		t, _ = Get(r, store.ID(f.TransactionID()))
	}
	return t
}

// OfPayment returns the transaction that a payment carries.
func OfPayment(r store.Reader, p *payment.Payment) (Transaction, bool) {
	return byRecord.Get(r, store.Uint64(max(p.In.Record, p.Out.Record)))
}

// ByExternal returns the transaction that staff have entered under a bank's reference, else the one
// that they have matched with it.
func ByExternal(r store.Reader, reference string) (Transaction, bool) {
	if t, ok := byExternal.Get(r, store.Text(reference)); ok {
		return t, true
	}
	return byLine.Get(r, store.Text(reference))
}

// PayerOf returns the customer whose PayInReference stands in a text, or nobody.
func PayerOf(r store.Reader, text string) store.ID {
	reference, _ := payment.FindReference(text)
	p, _ := byReference.Get(r, store.Text(reference))
	return p.User
}

// OfFact returns the transaction that an entry of the chain has posted.
func OfFact(r store.Reader, f *ledger.Fact) (Transaction, bool) {
	return Get(r, store.ID(cmp.Or(f.PrivateText(transactionID), f.TransactionID())))
}
