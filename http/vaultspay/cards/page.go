package cards

import (
	_ "embed"
	"net/http"

	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/page"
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
	framers := api.Settings(a.Services, func(v *store.View) []string { return settings.FrameOrigins.Of(v) })
	show := func(w http.ResponseWriter, _ *http.Request) {
		page.GuardFramed(w.Header(), *framers())
		w.Header().Set("Content-Type", mediaHTML)
		w.Header().Set("Cache-Control", "no-store")
		_, _ = w.Write(markup) // nobody is left to tell
	}
	file := api.Spec{Scope: wire.None, Hidden: true}
	return []api.Route{
		api.Raw("", http.HandlerFunc(show), api.Spec{Summary: "The page that hostedUrl leads to", Scope: wire.None, Media: []string{mediaHTML}}),
		api.Raw("/page.js", page.File("page.js", script), file),
		api.Raw("/style.css", page.File("style.css", page.Style), file),
	}
}
