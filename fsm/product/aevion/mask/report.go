package mask

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/risk"
	"coffer/store"
)

// The limits of reports.
const (
	// ReportDays is how long after a charge its owner can report it.
	ReportDays = 120
	// MaxReports is how many charges one owner can report within risk.RepeatWindow.
	MaxReports = 200
)

// Report is an owner's statement that a charge was fraud. It is the label from which a model learns.
type Report struct {
	Charge    store.ID   `cbor:"1,keyasint"`
	Owner     store.ID   `cbor:"2,keyasint"`
	At        store.Time `cbor:"3,keyasint"`
	ChargedAt store.Time `cbor:"4,keyasint"`
	// Against is the merchant in whose run the report counts. It is empty if the report counts in none, as
	// for an owner's second report about the same merchant.
	Against     store.ID   `cbor:"5,keyasint,omitempty"`
	DismissedAt store.Time `cbor:"6,keyasint,omitempty"`
	DismissedBy store.ID   `cbor:"7,keyasint,omitempty"`
	Reason      string     `cbor:"8,keyasint,omitempty"` // of the dismissal, encrypted
}

// Stands reports whether there is a report that nobody has dismissed.
func (r Report) Stands() bool { return r.At != 0 && r.DismissedAt == 0 }

var (
	reports        = store.NewTable("card.reports", func(r *Report) store.ID { return r.Charge }).Since(risk.Since)
	recentReports  = store.AddIndex(reports, "recent", func(r *Report) (store.Newest, bool) { return store.Newest(r.At), true }).Since(risk.Since)
	reportsByOwner = store.AddIndex(reports, "owner", func(r *Report) (ownerTime, bool) {
		return store.PairOf(r.Owner, store.Newest(r.At)), true
	}).Since(risk.Since)
	reportsAgainst = store.AddIndex(reports, "merchant", func(r *Report) (ownerTime, bool) {
		return store.PairOf(r.Against, store.Newest(r.ChargedAt)), r.Against != "" && r.Stands()
	}).Since(risk.Since)
)

// ReportOf returns the report of a charge. It is zero if there is none.
func ReportOf(r store.Reader, charge store.ID) Report {
	found, _ := reports.Get(r, charge)
	return found
}

// Reports iterates over all reports, newest first.
func Reports(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Report] {
	return recentReports.Scan(r, store.All{}, after)
}

// Rejections of reports.
var (
	ErrTooOld         = fsm.Reject(fsm.Conflict, "charge_too_old")
	ErrTooManyReports = fsm.Reject(fsm.Conflict, "too_many_reports")
	ErrNoReport       = fsm.Reject(fsm.NotFound, "report_not_found")
)

// ReportCharge marks a charge of one of the acting user's cards as fraud. It moves no money and ends no card.
// A repeated request returns the first report, also if that was dismissed.
var ReportCharge = fsm.Command[Subject, Report]{
	Name: "card.report/1", Since: risk.Since, Rejects: fsm.Rejections{identity.ErrAuthRequired, ErrNoCharge, ErrTooOld, ErrTooManyReports},
	Words: fsm.Words{Title: "Fraud report"},
}

func report(ctx *fsm.Context, in Subject) (Report, error) {
	if ctx.Actor.Kind != fsm.User {
		return Report{}, identity.ErrAuthRequired
	}
	c, found := GetCharge(ctx, in.ID)
	if !found || string(c.Owner) != ctx.Actor.ID {
		return Report{}, ErrNoCharge
	}
	first, isRepeat := reports.Get(ctx, c.ID)
	if isRepeat {
		return first, nil
	}
	if c.At.Add(ReportDays*store.Day) < ctx.Now {
		return Report{}, ErrTooOld
	}
	count, hasCounted := earlierReports(ctx, &c)
	if count >= MaxReports {
		return Report{}, ErrTooManyReports
	}
	r := Report{Charge: c.ID, Owner: c.Owner, At: ctx.Now, ChargedAt: c.At}
	if c.WasScored() && !hasCounted {
		r.Against = c.MerchantAccount()
	}
	r.save(ctx, &c, 1)
	return r, nil
}

// earlierReports counts the recent reports of a charge's owner, and says whether one has counted against its merchant.
func earlierReports(ctx *fsm.Context, c *Charge) (count int, hasCounted bool) {
	for _, r := range reportsByOwner.Scan(ctx, c.Owner, nil) {
		if risk.Seconds(ctx.Now)-risk.Seconds(r.At) >= risk.RepeatWindow {
			break
		}
		count++
		hasCounted = hasCounted || r.Against == c.By
	}
	return count, hasCounted
}

// save stores a report that was made, with a change of 1, or dismissed, with -1.
func (r *Report) save(ctx *fsm.Context, c *Charge, change int64) {
	reports.Put(ctx, *r)
	risk.CountReport(ctx, c.Verdict, c.At, change)
	risk.CountReport(ctx, c.Shadow, c.At, change)
	if r.Against == "" {
		return
	}
	times := func(yield func(int64) bool) {
		for _, standing := range reportsAgainst.Scan(ctx, r.Against, nil) {
			if !yield(risk.Seconds(standing.ChargedAt)) {
				return
			}
		}
	}
	risk.SetRun(ctx, r.Against, risk.RunOf(times))
}

// Dismissal is the input of DismissReport.
type Dismissal struct {
	Charge store.ID `cbor:"1,keyasint"`
	Reason string   `cbor:"2,keyasint"` // encrypted
}

// DismissReport makes a reported charge count as a good one again. It is for an identity.MoneyAdmin who is neither
// the owner nor the merchant. A repeated request changes nothing.
var DismissReport = fsm.Command[Dismissal, Report]{
	Name: "card.dismiss_report/1", Since: risk.Since, Rejects: fsm.Rejections{identity.ErrForbidden, ErrNoReport, identity.ErrSecondPerson},
	Words: fsm.Words{Act: "dismiss the fraud report of charge {Charge}", Group: "money"},
}

func dismissReport(ctx *fsm.Context, in Dismissal) (Report, error) {
	err := identity.Permit(ctx, ctx.Actor, identity.MoneyAdmin)
	if err != nil {
		return Report{}, err
	}
	r, found := reports.Get(ctx, in.Charge)
	if !found {
		return Report{}, ErrNoReport
	}
	c, _ := GetCharge(ctx, r.Charge)
	if identity.AmongPeople(ctx, store.ID(ctx.Actor.ID), c.Owner, c.By) {
		return Report{}, identity.ErrSecondPerson
	}
	if r.Stands() {
		r.DismissedAt = ctx.Now
		r.DismissedBy = store.ID(ctx.Actor.ID)
		r.Reason = in.Reason
		r.save(ctx, &c, -1)
	}
	return r, nil
}
