package compliance

import (
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/regulatory"
	"coffer/http/api"
	"coffer/http/service/screening/identified"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// Report is a report in the clear.
type Report struct {
	ID           store.ID                `json:"report_id"`
	Jurisdiction string                  `json:"jurisdiction"`
	Type         string                  `json:"type" validate:"oneof=SAR STR CTR PERIODIC"`
	Status       regulatory.ReportStatus `json:"status" validate:"oneof=draft filed superseded"`
	Narrative    string                  `json:"narrative"`
	Subject      *string                 `json:"subject_user_id"`
	Transactions []store.ID              `json:"transaction_ids"`
	DetectedAt   *api.Time               `json:"detected_at"`
	PeriodFrom   *string                 `json:"period_from"`
	PeriodTo     *string                 `json:"period_to"`
	Reference    *string                 `json:"reference"`
	Supersedes   *string                 `json:"supersedes_report_id"`
	Deadline     *api.Time               `json:"filing_deadline" doc:"30 days after detected_at for SAR and STR, 15 for CTR, unless VIRTUOZ_FILING_DAYS says otherwise"`
	Overdue      bool                    `json:"overdue" doc:"Still a draft after its deadline"`
	SupersededBy *string                 `json:"superseded_by"`
	CreatedBy    store.ID                `json:"created_by"`
	CreatedAt    api.Time                `json:"created_at"`
}

// ShowReport shows a report as it stands at a time. Text decrypts.
func ShowReport(r regulatory.Report, text func(string) string, now store.Time) Report {
	f := r.Filing
	return Report{
		ID: r.ID, Jurisdiction: f.Jurisdiction, Type: f.Type, Status: r.Status, Narrative: text(f.Narrative),
		Subject: wire.Text(f.Subject), Transactions: f.Transactions, DetectedAt: wire.Time(f.DetectedAt),
		PeriodFrom: wire.Text(f.PeriodFrom), PeriodTo: wire.Text(f.PeriodTo), Reference: wire.Text(text(f.Reference)),
		Supersedes: wire.Text(f.Supersedes), SupersededBy: wire.Text(r.SupersededBy),
		Deadline: wire.Time(r.Deadline()), Overdue: r.Overdue(now), CreatedBy: r.CreatedBy, CreatedAt: api.Time(r.CreatedAt),
	}
}

type reportRequest struct {
	Jurisdiction string                  `json:"jurisdiction" validate:"required,eq=EU|iso3166_1_alpha2" doc:"ISO 3166-1 alpha-2, or EU"`
	Type         string                  `json:"type" validate:"required,oneof=SAR STR CTR PERIODIC"`
	Status       regulatory.ReportStatus `json:"status" validate:"omitempty,oneof=draft filed" doc:"draft by default"`
	Narrative    string                  `json:"narrative" mod:"trim" validate:"required,max=20000"`
	Subject      store.ID                `json:"subject_user_id" validate:"omitempty,id"`
	Transactions []store.ID              `json:"transaction_ids" validate:"max=200,dive,id"`
	DetectedAt   api.Time                `json:"detected_at"`
	PeriodFrom   string                  `json:"period_from" null:"strict" validate:"omitempty,datetime=2006-01-02" doc:"YYYY-MM-DD"`
	PeriodTo     string                  `json:"period_to" null:"strict" validate:"omitempty,datetime=2006-01-02" doc:"YYYY-MM-DD"`
	Reference    string                  `json:"reference" mod:"trim" validate:"max=64" doc:"The authority's number"`
	Supersedes   store.ID                `json:"supersedes_report_id" validate:"omitempty,id"`
}

// Check refuses a period that ends before it begins, and a deadline that RFC 3339 cannot write.
func (r *reportRequest) Check() *api.Violation {
	if r.DetectedAt.Store().Std().Year() >= 9999 {
		return &api.Violation{Field: "detected_at", Reason: "must be before the year 9999"}
	}
	if r.PeriodTo != "" && r.PeriodTo < r.PeriodFrom {
		return &api.Violation{Field: "period_to", Reason: "must not be before period_from"}
	}
	return nil
}

func (a area) addReport(c *api.Call, in reportRequest) (Report, error) {
	key, err := a.Personal.Of(c, institution)
	if err != nil {
		return Report{}, err
	}
	filing := regulatory.Filing{
		Jurisdiction: in.Jurisdiction, Type: in.Type, Filed: in.Status == regulatory.Filed, Narrative: key.Seal(in.Narrative),
		Subject: in.Subject, Transactions: in.Transactions, DetectedAt: in.DetectedAt.Store(),
		PeriodFrom: in.PeriodFrom, PeriodTo: in.PeriodTo, Reference: key.Seal(in.Reference), Supersedes: in.Supersedes,
	}
	if filing.Filed {
		filing.Identity, err = identified.SealPeople(c, a.Personal, &regulatory.Report{Filing: filing})
		if err != nil {
			return Report{}, err
		}
	}
	r, err := compliance.AddReport.Submit(c, a.Proposer, filing)
	return ShowReport(r, key.Text, r.CreatedAt), err
}

type reportQuery struct {
	Status regulatory.ReportStatus `query:"status" validate:"omitempty,oneof=draft filed superseded" doc:"By default all that are not superseded"`
	wire.Page
}

type jurisdictionQuery struct {
	Jurisdiction string `path:"jurisdiction" validate:"eq=EU|iso3166_1_alpha2" doc:"ISO 3166-1 alpha-2, or EU"`
	reportQuery
}

func (a area) reportsOfJurisdiction(c *api.Call, in jurisdictionQuery) (wire.List[Report], error) {
	return a.reports(c, regulatory.ReportFilter{Jurisdiction: in.Jurisdiction, Status: in.Status}, in.Page)
}

type subjectQuery struct {
	User store.ID `query:"user" validate:"omitempty,id" doc:"The subject"`
	reportQuery
}

func (a area) allReports(c *api.Call, in subjectQuery) (wire.List[Report], error) {
	return a.reports(c, regulatory.ReportFilter{Subject: in.User, Status: in.Status}, in.Page)
}

func (a area) reports(c *api.Call, filter regulatory.ReportFilter, page wire.Page) (out wire.List[Report], err error) {
	filter.Reader = store.ID(c.Actor().ID)
	err = c.Read(func(v *store.View) error {
		people := a.Personal.In(v)
		out = wire.ListOf(regulatory.Reports(v, filter, page.Cursor.Store()), page, func(r regulatory.Report) Report {
			return ShowReport(r, people.Text, store.TimeOf(c.Time()))
		})
		return nil
	})
	return out, err
}
