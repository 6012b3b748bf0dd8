// Package regulatory keeps reports to authorities. VirtuOZ's officers write them, and the cases of
// screening draft them for all APIs. They are encrypted under the appliance's key, and outlast the people they name.
package regulatory

import (
	"coffer/fsm"
	"coffer/fsm/outbox/history"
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
