package console

import (
	"net/http"
	"net/url"
	"strings"

	"coffer/fsm/identity"
	"coffer/http/api"
)

// linkPages returns the pages behind the invitation links of coffer user invite and behind password reset links. Opening a page
// does not use up the link's token, because mail filters and chat programs open links too.
func linkPages() []Page {
	return []Page{
		{Path: "/welcome", Title: "Welcome", Public: true, Do: acceptInvitation, Show: func(v *Visit) (Content, error) { return v.welcomeForm(), nil }},
		{Path: "/reset", Title: "New password", Public: true, Do: resetByLink, Show: func(v *Visit) (Content, error) { return v.resetForm(), nil }},
	}
}

func (v *Visit) welcomeForm(above ...Block) Content {
	content := v.linkForm("Choose your password", "Continue", above)
	content.Lead = Text("You are invited to %v as %v. The next step needs an authenticator app.", v.console.office.Name, v.Param("email"))
	return content
}

func (v *Visit) resetForm(above ...Block) Content {
	code := Field{Name: "code", Label: "Code", Complete: "one-time-code", Optional: true, Hint: codeHint}
	return v.linkForm("Choose a new password", "Change the password", above, code)
}

func (v *Visit) linkForm(headline, button string, above []Block, more ...Field) Content {
	fields := []Field{
		{Name: "password", Label: "Password", Type: "password", Complete: "new-password", Hint: v.console.office.Recovery.Hint},
		{Name: "again", Label: "Password again", Type: "password", Complete: "new-password"},
	}
	action := WithQuery(v.console.root+v.page.Path, url.Values{"token": {v.Param("token")}, "email": {v.Param("email")}})
	return Content{Door: true, Headline: headline, Blocks: append(above, Form{Path: action, Button: button, Fields: append(fields, more...)})}
}

// setPassword sets the submitted password, which uses up the link's token. It returns nil on success. Otherwise it returns a
// response that says why nothing has changed: the form again, or a page that says that the link does not work.
func (v *Visit) setPassword(form func(...Block) Content) api.Responder {
	typed := v.Request.PostForm
	if typed.Get("password") != typed.Get("again") {
		return v.Answer(http.StatusUnprocessableEntity, form(Notice{Tone: Failed, Title: "The two passwords differ"}))
	}
	recovery := v.console.office.Recovery
	request := map[string]any{"email": v.Param("email"), recovery.Code: v.Param("token"), recovery.Password: typed.Get("password")}
	if typed.Get("code") != "" && v.console.main() {
		request["code"] = typed.Get("code")
	}
	err := v.Send(Post(recovery.Reset, request), nil)
	if err == nil {
		return nil
	}
	refusal := refusalOf(err)
	field := detail(refusal.Problem, "field")
	switch {
	case field == recovery.Password:
		return v.Answer(refusal.Answer.Status, form(Notice{Tone: Failed, Title: "The password " + detail(refusal.Problem, "reason")}))
	case field == recovery.Code, field == "email", isWrongToken(refusal.Problem.Code):
		return v.Answer(refusal.Answer.Status, v.deadLink())
	}
	return v.Answer(refusal.Answer.Status, form(v.Explain(err)))
}

func isWrongToken(code string) bool {
	return code == identity.ErrWrongToken.Code || code == identity.ErrWrongCode.Code || strings.HasPrefix(code, "otp_")
}

func (v *Visit) deadLink() Content {
	return Content{Door: true, Headline: "This link does not work", Lead: Text(
		"The link was used already, has expired, was replaced by a newer one, or was not copied completely. If you have chosen a password, %v. Otherwise ask an operator for a new link.", Link(v.path("sign-in"), "sign in"))}
}

func resetByLink(v *Visit) (api.Responder, error) {
	refusal := v.setPassword(v.resetForm)
	if refusal != nil {
		return refusal, nil
	}
	return v.Done(v.path("sign-in"), "<b>Your password is changed.</b>"), nil
}

// acceptInvitation sets the password, signs the user in, and offers to set up a second factor. A user who stops before
// finishing that gets the offer again at the next sign-in.
func acceptInvitation(v *Visit) (api.Responder, error) {
	refusal := v.setPassword(v.welcomeForm)
	if refusal != nil {
		return refusal, nil
	}
	opened, err := v.console.office.SignIn(v, v.Param("email"), v.Request.PostFormValue("password"), "")
	if err != nil {
		return v.Done(v.path("sign-in"), "<b>Your password is set.</b> Sign in to go on."), nil //nolint:nilerr // The sign-in page says why.
	}
	v.Call.SetCookie(v.signedCookie(v.console.named(sessionCookie), session{opened, v.Call.Time().Add(sessionLife)}, 0))
	v.who = v.console.actorOf(opened)
	v.who.Email = v.Param("email")
	return offerFactor(v)
}
