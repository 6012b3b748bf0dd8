package console

import (
	"net/http"
	"net/url"
	"strings"

	"coffer/http/api"
)

// signInFirst responds to a request that has no session with a redirect to the sign-in page. Somebody who has submitted a form
// must not believe that it worked. So after a POST the sign-in page says that nothing was done, and then leads back to the page
// with the form.
func (v *Visit) signInFirst() api.Responder {
	if v.Request.Method != http.MethodPost {
		return Redirect(v.signInFor(v.Request))
	}
	back := url.Values{}
	from, err := url.Parse(v.Request.Referer())
	if err == nil && strings.HasPrefix(from.Path, v.console.root+"/") && !strings.HasSuffix(from.Path, actPath) {
		back.Set("next", from.RequestURI())
	}
	return v.Done(WithQuery(v.path("sign-in"), back), "<b>Nothing was done.</b> Your session had ended. Sign in, and submit the form again.")
}

// factorFirst responds to a request whose session lacks a second factor with a redirect to the second-factor page. After a
// POST, that page says that nothing was done.
func (v *Visit) factorFirst() api.Responder {
	if v.Request.Method != http.MethodPost {
		return Redirect(v.path("second-factor"))
	}
	return v.Done(v.path("second-factor"), "<b>Nothing was done.</b> This action needs a sign-in with a second factor.")
}
