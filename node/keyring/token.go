package keyring

import (
	"context"
	"time"

	"coffer/node/alarm"
	"coffer/node/transit"
)

const (
	// lookupInterval is the usual pause between two questions about the token.
	lookupInterval = time.Hour
	// dueLookupInterval is the longest pause once the token is about to expire, since an agent may renew it.
	dueLookupInterval = time.Minute
)

// TokenWatch follows the token of the key service, without which the node cannot start again.
// Only one goroutine may use it.
type TokenWatch struct {
	// Lookup asks the key service about the token that a start would use now.
	Lookup func(context.Context) (transit.Token, error)
	Clock  func() time.Time

	asked time.Time
	token transit.Token
}

// Credentials is an alarm.Source. While the service does not answer, or refuses the
// question, it returns what the service has said last. So an expired token stays on the list.
func (w *TokenWatch) Credentials(ctx context.Context) []alarm.Credential {
	now := w.Clock()
	if w.mustAsk(now) {
		w.asked = now
		token, err := w.Lookup(ctx)
		if err == nil {
			w.token = token
		}
	}
	if w.token.Expires.IsZero() {
		return nil
	}
	return []alarm.Credential{w.credential()}
}

func (w *TokenWatch) mustAsk(now time.Time) bool {
	if w.token.HasLimitedUses { // Each question would use one up.
		return false
	}
	pause := lookupInterval
	known := w.credential()
	if !known.Expires.IsZero() && known.IsDue(now) {
		pause = min(dueLookupInterval, known.Notice())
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
