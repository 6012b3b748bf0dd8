package screening

import (
	"coffer/fsm/screening"
	"coffer/http/console"
)

var effectWords = map[screening.Effect]string{screening.Stop: "Holds payments", screening.OnlyReview: "Only opens cases"}

// statusSection says which lists count now, and when all customers were last checked against them.
// It counts no hits, because the reader may be one.
func statusSection(v *console.Visit) console.Section {
	if !screening.On(v.View) {
		return console.Titled("Lists", console.Notice{
			Title: "No names are screened", Text: console.Text("Screening is off until an officer uploads a list, or an operator imports one with %v.", console.Mono("coffer screening import")),
		})
	}
	section := console.Section{Title: "Lists", Note: console.Text("Version %v of the combined lists", screening.StateOf(v.View).Set)}
	for _, alarm := range screening.Alarms(v.View) {
		if alarm.Kind != screening.Waiting {
			section.Blocks = append(section.Blocks, console.Notice{
				Tone: console.LookAt, Title: console.Words(alarm.Kind) + ": " + alarm.Node, Text: console.Text("Tell the on-call operator: %v.", alarm.Reason),
			})
		}
	}
	table := console.Table{Columns: []console.Column{
		console.Main("List"), console.Free("Effect of a hit"), console.Numeric("Version"), console.Numeric("Entries"), console.Free("Last changed"), console.Free("Last imported"),
	}}
	for l, version := range screening.Lists(v.View) {
		table.Add(l.Name, effectWords[version.Effect], l.Version, console.Number(version.Entries), v.Time(l.ChangedAt), v.Time(l.ImportedAt))
	}
	section.Blocks = append(section.Blocks, table, console.Paragraph(roundWords(v)))
	return section
}

func roundWords(v *console.Visit) console.HTML {
	s := screening.StateOf(v.View)
	words := console.HTML("Customers have not all been screened yet.")
	if s.Finished.EndedAt != 0 {
		words = console.Text("All customers were last screened %v, against version %v of the combined lists.", v.When(s.Finished.EndedAt), s.Finished.Basis.Set)
	}
	if s.Running.BeganAt != 0 {
		words += console.Text(" A new screening of all customers began %v, and has checked %v of them so far.", v.When(s.Running.BeganAt), console.Number(s.Running.Checked))
	}
	return words
}
