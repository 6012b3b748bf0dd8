package payment

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// UnstatedFunding is a movement of a partner's own money that has no stored statement line. Either a person has booked it by
// hand, or version 1, which stored no lines, has imported it from a file.
type UnstatedFunding struct {
	External  string        // under which it was booked
	Reference string        // that its partner writes on a transfer
	Day       Day           // on which it was booked
	Amount    ledger.Amount // below zero if the money has left
	Currency  string
}

// UnstatedFundings lists a platform's fundings that have no statement line and were booked on or after the given day, newest
// first. It reads every funding of that period, so it is meant for preparing an import, and is too slow for a command.
func UnstatedFundings(r store.Reader, platform string, since Day) (found []UnstatedFunding) {
	for _, p := range byCreated.Scan(r, store.Text(platform+" "+string(Funding)), nil) {
		if DayOf(p.CreatedAt) < since {
			break
		}
		_, stated := LineOf(r, platform, p.External)
		if stated || p.Rail != Bank {
			continue
		}
		partner, _ := identity.Partner(r, platform, store.ID(p.Tenant))
		f := UnstatedFunding{External: p.External, Reference: PayInReference(partner), Day: DayOf(p.CreatedAt), Amount: p.Amount, Currency: p.Currency}
		if p.Status != Credited {
			f.Amount = -f.Amount
		}
		found = append(found, f)
	}
	return found
}

// UnstatedReturns lists the payouts of a bank account that went to the bank and came back on or after the given day, but
// whose return has no stored statement line. A person, a status report or a file of outcomes has reported these returns. A
// payout of any age may come back, so the function reads all failed and returned payouts. It is meant for preparing an
// import, and is too slow for a command.
func UnstatedReturns(r store.Reader, tenant string, since Day) (found []Payment) {
	for _, status := range []Status{Returned, Failed} {
		for _, p := range ByStatus(r, tenant, Out, status, nil) {
			if DayOf(p.Out.ReturnedAt) < since {
				continue
			}
			_, stated := LineOf(r, tenant, p.Out.ReturnedBy)
			stated = stated || p.Out.ACH.ReturnedIn.ID != 0 && !p.AwaitsReturn(r)
			wentToBank := status == Returned || p.Out.Batch != 0
			if !stated && p.Rail == Bank && wentToBank {
				found = append(found, p)
			}
		}
	}
	return found
}

// UnstatedDeposits lists the deposits that people have booked since a time, and that no stored line accounts for.
// It reads every deposit of that time.
func UnstatedDeposits(r store.Reader, tenant string, since store.Time) (found []Payment) {
	for _, p := range All(r, tenant, In, nil) {
		if p.CreatedAt < since {
			break
		}
		_, stated := LineOf(r, tenant, p.External)
		if !stated && p.Rail == Bank && p.Status == Credited {
			found = append(found, p)
		}
	}
	return found
}

// DepositLike returns a line that may be the return of a payout, but was booked to the payout's wallet as a deposit. It
// looks at the lines within NearDays of today. For a payout that is still Submitted, only lines known from a CSV file alone
// count, because no other format reports such a return as a plain credit without the payout's debit.
func DepositLike(r store.Reader, p *Payment, today Day) (Line, bool) {
	return depositLike(r, p, today, func(*Line) bool { return false })
}

// depositLike is DepositLike without the lines that are known to be no return.
func depositLike(r store.Reader, p *Payment, today Day, isNoReturn func(*Line) bool) (Line, bool) {
	isUnderWay := p.Status == Submitted && !legacyReturnsOnlySettled(r)
	if p.Status != Settled && !isUnderWay {
		return Line{}, false
	}
	clue := Clue{Tenant: p.holder(), Currency: p.Currency, Amount: p.Amount}
	first := today.Plus(-NearDays)
	if debit, stated := LineOf(r, p.holder(), p.External); stated {
		first = max(first, debit.Day)
	}
	for l := range Lines(r, clue, first, today.Plus(NearDays)) {
		if isUnderWay && !l.mayReturnUndebited(r, p) || isNoReturn(&l) {
			continue
		}
		if l.wasDepositedTo(r, p) {
			return l, true
		}
		deposit, found := Find(r, p.holder(), Bank, l.External)
		if !found || deposit.Status != Credited || deposit.CreatedAt < p.CreatedAt {
			continue
		}
		fundsSameTenant := deposit.Direction == Funding && deposit.Tenant == p.Tenant
		if deposit.Wallet == p.Wallet || fundsSameTenant {
			return l, true
		}
	}
	return Line{}, false
}

func (l *Line) mayReturnUndebited(r store.Reader, p *Payment) bool {
	b, _ := BatchOf(r, l.Tenant, p.Out.Batch)
	_, isInCSV := l.In("csv")
	return isInCSV && len(l.Mentions) == 1 && l.At >= b.At
}
