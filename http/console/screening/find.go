package screening

import (
	"cmp"
	"slices"
	"strconv"

	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/service/names"
	"coffer/http/service/screening/cases"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// row is a case with what the list shows of it and sorts it by.
type row struct {
	screening.Case
	about subject
	hits  []screener.Finding // the best first
}

func rowsOf(v *console.Visit, all []screening.Case) []row {
	rows := make([]row, len(all))
	for i, c := range all {
		rows[i] = row{c, subjectOf(v, c.Subject), bestFirst(cases.Show(v.View, v.People, &c).Hits)}
	}
	return rows
}

// score is zero for an alert.
func (r *row) score() int {
	if len(r.hits) == 0 {
		return 0
	}
	return r.hits[0].Score
}

var orderChoices = []console.Choice{
	{Label: "Newest first"}, {Value: "oldest", Label: "Oldest first"}, {Value: "score", Label: "Highest score first"},
	{Value: "kind", Label: "By kind"}, {Value: "amount", Label: "Largest amount first"},
}

// sortRows takes rows that have the newest first, and keeps that order among equals. Amounts are grouped by their currency.
func sortRows(rows []row, order string) {
	switch order {
	case "oldest":
		slices.Reverse(rows)
	case "score":
		slices.SortStableFunc(rows, func(a, b row) int { return b.score() - a.score() })
	case "kind":
		slices.SortStableFunc(rows, func(a, b row) int { return cmp.Compare(kindWords[a.Subject.Kind], kindWords[b.Subject.Kind]) })
	case "amount":
		slices.SortStableFunc(rows, func(a, b row) int { return b.about.value.Compare(a.about.value) })
	}
}

// fits reports whether a text is an id of the case, or has only words of one name of either side.
func (r *row) fits(v *console.Visit, text string) bool {
	ids := []string{string(r.ID), string(r.Subject.ID), string(r.Subject.Owner)}
	known := []string{r.about.title}
	for _, f := range r.hits {
		ids = append(ids, f.Entry)
		known = append(append(known, f.Checked.Name, f.Name), f.Listed.Names...)
	}
	if party := cases.FactsOf(v.View, v.People, r.Subject).Party; party != nil {
		known = append(known, party.Names...)
	}
	words := names.Words(text)
	return slices.Contains(ids, text) || slices.ContainsFunc(known, func(name string) bool { return names.Fits(name, words) })
}

// caseNamed finds a case of any age by its id, or by that of the subject whose latest case it is.
func caseNamed(v *console.Visit, text string, status screening.Status) (screening.Case, bool) {
	if text == "" {
		return screening.Case{}, false
	}
	s, _ := screening.SubjectOf(v.View, store.ID(text))
	c, seen := visibleCase(v, cmp.Or(s.Case, store.ID(text)))
	return c, seen && c.Status == cmp.Or(status, c.Status)
}

// findCases searches and sorts up to console.MaxExamined cases, because names are encrypted and have no index.
// It also returns the address of the cases behind those.
func findCases(v *console.Visit, status screening.Status, text, order string) (rows []row, older string) {
	all, older := pageOfCases(v, status, console.MaxExamined)
	named, exists := caseNamed(v, text, status)
	if exists && !slices.ContainsFunc(all, func(c screening.Case) bool { return c.ID == named.ID }) {
		all = append(all, named)
	}
	rows = rowsOf(v, all)
	if text != "" {
		rows = slices.DeleteFunc(rows, func(r row) bool { return !r.fits(v, text) })
	}
	sortRows(rows, order)
	return rows, older
}

// pageOfRows returns the rows that the reader has turned to, and the address of the next ones.
func pageOfRows(v *console.Visit, rows []row) (page []row, next string) {
	skipped, _ := strconv.Atoi(v.Param("skip")) // What is no number is the beginning.
	skipped = min(max(skipped, 0), len(rows))
	page = rows[skipped:]
	if len(page) <= console.PageRows {
		return page, ""
	}
	return page[:console.PageRows], v.With("skip", strconv.Itoa(skipped+console.PageRows))
}
