package transit_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"coffer/node/transit"
)

const day = 24 * time.Hour

var (
	errAway      = errors.New("no answer")
	errForbidden = fmt.Errorf("%w: 403", transit.ErrRefused)
)

// keyService has one token, and treats it as Vault's documentation says.
type keyService struct {
	id           byte
	now          *time.Time
	expires, end time.Time // end is the maximum of renewals, or zero
	lifetime     time.Duration
	isRenewable  bool
	uses         int // 0 for no limit
	mayNotLookUp bool
	mayNotRenew  bool
	failure      error
	calls        int
}

func (s *keyService) TokenHash() [32]byte { return [32]byte{s.id} }

func (s *keyService) admit(isForbidden bool) error {
	s.calls++
	if s.failure == nil && (isForbidden || !s.now.Before(s.expires)) {
		return errForbidden
	}
	return s.failure
}

func (s *keyService) LookupToken(context.Context) (transit.Token, error) {
	token := transit.Token{Expires: s.expires, TTL: s.expires.Sub(*s.now).Truncate(time.Second), Lifetime: s.lifetime, IsRenewable: s.isRenewable, HasLimitedUses: s.uses > 0, Uses: s.uses}
	return token, s.admit(s.mayNotLookUp)
}

func (s *keyService) RenewToken(context.Context, time.Duration) (time.Duration, error) {
	err := s.admit(s.mayNotRenew || !s.isRenewable)
	if err != nil {
		return 0, err
	}
	s.expires = s.now.Add(s.lifetime)
	if !s.end.IsZero() && s.expires.After(s.end) {
		s.expires = s.end
	}
	return s.expires.Sub(*s.now), nil
}

func (s *keyService) Unwrap(context.Context, string) ([]byte, error) { return nil, s.admit(false) }

// watched is a Watch of two secrets, on a clock of the test.
type watched struct {
	transit.Watch
	t        *testing.T
	now      time.Time
	service  *keyService
	warnings []string
}

func watch(t *testing.T, service keyService) *watched {
	w := &watched{t: t, now: time.Unix(1_800_000_000, 0)}
	w.replaceToken(service)
	w.Clock = func() time.Time { return w.now }
	w.Warn = func(text string) { w.warnings = append(w.warnings, text) }
	w.Needs = func() (transit.KeyService, []transit.Wrapped, error) {
		return w.service, []transit.Wrapped{{Source: "COFFER_DATA_KEY", Line: "a"}, {Source: "VEILNETX_SALT", Line: "b"}}, nil
	}
	return w
}

func (w *watched) replaceToken(service keyService) {
	service.now = &w.now
	service.expires = w.now.Add(service.lifetime)
	w.service = &service
}

// run takes steps for a time, with pauses of a length.
func (w *watched) run(duration, pause time.Duration) {
	for end := w.now.Add(duration); w.now.Before(end); w.now = w.now.Add(pause) {
		w.Step(w.t.Context())
	}
}

// says checks the failure, which is empty for none, and the number of warnings so far.
func (w *watched) says(failure string, warnings int) {
	w.t.Helper()
	got := w.Status().Failure
	isRight := (got == nil) == (failure == "") && strings.Contains(fmt.Sprint(got), failure)
	if !isRight || len(w.warnings) != warnings {
		w.t.Errorf("the failure is %v, with the warnings %q; want %q and %d", got, w.warnings, failure, warnings)
	}
}

func TestAPeriodicTokenOutlivesItsPeriod(t *testing.T) {
	for _, period := range []time.Duration{12 * time.Second, time.Hour, 32 * day} {
		for _, mayNotLookUp := range []bool{false, true} {
			w := watch(t, keyService{id: 1, lifetime: period, isRenewable: true, mayNotLookUp: mayNotLookUp})
			w.run(5*period, period/100)
			w.says("", 0)
			if left := w.service.expires.Sub(w.now); left < period/2 {
				t.Errorf("a token of %v has %v left", period, left)
			}
		}
	}
}

func TestALongTokenCostsThreeCallsInFiveMinutes(t *testing.T) {
	w := watch(t, keyService{id: 1, lifetime: 32 * day, isRenewable: true})
	w.run(50*time.Minute, 10*time.Second)
	if w.service.calls != 30 {
		t.Errorf("the service has had %d calls", w.service.calls)
	}
}

func TestATokenThatCannotBeRenewedIsRememberedUntilItIsReplaced(t *testing.T) {
	w := watch(t, keyService{id: 1, lifetime: day, isRenewable: true})
	end := w.now.Add(3 * day)
	w.service.end = end
	w.run(3*day-7*time.Hour, time.Minute)
	w.says("", 0)
	w.run(7*time.Hour-time.Minute, time.Minute)
	w.says("", 1)
	w.run(time.Minute+2*time.Second, 100*time.Millisecond)
	w.says("COFFER_DATA_KEY cannot be unwrapped", 2)
	if got := w.Status().Token.Expires; !got.Equal(end) {
		t.Errorf("the token has expired at %v, want %v", got, end)
	}
	w.replaceToken(keyService{id: 2, lifetime: day})
	w.run(time.Second, time.Second)
	w.says("", 2)
}

func TestARefusalCountsAtOnceAndAnOutageAfterAMinute(t *testing.T) {
	w := watch(t, keyService{id: 1, lifetime: 32 * day})
	w.service.failure = errAway
	w.run(50*time.Second, 10*time.Second)
	w.says("", 0)
	w.run(20*time.Second, 10*time.Second)
	w.says("no answer", 1)
	w.service.failure = nil
	w.run(30*time.Second, 10*time.Second)
	w.says("", 1)
	w.service.failure = errForbidden
	w.run(5*time.Minute, 10*time.Second)
	w.says("403", 2)
}

func TestATokenWithoutTheDefaultPolicyIsWarnedOfOnce(t *testing.T) {
	w := watch(t, keyService{id: 1, lifetime: day, isRenewable: true, mayNotLookUp: true, mayNotRenew: true})
	w.run(time.Hour, time.Minute)
	w.says("", 1)
	w.run(day, time.Minute)
	w.says("403", 2)
}

func TestATokenWithLimitedUsesIsAskedAboutOnce(t *testing.T) {
	for uses, failure := range map[int]string{2: "", 1: "has 1 uses left, but starting the node needs 2"} {
		w := watch(t, keyService{id: 1, lifetime: 32 * day, isRenewable: true, uses: uses})
		w.run(day, time.Minute)
		w.says(failure, 2-uses)
		if w.service.calls != 1 {
			t.Errorf("the service has had %d calls", w.service.calls)
		}
	}
}
