package staff

import (
	"fmt"
	"iter"

	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
	"coffer/store"
)

func reviewQueue(kind content.Kind) console.Queue {
	return console.QueueOf[content.Version]{
		Kind: "Texts", Roles: rolesOf(kind.Approvers()),
		Rows: func(v *console.Visit) iter.Seq2[store.Cursor, content.Version] {
			return content.Submitted(v.View, kind)
		},
		Matter: func(v *console.Visit, t content.Version) console.Matter {
			return console.Matter{ID: store.ID(fmt.Sprint(t.Name.ID(), ":", t.Number)), Since: t.CreatedAt, Others: v.Is(t.Author)}
		},
		Head: func(v *console.Visit, t content.Version) console.Card {
			return console.Card{
				Title: console.Text("Review the %v %v (%v)", textNouns[kind], t.Name.Slug, t.Name.Locale),
				Asked: console.Text("Saved by %v %v", nameOf(v, t.Author), v.When(t.CreatedAt)),
			}
		},
		Fill: func(v *console.Visit, t content.Version, c *console.Card) { // no button: nobody approves unread
			c.Facts = console.Facts{console.F("Text", console.Link(versionPath(t), fmt.Sprint("Read version ", t.Number))), console.F("Note", t.Note)}
			c.Lapsed(t.Lapse(v.View))
		},
	}
}

// editorialSteps are the buttons of the workflow, without their requests.
var editorialSteps = map[content.Action]console.Ask{
	content.Submit:  {Button: "Submit for review", Done: "<b>Submitted.</b> Another staff member must approve this version.", Refused: "Not submitted"},
	content.Approve: {Button: "Approve the version", Done: "<b>Approved.</b> Readers see it once it is published.", Refused: "Not approved"},
	content.Return: {
		Open: "Return…", Question: "The version becomes a draft again.", Fields: []console.Field{note("The author will see this note.")},
		Button: "Return to the author", Done: "<b>Returned.</b>", Refused: "Not returned",
	},
	content.Publish: {Open: "Publish…", Question: "Readers see this version at once.", Button: "Publish the version", Done: "<b>Published.</b>", Refused: "Not published"},
	content.Archive: {
		Open: "Archive…", Question: "Readers will no longer find the text in this language. To publish it again, roll back to one of its versions.",
		Button: "Archive the text", Done: "<b>Archived.</b>", Refused: "Not archived",
	},
}

// aboutText is a request of the editors' API.
func aboutText(name content.Name, verb store.ID, b body) console.Request {
	b["slug"], b["locale"] = name.Slug, name.Locale
	return console.Post(route("/admin/cms/%v/%v", store.ID(name.Kind), verb), b)
}

func versionActs(v *console.Visit, t content.Version) (acts []console.Ask) {
	if t.Status == content.Superseded || t.Status == content.Archived {
		return offer(v, t.Name.Kind.Approvers(), console.Ask{
			Open: "Roll back…", Question: "This content is published immediately as a new version.", Fields: []console.Field{{Name: "reason", Label: "Reason"}},
			Button: "Publish it again", Request: aboutText(t.Name, "rollback", body{"to_version": t.Number}),
			Done: "<b>Rolled back.</b>", Refused: "Not rolled back", Then: path("texts", t.Name.ID()),
		})
	}
	for _, action := range t.Status.Actions() {
		ask := editorialSteps[action]
		ask.Request = aboutText(t.Name, "transition", body{"version": t.Number, "action": action})
		if action == content.Publish {
			ask.Request = aboutText(t.Name, "publish", body{"version": t.Number})
		}
		approvable := !v.Is(t.Author) && t.Lapse(v.View) == ""
		if action != content.Approve || approvable {
			acts = append(acts, offer(v, action.Permission(t.Name.Kind), ask)...)
		}
	}
	return acts
}

func trialActs(v *console.Visit, t content.Version, text content.Content) []console.Ask {
	if t.Name.Kind != content.Email {
		return nil
	}
	ask := console.Ask{
		Open: "Test…", Question: "The test e-mail goes to your own address.", Button: "Send the test", Done: "<b>The test e-mail is on its way.</b>", Refused: "Not sent", Queues: true,
		Request: console.Post(route("/cms/email/%v/test-send", store.ID(t.Name.Slug)), body{"locale": t.Name.Locale, "version": t.Number}),
	}
	for _, name := range text.Variables() {
		ask.Fields = append(ask.Fields, console.Field{Name: "variables." + name, Label: name})
	}
	return offer(v, rbac.PreviewMail, ask)
}
