// Package regulatory keeps reports to authorities. VirtuOZ's officers write them, and the cases of
// screening draft them for all APIs. They are encrypted under the appliance's key, and outlast the people they name.
package regulatory

import (
	"coffer/fsm"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/settings"
	"coffer/store"
)

// ReportStatus says whether a report has gone to its authority, and still stands.
type ReportStatus string

// The states of a report.
const (
	Draft      ReportStatus = "draft"
	Filed      ReportStatus = "filed"
	Superseded ReportStatus = "superseded"
)

// Filing is what a report says, and the input of AddReport. It never changes.
type Filing struct {
	Jurisdiction string     `cbor:"1,keyasint"`
	Type         string     `cbor:"2,keyasint"`           // SAR, STR, CTR or PERIODIC
	Filed        bool       `cbor:"3,keyasint,omitempty"` // else it is a draft
	Narrative    string     `cbor:"4,keyasint"`           // encrypted
	Subject      store.ID   `cbor:"5,keyasint,omitempty"`
	Transactions []store.ID `cbor:"6,keyasint,omitempty"`
	DetectedAt   store.Time `cbor:"7,keyasint,omitempty"`
	PeriodFrom   string     `cbor:"8,keyasint,omitempty"`
	PeriodTo     string     `cbor:"9,keyasint,omitempty"`
	Reference    string     `cbor:"10,keyasint,omitempty"` // the authority's number, encrypted
	Supersedes   store.ID   `cbor:"11,keyasint,omitempty"`
	// Identity is what the subject's KYC said when the report was filed, encrypted. See package http/service/screening/identified.
	Identity string `cbor:"12,keyasint,omitempty" since:"4"`
}

// Report is a filing on the record.
type Report struct {
	ID           store.ID     `cbor:"1,keyasint"`
	Status       ReportStatus `cbor:"2,keyasint"`
	Filing       Filing       `cbor:"3,keyasint"`
	SupersededBy store.ID     `cbor:"4,keyasint,omitempty"`
	CreatedBy    store.ID     `cbor:"5,keyasint"`
	CreatedAt    store.Time   `cbor:"6,keyasint"`

	// A case of screening drafts a report with these.
	Case     store.ID   `cbor:"7,keyasint,omitempty" since:"3"`
	Due      store.Time `cbor:"8,keyasint,omitempty" since:"3"`
	Platform string     `cbor:"9,keyasint,omitempty" since:"3"` // empty for VirtuOZ, whose API lists no others
	// Frozen is set for a report that was filed under version 4 or later.
	Frozen *Evidence `cbor:"10,keyasint,omitempty" since:"4"`
}

// Evidence says which facts a report rests on, as they stood at one moment. The entries of the chain never change, so
// it only has to hold what can.
type Evidence struct {
	Height uint64        `cbor:"1,keyasint,omitempty"` // of the chain's last entry
	Zone   string        `cbor:"2,keyasint,omitempty"` // in which the days of its period count
	Listed []Transaction `cbor:"3,keyasint,omitempty"`
}

// Freezing is fired with a report that is about to be stored as filed, by whichever command. A listener sets Frozen.
var Freezing = fsm.NewHook[*Report]("regulatory.freezing")

// Transaction is one that a report lists.
type Transaction struct {
	ID        store.ID   `cbor:"1,keyasint"`
	Type      string     `cbor:"2,keyasint"`
	Status    string     `cbor:"3,keyasint"`
	User      store.ID   `cbor:"4,keyasint,omitempty"`
	Amount    int64      `cbor:"5,keyasint"`
	Currency  string     `cbor:"6,keyasint"`
	CreatedAt store.Time `cbor:"7,keyasint"`
	Height    uint64     `cbor:"8,keyasint,omitempty"` // of its entry, if money has moved
}

// dueAfter is FinCEN's time from detection to filing.
var dueAfter = map[string]int64{"SAR": 30 * store.Day, "STR": 30 * store.Day, "CTR": 15 * store.Day}

// Deadline is when the report has to be filed. It is zero for a periodic one, and
// without a time of detection.
func (r *Report) Deadline() store.Time {
	if r.Due != 0 {
		return r.Due
	}
	allowed, due := dueAfter[r.Filing.Type]
	if !due || r.Filing.DetectedAt == 0 {
		return 0
	}
	return r.Filing.DetectedAt.Add(allowed)
}

// DueAt returns the deadline that VIRTUOZ_FILING_DAYS sets for a filing, or zero if the usual one holds.
func (f *Filing) DueAt(r store.Reader) store.Time {
	usual, hasDeadline := dueAfter[f.Type]
	if !hasDeadline || f.DetectedAt == 0 {
		return 0
	}
	days, isSet := settings.FilingDays.Number(r, f.Jurisdiction+"."+f.Type)
	if isSet {
		return f.DetectedAt.Add(days * store.Day)
	}
	days, isSet = settings.FilingDays.Number(r, f.Jurisdiction)
	if !isSet || f.Type == "CTR" && days*store.Day > usual {
		return 0 // US:30 must not give a CTR more than its 15 days.
	}
	return f.DetectedAt.Add(days * store.Day)
}

// Overdue reports whether a draft has passed its deadline.
func (r *Report) Overdue(now store.Time) bool {
	return r.Status == Draft && r.Deadline() != 0 && r.Deadline() < now
}

// Put stores a report. One of VirtuOZ gets an event in its history.
func (r *Report) Put(ctx *fsm.Context) {
	reports.Put(ctx, *r)
	if r.Platform == "" {
		history.Record(ctx, history.Event{Kind: history.ReportUpdated, Object: r.ID, Status: string(r.Status), Owner: r.Filing.Subject})
	}
}

// Latest returns the report of an id, of whichever API, or the one that has taken its place. It is zero if there is none.
func Latest(r store.Reader, id store.ID) Report {
	report, _ := reports.Get(r, id)
	for report.SupersededBy != "" {
		report, _ = reports.Get(r, report.SupersededBy)
	}
	return report
}
