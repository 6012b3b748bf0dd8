package screening

import (
	"coffer/fsm/regulatory"
	"coffer/fsm/screening"
	"coffer/http/console"
)

// dueWords is the deadline of a draft.
func dueWords(v *console.Visit, r *regulatory.Report) console.HTML {
	if r.Overdue(v.Now()) {
		return console.Fail(console.Text("Overdue since %v", v.Day(r.Deadline())))
	}
	return v.Day(r.Deadline())
}

func reportFacts(v *console.Visit, r *regulatory.Report) console.Facts {
	text := console.F("Text", console.Typed(v.People.Text(r.Filing.Narrative)))
	if r.Status == regulatory.Draft {
		return console.Facts{console.F("Status", console.Look("Not filed")), console.F("Due", dueWords(v, r)), text}
	}
	return console.Facts{
		console.F("Status", console.Text("Recorded as filed %v", v.When(r.CreatedAt))), console.F("Authority’s number", v.People.Text(r.Filing.Reference)), text,
	}
}

func fileAsk(v *console.Visit, c *screening.Case) console.Ask {
	return console.Ask{
		Open: "Record as filed…", Question: "Coffer does not send the report. File the report with the authority first, and then enter the authority’s reference number here. You cannot change the number afterwards.",
		Fields: []console.Field{{Name: "reference", Label: "Authority’s number"}}, Button: "Record the report as filed",
		Request: request(v, "/file", map[string]any{"case": c.ID}), Done: "<b>Recorded the report as filed.</b>", Refused: "Not recorded",
	}
}

// reportSection shows the latest report of a case, if a decision has drafted one.
func reportSection(v *console.Visit, c *screening.Case) []console.Block {
	r := c.ReportOf(v.View)
	if r.ID == "" {
		return nil
	}
	section := console.Titled("Report to the authority", reportFacts(v, &r))
	if path := pathInOffice(v, c.Subject, "/reports", r.ID); path != "" {
		section.Note = console.Link(path, "Open the report")
	}
	if r.Status == regulatory.Draft && isOfficer(v) {
		section.Blocks = append(section.Blocks, console.Acts{fileAsk(v, c)})
	}
	return []console.Block{section}
}
