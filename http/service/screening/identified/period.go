package identified

import (
	"slices"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/regulatory"
	"coffer/store"
)

// entriesInPart is how many entries one view reads, so that a long period holds none for long.
const entriesInPart = 1000

// Period reads the entries that a periodic report selects, oldest first and in parts.
type Period struct {
	filing  *regulatory.Filing
	zone    *time.Location
	height  uint64
	after   ledger.Position
	through ledger.Day
	hasMore bool
}

// PeriodOf begins to read the period of a filing up to a height of the chain. A report of another type has no entries.
// It reads two days more on each side, since the ledger's time zone may have changed since the report was filed.
func PeriodOf(f *regulatory.Filing, zone *time.Location, height uint64) *Period {
	const margin = 2
	p := &Period{filing: f, zone: zone, height: height, through: ledger.LastDay, hasMore: isPeriodic(f)}
	from, hasFrom := ledger.ParseDay(f.PeriodFrom)
	if hasFrom {
		p.after.Day = max(from, margin) - margin
	}
	to, hasTo := ledger.ParseDay(f.PeriodTo)
	if hasTo {
		p.through = min(to, ledger.LastDay-margin) + margin
	}
	return p
}

func isPeriodic(f *regulatory.Filing) bool {
	return f.Type == "PERIODIC" && f.PeriodFrom+f.PeriodTo != ""
}

// HasMore reports whether Next has a further part.
func (p *Period) HasMore() bool { return p.hasMore }

// Next returns the selected entries of the next part, which may have none. They are valid as long as the view is.
func (p *Period) Next(v *store.View) (selected []ledger.Fact, err error) {
	if !ledger.Ready(v) {
		return nil, ledger.ErrNotReady
	}
	read := 0
	for at := range ledger.Journal(v, identity.VirtuOZ, p.after, p.through) {
		if at.Height > p.height {
			break
		}
		if read == entriesInPart {
			return selected, nil
		}
		read++
		p.after = at
		f := ledger.FactAt(v, at.Height-1)
		if p.selects(v, &f) {
			selected = append(selected, f)
		}
	}
	p.hasMore = false
	return selected, nil
}

// selects reports whether an entry lies in the period, and moves the money of the subject if there is one.
func (p *Period) selects(v *store.View, fact *ledger.Fact) bool {
	f := p.filing
	date := store.Time(fact.Entry.Time).Std().In(p.zone).Format(time.DateOnly)
	isInPeriod := date >= f.PeriodFrom && (f.PeriodTo == "" || date <= f.PeriodTo)
	isSubjects := func(leg ledger.Leg) bool {
		account, _ := ledger.Get(v, leg.Account)
		return account.Owner == f.Subject
	}
	return isInPeriod && (f.Subject == "" || slices.ContainsFunc(fact.Legs, isSubjects))
}
