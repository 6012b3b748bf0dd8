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

	"coffer/http/api/egress"
)

// Token is what the service says of the token with which it is called.
type Token struct {
	Expires     time.Time     // by the service's clock; zero if it never does
	TTL         time.Duration // that was left when the service answered
	Lifetime    time.Duration // with which it was created
	IsRenewable bool
	// HasLimitedUses says that each call uses the token up, and Uses how many calls are left.
	HasLimitedUses bool
	Uses           int
}

// ErrRefused is part of each error that is the service's verdict on a request, and not a failure that may pass by itself.
var ErrRefused = errors.New("the key service refuses the request")

// refusal is an answer with its explanation, which also matches ErrRefused.
type refusal struct{ error }

func (refusal) Unwrap() error { return ErrRefused }

// answerError returns the error about an answer other than 200.
func answerError(status int, request, hint string) error {
	err := fmt.Errorf("the key service responded with HTTP status %d to %s%s", status, request, hint)
	mayPass := status >= http.StatusInternalServerError || status == http.StatusTooManyRequests || status == http.StatusPreconditionFailed
	if mayPass || status == http.StatusTemporaryRedirect {
		return err
	}
	return refusal{err}
}

// TokenHash tells one token from another, and does not reveal it.
func (s *Service) TokenHash() [sha256.Size]byte { return sha256.Sum256([]byte(s.token)) }

// LookupToken asks the service about its token. The default policy of Vault and OpenBao allows that.
func (s *Service) LookupToken(ctx context.Context) (Token, error) {
	var answer struct {
		Data struct {
			Expires         time.Time `json:"expire_time"`
			TTLSeconds      int64     `json:"ttl"`
			LifetimeSeconds int64     `json:"creation_ttl"`
			Renewable       bool      `json:"renewable"`
			Uses            int       `json:"num_uses"` // negative after the last one
		}
	}
	err := s.callToken(ctx, http.MethodGet, "lookup-self", nil, &answer)
	if err != nil {
		return Token{}, err
	}
	return Token{
		Expires:        answer.Data.Expires,
		TTL:            time.Duration(answer.Data.TTLSeconds) * time.Second,
		Lifetime:       time.Duration(answer.Data.LifetimeSeconds) * time.Second,
		IsRenewable:    answer.Data.Renewable,
		HasLimitedUses: answer.Data.Uses != 0,
		Uses:           max(0, answer.Data.Uses),
	}, nil
}

// RenewToken gives the token a lifetime from now on, as far as its maximum allows, and returns the time that is
// left then. With a lifetime of 0 the service chooses one. The default policy allows that too.
func (s *Service) RenewToken(ctx context.Context, lifetime time.Duration) (time.Duration, error) {
	var answer struct {
		Auth struct {
			LeaseSeconds int64 `json:"lease_duration"`
		}
	}
	terms := strings.NewReader(fmt.Sprintf(`{"increment":%d}`, int64(lifetime.Seconds())))
	err := s.callToken(ctx, http.MethodPost, "renew-self", terms, &answer)
	return time.Duration(answer.Auth.LeaseSeconds) * time.Second, err
}

// callToken makes one call about the token. The answer holds the token, so no error quotes it.
func (s *Service) callToken(ctx context.Context, method, verb string, body io.Reader, answer any) error {
	server, _, found := strings.Cut(s.base, "/v1/")
	request, err := http.NewRequestWithContext(ctx, method, server+"/v1/auth/token/"+verb, body)
	if !found || err != nil {
		return refusal{errors.New(URLVariable + " must have the form https://HOST/v1/transit")}
	}
	request.Header.Set("X-Vault-Token", s.token)
	response, err := s.client.Do(request)
	if err != nil {
		return fmt.Errorf("the key service at %s cannot be reached: %s", request.URL.Host, egress.Reason(err))
	}
	defer func() { _ = response.Body.Close() }() // It was only read.
	if response.StatusCode != http.StatusOK {
		return answerError(response.StatusCode, "auth/token/"+verb, "")
	}
	err = json.NewDecoder(io.LimitReader(response.Body, MaxSecret)).Decode(answer)
	if err != nil {
		return errors.New("the key service's response about its token cannot be read; check " + URLVariable)
	}
	return nil
}
