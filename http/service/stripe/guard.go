package stripe

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/stripe/stripe-go/v85"
)

// Use is what the rail does with Stripe.
type Use = string

// The uses. A restricted key may be good for some of them only.
const (
	ForCheckouts      Use = "checkout"
	ForRefunds        Use = "refund"
	ForReconciliation Use = "reconciliation"
	ForEvents         Use = "event"
)

// What only the operator can mend. Neither says anything about the payment.
var (
	ErrKey      = errors.New("stripe refuses the API key")
	ErrTestMode = errors.New("stripe is in test mode, but this installation is not a sandbox: use a live key")
)

// Guard ties a rail to its node. Each function may be nil.
type Guard struct {
	// LiveOnly means that test mode must not count.
	LiveOnly func() bool
	// Now is the clock by which the signature of an event expires.
	Now func() time.Time
	// Observe hears how each use has ended, with nil if it went well.
	Observe func(use Use, err error)
}

// callTimeout bounds one call with its repetitions.
const callTimeout = 30 * time.Second

// checkMode refuses test mode where it must not count. Test says that Stripe has marked something so.
func (r *Rail) checkMode(test bool) error {
	_, mode, _ := strings.Cut(r.key, "_") // behind sk or rk
	inTestMode := test || strings.HasPrefix(mode, "test_")
	if inTestMode && r.guard.LiveOnly != nil && r.guard.LiveOnly() {
		return ErrTestMode
	}
	return nil
}

// ended tells the node how a use has ended, and returns err with a refused key as ErrKey. Stripe's
// own message is dropped then, because it quotes a part of the key.
func (r *Rail) ended(use Use, err error) error {
	if refusal, ok := errors.AsType[*stripe.Error](err); ok && locked(refusal.HTTPStatusCode) {
		err = fmt.Errorf("%w with status %d", ErrKey, refusal.HTTPStatusCode)
	}
	if r.guard.Observe != nil {
		r.guard.Observe(use, err)
	}
	return err
}

// get reads an object or a list.
func (r *Rail) get(ctx context.Context, path string, query url.Values, into stripe.LastResponseSetter) error {
	if err := r.checkMode(false); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	return r.api.CallRaw(http.MethodGet, path, r.key, []byte(query.Encode()), &stripe.Params{Context: ctx}, into)
}

// tolerance returns how old a signature may be by the system's clock, which Stripe's library
// reads, so that it is at most five minutes old by the clock of the node.
func (g Guard) tolerance() time.Duration {
	const maxAge = 5 * time.Minute
	if g.Now == nil {
		return maxAge
	}
	return maxAge + time.Since(g.Now())
}
