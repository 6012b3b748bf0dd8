package identified

import (
	"cmp"
	"encoding/json"

	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/regulatory"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/books"
	"coffer/store"
)

// What a filing keeps of a period's counterparties has to fit into one command, and to be read within one request.
const (
	maxPeriodBytes = 256 << 10
	maxPeriodParts = 100
)

// People are whom a report names. A filed report keeps them in regulatory.Filing.Identity, where they outlast an
// erasure. Earlier releases store and read only the subject there.
type People struct {
	*Subject

	// Counterparties has the ids of transactions as its keys.
	Counterparties map[store.ID]Counterparty `json:"counterparties,omitempty"`
	// OfCase is the other side of the payment whose case has drafted the report. A stopped credit has no transaction.
	OfCase Counterparty `json:"of_case,omitzero"`
	// OmittedFrom is the first height of the chain that the filing of a periodic report has not read.
	OmittedFrom uint64 `json:"omitted_from,omitempty"`
	// OmittedTransactions is how many transactions the report's case names beyond those that the report lists. It is zero in a report from before version 6.
	OmittedTransactions int `json:"omitted_transactions,omitempty"`

	periodBytes int
}

// PeopleOf returns the people of a report as they stand, without the counterparties that only its period selects.
func PeopleOf(v *store.View, keys *personal.Keys, r *regulatory.Report, now store.Time) People {
	finder := newFinder(v, keys, r.Filing.Subject)
	all := People{Subject: subjectOf(v, keys, r.Filing.Subject, now), Counterparties: map[store.ID]Counterparty{}}
	all.OfCase = finder.ofCase(r).known()
	_, all.OmittedTransactions = listTransactions(v, r)
	for _, id := range r.Filing.Transactions {
		party := finder.ofTransaction(id).known()
		if party != (Counterparty{}) {
			all.Counterparties[id] = party
		}
	}
	return all
}

// InPeriod returns the counterparty that a filing has kept for an entry of its period, or says that it has not got so far.
func (p *People) InPeriod(transaction store.ID, height uint64) (party Counterparty, isOmitted bool) {
	party, isKept := p.Counterparties[transaction]
	return party, !isKept && p.OmittedFrom != 0 && height >= p.OmittedFrom
}

// SealPeople returns the value of regulatory.Filing.Identity for a report.
func SealPeople(c *api.Call, keys *personal.Keys, r *regulatory.Report) (string, error) {
	key, err := keys.Of(c, "")
	if err != nil {
		return "", err
	}
	var named People
	period := new(Period)
	err = c.Read(func(v *store.View) error {
		named = PeopleOf(v, keys, r, store.TimeOf(c.Time()))
		if !isPeriodic(&r.Filing) {
			return nil
		}
		named.OmittedFrom = 1
		zone, err := books.LoadZone(cmp.Or(ledger.CalendarOf(v).Zone, "UTC"))
		period = PeriodOf(&r.Filing, zone, ledger.Size(v))
		return err
	})
	goesOn := period.HasMore()
	for part := 0; err == nil && goesOn && part < maxPeriodParts; part++ {
		err = c.Read(func(v *store.View) error {
			goesOn = named.addPart(newFinder(v, keys, r.Filing.Subject), period)
			return nil
		})
	}
	isEmpty := named.Subject == nil && len(named.Counterparties) == 0 && named.OfCase == Counterparty{} && named.OmittedFrom == 0
	isEmpty = isEmpty && named.OmittedTransactions == 0
	if err != nil || isEmpty {
		return "", err
	}
	return personal.SealValue(key, named), nil
}

// addPart keeps the counterparties of a period's next part. A report can be filed whatever its size, and without the
// archive or the journal's index. So each of those only ends the reading, and OmittedFrom says where.
func (p *People) addPart(finder partyFinder, period *Period) (goesOn bool) {
	defer store.CatchArchiveError(new(error))
	facts, err := period.Next(finder.view)
	if err != nil {
		return false
	}
	for i := range facts {
		height := facts[i].Entry.Index + 1
		t, _ := funds.OfFact(finder.view, &facts[i])
		if !p.keep(t.ID, finder.ofTransaction(t.ID).known()) {
			return false
		}
		p.OmittedFrom = height + 1
	}
	return period.HasMore()
}

// keep reports whether there was room for a counterparty of the period.
func (p *People) keep(transaction store.ID, party Counterparty) bool {
	if party == (Counterparty{}) {
		return true
	}
	text, _ := json.Marshal(party) // It has only strings.
	p.periodBytes += len(transaction) + len(text)
	if p.periodBytes > maxPeriodBytes {
		return false
	}
	p.Counterparties[transaction] = party
	return true
}
