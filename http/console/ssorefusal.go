package console

import (
	"errors"
	"net/http"
	"net/url"

	"coffer/fsm/identity"
	"coffer/fsm/identity/sso"
	"coffer/http/api"
	"coffer/http/service/oidc"
)

const (
	needsFactor = "Your roles need a second factor"
	staysClosed = "Being added to a group at the identity provider does not reopen your closed account."
)

// ssoRefusals holds the notice to show for each code with which the state machine rejects a sign-in.
var ssoRefusals = map[string]Notice{
	sso.ErrNoRole.Code: {Title: "None of your groups has a role here", Text: Text(
		"Ask the administrator of your identity provider to add you to a group that has a role. An operator maps groups to roles in %v.", Mono(oidc.RolesVariable))},
	identity.ErrSuspended.Code: {Title: "Your account is suspended", Text: Text("Contact the administrator who suspended it, or ask an operator to run %v.", Mono("coffer user resume EMAIL"))},
	sso.ErrTokenUsed.Code:      {Title: "This sign-in was used already", Text: "Start a new sign-in."},
}

// causedRefusal is a rejection by the state machine, with an explanation that only the identity provider's claims can supply.
type causedRefusal struct {
	error
	title, cause string
}

func (r causedRefusal) Unwrap() error { return r.error }

// withCause wraps the rejection of a sign-in in a causedRefusal if the provider's claims explain it. It returns other errors
// unchanged.
func withCause(err error, who oidc.Identity) error {
	switch {
	case errors.Is(err, identity.ErrWeakSession):
		return causedRefusal{err, needsFactor, who.NoFactor}
	case !errors.Is(err, sso.ErrNoRole):
		return err
	case len(who.Roles) > 0: // A person with a role always gets a user, so ErrNoRole means here that the user was deleted.
		return causedRefusal{err, "Your account is closed", staysClosed}
	case who.NoGroups != "":
		return causedRefusal{err, "The identity provider did not send your groups", who.NoGroups}
	}
	return err
}

// notSignedIn renders the page that says why single sign-on has failed, and offers to try again or to sign in with a password.
// The facts are key-value pairs for the node's log.
func (v *Visit) notSignedIn(next string, err error, facts ...any) api.Responder {
	v.logSSO("a single sign-on was refused", err, facts...)
	r := refusalOf(err)
	status, notice := r.Answer.Status, v.Explain(err)
	f, failed := errors.AsType[*oidc.Failure](err)
	caused, hasCause := errors.AsType[causedRefusal](err)
	switch known, ok := ssoRefusals[r.Problem.Code]; {
	case failed && f.Down:
		status, notice = http.StatusServiceUnavailable, Notice{
			Tone: Failed, Title: "The identity provider is not available", Text: Text("%v Signing in with a password still works.", f.Reason),
		}
	case failed:
		status, notice = http.StatusUnauthorized, Notice{Tone: LookAt, Title: "The sign-in was not accepted", Text: Plain(f.Reason)}
	case hasCause:
		notice = Notice{Tone: LookAt, Title: caused.title, Text: Plain(caused.cause)}
	case ok:
		notice = Notice{Tone: LookAt, Title: known.Title, Text: known.Text}
	}
	local := v.console.consoleOf(next).root + "/sign-in"
	if next != "" {
		local += "?" + url.Values{"next": {next}}.Encode()
	}
	return v.Answer(status, Content{Door: true, Headline: "Not signed in", Blocks: []Block{
		notice, ssoButton("Try again", next, errors.Is(err, identity.ErrWeakSession)), Paragraph(Link(local, "Sign in with a password")),
	}})
}

// providersFactor returns what a single sign-on user sees instead of the page that sets up a second factor.
func (v *Visit) providersFactor() Content {
	if identity.Strong(v.View, v.who) {
		return Content{Door: true, Headline: "Your identity provider manages your second factor", Lead: Link(v.console.root, "Open the console")}
	}
	return Content{
		Door: true, Headline: needsFactor, Lead: "The identity provider did not confirm a second factor for this session. Sign in again, using your second factor.",
		Blocks: []Block{ssoButton("Sign in again", v.console.root, true)},
	}
}

// askProvider returns the page that asks a single sign-on user to sign in at the provider again, for a fresh second factor.
// That sign-in then leads to the page back.
func askProvider(back string) Content {
	return Content{
		Headline: "This action needs a recent sign-in", Lead: "Nothing was done yet. Confirm who you are at your identity provider, then repeat this step within 5 minutes.",
		Blocks: []Block{ssoButton("Sign in again", back, true)},
	}
}
