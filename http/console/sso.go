package console

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity/sso"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/service/oidc"
	"coffer/store"
)

// ssoPath is the path of the single sign-on routes, relative to Prefix.
const ssoPath = "/oidc/"

// ssoPages returns the single sign-on pages, which all consoles share. It returns nil if no identity provider is configured.
func (c *Console) ssoPages() []Page {
	if c.SSO == nil {
		return nil
	}
	return []Page{
		{Path: ssoPath + "login", Title: "Sign in", Public: true, Serve: beginSSO},
		{Path: ssoPath + "callback", Title: "Sign in", Public: true, Serve: finishSSO},
		{Path: ssoPath + "continue", Title: "Signed in", Public: true, Serve: continueSSO},
		{Path: ssoPath + "logout", Public: true, Do: backChannelLogout},
	}
}

// ssoButton returns the button that starts single sign-on. It is a link and not a form, because the content security policy of
// the pages does not let a form lead to another site.
func ssoButton(words, next string, fresh bool) Block {
	query := url.Values{}
	if next != "" {
		query.Set("next", next)
	}
	if fresh {
		query.Set("fresh", "1")
	}
	address := url.URL{Path: Prefix + ssoPath + "login", RawQuery: query.Encode()}
	return Paragraph(Text(`<a class="button main sso" href="%v">%v</a>`, address.String(), words))
}

// ssoAttempt is the state of a sign-in that the browser keeps in a signed cookie while it is at the identity provider.
type ssoAttempt struct {
	oidc.Attempt
	Next string
}

// attemptCookie returns the name of the cookie for the sign-in with the given state parameter. Each attempt has its own cookie,
// so that two tabs can sign in at the same time.
func attemptCookie(state string) string { return fmt.Sprintf("oidc-%.4x", state) }

// ssoNext returns the parameter "next", the page to open after signing in. It returns an empty string unless the parameter
// names a path below Prefix that is not a single sign-on route.
func (v *Visit) ssoNext() string {
	next := v.Param("next")
	if _, err := url.Parse(next); err != nil || !strings.HasPrefix(next+"/", Prefix+"/") || strings.Contains(next, Prefix+ssoPath) {
		return ""
	}
	return next
}

func beginSSO(v *Visit) (api.Responder, error) {
	a := ssoAttempt{Next: v.ssoNext()}
	var site, provider string
	err := v.Read(func() error {
		site = v.publicURL()
		return nil
	})
	if err == nil {
		a.Attempt, provider, err = v.console.SSO.Begin(v.Request.Context(), site+Prefix+ssoPath+"callback", v.Param("fresh") != "")
	}
	if err != nil {
		return v.notSignedIn(a.Next, err), nil
	}
	return ResponderFunc(func(w http.ResponseWriter) error {
		cookie := v.signedCookie(attemptCookie(a.State), a, oidc.AttemptLife)
		cookie.SameSite = http.SameSiteLaxMode // The browser must send this cookie when it returns from the provider's site.
		http.SetCookie(w, cookie)
		return Redirect(provider).Respond(v.Call, w)
	}), nil
}

// publicURL returns the base URL at which browsers reach this installation. If no setting names it, publicURL uses the
// request's host. The identity provider checks the resulting callback address against the addresses that are registered there.
func (v *Visit) publicURL() string {
	site := cmp.Or(settings.Backend(v.View), settings.Frontend(v.View))
	own := url.URL{Scheme: "https", Host: v.Request.Host}
	if v.Request.TLS == nil && v.Request.Header.Get("X-Forwarded-Proto") != "https" && oidc.Loopback(own.Hostname()) {
		own.Scheme = "http" // Browsers keep the console's cookies without HTTPS only on a loopback address.
	}
	return strings.TrimRight(cmp.Or(site, own.String()), "/")
}

func finishSSO(v *Visit) (api.Responder, error) {
	var a ssoAttempt
	query := v.Request.URL.Query()
	if name := attemptCookie(query.Get("state")); v.console.kept(v.Request, name, &a) {
		v.Call.SetCookie(v.signedCookie(name, nil, forgotten))
	}
	who, err := v.console.SSO.Finish(v.Request.Context(), a.Attempt, query)
	if err != nil {
		return v.notSignedIn(a.Next, err), nil
	}
	who.Factor, err = v.console.countsAsTwoFactors(v.Call, who)
	if err != nil {
		return v.notSignedIn(a.Next, err), nil
	}
	done, err := v.arrive(who, a.Nonce)
	if err != nil {
		return v.notSignedIn(a.Next, withCause(err, who), "groups", who.Groups), nil
	}
	sessions := map[string]Session{}
	for _, opened := range done.Opened {
		sessions[opened.Tenant] = Session{string(opened.User), string(opened.Session)}
	}
	for _, c := range v.console.consoles() {
		// Delete the cookie of each console that this sign-in has not opened, so that the person does not inherit the roles of
		// whoever used this browser before.
		if _, opened := sessions[c.tenant]; !opened {
			v.Call.SetCookie(v.signedCookie(c.named(sessionCookie), nil, forgotten))
		}
	}
	next, note := v.destination(a.Next, who, done)
	if note != "" {
		v.Call.SetCookie(v.signedCookie(doneCookie, note, doneLife))
	}
	return v.enterAll(sessions, done.Until.Std().Sub(v.Call.Time()), Prefix+ssoPath+"continue?"+url.Values{"next": {next}}.Encode()), nil
}

// countsAsTwoFactors reports whether a sign-in at the identity provider counts as two factors. A one-time code or a hardware
// key alone does not.
func (c *Console) countsAsTwoFactors(call *api.Call, who oidc.Identity) (counts bool, err error) {
	if who.Factor || !who.CodeOrKey {
		return who.Factor, nil
	}
	err = c.Reader.Read(call, fsm.Linearizable, func(view *store.View) error {
		counts = legacyCountsCodeAsTwoFactors(view)
		return nil
	})
	return counts, err
}

// consoleOf returns the branch console that a path belongs to, or c if it belongs to none.
func (c *Console) consoleOf(path string) *Console {
	path, _, _ = strings.Cut(path, "?")
	for _, b := range c.branches {
		if strings.HasPrefix(path+"/", b.root+"/") {
			return b
		}
	}
	return c
}

// destination returns the page to open after single sign-on. That is next, or the person's start page if next names no
// particular page. If the sign-in gave no access to the console of next, it returns the start page with a note that says why.
func (v *Visit) destination(next string, who oidc.Identity, done sso.Arrived) (string, HTML) {
	wanted, start := v.console.consoleOf(next), Path(done.Opened[0].Tenant)
	if first := done.Opened[0]; first.Tenant == v.console.tenant {
		start = v.startOf(string(first.User))
	}
	switch {
	case slices.Contains(done.Weak, wanted.tenant):
		return start, Text("<b>%v needs a second factor.</b> %v", wanted.office.Name, who.NoFactor)
	case next == "" || next == Prefix:
		return start, ""
	case wanted.main(), slices.ContainsFunc(done.Opened, func(o sso.Opened) bool { return o.Tenant == wanted.tenant }):
		return next, ""
	case len(who.Roles[wanted.tenant]) > 0:
		return start, Text("<b>Your account in %v is closed.</b> %v", wanted.office.Name, staysClosed)
	}
	return start, Text("<b>None of your groups gives you a role in %v.</b>", wanted.office.Name)
}

// continueSSO ends the chain of redirects that began at the provider's site. A browser withholds the session cookies throughout
// that chain. So if the request has none, continueSSO serves a page that refreshes to the destination: that navigation starts
// on this site, and the browser sends the cookies with it.
func continueSSO(v *Visit) (api.Responder, error) {
	next := cmp.Or(v.ssoNext(), Prefix)
	if len(v.claimed()) > 0 {
		return Redirect(next), nil
	}
	v.Call.SetHeader("Refresh", "0; url="+next)
	return v.Answer(http.StatusOK, Content{Door: true, Headline: "Opening the console", Lead: Link(next, "Continue")}), nil
}
