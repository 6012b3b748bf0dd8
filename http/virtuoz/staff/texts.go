package staff

import (
	"cmp"
	"fmt"
	"iter"
	"strconv"

	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
	"coffer/http/service/markdown"
	"coffer/store"
)

func textPages() []console.Page {
	roles := rolesOf(rbac.ReadContent)
	pages := []console.Page{
		{Path: "/texts", Title: "Content", Menu: console.Platform, Roles: roles, Show: showTexts},
		{Path: "/texts/{id}", Title: "Text", Under: "/texts", Roles: roles, Show: showText},
	}
	for _, kind := range content.Kinds {
		pages = append(pages, editorPage(kind))
	}
	return pages
}

var textNouns = map[content.Kind]string{content.Legal: "legal text", content.Help: "help article", content.Email: "e-mail template", content.Landing: "landing page"}

func versionPath(t content.Version) string {
	return fmt.Sprint(path("texts", t.Name.ID()), "?version=", t.Number)
}

func liveState(d content.Document) string {
	if d.Live.Number == 0 {
		return "Nothing"
	}
	return fmt.Sprint("Version ", d.Live.Number)
}

func showTexts(v *console.Visit) (console.Content, error) {
	chosen := v.Choose("kind", "Kind", choices(content.Kinds...)...)
	kind := content.Kind(chosen.Value)
	rows, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, content.Document] {
		return content.Documents(v.View, kind, "", after)
	})
	table := console.Table{Empty: "There are no texts of this kind yet.", Older: older, Columns: []console.Column{
		console.Main("Slug"), console.Free("Language"), console.Free("Readers see"), console.State("Latest version"), console.State("Saved"),
	}}
	for _, d := range rows {
		latest, _ := d.Version(v.View, d.Latest)
		table.Add(console.Link(versionPath(latest), d.Name.Slug), d.Name.Locale, liveState(d), console.Text("%v: %v", d.Latest, state(latest.Status)), v.Time(latest.CreatedAt))
	}
	page := console.Content{Headline: counted(v, len(rows), older, textNouns[kind], textNouns[kind]+"s"), Blocks: []console.Block{v.Filter(chosen), table}}
	if may(v, kind.Writers()) {
		page.Lead = console.Link(path("write", kind), "Write a new "+textNouns[kind])
	}
	return page, nil
}

// chosenVersion is the one that a page asks for, else the latest.
func chosenVersion(v *console.Visit) (content.Document, content.Version, bool) {
	d, _ := content.Get(v.View, param(v, "id"))
	number, _ := strconv.ParseInt(v.Param("version"), 10, 64)
	t, ok := d.Version(v.View, cmp.Or(number, d.Latest))
	return d, t, ok
}

func showText(v *console.Visit) (console.Content, error) {
	d, t, ok := chosenVersion(v)
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	text, kind := content.ContentOf(v.View, t.Digest), d.Name.Kind
	page := console.Content{
		Headline: text.Title, Lead: console.Text("Version %v: %v. Saved by %v %v.", t.Number, state(t.Status), nameOf(v, t.Author), v.When(t.CreatedAt)),
		Acts: append(versionActs(v, t), trialActs(v, t, text)...), Blocks: []console.Block{preview(kind, text), console.Titled("Versions", versionTable(v, d))},
		Aside: append(console.Facts{
			console.F("Readers see", liveState(d)), console.F("Language", d.Name.Locale), console.F("Category", text.Category), console.F("Note", t.Note),
		}, trace(v, "document", d.Name.ID())...),
	}
	if may(v, kind.Writers()) {
		page.Lead += " " + console.Link(fmt.Sprint(path("write", kind), "?id=", d.Name.ID(), "&version=", t.Number), "Edit or translate")
	}
	return page, nil
}

func versionTable(v *console.Visit, d content.Document) console.Table {
	rows, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, content.Version] { return d.Versions(v.View, after) })
	table := console.Table{Older: older, Columns: []console.Column{
		console.Main("Version"), console.Free("Author"), console.Free("Approved by"), console.State("Status"), console.State("Saved"),
	}}
	for _, t := range rows {
		table.Add(console.Link(versionPath(t), fmt.Sprint("Version ", t.Number)), nameOf(v, t.Author), nameOf(v, t.ApprovedBy), state(t.Status), v.Time(t.CreatedAt))
	}
	return table
}

// preview shows a text as its readers get it. Variables stand for themselves.
func preview(kind content.Kind, text content.Content) console.Block {
	shown := markdown.HTML(text.Body)
	if kind == content.Email {
		values := map[string]string{}
		for _, name := range text.Variables() {
			values[name] = "{{" + name + "}}"
		}
		shown = markdown.Fill(text, values).HTML
	}
	if text.Summary != "" {
		shown = console.Text("<p>%v</p>%v", console.Quiet(text.Summary), shown)
	}
	for _, s := range text.Sections {
		shown += console.Text("<h3>%v</h3>%v<p>%v %v</p>", s.Heading, markdown.HTML(s.Body), s.LinkLabel, console.Mono(s.LinkURL))
	}
	return console.Titled("Preview", console.Markup(console.Text(`<div class="prose" dir="auto">%v</div>`, shown)))
}
