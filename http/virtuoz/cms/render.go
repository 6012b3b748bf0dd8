package cms

import (
	"bytes"
	_ "embed"
	"html/template"
	"net/http"

	"coffer/fsm/product/virtuoz/content"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/service/markdown"
	"coffer/http/service/page"
	"coffer/http/virtuoz/wire"
)

// edition is what all published texts have. Handlers leave it empty but for what is ready.
type edition struct {
	Slug        string   `json:"slug"`
	Locale      string   `json:"locale" doc:"The one found"`
	Version     int64    `json:"version"`
	Title       string   `json:"title"`
	PublishedAt api.Time `json:"published_at"`

	ready ready
}

type legalText struct {
	edition
	Body string        `json:"body" doc:"Markdown"`
	HTML template.HTML `json:"body_html" doc:"Sanitised"`
}

type helpArticle struct {
	legalText
	Excerpt  *string `json:"excerpt"`
	Category string  `json:"category"`
}

type landingPage struct {
	edition
	Description *string           `json:"description"`
	Sections    []renderedSection `json:"sections"`
}

type renderedSection struct {
	section
	HTML template.HTML `json:"body_html" doc:"Sanitised"`
}

// rendition is a published document as JSON or as a page.
type rendition struct {
	document   content.Document
	page       bool
	isInCentre bool // as a page of the help centre
}

// ready is a rendition with its bytes.
type ready struct {
	rendition
	body []byte
}

//go:embed page.html
var pageText string

var pageTemplate = template.Must(template.New("text").Parse(pageText))

func (r rendition) render(c content.Content) ([]byte, error) {
	name, live := r.document.Name, r.document.Live
	head := edition{Slug: name.Slug, Locale: name.Locale, Version: live.Number, Title: c.Title, PublishedAt: api.Time(live.At)}
	text := legalText{head, c.Body, markdown.HTML(c.Body)}
	switch {
	case r.isInCentre:
		article, err := renderCentre(http.StatusOK, "article", text)
		return article.body, err
	case r.page:
		var out bytes.Buffer
		err := pageTemplate.Execute(&out, text)
		return out.Bytes(), err
	case name.Kind == content.Legal:
		return binding.AppendJSON(nil, text)
	case name.Kind == content.Help:
		return binding.AppendJSON(nil, helpArticle{text, wire.Text(c.Summary), c.Category})
	}
	landing := landingPage{edition: head, Description: wire.Text(c.Summary)}
	for _, s := range c.Sections {
		landing.Sections = append(landing.Sections, renderedSection{sectionOf(s), markdown.HTML(s.Body)})
	}
	return binding.AppendJSON(nil, landing)
}

const pagePolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src https:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// Respond writes what was rendered. A page runs no script.
func (e edition) Respond(c *api.Call, w http.ResponseWriter) error {
	h, media := w.Header(), "application/json; charset=utf-8"
	h.Add("Vary", "Accept, Accept-Language")
	h.Set("Content-Language", e.ready.document.Name.Locale)
	if e.ready.page {
		page.Guard(h)
		h.Set("Content-Security-Policy", pagePolicy)
		media = "text/html; charset=utf-8"
	}
	return api.Content{Media: media, Body: e.ready.body}.Respond(c, w)
}
