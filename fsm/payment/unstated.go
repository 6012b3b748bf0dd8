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
