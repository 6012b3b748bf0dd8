package cms

import (
	"net/url"
	"strings"

	"coffer/fsm/product/virtuoz/content"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
)

// shape is the member content of one kind of documents.
type shape[C any] interface {
	stored() content.Content
	of(content.Content) C
}

type legalContent struct {
	Title string `json:"title" mod:"trim" validate:"required,max=200"`
	Body  string `json:"body" validate:"required,max=200000" doc:"Markdown; raw HTML is dropped"`
}

func (l legalContent) stored() content.Content { return content.Content{Title: l.Title, Body: l.Body} }

func (legalContent) of(c content.Content) legalContent { return legalContent{c.Title, c.Body} }

type helpContent struct {
	legalContent
	Excerpt  *string `json:"excerpt" validate:"min=1,max=300"`
	Category string  `json:"category" mod:"trim" validate:"required,max=60"`
}

func (h helpContent) stored() content.Content {
	return content.Content{Title: h.Title, Body: h.Body, Summary: given(h.Excerpt), Category: h.Category}
}

func (helpContent) of(c content.Content) helpContent {
	return helpContent{legalContent{c.Title, c.Body}, wire.Text(c.Summary), c.Category}
}

type emailContent struct {
	Subject string `json:"subject" mod:"trim" validate:"required,max=200"`
	Body    string `json:"body" validate:"required,max=200000" doc:"Markdown; {{name}} is a variable, also in the subject"`
}

func (e emailContent) stored() content.Content {
	return content.Content{Title: e.Subject, Body: e.Body}
}

func (emailContent) of(c content.Content) emailContent { return emailContent{c.Title, c.Body} }

type landingContent struct {
	Title       string    `json:"title" mod:"trim" validate:"required,max=200"`
	Description *string   `json:"description" validate:"min=1,max=300"`
	Sections    []section `json:"sections" validate:"required,min=1,max=50"`
}

func (l landingContent) stored() content.Content {
	c := content.Content{Title: l.Title, Summary: given(l.Description)}
	for _, s := range l.Sections {
		c.Sections = append(c.Sections, content.Section{Heading: s.Heading, Body: s.Body, LinkLabel: given(s.LinkLabel), LinkURL: given(s.LinkURL)})
	}
	return c
}

func (landingContent) of(c content.Content) landingContent {
	l := landingContent{Title: c.Title, Description: wire.Text(c.Summary)}
	for _, s := range c.Sections {
		l.Sections = append(l.Sections, sectionOf(s))
	}
	return l
}

type section struct {
	Heading   string  `json:"heading" mod:"trim" validate:"required,max=200"`
	Body      string  `json:"body" validate:"required,max=200000" doc:"Markdown; raw HTML is dropped"`
	LinkLabel *string `json:"link_label" validate:"min=1,max=80"`
	LinkURL   *string `json:"link_url" validate:"max=2000" doc:"https, or a path"`
}

func sectionOf(s content.Section) section {
	return section{s.Heading, s.Body, wire.Text(s.LinkLabel), wire.Text(s.LinkURL)}
}

// Check refuses a link that is neither https nor a path.
func (s *section) Check() *api.Violation {
	if s.LinkURL != nil && !isLink(*s.LinkURL) {
		return &api.Violation{Field: "link_url", Reason: "must be an https address or a path"}
	}
	return nil
}

// isLink is false also for what only looks like a path: browsers read //host and /\host as another site.
func isLink(text string) bool {
	u, err := url.Parse(text)
	if err != nil || strings.ContainsAny(text, "\\\"<> \t\r\n") {
		return false
	}
	return u.Scheme == "https" && u.Hostname() != "" && u.User == nil || strings.HasPrefix(text, "/") && !strings.HasPrefix(text, "//")
}

// ContentOf is the member content of a draft, for the console.
func ContentOf(kind content.Kind, c content.Content) any {
	switch kind {
	case content.Help:
		return helpContent{}.of(c)
	case content.Email:
		return emailContent{}.of(c)
	case content.Landing:
		return landingContent{}.of(c)
	}
	return legalContent{}.of(c)
}
