//go:build linux

package release

import (
	"net/http"
	"testing"

	"coffer/http/service/oidc/oidctest"
)

// recordedHost is that of FRONTEND_URL in recordedEnvironment. It only ever stands in a header.
const recordedHost = "pay.example.org"

// startProvider runs an identity provider, and returns the variables that make a node its client.
// They are not among the recorded ones, since the provider ends with the recording.
func startProvider(t *testing.T) (provider *oidctest.Provider, variables []string) {
	provider, certificate := oidctest.StartTLS(t)
	provider.Register("https://" + recordedHost)
	variables = []string{"SSL_CERT_FILE=" + certificate}
	pairs := oidctest.Variables(provider.Issuer, "treasury=qpaynet-admin,treasury=virtuoz:admin")
	for at := 0; at < len(pairs); at += 2 {
		variables = append(variables, pairs[at]+"="+pairs[at+1])
	}
	return provider, variables
}

// signInStaff takes a member of staff through single sign-on, as a browser would.
func signInStaff(s *server, provider *oidctest.Provider) {
	leaving := s.visit("/console/oidc/login", nil)
	claims := oidctest.Claims{
		"sub": "id-of-dana", "sid": "session-of-dana", "name": "Dana Sample", "email": "dana@example.org",
		"groups": []string{"treasury"}, "amr": []string{"mfa"},
	}
	callback, err := provider.Authorize(leaving.Get("Location"), oidctest.Login{Token: oidctest.Token{Claims: claims}})
	check(s.t, err)
	s.visit(callback.RequestURI(), (&http.Response{Header: leaving}).Cookies())
}

// visit gets a page of the console without following its redirect, and returns the headers.
func (s *server) visit(path string, cookies []*http.Cookie) http.Header {
	request, err := http.NewRequestWithContext(s.t.Context(), http.MethodGet, s.url+path, nil)
	check(s.t, err)
	request.Host = recordedHost
	request.Header.Set("X-Forwarded-Proto", "https")
	for _, cookie := range cookies {
		request.AddCookie(cookie)
	}
	response, err := http.DefaultTransport.RoundTrip(request)
	check(s.t, err)
	check(s.t, response.Body.Close())
	if response.StatusCode >= http.StatusBadRequest {
		s.t.Fatalf("%s answers %s\n%s", path, response.Status, read(s.t, s.output))
	}
	return response.Header
}
