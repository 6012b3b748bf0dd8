// Package cases shows the cases of screening and monitoring, for the admin API, the ledger API and the console, and finds
// the evidence for a payment.
// It decrypts names, so its callers first make sure that the reader may see the case.
package cases

import (
	"coffer/fsm/ledger"
	"coffer/fsm/regulatory"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// Case is a case as people read it.
type Case struct {
	ID        store.ID           `json:"id"`
	Kind      screening.Kind     `json:"kind" doc:"customer, partner, party, payout, credit, deposit, screening, travel_rule or alert"`
	Tenant    string             `json:"tenant"`
	Subject   store.ID           `json:"subject"`
	Customer  store.ID           `json:"customer,omitempty" doc:"The user whom it concerns"`
	Account   string             `json:"account,omitempty" doc:"The name of the subject, if that is a ledger's account without a party"`
	Status    screening.Status   `json:"status" doc:"open, cleared, blocked, rejected, released or reported"`
	Set       uint64             `json:"set" doc:"Under which its latest hit was found"`
	OpenedAt  api.Time           `json:"openedAt"`
	Revision  uint64             `json:"revision" doc:"Rises with everything that is added to the case"`
	Hits      []screener.Finding `json:"hits"`
	Alerts    []Alert            `json:"alerts,omitempty"`
	Booked    []uint64           `json:"booked,omitempty" doc:"Heights of the entries that had happened outside, and were booked in spite of the case"`
	Omitted   int64              `json:"omitted,omitzero" doc:"Alerts and bookings beyond the first 100"`
	Overtaken bool               `json:"overtaken,omitzero" doc:"The bank or the blockchain has ended the payment in spite of the case"`
	Decisions []Decision         `json:"decisions,omitempty"`
	Report    *Report            `json:"report,omitempty"`
}

// Rule is a rule of monitoring, as a file of rules has it.
type Rule struct {
	Name     string        `json:"rule" validate:"required,max=40"`
	Currency string        `json:"currency,omitempty" validate:"max=20"`
	Amount   ledger.Amount `json:"amount,omitzero" doc:"In minor units"`
	Count    int64         `json:"count,omitzero"`
	Hours    int64         `json:"hours,omitzero"`
	Days     int64         `json:"days,omitzero"`
}

// Alert is one firing of a rule.
type Alert struct {
	Rule
	Version      uint64   `json:"version" doc:"Of the rules"`
	Customer     store.ID `json:"customer"`
	Transactions []string `json:"transactions" doc:"The one on which the rule has fired comes last"`
}

// AlertOf shows a firing of a rule.
func AlertOf(r *screening.Raised) Alert {
	return Alert{Rule: Rule(r.Rule), Version: r.Version, Customer: r.Customer.ID, Transactions: r.Transactions}
}

// Decision is what people have decided on a case.
type Decision struct {
	Decision screening.Verdict `json:"decision"`
	Reason   string            `json:"reason"`
	By       string            `json:"by" doc:"An officer's id, or an operator's account"`
	Second   string            `json:"second,omitempty" doc:"Who has approved it"`
	At       api.Time          `json:"at"`
}

// Report is the compliance report that a decision has drafted.
type Report struct {
	ID        store.ID                `json:"id"`
	Status    regulatory.ReportStatus `json:"status" doc:"draft or filed"`
	DueAt     api.Time                `json:"dueAt,omitzero"`
	Reference string                  `json:"reference,omitempty" doc:"The authority's number"`
	FiledAt   api.Time                `json:"filedAt,omitzero" doc:"When it was recorded as filed"`
	FiledBy   string                  `json:"filedBy,omitempty" doc:"An officer's id, or an operator's account. Release 0.3 did not keep it"`
}

// Show decrypts a case.
func Show(r store.Reader, people *personal.Reader, c *screening.Case) Case {
	shown := Case{
		ID: c.ID, Kind: c.Subject.Kind, Tenant: c.Subject.Tenant, Subject: c.Subject.ID, Customer: c.Subject.Owner,
		Status: c.Status, Set: c.Set, OpenedAt: api.Time(c.OpenedAt), Revision: c.Revision,
		Hits: []screener.Finding{}, Booked: c.Booked, Omitted: c.Omitted, Overtaken: c.Overtaken,
	}
	if _, isAccount := ledger.Get(r, c.Subject.ID); isAccount {
		shown.Account = ledger.NameOf(r, c.Subject.ID)
	}
	for _, f := range c.Findings {
		shown.Hits = append(shown.Hits, personal.Value[screener.Finding](people, f.Sealed))
	}
	for i := range c.Alerts {
		shown.Alerts = append(shown.Alerts, AlertOf(&c.Alerts[i]))
	}
	for _, d := range c.Decisions {
		shown.Decisions = append(shown.Decisions, Decision{Decision: d.Verdict, Reason: people.Text(d.Reason), By: d.By, Second: d.Second, At: api.Time(d.At)})
	}
	if report := c.ReportOf(r); report.ID != "" {
		shown.Report = &Report{ID: report.ID, Status: report.Status, DueAt: api.Time(report.Deadline()), Reference: people.Text(report.Filing.Reference)}
		if report.Status == regulatory.Filed {
			shown.Report.FiledAt = api.Time(report.CreatedAt)
			shown.Report.FiledBy = string(report.CreatedBy)
		}
	}
	return shown
}
