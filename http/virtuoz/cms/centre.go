package cms

import (
	"bytes"
	"cmp"
	_ "embed"
	"html/template"
	"net/http"
	"net/url"

	"coffer/fsm/product/virtuoz/content"
	"coffer/http/api"
	"coffer/http/service/page"
	"coffer/http/virtuoz/wire"
)

var (
	//go:embed centre.html
	centreText string
	//go:embed tickets.js
	ticketScript []byte

	centrePages = template.Must(template.New("centre").Parse(centreText))
)

// helpCentre is the pages below /help: the published help articles, and a customer's tickets.
func (a area) helpCentre() api.Area {
	spec := api.Spec{Auth: api.Public, Hidden: true, Media: []string{"text/html"}}
	file := func(name string, content []byte) api.Route {
		return api.Raw("/help-files/"+name, page.File(name, content), api.Spec{Auth: api.Public, Hidden: true})
	}
	centre := wire.Area("help", "Help centre", words,
		api.Get("/help", centreIndex, spec),
		api.Get("/help/{slug}", a.centreArticle, spec),
		file("style.css", page.Style), file("dom.js", page.DOM), file("tickets.js", ticketScript),
	)
	centre.Prefix = ""
	return centre
}

// centrePage is a rendered page of the help centre.
type centrePage struct {
	status int
	body   []byte
}

func renderCentre(status int, name string, data any) (centrePage, error) {
	var out bytes.Buffer
	err := centrePages.ExecuteTemplate(&out, name, data)
	return centrePage{status: status, body: out.Bytes()}, err
}

// StatusCode is 404 for an article that is not published.
func (p centrePage) StatusCode() int { return p.status }

// Respond writes the page.
func (p centrePage) Respond(c *api.Call, w http.ResponseWriter) error {
	page.GuardWithImages(w.Header())
	w.Header().Add("Vary", "Accept-Language")
	return api.Content{Media: "text/html; charset=utf-8", Body: p.body}.Respond(c, w)
}

const articlesOnPage = 100

type helpCategory struct {
	Name     string
	Articles []helpEntry
}

func centreIndex(c *api.Call, in indexQuery) (centrePage, error) {
	in.Limit = cmp.Or(in.Limit, new(articlesOnPage))
	list, err := index(c, in)
	if err != nil {
		return centrePage{}, err
	}
	var data struct {
		Categories []helpCategory
		Query      template.URL // keeps a language that the reader has chosen
		Next       string
	}
	for _, article := range list.Items {
		last := len(data.Categories) - 1
		if last < 0 || data.Categories[last].Name != article.Category {
			data.Categories = append(data.Categories, helpCategory{Name: article.Category})
			last++
		}
		data.Categories[last].Articles = append(data.Categories[last].Articles, article)
	}
	query := c.Request().URL.Query()
	if query.Has("vtoz_locale") {
		data.Query = template.URL("?" + url.Values{"vtoz_locale": query["vtoz_locale"][:1]}.Encode())
	}
	if list.Next != nil {
		query.Set("cursor", *list.Next)
		data.Next = "/help?" + query.Encode()
	}
	return renderCentre(http.StatusOK, "index", data)
}

func (a area) centreArticle(c *api.Call, in slugPath) (centrePage, error) {
	text, err := a.readAs(c, content.Help, in.Slug, rendition{isInCentre: true})
	if content.ErrNoDocument.Is(err) {
		return renderCentre(http.StatusNotFound, "missing", nil)
	}
	return centrePage{status: http.StatusOK, body: text.body}, err
}
