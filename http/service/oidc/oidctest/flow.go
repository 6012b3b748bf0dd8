package oidctest

import (
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Login is a person who signs in at the provider, and what it then says about them.
type Login struct {
	// Token is the ID token. Its claims name the person: "sub", and as needed "sid", "email",
	// "name", "groups", "amr", "acr" and "auth_time".
	Token
	// UserInfo is what the UserInfo endpoint says beside, or in place of, the token's "sub".
	UserInfo Claims
	// Error is a code of Core, 3.1.2.6, with which the provider refuses the person.
	Error string
	// Description is the free text beside Error.
	Description string
}

// grant is what a code stands for.
type grant struct {
	Login
	request url.Values
	at      time.Time
}

// The forms of RFC 7636, 4.1 and 4.2.
var (
	verifierForm  = regexp.MustCompile(`^[A-Za-z0-9._~-]{43,128}$`)
	challengeForm = regexp.MustCompile(`^[A-Za-z0-9_-]{43}$`)
)

// Authorize stands for the browser's visit of the authorization endpoint, and returns where the
// provider sends it back to. It fails for a request that Core, 3.1.2.2 or RFC 7636, 4.4.1 refuses.
func (p *Provider) Authorize(location string, login Login) (*url.URL, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	endpoint, query, _ := strings.Cut(location, "?")
	request, err := url.ParseQuery(query)
	switch {
	case err != nil || endpoint != p.endpoint("/authorize"):
		return nil, fmt.Errorf("%q is no request to the authorization endpoint", location)
	case request.Get("client_id") != ClientID:
		return nil, errors.New("the client is unknown")
	case !slices.Contains(p.redirects, request.Get("redirect_uri")):
		return nil, fmt.Errorf("the redirect URI %q is not one of %q", request.Get("redirect_uri"), p.redirects)
	case request.Get("response_type") != "code" || !slices.Contains(strings.Fields(request.Get("scope")), "openid"):
		return nil, errors.New("the request is not for the code flow of OpenID Connect")
	case request.Get("code_challenge_method") != "S256" || !challengeForm.MatchString(request.Get("code_challenge")):
		return nil, errors.New("the request has no code challenge by S256")
	}
	response := url.Values{"error": {login.Error}}
	if login.Description != "" {
		response.Set("error_description", login.Description)
	}
	if login.Error == "" {
		code := rand.Text()
		p.codes[code], response = grant{login, request, p.Now()}, url.Values{"code": {code}}
	}
	if request.Has("state") {
		response.Set("state", request.Get("state"))
	}
	return url.Parse(request.Get("redirect_uri") + "?" + response.Encode())
}

// redeem is the token endpoint of Core, 3.1.3. Any attempt of the client uses the code up.
func (p *Provider) redeem(w http.ResponseWriter, r *http.Request) {
	if !p.authenticates(r) {
		w.Header().Set("WWW-Authenticate", `Basic realm="bank"`)
		answer(w, http.StatusUnauthorized, Claims{"error": "invalid_client"})
		return
	}
	if r.PostFormValue("grant_type") != "authorization_code" {
		answer(w, http.StatusBadRequest, Claims{"error": "unsupported_grant_type"})
		return
	}
	code, verifier := r.PostFormValue("code"), r.PostFormValue("code_verifier")
	g, known := p.codes[code]
	delete(p.codes, code)
	if !known || r.PostFormValue("redirect_uri") != g.request.Get("redirect_uri") ||
		!verifierForm.MatchString(verifier) || digest([]byte(verifier)) != g.request.Get("code_challenge") {
		answer(w, http.StatusBadRequest, Claims{"error": "invalid_grant"})
		return
	}
	usual := Claims{"auth_time": g.at.Unix()}
	if g.request.Has("nonce") {
		usual["nonce"] = g.request.Get("nonce")
	}
	access := rand.Text()
	p.users[access] = Claims{"sub": g.Claims["sub"]}
	maps.Copy(p.users[access], g.UserInfo)
	answer(w, http.StatusOK, Claims{"token_type": "Bearer", "access_token": access, "expires_in": 300, "id_token": p.sign("JWT", usual, g.Token)})
}

// authenticates takes only the client's registered method. Both parts of the header are form-encoded.
func (p *Provider) authenticates(r *http.Request) bool {
	if p.inForm {
		return r.PostFormValue("client_id") == ClientID && r.PostFormValue("client_secret") == ClientSecret
	}
	id, secret, _ := r.BasicAuth()
	id, idErr := url.QueryUnescape(id)
	secret, secretErr := url.QueryUnescape(secret)
	return idErr == nil && secretErr == nil && id == ClientID && secret == ClientSecret
}

// tellOfUser is the UserInfo endpoint of Core, 5.3.
func (p *Provider) tellOfUser(w http.ResponseWriter, r *http.Request) {
	user, known := p.users[strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")]
	if !known {
		w.Header().Set("WWW-Authenticate", `Bearer error="invalid_token"`)
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	answer(w, http.StatusOK, user)
}
