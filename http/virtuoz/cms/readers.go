package cms

import (
	"coffer/fsm"
	"coffer/fsm/product/virtuoz/content"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

func (a area) readerRoutes() []api.Route {
	spec := func(summary string, media ...string) api.Spec {
		return api.Spec{
			Summary: summary, Auth: api.Public, Rejections: fsm.Rejections{content.ErrNoDocument}, Media: append([]string{"application/json"}, media...),
			Description: "In the language of vtoz_locale or Accept-Language. A missing one falls back from tr-TR to tr to en.",
			Sets:        []api.Parameter{{Name: "Content-Language", Doc: "The language of the text."}},
		}
	}
	return []api.Route{
		api.Get("/cms/legal/{slug}", a.legal, spec("Read a legal text", "text/html")),
		api.Get("/cms/help", index, api.Spec{Summary: "List help articles by category and title", Auth: api.Public}),
		api.Get("/cms/help/{slug}", a.help, spec("Read a help article", "text/html")),
		api.Get("/cms/landing/{slug}", a.landing, spec("Read a landing page")),
	}
}

type slugPath struct {
	Slug string `path:"slug"`
}

func (a area) legal(c *api.Call, in slugPath) (out legalText, err error) {
	out.ready, err = a.read(c, content.Legal, in.Slug)
	return out, err
}

func (a area) help(c *api.Call, in slugPath) (out helpArticle, err error) {
	out.ready, err = a.read(c, content.Help, in.Slug)
	return out, err
}

func (a area) landing(c *api.Call, in slugPath) (out landingPage, err error) {
	out.ready, err = a.read(c, content.Landing, in.Slug)
	return out, err
}

// read asks the state which edition is live. Only its first reader renders it.
func (a area) read(c *api.Call, kind content.Kind, slug string) (ready, error) {
	return a.readAs(c, kind, slug, rendition{page: kind != content.Landing && api.WantsPage(c.Header("Accept"))})
}

func (a area) readAs(c *api.Call, kind content.Kind, slug string, form rendition) (out ready, err error) {
	var text content.Content
	out.rendition = form
	err = c.Read(func(v *store.View) error {
		var ok bool
		if out.document, ok = content.Live(v, kind, slug, language{}.locales(c)); !ok {
			return content.ErrNoDocument
		}
		if out.body, ok = a.rendered.get(out.rendition); !ok {
			text = content.ContentOf(v, out.document.Live.Digest)
		}
		return nil
	})
	if err == nil && out.body == nil {
		out.body, err = a.rendered.fill(out.rendition, text)
	}
	return out, err
}

type indexQuery struct {
	Category string `query:"category" validate:"max=60"`
	wire.Page
}

type helpEntry struct {
	Slug     string  `json:"slug"`
	Locale   string  `json:"locale"`
	Title    string  `json:"title"`
	Excerpt  *string `json:"excerpt"`
	Category string  `json:"category"`
}

func index(c *api.Call, in indexQuery) (out wire.List[helpEntry], err error) {
	err = c.Read(func(v *store.View) error {
		articles := content.Articles(v, in.Category, language{}.locales(c), in.Cursor.Store(), in.Size()+1)
		out = wire.ListOf(articles, in.Page, func(d content.Document) helpEntry {
			return helpEntry{d.Name.Slug, d.Name.Locale, d.Live.Title, wire.Text(d.Live.Summary), d.Live.Category}
		})
		return nil
	})
	return out, err
}
