package console

import (
	"errors"
	"net/http"
	"net/url"

	"coffer/fsm/identity"
	"coffer/fsm/identity/sso"
	"coffer/http/api"
	"coffer/http/oidc"
)

const noFactorShown = "The identity provider has not confirmed one: neither amr nor acr of its ID token shows it."

// ssoRefusals are the words for what the state refuses, by code.
var ssoRefusals = map[string]Notice{
	sso.ErrNoRole.Code: {Title: "None of your groups has a role here", Text: Text(
		"Ask for a group at your identity provider. An operator maps groups to roles in %v.", Mono(oidc.RolesVariable))},
	identity.ErrWeakSession.Code: {Title: "Your roles need a second factor", Text: Text(
		"%v Sign in there with a second factor. If you did, an operator has to name its acr in %v.", noFactorShown, Mono(oidc.ACRVariable))},
	identity.ErrSuspended.Code: {Title: "Your account is suspended", Text: Text("Ask the administrator who has suspended it, or an operator for %v.", Mono("coffer user resume"))},
	sso.ErrTokenUsed.Code:      {Title: "This sign-in was used already", Text: "Start a new one."},
}

// notSignedIn says why single sign-on has failed, and offers both ways in. Facts go to the log.
func (v *Visit) notSignedIn(next string, err error, facts ...any) api.Responder {
	v.logSSO("a single sign-on was refused", err, facts...)
	r := refusalOf(err)
	status, notice := r.Answer.Status, v.Explain(err)
	f, failed := errors.AsType[*oidc.Failure](err)
	switch known, ok := ssoRefusals[r.Problem.Code]; {
	case failed && f.Down:
		status, notice = http.StatusServiceUnavailable, Notice{
			Tone: Failed, Title: "The identity provider is not available", Text: Text("%v Signing in with a password still works.", f.Reason),
		}
	case failed:
		status, notice = http.StatusUnauthorized, Notice{Tone: LookAt, Title: "The sign-in was not accepted", Text: Plain(f.Reason)}
	case ok:
		notice = Notice{Tone: LookAt, Title: known.Title, Text: known.Text}
	}
	local := v.console.consoleOf(next).root + "/sign-in"
	if next != "" {
		local += "?" + url.Values{"next": {next}}.Encode()
	}
	return v.Answer(status, Content{Door: true, Headline: "Not signed in", Blocks: []Block{
		notice, ssoButton("Try again", next, identity.ErrWeakSession.Is(err)), Paragraph(Link(local, "Sign in with a password")),
	}})
}

// providersFactor stands in place of the page that sets a second factor up.
func (v *Visit) providersFactor() Content {
	if identity.Strong(v.View, v.who) {
		return Content{Door: true, Headline: "Your identity provider keeps your second factor", Lead: Link(v.console.root, "Open the console")}
	}
	words := ssoRefusals[identity.ErrWeakSession.Code]
	return Content{Door: true, Headline: words.Title, Lead: words.Text, Blocks: []Block{ssoButton("Sign in again", v.console.root, true)}}
}

// askProvider sends a linked reader through the provider for a fresh second factor, and back to a page.
func askProvider(back string) Content {
	return Content{
		Headline: "This needs a recent sign-in", Lead: "Nothing was done yet. Confirm who you are at your identity provider, then repeat this step within 5 minutes.",
		Blocks: []Block{ssoButton("Sign in again", back, true)},
	}
}
