// Package oidctest has two OpenID providers for tests. [Provider] is a double that follows
// OpenID Connect Core 1.0, Discovery 1.0, Back-Channel Logout 1.0 and RFC 7636, and that
// can be told to break them. [Certified] is npm's oidc-provider, for a browser.
package oidctest

import (
	"crypto/rsa"
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"coffer/http/api/clock/clocktest"
)

// The one client that both providers know. The secret has characters that RFC 6749, 2.3.1
// makes a client encode.
const (
	ClientID     = "coffer-console"
	ClientSecret = "s3cret+with/signs&more=0123456789"
)

// The paths that an operator registers at a provider.
const (
	CallbackPath = "/console/oidc/callback"
	LogoutPath   = "/console/oidc/logout"
)

// Provider is the double. Its methods may be called concurrently.
type Provider struct {
	// Issuer is its identifier and its address.
	Issuer string
	// Now is its clock, which may be replaced before Register. Start gives it that of test nodes, and
	// StartTLS that of the system.
	Now func() time.Time

	mu        sync.Mutex
	down      bool
	failing   map[string]int // statuses, by path
	inForm    bool           // the client is registered with client_secret_post
	key       *rsa.PrivateKey
	redirects []string
	codes     map[string]grant
	users     map[string]Claims // by access token
}

// Start serves a double over plain HTTP on loopback until the test ends.
func Start(t *testing.T) *Provider {
	t.Helper()
	p, _ := start(t, (*httptest.Server).Start)
	p.Now = clocktest.Now
	return p
}

// StartTLS is Start over HTTPS. The file has the certificate, for SSL_CERT_FILE.
func StartTLS(t *testing.T) (p *Provider, certificateFile string) {
	t.Helper()
	p, server := start(t, (*httptest.Server).StartTLS)
	certificateFile = filepath.Join(t.TempDir(), "provider.pem")
	if err := os.WriteFile(certificateFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	return p, certificateFile
}

func start(t *testing.T, listen func(*httptest.Server)) (*Provider, *httptest.Server) {
	p := &Provider{Now: time.Now, key: firstKey(), failing: map[string]int{}, codes: map[string]grant{}, users: map[string]Claims{}}
	routes := http.NewServeMux()
	routes.HandleFunc("GET "+DiscoveryPath, p.describe)
	routes.HandleFunc("GET "+KeysPath, p.publishKeys)
	routes.HandleFunc("POST "+TokenPath, p.redeem)
	routes.HandleFunc(UserInfoPath, p.tellOfUser)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.down {
			panic(http.ErrAbortHandler)
		}
		status := p.failing[r.URL.Path]
		if status != 0 {
			http.Error(w, Private, status)
			return
		}
		routes.ServeHTTP(w, r)
	}))
	listen(server)
	t.Cleanup(server.Close)
	p.Issuer = server.URL + issuerPath
	return p, server
}

// issuerPath keeps a client from taking the host for the issuer, or from guessing an endpoint.
const issuerPath = "/realms/bank"

func (p *Provider) endpoint(path string) string {
	return p.Issuer[:len(p.Issuer)-len(issuerPath)] + path
}

// Variables configure a node as the client of an issuer, with names and values in turns.
func Variables(issuer, roles string) []string {
	return []string{"COFFER_OIDC_ISSUER", issuer, "COFFER_OIDC_CLIENT_ID", ClientID, "COFFER_OIDC_CLIENT_SECRET", ClientSecret, "COFFER_OIDC_ROLES", roles}
}

// Register adds the redirect URI of a node to those of the client.
func (p *Provider) Register(nodeURL string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.redirects = append(p.redirects, nodeURL+CallbackPath)
}

// WantSecretInForm registers the client with client_secret_post in place of client_secret_basic.
func (p *Provider) WantSecretInForm() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.inForm = true
}

// SetDown makes the provider drop every connection without an answer, or serve again.
func (p *Provider) SetDown(down bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.down = down
}

// The paths of the double's endpoints, for Fail.
const (
	DiscoveryPath = issuerPath + "/.well-known/openid-configuration"
	KeysPath      = "/keys"
	TokenPath     = "/token"
	UserInfoPath  = "/userinfo"
)

// Private is the text of an endpoint that fails. A client must neither show nor log it.
const Private = "no entry for somebody@bank.example"

// Fail makes one endpoint answer with a status, or with 0 serve again.
func (p *Provider) Fail(path string, status int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failing[path] = status
}

// describe answers with the metadata of Discovery, 3.
func (p *Provider) describe(w http.ResponseWriter, _ *http.Request) {
	answer(w, http.StatusOK, Claims{
		"issuer": p.Issuer, "authorization_endpoint": p.endpoint("/authorize"), "token_endpoint": p.endpoint(TokenPath),
		"userinfo_endpoint": p.endpoint(UserInfoPath), "jwks_uri": p.endpoint(KeysPath),
		"scopes_supported":                      []string{"openid", "profile", "email", "groups"},
		"response_types_supported":              []string{"code"},
		"subject_types_supported":               []string{"public"},
		"id_token_signing_alg_values_supported": []string{"RS256"},
		"token_endpoint_auth_methods_supported": []string{"client_secret_basic", "client_secret_post"},
		"code_challenge_methods_supported":      []string{"S256"},
		"backchannel_logout_supported":          true,
		"backchannel_logout_session_supported":  true,
	})
}

func answer(w http.ResponseWriter, status int, body Claims) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // a client that has left needs no answer
}
