package staff

import (
	"errors"

	"coffer/http/api"
	"coffer/http/console"
)

func passwordPages() []console.Page {
	email := console.Field{Name: "email", Label: "E-mail", Type: "email", Complete: "username"}
	forgot := passwordStep{
		page: "password", route: "/auth/password/forgot", then: "new-password", done: "<b>If the address has an account, the code is on its way.</b>",
		headline: "Get a code for a new password", button: "Mail the code", fields: []console.Field{email},
	}
	reset := passwordStep{
		page: "new-password", route: "/auth/password/reset", then: "sign-in", done: "<b>Your password is changed.</b>",
		headline: "Choose a new password", button: "Change the password", fields: []console.Field{
			email,
			{Name: "code", Label: "Code", Complete: "one-time-code", Hint: "The six digits of the mail"},
			{Name: "new_password", Label: "New password", Type: "password", Complete: "new-password", Hint: "At least 12 characters"},
		},
	}
	return []console.Page{forgot.declare(), reset.declare()}
}

// passwordStep is a form for strangers, whose fields go to a route as they are.
type passwordStep struct {
	page, route, then string
	headline, button  string
	fields            []console.Field
	done              console.HTML
}

func (s passwordStep) declare() console.Page {
	show := func(*console.Visit) (console.Content, error) { return s.form(), nil }
	return console.Page{Path: "/" + s.page, Title: "Forgotten password", Public: true, Show: show, Do: s.send}
}

func (s passwordStep) form(above ...console.Block) console.Content {
	return console.Content{Door: true, Headline: s.headline, Blocks: append(above, console.Form{Path: path(s.page), Button: s.button, Fields: s.fields})}
}

func (s passwordStep) send(v *console.Visit) (api.Responder, error) {
	typed := body{}
	for _, f := range s.fields {
		typed[f.Name] = v.Request.PostFormValue(f.Name)
	}
	err := v.Send(console.Post(route(s.route), typed), nil)
	if r, refused := errors.AsType[*api.Refusal](err); refused {
		return v.Answer(r.Answer.Status, s.form(v.Explain(err))), nil
	}
	return v.Done(path(s.then), s.done), err
}
