package mail

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"coffer/http/service/mail/smtptest"
)

func TestPlainAndLoginComeFirstUnlessTheOperatorChooses(t *testing.T) {
	for _, c := range []struct{ offered, chosen, tried string }{
		{"GSSAPI NTLM LOGIN", "", "LOGIN"}, {"CRAM-MD5 LOGIN PLAIN", "", "PLAIN"}, {"PLAIN LOGIN", "login", "LOGIN"},
		{"CRAM-MD5", "", "CRAM-MD5"}, {"PLAIN CRAM-MD5", "cram-md5", "CRAM-MD5"},
	} {
		s := serve(t, smtptest.Options{TLS: true, User: "bank", Password: "s3cret", Mechanisms: strings.Fields(c.offered)})
		got := outcomes(t, client(t, s, map[string]string{"SMTP_USER": "bank", "SMTP_PASS": "s3cret", "SMTP_AUTH": c.chosen}), "ann@example.org")
		wantOutcomes(t, s.Logins(), c.tried)
		if works := c.tried != "CRAM-MD5"; (got[0] == "taken") != works {
			t.Errorf("%+v: %v", c, got)
		}
	}
}

// issuer is a token endpoint of RFC 6749. Each answer has the next of its access tokens, and a new refresh token.
type issuer struct {
	mu     sync.Mutex
	tokens []string
	life   int // seconds
	asked  []string
}

func (i *issuer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	i.mu.Lock()
	defer i.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	if r.PostFormValue("client_id") != "coffer" || r.PostFormValue("client_secret") != "client-s3cret" {
		w.WriteHeader(http.StatusUnauthorized)
		_, _ = fmt.Fprintf(w, `{"error":"invalid_client","error_description":"%s is wrong"}`, r.PostFormValue("client_secret"))
		return
	}
	i.asked = append(i.asked, r.PostFormValue("grant_type")+" "+r.PostFormValue("scope")+r.PostFormValue("refresh_token"))
	_, _ = fmt.Fprintf(w, `{"token_type":"Bearer","access_token":%q,"expires_in":%d,"refresh_token":"refresh-%d"}`, i.tokens[len(i.asked)-1], i.life, len(i.asked))
}

func (i *issuer) grants() []string {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.asked
}

// withOAuth is a client of a server that takes nothing but the token "good".
func withOAuth(t *testing.T, i *issuer, name, value string) *Server {
	t.Helper()
	endpoint := httptest.NewServer(i)
	t.Cleanup(endpoint.Close)
	s := serve(t, smtptest.Options{TLS: true, User: "bank@bank.example", Password: "good", Mechanisms: []string{"XOAUTH2"}})
	variables := map[string]string{
		"SMTP_USER": "bank@bank.example", "SMTP_OAUTH_TOKEN_URL": endpoint.URL, "SMTP_OAUTH_CLIENT_ID": "coffer", "SMTP_OAUTH_CLIENT_SECRET": "client-s3cret",
	}
	variables[name] = value
	c := client(t, s, variables)
	c.FetchTokensWith(endpoint.Client())
	return c
}

func TestATokenOfClientCredentialsIsKeptUntilTheServerRefusesIt(t *testing.T) {
	i := &issuer{tokens: []string{"revoked", "good"}, life: 3600}
	c := withOAuth(t, i, "SMTP_OAUTH_SCOPE", "mail/.default")
	if got := outcomes(t, c, "ann@example.org"); !strings.Contains(got[0], "535") || strings.Contains(got[0], "revoked") {
		t.Errorf("a revoked token gives %q", got)
	}
	wantOutcomes(t, append(outcomes(t, c, "ann@example.org"), outcomes(t, c, "bob@example.org")...), "taken", "taken")
	wantOutcomes(t, i.grants(), "client_credentials mail/.default", "client_credentials mail/.default")
}

func TestAnExpiredTokenIsRenewedWithTheNewestRefreshToken(t *testing.T) {
	i := &issuer{tokens: []string{"good", "good"}, life: 1}
	c := withOAuth(t, i, "SMTP_OAUTH_REFRESH_TOKEN", "refresh-0")
	wantOutcomes(t, append(outcomes(t, c, "ann@example.org"), outcomes(t, c, "bob@example.org")...), "taken", "taken")
	wantOutcomes(t, i.grants(), "refresh_token refresh-0", "refresh_token refresh-1")
}

func TestARefusedClientSecretIsNotQuoted(t *testing.T) {
	c := withOAuth(t, new(issuer), "SMTP_OAUTH_CLIENT_SECRET", "old-s3cret")
	wantOutcomes(t, outcomes(t, c, "ann@example.org"), `mail server 127.0.0.1: get a token from SMTP_OAUTH_TOKEN_URL: status 401, error "invalid_client"`)
	if shown := fmt.Sprintf("%+v %+v", c, c.login.tokens); strings.Contains(shown, "s3cret") {
		t.Error(shown)
	}
}

func TestALoginIsDescribedWhole(t *testing.T) {
	const oauth = "SMTP_OAUTH_TOKEN_URL=https://id.example/token SMTP_OAUTH_CLIENT_ID=a SMTP_OAUTH_CLIENT_SECRET=b "
	for variables, fault := range map[string]string{
		"SMTP_USER=u SMTP_AUTH=kerberos":        `SMTP_AUTH "KERBEROS" must be one of`,
		"SMTP_USER=u SMTP_AUTH=xoauth2":         "belong together",
		oauth + "SMTP_USER=u SMTP_AUTH=plain":   "belong together",
		oauth:                                   "needs SMTP_USER",
		oauth + "SMTP_OAUTH_CLIENT_ID=":         "needs SMTP_OAUTH_CLIENT_ID",
		oauth + "SMTP_OAUTH_TOKEN_URL=http://a": "must be an https address",
		"SMTP_OAUTH_REFRESH_TOKEN=r":            "must be an https address",
		"SMTP_TLS=off":                          "neither implicit nor starttls",
	} {
		environment := map[string]string{"SMTP_HOST": "localhost", "SMTP_FROM": "a@b.example"}
		for pair := range strings.FieldsSeq(variables) {
			name, value, _ := strings.Cut(pair, "=")
			environment[name] = value
		}
		if _, err := NewServer(func(name string) string { return environment[name] }); err == nil || !strings.Contains(err.Error(), fault) {
			t.Errorf("%s gives %v", variables, err)
		}
	}
}
