package regulatory

import (
	"iter"

	"coffer/fsm/identity"
	"coffer/store"
)

type reportKey = store.Pair[store.Pair[store.Text, store.Text], store.Newest]

// reportList has the reports that share something, so that no filter reads rows in vain.
type reportList struct {
	byStatus, standing *store.Index[store.ID, Report, reportKey]
}

const everywhere = "*"

var (
	reports        = store.NewTable("compliance.reports", func(r *Report) store.ID { return r.ID })
	allReports     = listReports("all", func(*Report) string { return everywhere })
	byJurisdiction = listReports("jurisdiction", func(r *Report) string { return r.Filing.Jurisdiction })
	bySubject      = listReports("subject", func(r *Report) string { return string(r.Filing.Subject) })
)

func listReports(name string, shared func(*Report) string) reportList {
	key := func(r *Report, s ReportStatus) reportKey {
		return store.PairOf(store.PairOf(store.Text(shared(r)), store.Text(s)), store.Newest(r.CreatedAt))
	}
	return reportList{
		store.AddIndex(reports, name+"_status", func(r *Report) (reportKey, bool) { return key(r, r.Status), shared(r) != "" && r.Platform == "" }),
		store.AddIndex(reports, name, func(r *Report) (reportKey, bool) {
			return key(r, ""), shared(r) != "" && r.Status != Superseded && r.Platform == ""
		}),
	}
}

// GetReport returns the report of an id, if it is VirtuOZ's.
func GetReport(r store.Reader, id store.ID) (Report, bool) {
	report, found := reports.Get(r, id)
	return report, found && report.Platform == ""
}

// ReportFilter chooses reports: those of a subject, else those of a jurisdiction, else all.
type ReportFilter struct {
	Subject      store.ID
	Jurisdiction string
	Status       ReportStatus // empty for all that are not superseded
	Reader       store.ID     // who sees none about themselves
}

// Reports visits reports, newest first.
func Reports(r store.Reader, f ReportFilter, after store.Cursor) iter.Seq2[store.Cursor, Report] {
	list, shared := allReports, everywhere
	if f.Subject != "" {
		list, shared = bySubject, string(f.Subject)
	} else if f.Jurisdiction != "" {
		list, shared = byJurisdiction, f.Jurisdiction
	}
	index := list.standing
	if f.Status != "" {
		index = list.byStatus
	}
	return func(yield func(store.Cursor, Report) bool) {
		for cursor, report := range index.Scan(r, store.PairOf(store.Text(shared), store.Text(f.Status)), after) {
			if own := f.Reader != "" && identity.SamePerson(r, report.Filing.Subject, f.Reader); !own && !yield(cursor, report) {
				return
			}
		}
	}
}
