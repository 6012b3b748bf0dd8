package payment

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// UnstatedFunding is a movement of a partner's own money that no stored line accounts for. A person
// has booked it by hand, or version 1 from a file.
type UnstatedFunding struct {
	External  string        // under which it was booked
	Reference string        // that its partner writes on a transfer
	Day       Day           // on which it was booked
	Amount    ledger.Amount // below zero if the money has left
	Currency  string
}

// UnstatedFundings lists those of a platform that were booked on a day or later, the newest first.
// It reads every funding of that time, so it is for an import and not for a command.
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

// UnstatedReturns lists the payouts of a bank account that the bank has had and that have come back on a day or later, although
// no stored line says so. A person, a status report or a file of outcomes has reported them. A payout of any age may come back,
// so it reads all failed and returned ones. It is for an import and not for a command.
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

// DepositLike returns a line that may be the return of a payout, and that has been booked to the payout's wallet
// as a deposit. It looks at the lines of the last NearDays days. Only a CSV file states the return of a payout
// that is still Submitted as a plain credit and without its debit, so for such a payout no other line counts.
func DepositLike(r store.Reader, p *Payment, today Day) (Line, bool) {
	isUnderWay := p.Status == Submitted && store.VersionOf(r) >= 4
	if p.Status != Settled && !isUnderWay {
		return Line{}, false
	}
	clue := Clue{Tenant: p.holder(), Currency: p.Currency, Amount: p.Amount}
	first := today.Plus(-NearDays)
	if debit, stated := LineOf(r, p.holder(), p.External); stated {
		first = max(first, debit.Day)
	}
	for l := range Lines(r, clue, first, today.Plus(NearDays)) {
		if isUnderWay && !l.mayReturnUndebited(r, p) {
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
