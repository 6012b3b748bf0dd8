package console

import (
	"net/http"

	"coffer/http/api"
)

func passwordPage() Page {
	show := func(*Visit) (Content, error) { return passwordForm(), nil }
	return Page{Path: "/password", Title: "Forgotten password", Public: true, Show: show, Do: mailReset}
}

func passwordForm(above ...Block) Content {
	return Content{
		Door: true, Headline: "Get a link for a new password", Lead: Text("If no mail reaches you, ask an operator to create the link with %v.", Mono("coffer user reset-password EMAIL")),
		Blocks: append(above, Form{Path: Path("password"), Button: "Mail the link", Fields: []Field{{Name: "email", Label: "E-mail", Type: "email", Complete: "username"}}}),
	}
}

func mailReset(v *Visit) (api.Responder, error) {
	if v.console.Rehearsal && v.console.Production {
		return v.Answer(http.StatusConflict, passwordForm(Notice{Tone: LookAt, Title: "No mail was sent, because this node was started as a test of a restore, and sends nothing"})), nil
	}
	if v.console.NoMail {
		return v.Answer(http.StatusConflict, passwordForm(Notice{Tone: LookAt, Title: "No mail was sent, because this installation has no mail server"})), nil
	}
	if err := v.Send(Post("/api/auth/password/reset/request", map[string]any{"email": v.Request.PostFormValue("email")}), nil); err != nil {
		return v.Answer(refusalOf(err).Answer.Status, passwordForm(v.Explain(err))), nil
	}
	return v.Done(Path("sign-in"), "<b>If the address has an account, the link is on its way.</b>"), nil
}
