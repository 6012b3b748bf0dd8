package keyring

import (
	"context"
	"crypto/sha256"
	"errors"
	"time"

	"coffer/node/alarm"
	"coffer/node/transit"
)

const (
	// lookupInterval is the usual pause between two questions about the token.
	lookupInterval = time.Hour
	// shortLookupInterval is the pause after the service has not answered. It is also the longest
	// pause once the token is about to expire, since an agent may renew it.
	shortLookupInterval = time.Minute
)

// KeyService is what a TokenWatch uses of transit.Service.
type KeyService interface {
	TokenHash() [sha256.Size]byte
	LookupToken(context.Context) (transit.Token, error)
}

// TokenWatch follows the token of the key service, without which the node cannot start again.
// Only one goroutine may use it.
type TokenWatch struct {
	// Service returns the key service with the token that a start would use now, or false for none.
	Service func() (KeyService, bool)
	Clock   func() time.Time

	hash        [sha256.Size]byte // of the token that the other fields describe
	token       transit.Token
	asked       time.Time
	unreachable bool // the last question got no answer
}

// Credentials is an alarm.Source. While the service does not answer, or refuses the question, it
// returns what the service has said last. So an expired token stays on the list until it is replaced.
func (w *TokenWatch) Credentials(ctx context.Context) []alarm.Credential {
	service, inUse := w.Service()
	if inUse {
		w.refresh(ctx, service)
	}
	if w.token.Expires.IsZero() {
		return nil
	}
	return []alarm.Credential{w.credential()}
}

func (w *TokenWatch) refresh(ctx context.Context, service KeyService) {
	now := w.Clock()
	isReplaced := service.TokenHash() != w.hash
	if isReplaced {
		w.hash = service.TokenHash()
		w.token = transit.Token{}
	}
	if !isReplaced && !w.mustAsk(now) {
		return
	}
	token, err := service.LookupToken(ctx)
	w.asked = now
	w.unreachable = err != nil && !errors.Is(err, transit.ErrTokenRefused)
	if err == nil {
		w.token = token
	}
}

func (w *TokenWatch) mustAsk(now time.Time) bool {
	if w.token.HasLimitedUses { // Each question would use one up.
		return false
	}
	pause := lookupInterval
	known := w.credential()
	switch {
	case !known.Expires.IsZero() && known.IsDue(now):
		pause = min(shortLookupInterval, known.Notice())
	case w.unreachable:
		pause = shortLookupInterval
	}
	return now.Sub(w.asked) >= pause
}

func (w *TokenWatch) credential() alarm.Credential {
	return alarm.Credential{
		Name:    "transit-token",
		What:    "the token of the key service, " + transit.TokenVariable + ", without which this node cannot start again,",
		Issued:  w.token.Expires.Add(-w.token.Lifetime),
		Expires: w.token.Expires,
	}
}
