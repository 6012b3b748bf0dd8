package transit

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"coffer/http/egress"
)

// Token is what the service says of the token with which it is called.
type Token struct {
	Expires        time.Time     // zero if it never does
	Lifetime       time.Duration // with which it was created
	HasLimitedUses bool
}

// ErrTokenRefused says that the token has expired, or that it may not ask about itself.
var ErrTokenRefused = errors.New("the key service refuses the lookup of its token")

// TokenHash tells one token from another, and does not reveal it.
func (s *Service) TokenHash() [sha256.Size]byte { return sha256.Sum256([]byte(s.token)) }

// LookupToken asks the service about its token. The default policy of Vault and OpenBao allows that.
func (s *Service) LookupToken(ctx context.Context) (Token, error) {
	server, _, found := strings.Cut(s.base, "/v1/")
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, server+"/v1/auth/token/lookup-self", nil)
	if !found || err != nil {
		return Token{}, errors.New(URLVariable + " is not like https://HOST/v1/transit")
	}
	request.Header.Set("X-Vault-Token", s.token)
	response, err := s.client.Do(request)
	if err != nil {
		return Token{}, fmt.Errorf("the key service at %s cannot be reached: %s", request.URL.Host, egress.Reason(err))
	}
	defer func() { _ = response.Body.Close() }() // It was only read.
	if response.StatusCode == http.StatusForbidden {
		return Token{}, ErrTokenRefused
	}
	if response.StatusCode != http.StatusOK {
		return Token{}, fmt.Errorf("the key service answers %d to the lookup of its token", response.StatusCode)
	}
	var answer struct {
		Data struct {
			Expires         time.Time `json:"expire_time"`
			LifetimeSeconds int64     `json:"creation_ttl"`
			Uses            int64     `json:"num_uses"`
		}
	}
	err = json.NewDecoder(io.LimitReader(response.Body, MaxSecret)).Decode(&answer)
	if err != nil {
		return Token{}, errors.New("the key service does not describe its token") // The answer holds the token, so no error quotes it.
	}
	return Token{Expires: answer.Data.Expires, Lifetime: time.Duration(answer.Data.LifetimeSeconds) * time.Second, HasLimitedUses: answer.Data.Uses != 0}, nil
}
