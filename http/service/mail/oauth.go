package mail

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"coffer/http/api/egress"
)

// tokens are the access tokens for XOAUTH2. They live in memory only.
type tokens struct {
	fetching sync.Mutex
	fetch    func(ctx context.Context) (*oauth2.Token, error) // hides the secrets from fmt and encoders
	client   atomic.Pointer[http.Client]
	latest   atomic.Pointer[oauth2.Token]
}

// newTokens reads the variables that begin with SMTP_OAUTH. With a refresh token it uses that
// grant, as Gmail wants, and else client credentials, as Microsoft 365 does. It is nil without them.
func newTokens(lookup func(name string) string) (*tokens, error) {
	address, id, secret := lookup("SMTP_OAUTH_TOKEN_URL"), lookup("SMTP_OAUTH_CLIENT_ID"), lookup("SMTP_OAUTH_CLIENT_SECRET")
	scope, refresh := lookup("SMTP_OAUTH_SCOPE"), lookup("SMTP_OAUTH_REFRESH_TOKEN")
	if address+id+secret+scope+refresh == "" {
		return nil, nil
	}
	u, err := url.Parse(address)
	switch {
	case err != nil || u.Hostname() == "" || u.Scheme != "https" && (u.Scheme != "http" || !isLoopback(u.Hostname())):
		return nil, errors.New("SMTP_OAUTH_TOKEN_URL must be an https address")
	case id == "" || secret+refresh == "":
		return nil, errors.New("SMTP_OAUTH_TOKEN_URL needs SMTP_OAUTH_CLIENT_ID, and SMTP_OAUTH_CLIENT_SECRET or SMTP_OAUTH_REFRESH_TOKEN")
	case refresh == "":
		grant := clientcredentials.Config{ClientID: id, ClientSecret: secret, TokenURL: address, Scopes: strings.Fields(scope), AuthStyle: oauth2.AuthStyleInParams}
		return &tokens{fetch: grant.Token}, nil
	}
	grant := oauth2.Config{ClientID: id, ClientSecret: secret, Endpoint: oauth2.Endpoint{TokenURL: address, AuthStyle: oauth2.AuthStyleInParams}}
	return &tokens{fetch: func(ctx context.Context) (*oauth2.Token, error) {
		token, err := grant.TokenSource(ctx, &oauth2.Token{RefreshToken: refresh}).Token()
		if err == nil {
			refresh = token.RefreshToken // the same, unless the provider has replaced it
		}
		return token, err
	}}, nil
}

// access returns a token that has not expired. Its error quotes nothing of the provider's
// answer but status and error code.
func (t *tokens) access(ctx context.Context) (string, error) {
	t.fetching.Lock()
	defer t.fetching.Unlock()
	if token := t.latest.Load(); token.Valid() {
		return token.AccessToken, nil
	}
	client := t.client.Load()
	if client == nil {
		return "", errors.New("no client for outgoing calls is set")
	}
	ctx, cancel := context.WithTimeout(context.WithValue(ctx, oauth2.HTTPClient, client), sendLimit)
	defer cancel()
	token, err := t.fetch(ctx)
	if refused, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		return "", fmt.Errorf("status %d, error %.64q", refused.Response.StatusCode, refused.ErrorCode)
	}
	if _, unanswered := errors.AsType[*url.Error](err); unanswered {
		return "", errors.New(egress.Reason(err))
	}
	if err != nil {
		return "", errors.New("the response of the OAuth server holds no access token")
	}
	t.latest.Store(token)
	return token.AccessToken, nil
}
