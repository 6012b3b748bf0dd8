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
	"coffer/http/api/clock"
	"coffer/store"
)

const (
	cookieScheme  = "consoleSession"
	sessionCookie = "session"
	sessionLife   = 12 * time.Hour // a shift
)

// session is what the cookie says. Whether it still holds is state.
type session struct {
	Session
	Until time.Time
}

func (c *Console) identify(r *http.Request) (fsm.Actor, error) {
	var s session
	if !c.kept(r, c.named(sessionCookie), &s) || !clock.Now(c.Reader).Before(s.Until) {
		return fsm.Actor{}, api.ErrNoCredential
	}
	return c.actorOf(s.Session), nil
}

func (c *Console) actorOf(s Session) fsm.Actor {
	return fsm.Actor{Kind: fsm.User, ID: s.User, Session: s.ID, Tenant: c.tenant}
}

// sessionPages are those that every console has.
func (c *Console) sessionPages() []Page {
	return append([]Page{
		{Path: "/sign-in", Title: "Sign in", Public: true, Show: showSignIn, Do: signIn},
		{Path: "/sign-out", Public: true, Do: signOut},
		{Path: actPath, Anybody: true, Do: relayAct},
		preferencesPage(),
		factorPage(),
	}, linkPages()...)
}

// signInFor is where a stranger signs in to come back to a page.
func (v *Visit) signInFor(r *http.Request) string {
	if r.Method != http.MethodGet || r.URL.Path == v.console.root {
		return v.path("sign-in")
	}
	return v.path("sign-in") + "?" + url.Values{"next": {r.URL.RequestURI()}}.Encode()
}

// next is the page that a sign-in leads to, which is always one of the console.
func (v *Visit) next(user string) string {
	if next := v.Param("next"); strings.HasPrefix(next, v.console.root+"/") {
		return next
	}
	return v.startOf(user)
}

// startPages are what people with only one role come for.
var startPages = map[string]string{
	identity.Auditor: Path("ledger"), identity.OnCall: Path("cluster"), identity.Accountant: Path("books"), identity.ScreeningOfficer: Prefix + queuePath,
	identity.Treasurer: Prefix + queuePath,
}

// startOf is the first page of a user; the overview where their roles cannot be read.
func (v *Visit) startOf(id string) string {
	var roles []string
	err := v.console.Reader.Read(v.Request.Context(), fsm.Stale, func(view *store.View) error {
		if user, known := identity.Get(view, v.console.tenant, store.ID(id)); known {
			roles = identity.RolesOf(view, user)
		}
		return nil
	})
	if err != nil || len(roles) != 1 || v.console.Node == nil {
		return v.console.root
	}
	return cmp.Or(startPages[roles[0]], Prefix)
}

func showSignIn(v *Visit) (Content, error) { return v.signInForm(), nil }

func (v *Visit) signInForm(above ...Block) Content {
	if v.console.Invitation != nil {
		above = append(above, developersWay)
	}
	if v.console.SSO != nil {
		above = append(above, ssoButton("Sign in with single sign-on", cmp.Or(v.ssoNext(), v.console.root), false))
	}
	links := []HTML{Link(v.path("password"), "Forgot your password?"), Link("/developers", "For developers")}
	for _, b := range v.console.servedBranches() {
		links = append(links, Link(b.root+"/sign-in", "For staff of "+b.office.Name))
	}
	fields := []Field{
		{Name: "email", Label: "E-mail", Type: "email", Complete: "username", Value: v.Request.PostFormValue("email")},
		{Name: "password", Label: "Password", Type: "password", Complete: "current-password"},
		{Name: "code", Label: "Code", Complete: "one-time-code", Optional: true, Hint: codeHint},
	}
	return Content{Door: true, Headline: "Sign in to " + v.console.office.Name, Lead: Text("%v, %v", v.environment, v.Request.Host), Blocks: append(above,
		Form{Path: v.Request.URL.RequestURI(), Button: "Sign in", Fields: fields},
		Paragraph(Dotted(links)),
	)}
}

func signIn(v *Visit) (api.Responder, error) {
	form := v.Request.PostForm
	done, err := v.console.office.SignIn(v, form.Get("email"), form.Get("password"), form.Get("code"))
	if err != nil {
		return v.Answer(refusalOf(err).Answer.Status, v.signInForm(v.Explain(err))), nil
	}
	return v.enter(done), nil
}

// enter leaves the session with the browser.
func (v *Visit) enter(done Session) api.Responder {
	return v.enterAll(map[string]Session{v.console.tenant: done}, sessionLife, v.next(done.User))
}

// enterAll leaves sessions with the browser, by tenant, and leads to a page.
func (v *Visit) enterAll(sessions map[string]Session, life time.Duration, next string) api.Responder {
	return ResponderFunc(func(w http.ResponseWriter) error {
		for _, c := range v.console.consoles() {
			if s, opened := sessions[c.tenant]; opened {
				v.keep(w, c.named(sessionCookie), session{s, v.Call.Time().Add(life)}, 0)
			}
		}
		return Redirect(next).Respond(v.Call, w)
	})
}
