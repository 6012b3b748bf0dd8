package console

import (
	"bytes"
	"cmp"
	"fmt"
	"html/template"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"coffer/http/api"
	"coffer/http/page"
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
	Brand, Root                     string // of the console
	Name, Roles                     string // of the reader
	Menu                            []menuGroup
	Under                           *Page
	Searches                        bool
	Done                            HTML // what the last act has done
	AsOf                            HTML

	status int
	v      *Visit
}

// Answer is a page with a status, for Page.Do.
func (v *Visit) Answer(status int, content Content) api.Responder {
	f := &frame{
		Content: content, Title: cmp.Or(v.page.Title, content.Headline), Environment: v.environment, Theme: v.theme, Zone: v.zoneName(),
		Name: v.name, Roles: strings.Join(v.roles, ", "), Menu: v.menu, Searches: v.console.main() && v.Reads(v.console.staff()...),
		Brand: v.console.office.Name, Root: v.console.root, AsOf: v.TimeAs(v.Now(), time.TimeOnly), status: status, v: v,
	}
	if v.console.main() && len(v.roles) == len(everyRole()) {
		f.Roles = "Administrator"
	}
	if i := slices.IndexFunc(v.console.pages, func(p Page) bool { return p.Path == v.page.Under }); i >= 0 && v.page.Under != "" {
		f.Under = &v.console.pages[i]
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
	_, err := w.Write(bytes.Map(undirected, text.Bytes()))
	return err
}

// undirected marks a character with which a name would turn round the digits behind it.
func undirected(r rune) rune {
	if r > unicode.MaxLatin1 && unicode.Is(unicode.Bidi_Control, r) {
		return unicode.ReplacementChar
	}
	return r
}

const policy = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' data:; connect-src 'self'; " +
	"form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

func (v *Visit) zoneName() string {
	if v.zone == time.UTC {
		return "UTC"
	}
	return strings.ReplaceAll(path.Base(v.zone.String()), "_", " ") + v.Call.Time().In(v.zone).Format(", UTC-07:00")
}

type menuGroup struct {
	Name  string
	Items []menuItem
}

type menuItem struct {
	Title, Path string
	Count       int
	Current     bool
}

// menu lists the pages that the reader may open.
func (c *Console) menu(v *Visit) []menuGroup {
	groups := make([]menuGroup, len(groupNames))
	for i := range c.pages {
		p := &c.pages[i]
		if p.Menu == 0 || !p.Public && !v.Reads(p.Roles...) {
			continue
		}
		item := menuItem{Title: p.Title, Path: c.root + p.Path, Current: p == v.page || p.Path != "" && p.Path == v.page.Under}
		if p.Count != nil {
			item.Count = p.Count(v)
		}
		groups[p.Menu] = menuGroup{groupNames[p.Menu], append(groups[p.Menu].Items, item)}
	}
	return groups
}
