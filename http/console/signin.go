package console

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/store"
)

const (
	cookieScheme  = "consoleSession"
	sessionCookie = "session"
	sessionLife   = 12 * time.Hour // a shift
)

// session is what the cookie says. Whether it still holds is state.
type session struct {
	User, ID string
	Until    time.Time
}

func (c *Console) identify(r *http.Request) (fsm.Actor, error) {
	var s session
	if !c.kept(r, sessionCookie, &s) || !time.Now().Before(s.Until) {
		return fsm.Actor{}, api.ErrNoCredential
	}
	return fsm.Actor{Kind: fsm.User, ID: s.User, Session: s.ID, Tenant: identity.AEVION}, nil
}

func (c *Console) sessionPages() []Page {
	return []Page{
		{Path: "/sign-in", Title: "Sign in", Public: true, Show: showSignIn, Do: signIn},
		{Path: "/sign-out", Public: true, Do: signOut},
		passwordPage(), factorPage(), preferencesPage(), invitationPage(),
	}
}

// signInFor is where a stranger signs in to come back to a page.
func signInFor(r *http.Request) string {
	if r.Method != http.MethodGet || r.URL.Path == Prefix {
		return Path("sign-in")
	}
	return Path("sign-in") + "?" + url.Values{"next": {r.URL.RequestURI()}}.Encode()
}

// next is the page that a sign-in leads to, which is always one of the console.
func (v *Visit) next(user string) string {
	if next := v.Param("next"); strings.HasPrefix(next, Prefix+"/") {
		return next
	}
	return v.startOf(user)
}

// startPages are what people with only one role come for.
var startPages = map[string]string{identity.Auditor: Path("ledger"), identity.OnCall: Path("cluster")}

// startOf is the first page of a user; the overview where their roles cannot be read.
func (v *Visit) startOf(id string) string {
	var roles []string
	err := v.console.Reader.Read(v.Request.Context(), fsm.Stale, func(view *store.View) error {
		if user, known := identity.Get(view, identity.AEVION, store.ID(id)); known {
			roles = identity.RolesOf(view, user)
		}
		return nil
	})
	if err != nil || len(roles) != 1 || v.console.Node == nil {
		return Prefix
	}
	return cmp.Or(startPages[roles[0]], Prefix)
}

func showSignIn(v *Visit) (Content, error) { return v.signInForm(), nil }

func (v *Visit) signInForm(above ...Block) Content {
	if v.console.Invitation != nil {
		above = append(above, developersWay)
	}
	return Content{Door: true, Headline: "Sign in to Coffer", Lead: Text("%v, %v", v.environment, v.Request.Host), Blocks: append(above,
		Form{Path: v.Request.URL.RequestURI(), Button: "Sign in", Fields: []Field{
			{Name: "email", Label: "E-mail", Type: "email", Complete: "username", Value: v.Request.PostFormValue("email")},
			{Name: "password", Label: "Password", Type: "password", Complete: "current-password"},
			{Name: "code", Label: "Code", Complete: "one-time-code", Optional: true, Hint: "Six digits from your authenticator app, or a recovery code"},
		}},
		Paragraph(Text("%v · %v", Link(Path("password"), "Forgot your password?"), Link("/developers", "For developers"))),
	)}
}

// loggedIn is what the API answers to a login.
type loggedIn struct {
	SessionID string
	User      struct{ ID string }
}

func signIn(v *Visit) (api.Responder, error) {
	form := v.Request.PostForm
	var done loggedIn
	err := v.Send(Post("/api/auth/login", map[string]any{"email": form.Get("email"), "password": form.Get("password"), "code": form.Get("code")}), &done)
	if err != nil {
		return v.Answer(refusalOf(err).Answer.Status, v.signInForm(v.Explain(err))), nil
	}
	return v.enter(done), nil
}

// enter leaves the session with the browser.
func (v *Visit) enter(done loggedIn) api.Responder {
	return ResponderFunc(func(w http.ResponseWriter) error {
		v.keep(w, sessionCookie, session{done.User.ID, done.SessionID, v.Call.Time().Add(sessionLife)}, 0)
		return Redirect(v.next(done.User.ID)).Respond(v.Call, w)
	})
}

// signOut takes the cookie back even if the session cannot be ended now.
func signOut(v *Visit) (api.Responder, error) {
	words := HTML("<b>You are signed out.</b>")
	if err := v.Send(Post("/api/auth/logout", nil), nil); err != nil && refusalOf(err).Problem.Code != api.CodeAuthRequired {
		words = "<b>This browser is signed out.</b> The cluster could not end the session; it ends within 12 hours."
	}
	return ResponderFunc(func(w http.ResponseWriter) error {
		v.forget(w, sessionCookie)
		return v.Done(Path("sign-in"), words).Respond(v.Call, w)
	}), nil
}
