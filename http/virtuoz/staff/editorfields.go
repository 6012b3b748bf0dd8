package staff

import (
	"fmt"

	"coffer/fsm/product/virtuoz/content"
	"coffer/http/console"
)

// input is a field of the editor, and where its text is kept.
type input struct {
	value *string
	console.Field
}

const (
	markdownHint = "Markdown. Raw HTML is dropped."
	templateHint = " The platform's e-mails can use {{name}}, {{id}}, {{status}}, {{amount}}, {{currency}} and {{code}}. If the template has any other variable, the built-in text is sent instead."
)

func (m *manuscript) inputs() []input {
	all := []input{
		{&m.name.Slug, console.Field{Name: "slug", Label: "Slug", Hint: "Use a-z, 0-9 and -, for example terms or escrow-funded"}},
		{&m.name.Locale, console.Field{Name: "locale", Label: "Language", Hint: "For example en, tr or tr-TR. Enter another language to start a translation."}},
	}
	return append(append(all, m.contentInputs()...),
		input{&m.note, console.Field{Name: "note", Label: "Note", Hint: "For the reviewer", Optional: true}},
		input{&m.origin, console.Field{Name: "origin", Type: "hidden"}},
		input{&m.base, console.Field{Name: "base", Type: "hidden"}},
		input{&m.key, console.Field{Name: "key", Type: "hidden"}},
	)
}

func (m *manuscript) contentInputs() []input {
	title := input{&m.text.Title, console.Field{Name: "title", Label: "Title"}}
	text := input{&m.text.Body, console.Field{Name: "body", Label: "Body", Type: "textarea", Hint: markdownHint}}
	summary := input{&m.text.Summary, console.Field{Name: "summary", Label: "Summary", Optional: true}}
	switch m.name.Kind {
	case content.Help:
		return []input{title, {&m.text.Category, console.Field{Name: "category", Label: "Category"}}, summary, text}
	case content.Landing:
		all := []input{title, summary}
		for i := range m.text.Sections {
			all = append(all, sectionInputs(i, &m.text.Sections[i])...)
		}
		return all
	case content.Email:
		title.Label, text.Hint = "Subject", markdownHint+templateHint
	}
	return []input{title, text}
}

func sectionInputs(index int, s *content.Section) []input {
	field := func(name, kind, hint string) console.Field {
		return console.Field{Name: fmt.Sprint(name, index+1), Label: fmt.Sprint(console.Words(name), " of section ", index+1), Type: kind, Hint: hint, Optional: true}
	}
	return []input{
		{&s.Heading, field("heading", "", "Empty sections are left out. Press Preview to get fields for another section.")},
		{&s.Body, field("body", "textarea", markdownHint)},
		{&s.LinkLabel, field("link_label", "", "")},
		{&s.LinkURL, field("link", "", "An https URL, or a path")},
	}
}
