package staff

import (
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/markdown"
	"coffer/http/virtuoz/cms"
	"coffer/store"
)

const maxSections = 50

// manuscript is what stands in the editor.
type manuscript struct {
	name content.Name
	text content.Content
	note string

	origin, base string // the document that was opened, and its latest version then
	key          string // a double click saves once
}

func editorPage(kind content.Kind) console.Page {
	return console.Page{
		Path: "/write/" + string(kind), Title: "Editor", Under: "/texts", Roles: rolesOf(kind.Writers()), FormLimit: cms.DraftLimit,
		Show: func(v *console.Visit) (console.Content, error) { return opened(v, kind).page(), nil },
		Do:   func(v *console.Visit) (api.Responder, error) { return typed(v, kind).answer(v) },
	}
}

func opened(v *console.Visit, kind content.Kind) *manuscript {
	m := &manuscript{name: content.Name{Kind: kind, Locale: platform.English}, key: rand.Text()}
	if d, t, ok := chosenVersion(v); ok && d.Name.Kind == kind {
		m.name, m.text, m.origin, m.base = d.Name, content.ContentOf(v.View, t.Digest), string(d.Name.ID()), fmt.Sprint(d.Latest)
	}
	return m
}

// typed reads the form. Sections that were left empty are none.
func typed(v *console.Visit, kind content.Kind) *manuscript {
	read := func(inputs []input) {
		for _, in := range inputs {
			*in.value = strings.ReplaceAll(v.Request.PostFormValue(in.Name), "\r\n", "\n")
		}
	}
	m := &manuscript{name: content.Name{Kind: kind}}
	read(m.inputs())
	for i := range maxSections {
		var s content.Section
		if read(sectionInputs(i, &s)); s != (content.Section{}) {
			m.text.Sections = append(m.text.Sections, s)
		}
	}
	return m
}

// answer previews or saves. Whatever is refused, nothing that was typed is lost.
func (m *manuscript) answer(v *console.Visit) (api.Responder, error) {
	if v.Request.PostFormValue("preview") != "" {
		clean, err := markdown.Clean(m.text)
		if err != nil {
			return v.Answer(http.StatusBadRequest, m.page(console.Notice{Tone: console.Failed, Title: "This text " + err.Error()})), nil
		}
		return v.Answer(http.StatusOK, m.page(preview(m.name.Kind, clean))), nil
	}
	err := v.Send(m.request(), nil)
	r, refused := errors.AsType[*api.Refusal](err)
	if !refused {
		return v.Done(path("texts", m.id()), "<b>Saved as a draft.</b>"), err
	}
	notice := v.Explain(err)
	switch r.Problem.Code {
	case api.CodeKeyReused:
		m.key = rand.Text()
	case content.ErrSavedSince.Code:
		m.origin, m.base = string(m.id()), fmt.Sprint(r.Problem.Fields[0].Value)
		notice = console.Notice{Tone: console.LookAt, Title: "Not saved: a newer version was saved while you were editing", Text: console.Text(
			"Read %v in another tab. If you save again, your text becomes the newest version, without the changes made in that one.", console.Link(path("texts", m.id()), "version "+m.base))}
	}
	return v.Answer(r.Answer.Status, m.page(notice)), nil
}

func (m *manuscript) id() store.ID {
	return content.Name{Kind: m.name.Kind, Slug: m.name.Slug, Locale: platform.Canonical(m.name.Locale)}.ID()
}

// request saves. Under another slug or language the text begins a new document.
func (m *manuscript) request() console.Request {
	b := body{"content": cms.ContentOf(m.name.Kind, m.text), "base_version": 0}
	if m.origin == string(m.id()) {
		b["base_version"], _ = strconv.Atoi(m.base)
	}
	if m.note != "" {
		b["note"] = m.note
	}
	return aboutText(m.name, "draft", b)
}

func (m *manuscript) page(above ...console.Block) console.Content {
	if m.name.Kind == content.Landing && len(m.text.Sections) < maxSections {
		m.text.Sections = append(m.text.Sections, content.Section{})
	}
	form := console.Form{Path: path("write", m.name.Kind), Button: "Save the draft", Preview: true}
	for _, in := range m.inputs() {
		in.Value = *in.value
		form.Fields = append(form.Fields, in.Field)
	}
	return console.Content{Headline: "Write the " + textNouns[m.name.Kind], Lead: "Readers do not see a draft until it is approved and published.", Blocks: append(above, form)}
}
