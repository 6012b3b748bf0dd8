package cards

import (
	_ "embed"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/service/page"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

const (
	pagePath  = "/card-page"
	mediaHTML = "text/html; charset=utf-8"
)

var (
	//go:embed page.html
	markup []byte
	//go:embed page.js
	script []byte
)

func (a *area) pageRoutes() []api.Route {
	file := api.Spec{Scope: wire.None, Hidden: true}
	return []api.Route{
		api.Get("", showPage, api.Spec{Summary: "The page that hostedUrl leads to", Scope: wire.None, Read: fsm.Stale, Media: []string{mediaHTML}}),
		api.Raw("/page.js", page.File("page.js", script), file),
		api.Raw("/style.css", page.File("style.css", page.Style), file),
	}
}

// hostedPage is the markup with the origins that may frame it.
type hostedPage struct{ framers []string }

func showPage(c *api.Call, _ api.Empty) (out hostedPage, err error) {
	err = c.Read(func(v *store.View) error {
		out.framers = settings.FrameOrigins.Of(v)
		return nil
	})
	return out, err
}

// Respond writes the page.
func (p hostedPage) Respond(c *api.Call, w http.ResponseWriter) error {
	page.GuardFramed(w.Header(), p.framers)
	w.Header().Set("Cache-Control", "no-store")
	return api.Content{Media: mediaHTML, Body: markup}.Respond(c, w)
}
