package staff_test

import (
	"net/http"
	"testing"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

func TestATextGoesFromTheEditorToItsReaders(t *testing.T) {
	h := open(t)
	editor, officer := h.enters(h.registers("edith", rbac.Editor)), h.enters(h.registers("dana", rbac.Compliance))
	const terms = root + "/texts/legal:terms:en"
	live := func() *pagetest.Page {
		return h.Stranger().Do(http.MethodGet, "/api/v1/cms/legal/terms", nil, "Accept", "text/html")
	}
	publish := func(draft *pagetest.Page) {
		draft.Presses("Submit for review").Lacks("Approve the")
		officer.Get(root).Follows("Read version").Presses("Approve the version").Presses("Publish the version").Reads("Published.")
	}
	form := editor.Get(root).Follows("Content").Follows("Write a new").
		Presses("Preview", "slug", "Terms", "title", hostile, "body", "Be **fair**. "+hostile).Reads("Be fair").
		Presses("Save the draft").Reads("a-z, 0-9", "Be **fair**")
	form.Presses("Save the draft", "slug", "terms")
	form.Presses("Save the draft", "slug", "terms").Reads("Version 1: Draft").Presses("Submit for review") // a double click
	officer.Get(terms).Presses("Return to the author", "note", "Look again")
	publish(editor.Get(terms).Reads("Look again"))
	live().Reads("Be fair", hostile)

	late := editor.Get(terms).Follows("Edit")
	officer.Get(terms).Follows("Edit").Presses("Save the draft", "body", "Be quick.")
	publish(late.Presses("Save the draft", "body", "Be kind.").Reads("a newer version was saved").Presses("Save the draft").Reads("Version 3: Draft"))
	live().Reads("Be kind.")
	officer.Get(terms).Presses("Archive the text").Reads("Readers see Nothing").Follows("Version 1").Presses("Publish it again", "reason", "Better").Reads("Version 4: Published")
	live().Reads("Be fair")
	editor.Get(terms).Follows("Edit").Presses("Save the draft", "locale", "tr-tr").Reads("Version 1: Draft", "legal:terms:tr-TR")

	editor.Get(root+"/write/landing").Presses("Preview", "slug", "home", "title", "Home", "heading1", "Safe", "body1", "Very").Reads("section 2").
		Presses("Save the draft", "heading2", "Fast", "body2", "Quite", "link2", "/join").Reads("Safe Very Fast Quite /join")
	editor.Get(root+"/write/email").Presses("Save the draft", "slug", "welcome", "title", "For {{name}}", "body", "Hello {{name}}").
		Presses("Send the test", "variables.name", "Zarina").Reads("on its way")
	h.Stranger().Get("/dev/mail").Reads("[TEST] For Zarina")
	h.walk(officer, terms, func(*pagetest.Page) {})
}

func TestAnEditorWritesInABrowser(t *testing.T) {
	h, r := open(t), pagetest.NewReader(t)
	r.Open(h.URL + root + "/write/help")
	r.SignsIn(h.registers("edith", rbac.Editor))
	r.Reads("Write the help article")
	r.Writes("Slug", "fees")
	r.Writes("Title", "What escrow costs")
	r.Writes("Category", "Money")
	r.Writes("Body", "The **seller** pays [the fee](/fees).")
	r.Presses("Preview")
	r.Reads("The seller pays the fee.")
	r.Looks("virtuoz-editor")
	r.Presses("Save the draft")
	r.Reads("Version 1: Draft")
	r.Looks("virtuoz-text")
	r.Open(h.URL + root + "/texts?kind=help")
	r.Reads("1 help article")
	r.Looks("virtuoz-texts")
}
