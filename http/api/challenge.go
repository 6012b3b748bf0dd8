package api

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// headerChallenge is WWW-Authenticate in canonical form.
const headerChallenge = "Www-Authenticate"

// writeHeader sends the status. Every 401 names the credentials that open its route, as RFC 9110, 15.5.2 demands.
func (c *Call) writeHeader(status int) {
	if status == http.StatusUnauthorized && c.target != nil {
		c.set(headerChallenge, c.target.challenges())
	}
	c.writer.WriteHeader(status)
}

// challenges lists each kind of credential of the route once. A public route, such as a login,
// names the first credential of its surface.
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

// challenges says how the credential is sent. HTTP registers no scheme for a key in a header or for a cookie,
// so these have names of their own, at which no browser asks for a password.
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
