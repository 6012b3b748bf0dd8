package keyring_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"coffer/node/keyring"
	"coffer/node/transit"
)

func TestTheTokenIsLookedUpSeldomAndRememberedWhenTheServiceRefuses(t *testing.T) {
	const day = 24 * time.Hour
	began := time.Unix(1_800_000_000, 0)
	now := began
	token := transit.Token{Expires: began.Add(32 * day), Lifetime: 32 * day}
	var refusal error
	lookups := 0
	watch := keyring.TokenWatch{
		Lookup: func(context.Context) (transit.Token, error) {
			lookups++
			return token, refusal
		},
		Clock: func() time.Time { return now },
	}
	check := func(after time.Duration, wantLookups int, wantDue bool) {
		t.Helper()
		now = began.Add(after)
		all := watch.Credentials(t.Context())
		if len(all) != 1 || all[0].IsDue(now) != wantDue || lookups != wantLookups {
			t.Errorf("after %v and %d lookups the credentials are %+v", after, lookups, all)
		}
	}
	check(0, 1, false)
	check(59*time.Minute, 1, false)
	check(24*day, 2, true)
	token.Expires = began.Add(56 * day) // An agent has renewed it.
	check(24*day+time.Minute, 3, false)
	token = transit.Token{}
	refusal = errors.New("403")
	check(57*day, 4, true)
	token = transit.Token{Expires: began.Add(90 * day), Lifetime: 32 * day, HasLimitedUses: true}
	refusal = nil
	check(58*day, 5, false)
	check(60*day, 5, false)
}
