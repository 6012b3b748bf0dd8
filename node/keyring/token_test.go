package keyring_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"coffer/node/keyring"
	"coffer/node/transit"
)

// keyService describes one token, and counts the questions.
type keyService struct {
	id      byte
	token   transit.Token
	err     error
	lookups int
}

func (s *keyService) TokenHash() [32]byte { return [32]byte{s.id} }

func (s *keyService) LookupToken(context.Context) (transit.Token, error) {
	s.lookups++
	return s.token, s.err
}

func TestTheTokenIsLookedUpSeldomAndRememberedUntilItIsReplaced(t *testing.T) {
	const day = 24 * time.Hour
	began := time.Unix(1_800_000_000, 0)
	now := began
	service := &keyService{id: 1, token: transit.Token{Expires: began.Add(32 * day), Lifetime: 32 * day}, err: errors.New("no answer")}
	watch := keyring.TokenWatch{
		Service: func() (keyring.KeyService, bool) { return service, true },
		Clock:   func() time.Time { return now },
	}
	check := func(after time.Duration, wantLookups int, wantDue bool) {
		t.Helper()
		now = began.Add(after)
		all := watch.Credentials(t.Context())
		isDue := len(all) == 1 && all[0].IsDue(now)
		if isDue != wantDue || service.lookups != wantLookups {
			t.Errorf("after %v and %d lookups the credentials are %+v", after, service.lookups, all)
		}
	}
	check(0, 1, false)
	service.err = nil
	check(time.Minute, 2, false)
	check(time.Hour, 2, false)
	check(24*day, 3, true)
	service.token.Expires = began.Add(56 * day) // An agent has renewed it.
	check(24*day+time.Minute, 4, false)
	service.err = transit.ErrTokenRefused
	check(57*day, 5, true)

	service = &keyService{id: 2, token: transit.Token{Expires: began.Add(90 * day), Lifetime: 32 * day, HasLimitedUses: true}}
	check(57*day, 1, false)
	check(89*day, 1, true)
	service = &keyService{id: 3, err: transit.ErrTokenRefused} // This one may not ask.
	check(89*day, 1, false)
	check(89*day+time.Minute, 1, false)
}
