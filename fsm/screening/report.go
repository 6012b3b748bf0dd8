package screening

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/regulatory"
	"coffer/store"
)

// reportDays is how many business days an authority such as OFAC allows for the report of a block or a rejection.
const reportDays = 10

// afterBusinessDays adds a number of days to a time, skipping Saturdays and Sundays. It ignores public holidays, so the
// deadline that it returns may be earlier than the real one, but not later.
func afterBusinessDays(from store.Time, days int) store.Time {
	const saturday, sunday = 2, 3 // Day 0 was a Thursday.
	for days > 0 {
		from = from.Add(store.Day)
		if weekday := ledger.DayOf(from) % 7; weekday != saturday && weekday != sunday {
			days--
		}
	}
	return from
}

func (c *Case) draftReport(ctx *fsm.Context, made Decided) {
	r := regulatory.Report{
		ID: ctx.NewID("rpt"), Status: regulatory.Draft, CreatedAt: ctx.Now, Case: c.ID, Due: afterBusinessDays(ctx.Now, reportDays),
		Filing: regulatory.Filing{Type: "STR", Narrative: made.Reason, Subject: c.Subject.Owner, DetectedAt: c.OpenedAt},
	}
	if c.Platform != identity.VirtuOZ {
		r.Platform = c.Platform
	}
	r.Put(ctx)
	c.Report = r.ID
	c.Filed = false
}

// Unfiled iterates over the cases whose report is still a draft, the oldest first.
func Unfiled(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Case] {
	return func(yield func(store.Cursor, Case) bool) {
		for at, c := range unfiled.Scan(r, store.All{}, after) {
			if c.ReportOf(r).Status == regulatory.Draft && !yield(at, c) {
				return
			}
		}
	}
}

// ReportOf returns the latest version of the case's report. It is zero if the case has none.
func (c *Case) ReportOf(r store.Reader) regulatory.Report { return regulatory.Latest(r, c.Report) }

// Filing is the input of FileReport.
type Filing struct {
	Case      store.ID `cbor:"1,keyasint"`
	Reference string   `cbor:"2,keyasint"`                     // the authority's number, encrypted under the appliance's key
	Identity  string   `cbor:"3,keyasint,omitempty" since:"4"` // see regulatory.Filing
	// Transactions are the transactions that the case is about. They are used only if the draft report lists none.
	Transactions []store.ID `cbor:"4,keyasint,omitempty" since:"5"`
}

// ErrNoDraft is returned for a case that has no report, or whose report is already filed.
var ErrNoDraft = fsm.Reject(fsm.Conflict, "no_draft_report")

// FileReport records that people have sent the report of a case to its authority.
var FileReport = fsm.Command[Filing, Case]{
	Name: "screening.file_report/1", Since: Since, Rejects: fsm.Rejections{identity.ErrForbidden, ErrNoCase, ErrNoDraft},
	Words: fsm.Words{
		Title: "Filing of a report",
		Act:   "record that the report of screening case {Case} is filed",
		Group: "customers",
	},
}

func fileReport(ctx *fsm.Context, f Filing) (Case, error) {
	c, err := find(ctx, f.Case)
	if err != nil {
		return Case{}, err
	}
	draft := c.ReportOf(ctx)
	if draft.Status != regulatory.Draft {
		return Case{}, ErrNoDraft
	}
	filed := draft
	filed.ID = ctx.NewID("rpt")
	filed.Status = regulatory.Filed
	filed.CreatedAt = ctx.Now
	if !legacyOmitsWhoFiled(ctx) {
		filed.CreatedBy = store.ID(nameOfActor(ctx))
	}
	filed.Filing.Filed = true
	filed.Filing.Reference = f.Reference
	filed.Filing.Supersedes = draft.ID
	filed.Filing.Identity = f.Identity
	if len(filed.Filing.Transactions) == 0 {
		filed.Filing.Transactions = f.Transactions
	}
	err = regulatory.Freezing.Fire(ctx, &filed)
	if err != nil {
		return Case{}, err
	}
	filed.Put(ctx)
	draft.Status = regulatory.Superseded
	draft.SupersededBy = filed.ID
	draft.Put(ctx)
	c.Filed = true
	cases.Put(ctx, c)
	return c, nil
}
