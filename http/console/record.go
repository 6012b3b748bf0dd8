package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/http/service/auditlog"
)

const (
	recordPath       = "/record"
	recordExportPath = recordPath + ".csv"
)

func (c *Console) recordPages() []Page {
	return c.withNode(recordPagesFor([]string{identity.OnCall, identity.MoneyAdmin})...)
}

// recordPagesFor returns the audit log page of one console, and its CSV export. Whichever console serves them, they show
// everything that the reader may see in any console in which they are signed in.
func recordPagesFor(roles []string) []Page {
	return []Page{
		{Path: recordPath, Title: "Audit log", Menu: Platform, Roles: roles, Listed: readsRecord, Show: showRecord},
		{Path: recordExportPath, Under: recordPath, Roles: roles, Serve: serveRecordExport},
	}
}

// showRecord renders the audit log, which shows who did what, and why.
func showRecord(v *Visit) (Content, error) {
	filter, fields, err := recordFilter(v)
	if err != nil {
		return Content{}, err
	}
	form := v.Filter(fields...)
	if wrongOf(fields) != "" {
		return Content{Headline: "The filter is not valid", Blocks: []Block{form}}, nil
	}
	page := recordReader(v).Read(filter, v.Param("below"), PageRows)
	// Everything that the query asks for is in an unreadable archive file, so there is no partial page to show.
	if page.Unreadable != nil && len(page.Lines) == 0 && v.Request.URL.RawQuery != "" {
		return Content{}, page.Unreadable
	}
	table := recordTable(v, page.Lines)
	headline := Count(len(page.Lines), "action", "actions") + sourceWords[filter.Source]
	if filter.Words != "" {
		headline += " with “" + filter.Words + "”"
	}
	if page.Next != "" {
		headline += " in this part of the log"
		table.Older = v.With("below", page.Next)
		table.Empty = "Nothing matches in this part of the audit log. Choose “Older” to search further back."
	}
	query := url.Values{}
	for _, f := range fields {
		if f.Value != "" {
			query.Set(f.Name, f.Value)
		}
	}
	export := Paragraph(Link(WithQuery(v.console.root+recordExportPath, query), "Export as CSV"))
	blocks := append([]Block{form, export}, table.UpToArchive(page.Unreadable)...)
	return Content{Headline: headline, Lead: "Who did what and why, newest first, with the roles that they had at the time.", Blocks: blocks}, nil
}

var sourceWords = map[string]string{auditlog.Staff: " by staff", auditlog.Operators: " by operators", auditlog.Provider: " by the identity provider"}

// recordFilter parses the audit log's filter from the query, and returns the fields of its form. It returns ErrNotFound if the
// query names a source of which the reader may see nothing.
func recordFilter(v *Visit) (f auditlog.Filter, fields []Field, err error) {
	if !readsRecord(v) {
		return f, nil, identity.ErrForbidden
	}
	source := Field{Name: "of", Label: "Source", Value: v.Param("of"), Choices: recordSources(v)}
	if source.Value == "administrators" { // Older links use this name for the source auditlog.Staff.
		source.Value = auditlog.Staff
	}
	source.Value = cmp.Or(source.Value, source.Choices[0].Value)
	if !slices.ContainsFunc(source.Choices, func(c Choice) bool { return c.Value == source.Value }) {
		return f, nil, ErrNotFound
	}
	person, act, words := textField(v, "person", "Person"), actField(v), textField(v, "q", "Words or ids")
	first, from := v.DateField("from", "Date from")
	last, to := v.DateField("to", "Date to")
	if to != 0 && to < from {
		last.Wrong = "“Date to” must not be before “Date from”."
	}
	var period Selection
	period.within(from, to, v.zone)
	f = auditlog.Filter{Source: source.Value, Person: person.Value, Act: act.Value, Words: words.Value, Since: period.Since, Until: period.Until}
	return f, []Field{source, person, act, words, first, last}, nil
}

// textField returns an optional text field of a filter. It marks the field as invalid if Param has dropped its value as too
// long or malformed, because ignoring the value would select more than was asked for.
func textField(v *Visit, name, label string) Field {
	f := Field{Name: name, Label: label, Value: v.Param(name), Optional: true}
	if f.Value == "" && strings.TrimSpace(v.Request.URL.Query().Get(name)) != "" {
		f.Wrong = label + " must be a short text."
	}
	return f
}

// actField returns the filter field that offers the groups of actions. If the query names a single command instead of a group,
// that command is added as a choice.
func actField(v *Visit) Field {
	f := textField(v, "act", "Action")
	f.Optional, f.Choices = false, []Choice{{Label: "All"}}
	for _, g := range auditlog.Groups() {
		f.Choices = append(f.Choices, Choice{g.Name, g.Label})
	}
	switch {
	case !auditlog.IsAct(f.Value):
		f.Wrong = "Action must be one of the listed options."
	case !slices.ContainsFunc(f.Choices, func(c Choice) bool { return c.Value == f.Value }):
		f.Choices = append(f.Choices, Choice{f.Value, f.Value})
	}
	return f
}
