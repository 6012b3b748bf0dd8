package console

import "coffer/http/api"

// Recovery is how the users of an Office replace a password with a mailed code.
type Recovery struct {
	Forgot, Reset  string // paths of the API
	Code, Password string // members of the second request
	Hint           string // what a password has to be
}

// Pages are the two forms for it.
func (r Recovery) Pages() []Page {
	email := Field{Name: "email", Label: "E-mail", Type: "email", Complete: "username"}
	forgot := passwordStep{
		page: "password", route: r.Forgot, then: "new-password", done: "<b>If the address has an account, the code is on its way.</b>",
		headline: "Get a code for a new password", button: "Mail the code", fields: []Field{email},
	}
	reset := passwordStep{
		page: "new-password", route: r.Reset, then: "sign-in", done: "<b>Your password is changed.</b>",
		headline: "Choose a new password", button: "Change the password", fields: []Field{
			email,
			{Name: r.Code, Label: "Code", Complete: "one-time-code", Hint: "The six digits from the mail that you received"},
			{Name: r.Password, Label: "New password", Type: "password", Complete: "new-password", Hint: r.Hint},
		},
	}
	return []Page{forgot.declare(), reset.declare()}
}

// passwordStep is a form for strangers, whose fields go to a route as they are.
type passwordStep struct {
	page, route, then string
	headline, button  string
	fields            []Field
	done              HTML
}

func (s passwordStep) declare() Page {
	show := func(v *Visit) (Content, error) { return s.form(v), nil }
	return Page{Path: "/" + s.page, Title: "Forgotten password", Public: true, Show: show, Do: s.send}
}

func (s passwordStep) form(v *Visit, above ...Block) Content {
	return Content{Door: true, Headline: s.headline, Blocks: append(above, Form{Path: v.path(s.page), Button: s.button, Fields: s.fields})}
}

func (s passwordStep) send(v *Visit) (api.Responder, error) {
	typed := map[string]any{}
	for _, f := range s.fields {
		typed[f.Name] = v.Request.PostFormValue(f.Name)
	}
	if err := v.Send(Post(s.route, typed), nil); err != nil {
		return v.Answer(refusalOf(err).Answer.Status, s.form(v, v.Explain(err))), nil
	}
	return v.Done(v.path(s.then), s.done), nil
}
