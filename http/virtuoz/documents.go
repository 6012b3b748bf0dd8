package virtuoz

import (
	"slices"

	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/openapi"
	"coffer/store"
)

const description = "Money is two strings, such as `8000.00` and `USD`. Every write of a signed-in caller takes Idempotency-Key. " +
	"Errors are worded in the language of `?vtoz_locale=` or Accept-Language. `x-roles` says who may call."

// describe serves the OpenAPI document twice: for programs, and for the API browser,
// which can be switched off.
func describe(s api.Services, surface *api.Surface) {
	options := openapi.Options{Title: surface.Title, Version: s.Version, Description: description, Contact: "support@evopay.biz", Servers: []string{"/"}}
	document := openapi.Served{Area: "virtuoz-platform", Pattern: "/openapi.json", Options: func(string) openapi.Options { return options }}
	forBrowser := document
	forBrowser.Pattern, forBrowser.Offered = "/openapi-ui.json", settings.VirtuOZDocs.Of
	openapi.Serve(surface, document, forBrowser)

	both := surface.Documents
	surface.Documents = slices.Clip(both[:1])
	offered := api.Settings(s, func(v *store.View) bool { return settings.VirtuOZDocs.Of(v) })
	surface.Browsed = func() []api.Document {
		if !*offered() {
			return nil
		}
		return both[1:]
	}
}
