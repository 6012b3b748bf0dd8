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

// InDoubt reports whether the payout is Submitted and a status report has left it unclear whether the bank will pay it.
func (p *Payment) InDoubt() bool { return p.Status == Submitted && p.Out.Doubt != "" }

// PayoutsInDoubt iterates over the payouts of a bank account that are InDoubt, newest first.
func PayoutsInDoubt(r store.Reader, tenant string) iter.Seq2[store.Cursor, Payment] {
	if !inDoubt.Ready(r) {
		return func(func(store.Cursor, Payment) bool) {}
	}
	return inDoubt.Scan(r, store.Text(tenant), nil)
}

// PaidTwice iterates, newest first, over the unmatched debits that name a payout which was refunded to the customer, or
// which another line has already settled, or which was also sent to another of the ledger's banks. Such a debit means that the
// customer or the payee has received the money twice.
func PaidTwice(r store.Reader, tenant string) iter.Seq[Unmatched] {
	return func(yield func(Unmatched) bool) {
		if !namingDebits.Ready(r) {
			return
		}
		debits := map[store.ID]int{}
		for _, u := range namingDebits.Scan(r, store.Text(tenant), nil) {
			p, isStored := payments.Get(r, u.Payment)
			isLostElsewhere := u.Reason == OtherBank && !isStored
			isAtOtherBank := u.Reason == OtherBank && p.Out.Batch != 0
			isSurplus := p.Direction == Out && (isAtOtherBank || p.expectsNoDebit(r)) && !u.isCharge(&p)
			if !isSurplus && !isLostElsewhere {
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

// expectsNoDebit reports whether no further debit is expected for a payout. It is false for a payout that was settled by
// hand, and for one whose return was reported before its debit, because in both cases the debit has yet to appear on a
// statement.
func (p *Payment) expectsNoDebit(r store.Reader) bool {
	_, debited := LineOf(r, p.holder(), p.External)
	failedWithoutBouncing := p.Status == Failed && !p.Out.Bounced
	return debited || p.Out.SettledBy == ByLine || failedWithoutBouncing
}

// isCharge reports whether the debit is more than a tenth below the amount of the payout that it names. Such a debit is
// taken for a bank charge, not for the payout itself.
func (u *Unmatched) isCharge(p *Payment) bool {
	return u.Currency == p.Currency && u.Amount < p.Amount-p.Amount/10
}

// hasComeBack reports whether an unmatched credit has the same amount as this debit and names the same payout. Some banks
// book a payout that they reject as such a pair of a debit and a credit.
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
