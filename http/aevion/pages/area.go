// Package pages is where the links of the AEVION surface lead: payment requests,
// receipts, top-ups, campaigns, the dashboard, confirmed addresses and new passwords. A page holds no
// data. Its script asks the public API, as its reader.
package pages

import (
	"bytes"
	"embed"
	"html/template"
	"io/fs"
	"net/http"

	"coffer/http/api"
	"coffer/http/service/page"
)

//go:embed *.js *.html
var files embed.FS

var layouts = template.Must(template.ParseFS(files, "*.html"))

// view is one page. Its script has its name.
type view struct {
	Name     string
	Title    string // until the script knows more
	Opens    bool   // strangers can open an account there
	patterns []string
}

// views are all pages. Answers and mails hold links to these paths.
var views = []view{
	{Name: "request", Title: "Payment request", Opens: true, patterns: []string{"/qpaynet/r/{token}"}},
	{Name: "receipt", Title: "Receipt", patterns: []string{"/qpaynet/receipts/{id}"}},
	{Name: "deposit", Title: "Top-up", patterns: []string{"/qpaynet/deposit", "/qpaynet/deposit/success"}},
	{Name: "campaign", Title: "Campaign", Opens: true, patterns: []string{"/qgood/{id}", "/qgood/{id}/thanks/{donation}"}},
	{Name: "campaigns", Title: "Campaigns", patterns: []string{"/qgood"}},
	{Name: "dashboard", Title: "Your money", Opens: true, patterns: []string{"/dashboard"}},
	{Name: "verify", Title: "Confirm your e-mail address", patterns: []string{"/auth/verify"}},
	{Name: "reset", Title: "Choose a new password", patterns: []string{"/auth/reset"}},
}

// New makes the area.
func New() api.Area {
	area := api.Area{Name: "pages"}
	add := func(pattern, name string, content []byte, rate api.Rate) {
		area.Routes = append(area.Routes, api.Raw(pattern, page.File(name, content), api.Spec{Auth: api.Public, Rate: rate, Hidden: true}))
	}
	add("/pages/style.css", "style.css", page.Style, api.RateRead)
	add("/pages/dom.js", "dom.js", page.DOM, api.RateRead)
	add("/pages/currencies.js", "currencies.js", currenciesScript(), api.RateRead)
	area.Routes = append(area.Routes, api.Raw("/pages/amount", http.HandlerFunc(readAmount), api.Spec{Auth: api.Public, Rate: api.RateRead, Hidden: true}))
	scripts, _ := fs.Glob(files, "*.js") // fails for a wrong pattern only
	for _, name := range scripts {
		content, _ := files.ReadFile(name) // it has just been there
		add("/pages/"+name, name, content, api.RateRead)
	}
	for _, v := range views {
		var text bytes.Buffer
		if err := layouts.ExecuteTemplate(&text, "layout.html", v); err != nil {
			panic(err) // it depends on nothing but the program
		}
		for _, pattern := range v.patterns {
			add(pattern, "page.html", text.Bytes(), api.RatePublic)
		}
	}
	return area
}
