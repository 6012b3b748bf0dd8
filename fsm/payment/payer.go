package payment

import "coffer/store"

type paidFrom = store.Pair[numbered, store.Newest]

// creditsByPayer indexes the credits for which the bank has reported the payer's IBAN, by the hash of that IBAN.
var creditsByPayer = store.AddIndex(lines, "payer", func(l *Line) (paidFrom, bool) {
	return store.PairOf(payerOf(l), store.Newest(l.At)), l.Party != 0 && l.Amount > 0
}).Since(3)

func payerOf(l *Line) numbered { return store.PairOf(store.Text(l.Tenant), store.Uint64(l.Party)) }

// maxOfPayer bounds the lines that CreditedFrom reads.
const maxOfPayer = 50

// CreditedFrom returns the other deposits and fundings that came from the same payer's account as the line, newest first. It
// looks at the latest 50 credits from that account, and leaves out those that were taken back. After an upgrade it returns
// nothing until the lines are indexed.
func CreditedFrom(r store.Reader, l *Line) (credited []Payment) {
	if l.Party == 0 || !creditsByPayer.Ready(r) {
		return nil
	}
	others, _ := store.Collect(creditsByPayer.Scan(r, payerOf(l), nil), maxOfPayer)
	for _, other := range others {
		p, booked := Find(r, l.Tenant, Bank, other.External)
		if booked && other.Number != l.Number && p.Status == Credited {
			credited = append(credited, p)
		}
	}
	return credited
}
