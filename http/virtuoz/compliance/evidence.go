package compliance

import (
	"cmp"
	"context"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/regulatory"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/books"
	"coffer/http/service/screening/identified"
	"coffer/http/virtuoz/transactions"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// dossier is a report with what is needed to read its evidence, in as many views as that takes.
type dossier struct {
	Report  Report              `json:"report"`
	Frozen  bool                `json:"frozen"`
	Height  uint64              `json:"chain_height"`
	Subject *identified.Subject `json:"subject"`

	Counterparty identified.Counterparty `json:"counterparty,omitzero"`
	// OmittedTransactions is how many transactions the report's case names beyond those that the report lists.
	OmittedTransactions int `json:"transactions_omitted,omitzero"`

	filing regulatory.Filing
	listed []regulatory.Transaction
	named  identified.People
	keys   *personal.Keys
	zone   *time.Location
	reader fsm.Reader
}

func (a area) openDossier(v *store.View, r regulatory.Report, now store.Time) (*dossier, error) {
	people := a.Personal.In(v)
	d := &dossier{Frozen: r.Frozen != nil, filing: r.Filing, reader: a.Reader, keys: a.Personal}
	e := r.Frozen
	if d.Frozen {
		// A later report must not change this one's export.
		r.Status = regulatory.Filed
		r.SupersededBy = ""
		d.named = personal.Value[identified.People](people, r.Filing.Identity)
	} else {
		r.Filing.Transactions = identified.TransactionsOf(v, &r)
		e = compliance.EvidenceOf(v, &r.Filing)
		d.named = identified.PeopleOf(v, a.Personal, &r, now)
	}
	d.Subject = d.named.Subject
	d.Counterparty = d.named.OfCase
	d.OmittedTransactions = d.named.OmittedTransactions
	d.Report = ShowReport(r, people.Text, now)
	d.Height = e.Height
	d.listed = e.Listed
	var err error
	d.zone, err = books.LoadZone(cmp.Or(e.Zone, "UTC"))
	return d, err
}

// evidence is one transaction of a report.
type evidence struct {
	ID        string   `json:"tx_id"`
	Type      string   `json:"type"`
	Status    string   `json:"status"`
	User      *string  `json:"user_id"`
	Amount    string   `json:"amount"`
	Currency  string   `json:"currency"`
	CreatedAt api.Time `json:"created_at"`
	Entry     *entry   `json:"entry"` // nil if no money has moved

	Counterparty identified.Counterparty `json:"counterparty,omitzero"`
	// IsCounterpartyOmitted marks an entry of a period that the filing has not reached.
	IsCounterpartyOmitted bool `json:"counterparty_omitted,omitzero"`
}

// entry is what the chain holds of a transaction.
type entry struct {
	ID       string    `json:"entry_id"`
	Height   uint64    `json:"height"`
	Hash     string    `json:"entry_hash"`
	BookedAt api.Time  `json:"booked_at"`
	Date     string    `json:"date"`
	Postings []posting `json:"postings"`
}

type posting struct {
	Account  string `json:"account"`
	Side     string `json:"side"`
	Amount   string `json:"amount"`
	Currency string `json:"currency"`

	net   ledger.Amount
	owner store.ID
}

func (d *dossier) entryOf(v *store.View, f *ledger.Fact) *entry {
	booked := store.Time(f.Entry.Time)
	e := &entry{
		ID: f.ID, Height: f.Entry.Index + 1, Hash: f.Entry.Chain.String(), BookedAt: api.Time(booked),
		Date: d.dateOf(booked),
	}
	for _, leg := range f.Legs {
		account, _ := ledger.Get(v, leg.Account)
		side := "credit"
		if leg.Net < 0 {
			side = "debit"
		}
		e.Postings = append(e.Postings, posting{
			Account: transactions.AccountOf(funds.Leg{Account: leg.Account, Owner: account.Owner}), Side: side,
			Amount: wire.Format(leg.Net, account.Currency), Currency: account.Currency, net: leg.Net, owner: account.Owner,
		})
	}
	return e
}

func (d *dossier) dateOf(t store.Time) string { return t.Std().In(d.zone).Format(time.DateOnly) }

// each visits the listed transactions in their order, and then the others of a periodic report, oldest first.
func (d *dossier) each(ctx context.Context, visit func([]evidence) error) error {
	var part []evidence
	err := d.reader.Read(ctx, fsm.Stale, func(v *store.View) error {
		part = d.readListed(v)
		return nil
	})
	period := identified.PeriodOf(&d.filing, d.zone, d.Height)
	for err == nil && period.HasMore() {
		err = d.reader.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
			part, err = d.readPeriod(v, period, part)
			return err
		})
		if err == nil && period.HasMore() {
			err = visit(part)
			part = nil
		}
	}
	if err != nil {
		return err
	}
	return visit(part)
}

func (d *dossier) readListed(v *store.View) (all []evidence) {
	for _, t := range d.listed {
		shown := evidence{
			ID: string(t.ID), Type: t.Type, Status: t.Status, User: wire.Text(t.User),
			Amount: wire.Format(ledger.Amount(t.Amount), t.Currency), Currency: t.Currency, CreatedAt: api.Time(t.CreatedAt),
			Counterparty: d.named.Counterparties[t.ID],
		}
		if t.Height != 0 {
			shown.Entry = d.entryOf(v, new(ledger.FactAt(v, t.Height-1)))
		}
		all = append(all, shown)
	}
	return all
}

// readPeriod appends the entries of the period's next part that are not listed.
func (d *dossier) readPeriod(v *store.View, period *identified.Period, part []evidence) ([]evidence, error) {
	facts, err := period.Next(v)
	for i := range facts {
		e := d.entryOf(v, &facts[i])
		isListed := slices.ContainsFunc(d.listed, func(t regulatory.Transaction) bool { return t.Height == e.Height })
		if isListed {
			continue
		}
		shown := bookedAs(v, &facts[i], e)
		if d.Frozen {
			shown.Counterparty, shown.IsCounterpartyOmitted = d.named.InPeriod(store.ID(shown.ID), e.Height)
		} else {
			shown.Counterparty = identified.CounterpartyOf(v, d.keys, d.filing.Subject, store.ID(shown.ID))
		}
		part = append(part, shown)
	}
	return part, err
}

// bookedAs describes an entry by what never changes. So it counts as posted, and a later reversal is an entry of its own.
func bookedAs(v *store.View, f *ledger.Fact, e *entry) evidence {
	shown := evidence{ID: f.TransactionID(), Type: f.Kind, Status: string(funds.Posted), Currency: f.Currency, CreatedAt: e.BookedAt, Entry: e}
	shown.Amount = wire.Format(ledger.Amount(f.Amount), f.Currency)
	t, found := funds.OfFact(v, f)
	if found {
		shown.ID = string(t.ID)
		shown.Type = string(t.Type)
		shown.CreatedAt = api.Time(t.CreatedAt)
	}
	at := slices.IndexFunc(e.Postings, func(p posting) bool { return p.owner != "" })
	if at >= 0 {
		shown.User = wire.Text(e.Postings[at].owner)
	}
	return shown
}
