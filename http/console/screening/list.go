package screening

import (
	"encoding/hex"

	"coffer/fsm/identity"
	"coffer/fsm/regulatory"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/screening/cases"
	"coffer/store"
)

var statuses = []screening.Status{
	screening.Open, screening.WasBlocked, screening.WasCleared, screening.WasRejected, screening.WasReleased, screening.WasReported,
}

// showCases answers: which cases are there, and which lists are names checked against?
func showCases(v *console.Visit) (console.Content, error) {
	choices := []console.Choice{{Label: "All"}}
	for _, s := range statuses {
		choices = append(choices, console.Choice{Value: string(s), Label: console.Words(s)})
	}
	status := v.Choose("status", "Status", choices...)
	rows, older := pageOfCases(v, screening.Status(status.Value))
	table := console.Table{Empty: "There is no such case.", Older: older, Columns: []console.Column{
		console.Main("Case"), console.Free("Found"), console.State("API"), console.State("Status"), console.State("Opened"), console.Amounts("Amount"),
	}}
	for _, c := range rows {
		about := subjectOf(v, c.Subject)
		state := statusWords(c.Status)
		if c.ReportOf(v.View).Status == regulatory.Draft {
			state += "<small>Report not filed</small>"
		}
		table.Add(console.Link(pathIn(v, casesPath, c.ID), about.title), foundIn(v, &c), apiName(c.Platform), state, v.Time(c.OpenedAt), about.value.Amount())
	}
	page := console.Content{
		Headline: console.Count(len(rows), "case", "cases"), Lead: "The newest first. Whom a case is about never sees it.",
		Blocks: []console.Block{v.Filter(status), table, statusSection(v)},
	}
	if older != "" || v.After() != nil {
		page.Headline += " on this page"
	}
	return page, nil
}

// pageOfCases looks at up to console.MostExamined cases, and returns the address of those behind them.
func pageOfCases(v *console.Visit, status screening.Status) (rows []screening.Case, older string) {
	all := screening.Cases(v.View, status, v.After())
	if tenant := v.Console().Tenant(); tenant != identity.AEVION {
		all = screening.CasesOf(v.View, tenant, v.After())
	}
	var last store.Cursor
	examined := 0
	for cursor, c := range all {
		fits := (status == "" || c.Status == status) && v.SeesCase(&c)
		if examined == console.MostExamined || fits && len(rows) == console.PageRows {
			return rows, v.With("after", hex.EncodeToString(last))
		}
		examined++
		if fits {
			rows = append(rows, c)
		}
		if fits || examined == console.MostExamined { // A cursor has the id of its case.
			last = append(last[:0], cursor...)
		}
	}
	return rows, ""
}

// foundIn names the best hit of a case, or counts its alerts.
func foundIn(v *console.Visit, c *screening.Case) console.HTML {
	hits := bestFirst(cases.Show(v.View, v.People, c).Hits)
	if len(hits) == 0 {
		return console.Plain(console.Count(len(c.Alerts), "alert", "alerts"))
	}
	more := ""
	if len(hits) > 1 {
		more = ", and " + console.Count(len(hits)-1, "more hit", "more hits")
	}
	return console.Text("<bdi>%v</bdi><small>%v, score %v%v</small>", hits[0].Name, hits[0].List, hits[0].Score, more)
}
