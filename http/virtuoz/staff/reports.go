package staff

import (
	"iter"
	"strings"
	"time"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/regulatory"
	"coffer/http/console"
	"coffer/store"
)

func reportPages() []console.Page {
	roles := rolesOf(rbac.ReadCompliance)
	return []console.Page{
		{Path: "/reports", Title: "Reports", Menu: console.People, Roles: roles, Show: showReports},
		{Path: "/reports/{id}", Title: "Report", Under: "/reports", Roles: roles, Show: showReport},
		{Path: "/reports/{id}/{file}", Under: "/reports", Roles: roles, Serve: download("/admin/compliance/reports/%v/export?format=%v")},
	}
}

// reportTitle names no jurisdiction for a report that a case has drafted, which has none.
func reportTitle(r *regulatory.Report) string {
	if r.Filing.Jurisdiction == "" {
		return r.Filing.Type + " from screening"
	}
	return r.Filing.Type + " for " + r.Filing.Jurisdiction
}

func reportState(v *console.Visit, r *regulatory.Report) console.HTML {
	if r.Overdue(v.Now()) {
		return console.Fail("Draft, overdue")
	}
	return state(r.Status)
}

func showReports(v *console.Visit) (console.Content, error) {
	status := v.Choose("status", "Status", choices("", regulatory.Draft, regulatory.Filed, regulatory.Superseded)...)
	status.Choices[0].Label = "Draft or filed"
	f := regulatory.ReportFilter{Subject: param(v, "user"), Status: regulatory.ReportStatus(status.Value), Reader: reader(v)}
	reports, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, regulatory.Report] {
		return regulatory.Reports(v.View, f, after)
	})
	table := console.Table{Empty: "No reports were found.", Older: older, Columns: []console.Column{
		console.Main("Report"), console.Free("About"), console.Free("Due"), console.State("Status"), console.State("Written"),
	}}
	for _, r := range reports {
		table.Add(console.Link(path("reports", r.ID), reportTitle(&r)), person(v, r.Filing.Subject), v.Day(r.Deadline()), reportState(v, &r), v.Time(r.CreatedAt))
	}
	return console.Content{
		Headline: counted(v, len(reports), older, "report", "reports"), Lead: "The newest first. The person whom a report is about can never see it.",
		Acts: reportActs(v, "Write a report…", regulatory.Filing{Subject: f.Subject}, nil), Blocks: []console.Block{filter(v, status), table},
	}, nil
}

func showReport(v *console.Visit) (console.Content, error) {
	r, ok := regulatory.GetReport(v.View, param(v, "id"))
	f := r.Filing
	if !ok || v.Is(f.Subject) {
		return console.Content{}, console.ErrNotFound
	}
	var named console.HTML
	for _, id := range f.Transactions {
		named += console.Text("<div>%v</div>", linkTo("transactions", id))
	}
	page := console.Content{
		Headline: reportTitle(&r), Lead: console.Text("%v. Written by %v %v.", reportState(v, &r), person(v, r.CreatedBy), v.When(r.CreatedAt)),
		Blocks: []console.Block{console.Titled("Narrative", console.Paragraph(console.Typed(v.People.Text(f.Narrative))))},
		Aside: append(console.Facts{
			console.F("About", person(v, f.Subject)), console.F("Detected", v.Day(f.DetectedAt)), console.F("Due", v.Day(r.Deadline())),
			console.F("Period from", f.PeriodFrom), console.F("Period to", f.PeriodTo), console.F("Authority’s number", v.People.Text(f.Reference)),
			console.F("Transactions", named), console.F("Supersedes", linkTo("reports", f.Supersedes)), console.F("Superseded by", linkTo("reports", r.SupersededBy)),
		}, trace(v, "report", r.ID)...),
	}
	formats := []console.HTML{console.Link(path("reports", r.ID, "json"), "JSON"), console.Link(path("reports", r.ID, "csv"), "CSV")}
	page.Aside = append(page.Aside, console.F("Export with evidence", console.Dotted(formats)))
	if r.Case != "" {
		page.Lead = console.Text("%v. Created for a decision on a screening case %v.", reportState(v, &r), v.When(r.CreatedAt))
	}
	if r.Case != "" && v.Opens("/cases/{id}") {
		page.Aside = append(page.Aside, console.F("Case", linkTo("cases", r.Case)))
	}
	if r.Status != regulatory.Superseded {
		page.Acts = reportActs(v, "File or correct…", f, body{"supersedes_report_id": r.ID})
	}
	return page, nil
}

var reportTypes = []console.Choice{
	{Value: "SAR", Label: "SAR: suspicious activity"}, {Value: "STR", Label: "STR: suspicious transaction"},
	{Value: "CTR", Label: "CTR: currency transaction"}, {Value: "PERIODIC", Label: "Periodic"},
}

// reportActs offer a new report, filled in from a filing.
func reportActs(v *console.Visit, open string, f regulatory.Filing, known body) []console.Ask {
	detected := day("detected_at", "Detected on", "In UTC. The filing deadline counts from this date.")
	if at := f.DetectedAt.Std().UTC(); f.DetectedAt != 0 {
		detected.Value, detected.Suffix = at.Format(time.DateOnly), at.Format("T15:04:05.000Z")
	}
	status := console.Field{Name: "status", Label: "Status", Choices: choices(regulatory.Draft, regulatory.Filed)}
	if f.Filed {
		status.Value = string(regulatory.Filed)
	}
	ids := make([]string, len(f.Transactions))
	for i, id := range f.Transactions {
		ids[i] = string(id)
	}
	return offer(v, rbac.WriteCompliance, console.Ask{
		Open: open, Question: "A saved report cannot be edited. To correct it, save a new report that supersedes it. Coffer does not send reports to the authority.",
		Fields: []console.Field{
			{Name: "type", Label: "Type", Value: f.Type, Choices: reportTypes},
			{Name: "jurisdiction", Label: "Jurisdiction", Value: f.Jurisdiction, Hint: "A country such as US, or EU"},
			{Name: "narrative", Label: "Narrative", Type: "textarea", Value: v.People.Text(f.Narrative)},
			{Name: "subject_user_id", Label: "Id of the customer", Value: string(f.Subject), Optional: true},
			{Name: "transaction_ids", Label: "Ids of transactions", Value: strings.Join(ids, ", "), List: true, Optional: true},
			detected,
			{Name: "period_from", Label: "Period from", Type: "date", Value: f.PeriodFrom, Optional: true},
			{Name: "period_to", Label: "Period to", Type: "date", Value: f.PeriodTo, Optional: true},
			status,
			{Name: "reference", Label: "Authority’s number", Value: v.People.Text(f.Reference), Optional: true},
		},
		Button: "Save the report", Request: console.Post(route("/compliance/reports"), known), Done: "<b>Saved the report.</b>", Refused: "Not saved", Then: path("reports"),
	})
}
