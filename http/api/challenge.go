package api

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// headerChallenge is WWW-Authenticate in canonical form.
const headerChallenge = "Www-Authenticate"

// writeHeader sends the status. To a 401 it adds a WWW-Authenticate header with the credentials that the route accepts, as
// RFC 9110, section 15.5.2, requires.
func (c *Call) writeHeader(status int) {
	if status == http.StatusUnauthorized && c.target != nil {
		c.set(headerChallenge, c.target.challenges())
	}
	c.writer.WriteHeader(status)
}

// challenges returns the value of the route's WWW-Authenticate header, with one challenge for each kind of credential that
// the route accepts. A public route, such as a login, names only the first credential of its API.
func (t *target) challenges() string {
	schemes := t.schemes
	if t.Spec.Auth.Public() && len(schemes) > 0 {
		schemes = schemes[:1]
	}
	var all []string
	for _, s := range schemes {
		for _, challenge := range s.challenges(t.area.surface.Name) {
			if !slices.Contains(all, challenge) {
				all = append(all, challenge)
			}
		}
	}
	return strings.Join(all, ", ")
}

// challenges returns the WWW-Authenticate challenges that tell a client how to send this credential. HTTP has no registered
// scheme for an API key in a header or for a cookie. These use the custom schemes ApiKey and Cookie, which do not make a
// browser prompt for a password.
func (s Scheme) challenges(realm string) []string {
	bearer := fmt.Sprintf("Bearer realm=%q", realm)
	if s.isBearer() {
		return []string{bearer}
	}
	if s.Header == "" {
		return []string{fmt.Sprintf("Cookie realm=%q", realm)}
	}
	key := fmt.Sprintf("ApiKey realm=%q, header=%q", realm, s.Header)
	if slices.ContainsFunc(s.With, Scheme.isBearer) {
		return []string{key, bearer}
	}
	return []string{key}
}

func (s Scheme) isBearer() bool { return s.BearerFormat != "" || s.Header == "Authorization" }
