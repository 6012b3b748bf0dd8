package screening

import (
	"encoding/hex"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/regulatory"
	"coffer/fsm/screening"
	"coffer/http/console"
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
	order := v.Choose("order", "Order", orderChoices...)
	search := console.Field{Name: "find", Label: "Name, listed name or id", Value: v.Param("find"), Optional: true}
	page := console.Content{Lead: "Cases about yourself are never shown to you.", Blocks: []console.Block{v.Filter(search, status, order)}}
	if search.Value == "" && strings.TrimSpace(v.Request.URL.Query().Get(search.Name)) != "" { // Param has dropped it.
		search.Wrong = "This search text is too long or contains invalid characters. Enter a name or an id."
		return console.Content{Headline: "The search is not valid", Blocks: []console.Block{v.Filter(search, status, order)}}, nil
	}
	var table console.Table
	if search.Value == "" && order.Value == "" {
		newest, older := pageOfCases(v, screening.Status(status.Value), console.PageRows)
		table = caseTable(v, rowsOf(v, newest))
		table.Older = older
	} else {
		found, older := findCases(v, screening.Status(status.Value), search.Value, order.Value)
		rows, next := pageOfRows(v, found)
		table = caseTable(v, rows)
		table.Next = next
		if older != "" {
			page.Lead += console.Text(" Searching and sorting cover %v cases at a time, starting with the newest. %v", console.Number(console.MaxExamined), console.Link(older, "Continue with older cases"))
		}
	}
	page.Headline = console.Count(len(table.Rows), "case", "cases")
	if table.Older != "" || table.Next != "" || v.After() != nil || v.Param("skip") != "" {
		page.Headline += " on this page"
	}
	page.Blocks = append(page.Blocks, table)
	if isOfficer(v) && len(table.Rows) > 0 {
		page.Blocks = append(page.Blocks, choiceSection(v))
	}
	page.Blocks = append(page.Blocks, statusSection(v))
	return page, nil
}

func caseTable(v *console.Visit, rows []row) console.Table {
	table := console.Table{Empty: "No cases match this filter.", Columns: []console.Column{
		console.Main("Case"), console.Free("Found"), console.State("API"), console.State("Status"), console.State("Opened"), console.Amounts("Amount"),
	}}
	for _, r := range rows {
		title := tick(v, &r) + console.Link(pathIn(v, casesPath, r.ID), r.about.title)
		table.Add(title, foundIn(&r), apiName(r.Platform), stateOf(v, &r), v.Time(r.OpenedAt), r.about.value.Amount())
	}
	return table
}

// stateOf is the status of a case, and what else an officer has to know of it.
func stateOf(v *console.Visit, r *row) console.HTML {
	state := statusWords(r.Status)
	if r.about.atBank {
		state += "<small>Already at the bank</small>"
	}
	if v.Booking(v.Console().Tenant(), r.ID) {
		state += "<small>Decision pending approval</small>"
	}
	if r.ReportOf(v.View).Status == regulatory.Draft {
		state += "<small>Report not filed</small>"
	}
	return state
}

// pageOfCases looks at up to console.MaxExamined cases until it has enough, and returns the address of those behind them.
func pageOfCases(v *console.Visit, status screening.Status, enough int) (rows []screening.Case, older string) {
	all := screening.Cases(v.View, status, v.After())
	if tenant := v.Console().Tenant(); tenant != identity.AEVION {
		all = screening.CasesOf(v.View, tenant, v.After())
	}
	var last store.Cursor
	examined := 0
	for cursor, c := range all {
		fits := (status == "" || c.Status == status) && v.SeesCase(&c)
		if examined == console.MaxExamined || fits && len(rows) == enough {
			query := v.Request.URL.Query()
			query.Del("skip")
			return rows, console.WithQuery(v.Request.URL.EscapedPath(), query, "after", hex.EncodeToString(last))
		}
		examined++
		if fits {
			rows = append(rows, c)
		}
		if fits || examined == console.MaxExamined { // A cursor has the id of its case.
			last = append(last[:0], cursor...)
		}
	}
	return rows, ""
}

// foundIn names the best hit of a case, or counts its alerts.
func foundIn(r *row) console.HTML {
	hits := r.hits
	if len(hits) == 0 {
		return console.Plain(console.Count(len(r.Alerts), "alert", "alerts"))
	}
	more := ""
	if len(hits) > 1 {
		more = ", and " + console.Count(len(hits)-1, "more hit", "more hits")
	}
	return console.Text("<bdi>%v</bdi><small>%v, score %v%v</small>", hits[0].Name, hits[0].List, hits[0].Score, more)
}
