package console

import (
	"net/http"

	"coffer/http/api"
)

// renew counts a GET request as activity in every console whose cookie it has, so that those sessions do not end as idle. A
// failed renewal is only logged, and the page is still shown as long as the session lasts. A refresh by the page's own script
// does not count as activity.
func (v *Visit) renew() {
	if v.Request.Method != http.MethodGet || v.Request.Header.Get("Sec-Fetch-Dest") == "empty" {
		return
	}
	for _, o := range v.claimed() {
		if o.console.office.Renew == nil {
			continue
		}
		if err := o.console.office.Renew(o); err != nil {
			v.console.Logger.Debug("a session was not renewed", "err", err)
		}
	}
}

// signOut ends the browser's sessions in all consoles. It deletes the cookies even if a session cannot be ended now.
func signOut(v *Visit) (api.Responder, error) {
	words := HTML("<b>You are signed out.</b>")
	for _, o := range v.claimed() {
		if err := o.Send(Post(o.console.office.Logout, nil), nil); err != nil && refusalOf(err).Problem.Code != api.CodeAuthRequired {
			words = "<b>This browser is signed out.</b> Your session could not be ended on the server, but it expires by itself within 12 hours."
		}
	}
	return ResponderFunc(func(w http.ResponseWriter) error {
		for _, c := range v.console.consoles() {
			v.forget(w, c.named(sessionCookie))
		}
		return v.Done(v.path("sign-in"), words).Respond(v.Call, w)
	}), nil
}
