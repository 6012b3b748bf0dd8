package payment

import (
	"iter"

	"coffer/store"
)

var (
	inDoubt = store.AddIndex(payments, "in_doubt", func(p *Payment) (all, bool) {
		return store.PairOf(store.Text(p.holder()), store.Newest(p.CreatedAt)), p.InDoubt()
	}).Since(3)
	namingDebits = store.AddIndex(unmatched, "naming_debits", func(u *Unmatched) (all, bool) {
		names := u.Rail == Bank && u.Debit && u.Payment != "" && u.Reason != Doubtful
		return store.PairOf(store.Text(u.Tenant), store.Newest(u.At)), names && u.Waits()
	}).Since(3)
)

// InDoubt reports whether a payout is under way, and that a status report has left open whether the bank pays it.
func (p *Payment) InDoubt() bool { return p.Status == Submitted && p.Out.Doubt != "" }

// PayoutsInDoubt iterates over the payouts of a bank account that are InDoubt, newest first.
func PayoutsInDoubt(r store.Reader, tenant string) iter.Seq2[store.Cursor, Payment] {
	if !inDoubt.Ready(r) {
		return func(func(store.Cursor, Payment) bool) {}
	}
	return inDoubt.Scan(r, store.Text(tenant), nil)
}

// PaidTwice iterates over the waiting debits of payouts that were given back, or that another line has
// settled, newest first. The customer or the payee then has the money twice.
func PaidTwice(r store.Reader, tenant string) iter.Seq[Unmatched] {
	return func(yield func(Unmatched) bool) {
		if !namingDebits.Ready(r) {
			return
		}
		debits := map[store.ID]int{}
		for _, u := range namingDebits.Scan(r, store.Text(tenant), nil) {
			p, _ := payments.Get(r, u.Payment)
			if p.Direction != Out || !p.expectsNoDebit(r) || u.isCharge(&p) {
				continue
			}
			debits[p.ID]++
			isBookedGross := p.Status == Failed && debits[p.ID] == 1 && u.hasComeBack(r)
			if !isBookedGross && !yield(u) {
				return
			}
		}
	}
}

// expectsNoDebit reports whether no further debit of a payout is due. It is false for a payout that a person
// has settled, or whose return was stated before its debit. The bank has yet to state the debit of these.
func (p *Payment) expectsNoDebit(r store.Reader) bool {
	_, debited := LineOf(r, p.holder(), p.External)
	failedWithoutBouncing := p.Status == Failed && !p.Out.Bounced
	return debited || p.Out.SettledBy == ByLine || failedWithoutBouncing
}

// isCharge reports whether a debit is too small to pay the payout that it names.
func (u *Unmatched) isCharge(p *Payment) bool {
	return u.Currency == p.Currency && u.Amount < p.Amount-p.Amount/10
}

// hasComeBack reports whether a credit of a debit's amount names the same payout and waits too. Some banks
// book a payout that they reject in this way.
func (u *Unmatched) hasComeBack(r store.Reader) bool {
	debit, _ := LineOf(r, u.Tenant, u.External)
	credits := Clue{Tenant: u.Tenant, Currency: u.Currency, Amount: u.Amount}
	for l := range Lines(r, credits, debit.Day.Plus(-NearDays), debit.Day.Plus(debitDays)) {
		credit, found := FindUnmatched(r, u.Tenant, Bank, l.External)
		if found && credit.Waits() && credit.Payment == u.Payment && credit.Reason != Doubtful {
			return true
		}
	}
	return false
}
