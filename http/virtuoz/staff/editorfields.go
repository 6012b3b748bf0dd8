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
	templateHint = " The platform's mails know {{name}}, {{id}}, {{status}}, {{amount}}, {{currency}} and {{code}}; with any other variable they keep their built-in text."
)

func (m *manuscript) inputs() []input {
	all := []input{
		{&m.name.Slug, console.Field{Name: "slug", Label: "Slug", Hint: "Of a-z, 0-9 and -, such as terms or escrow-funded"}},
		{&m.name.Locale, console.Field{Name: "locale", Label: "Language", Hint: "Such as en, tr or tr-TR. Another one begins a translation."}},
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
		{&s.Heading, field("heading", "", "An empty section is left out. Preview makes room for one more.")},
		{&s.Body, field("body", "textarea", markdownHint)},
		{&s.LinkLabel, field("link_label", "", "")},
		{&s.LinkURL, field("link", "", "https, or a path")},
	}
}
