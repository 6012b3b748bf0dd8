package console

import (
	"bytes"
	"cmp"
	"fmt"
	"html/template"
	"net/http"
	"path"
	"strconv"
	"strings"
	"time"

	"coffer/http/api"
	"coffer/http/service/page"
)

var templates = template.Must(template.ParseFS(files, "*.html"))

// scope is what a template sees: its block as It, and the means to show others.
type scope struct {
	It any
	v  *Visit
}

// Show renders a block.
func (s scope) Show(b Block) (HTML, error) {
	var text strings.Builder
	err := templates.ExecuteTemplate(&text, b.name(), s.Of(b))
	return HTML(text.String()), err
}

// Of is the scope of a part of the block.
func (s scope) Of(it any) scope { return scope{it, s.v} }

// ID is one that no other element of the page has.
func (s scope) ID() string {
	s.v.ids++
	return "e" + strconv.Itoa(s.v.ids)
}

// frame is a page with what stands around every one.
type frame struct {
	Content
	Title, Environment, Theme, Zone string
	Brand, Root                     string    // of the reader's first console
	Accounts                        []whoLine // of the reader
	AddsAccount                     bool      // the reader is staff of the main console, and another one is left to sign in to
	Menu                            []menuGroup
	Under                           HTML // leads to the page that lists this one
	Searches                        bool
	Done                            HTML // what the last act has done
	AsOf                            HTML

	status int
	v      *Visit
}

// Answer is a page with a status, for Page.Do.
func (v *Visit) Answer(status int, content Content) api.Responder {
	home := v.home()
	if content.Door {
		home = v
	}
	f := &frame{
		Content: content, Title: cmp.Or(v.page.Title, content.Headline), Environment: v.environment, Theme: v.theme, Zone: v.zoneName(),
		Accounts: v.accounts(), Menu: v.menu, Searches: v.searches(),
		AddsAccount: home.console.main() && len(home.roles) > 0 && len(v.offices()) < len(v.console.consoles()),
		Brand:       home.console.office.Name, Root: home.console.root, AsOf: v.TimeAs(v.Now(), time.TimeOnly), status: status, v: v,
	}
	if under := v.console.pageAt(v.page.Under); under != nil && v.page.Under != "" {
		f.Under = Link(v.console.root+under.Path, under.Title)
	}
	return f
}

// Respond writes the page, which arrives complete or not at all.
func (f *frame) Respond(_ *api.Call, w http.ResponseWriter) error {
	f.Done = f.v.takeDone(w)
	var text bytes.Buffer
	if err := templates.ExecuteTemplate(&text, "layout", scope{f, f.v}); err != nil {
		return fmt.Errorf("render %s: %w", f.v.page.Path, err)
	}
	page.Guard(w.Header())
	w.Header().Set("Content-Security-Policy", policy)
	w.Header().Set("Referrer-Policy", "same-origin") // else forms name no origin
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(f.status)
	_, err := w.Write(keepDirection(text.Bytes()))
	return err
}

const policy = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' data:; connect-src 'self'; " +
	"form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

func (v *Visit) zoneName() string {
	if v.zone == time.UTC {
		return "UTC"
	}
	return strings.ReplaceAll(path.Base(v.zone.String()), "_", " ") + v.Call.Time().In(v.zone).Format(", UTC-07:00")
}
