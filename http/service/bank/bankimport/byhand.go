package bankimport

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/service/bank/statement"
)

// sum is an amount in its currency.
type sum struct {
	currency string
	amount   ledger.Amount
}

// doubtManualEntries marks the new items that may be money which a person has booked under another
// reference, such as the one that the bank's portal shows. Each manual entry casts doubt on one item
// of the file: one that names its partner if there is any, or else one that names nobody.
func (p *planner) doubtManualEntries(sources []*source) {
	fresh, stated, first := map[sum][]*item{}, map[string]bool{}, p.today
	for _, s := range sources {
		for i := range s.items {
			it := &s.items[i]
			if it.same == nil && !it.split() {
				key := sum{it.entry.Currency, it.amount()}
				fresh[key] = append(fresh[key], it)
				stated[it.former()] = true
				first = min(first, cmp.Or(it.day, p.today))
			}
		}
	}
	if len(fresh) == 0 {
		return
	}
	entries := payment.UnstatedFundings(p.view, p.tenant, first.Plus(-payment.NearDays))
	entered := map[string]bool{}
	for _, e := range entries {
		entered[e.External] = true
	}
	for _, e := range entries {
		if stated[e.External] { // recording tells what that line is
			continue
		}
		items := fresh[sum{e.Currency, e.Amount}]
		earliest, latest := e.Day.Plus(-payment.LateEntryDays), e.Day.Plus(payment.NearDays)
		for _, reference := range []string{e.Reference, ""} {
			at := slices.IndexFunc(items, func(it *item) bool {
				day := cmp.Or(it.day, p.today)
				return !it.byHand && earliest <= day && day <= latest && it.namesOnly(reference) && !entered[it.former()]
			})
			if at >= 0 {
				items[at].byHand = true
				break
			}
		}
	}
}

// namesOnly reports whether an item has this reference, or none if it is empty, and names no payout.
func (it *item) namesOnly(reference string) bool {
	if it.named == nil {
		return reference == ""
	}
	return it.named.payout == "" && it.named.reference == reference
}

// lateReturnDays is how long after it was asked for a payout may still come back.
const lateReturnDays = 120

// doubtManualReturns marks the new credits that may be the money of a payout which has come back by
// an outcome or a rejection. Such a line often quotes the reference of the payout's owner, and would be a
// deposit. Each return casts doubt on one item of the file.
func (p *planner) doubtManualReturns(sources []*source) {
	returned := payment.UnstatedReturns(p.view, p.tenant, p.firstDayOf(sources).Plus(-payment.NearDays))
	if len(returned) == 0 {
		return
	}
	credits := map[ledger.Amount][]*item{}
	inCSV, inBAI2 := map[*item]bool{}, map[*item]bool{}
	stated := map[string]bool{}
	for _, s := range sources {
		for i := range s.items {
			it := &s.items[i]
			stated[it.former()] = true
			if it.mayBeRestated() && !it.isACHReturn {
				credits[it.amount()] = append(credits[it.amount()], it)
				inBAI2[it] = s.isBAI2()
				inCSV[it] = s.Format == statement.CSV
			}
		}
	}
	for i := range returned {
		payout := &returned[i]
		items := credits[payout.Amount]
		cannotNameOwner := len(items) > 0 && isInFileOfReturns(*payout) && hasNoReference(p.view, p.people, payout)
		at := slices.IndexFunc(items, func(it *item) bool {
			// Other formats mark the return of a rejected payout, or show its debit too, which raises an alarm.
			isNewMoney := payout.Status == payment.Failed && !inCSV[it] && payout.Out.ACH.ReturnedIn.ID == 0
			// An ACH return has a type code of its own in BAI2, and a credit that names nobody waits anyway.
			isNewMoney = isNewMoney || payout.Out.ACH.Trace != "" && inBAI2[it] && it.named == nil
			isNewMoney = isNewMoney || cannotNameOwner && inBAI2[it]
			return !it.byHand && !isNewMoney && p.mayReturn(it, payout)
		})
		if at >= 0 && !stated[payout.Out.ReturnedBy] {
			items[at].byHand = true
		}
	}
}

// mayReturn reports whether a credit of a payout's amount fits its return in time, and names its owner or nobody.
func (p *planner) mayReturn(it *item, payout *payment.Payment) bool {
	day := cmp.Or(it.day, p.today)
	entered := payment.DayOf(payout.Out.ReturnedAt)
	inTime := entered.Plus(-payment.LateEntryDays) <= day && day <= entered.Plus(payment.NearDays)
	switch {
	case !inTime, it.entry.Currency != payout.Currency:
		return false
	case it.named == nil:
		return true
	case it.named.account != "":
		a, _ := account.ByDigits(p.view, it.named.account)
		return a.Owner == payout.Owner
	}
	if holder := payment.HolderOfReference(p.view, p.tenant, it.named.reference); holder != "" {
		return holder == payout.Wallet || holder == payout.Owner
	}
	return it.named.reference == cmp.Or(payment.OwnersReference(p.view, payout), funds.PayInReference(p.view, payout.Owner))
}
