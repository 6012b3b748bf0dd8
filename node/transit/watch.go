package transit

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"
)

const (
	// stepInterval is the longest pause between two looks at the files of the token and the secrets.
	stepInterval = 10 * time.Second
	// checkInterval is the usual pause between two checks with the service.
	checkInterval = 5 * time.Minute
	// failedCheckInterval is the pause after a check has failed.
	failedCheckInterval = 20 * time.Second
	// outageTimeout is how long the service may be away, as in a failover, before that counts as a failure.
	outageTimeout = time.Minute
	// renewInterval is the age at which a long-lived token is renewed. So a process that stops leaves it nearly its whole lifetime.
	renewInterval = time.Hour
	// maxNotice is how long before the end of a long-lived token the warning comes.
	maxNotice = 30 * 24 * time.Hour
)

// KeyService is what a Watch uses of a Service.
type KeyService interface {
	TokenHash() [sha256.Size]byte
	LookupToken(context.Context) (Token, error)
	RenewToken(ctx context.Context, lifetime time.Duration) (time.Duration, error)
	Unwrap(ctx context.Context, line string) ([]byte, error)
}

// Wrapped is a line that a start has to unwrap.
type Wrapped struct {
	Source string // the variable or the file
	Line   string // empty if the source cannot be read
}

// Watch keeps the token of the key service alive, and finds out whether the process could start again.
// It does what a start would do, with the token and the lines that a start would read now.
type Watch struct {
	// Needs returns what a start would use. It returns no lines if the process needs no key service.
	Needs func() (KeyService, []Wrapped, error)
	// Warn is told of each new thing that a person should know.
	Warn  func(text string)
	Clock func() time.Time

	mu     sync.Mutex
	status Status

	// Only Step uses these.
	hash         [sha256.Size]byte // of the token that was checked
	lines        []Wrapped         // that were checked
	token        Token
	next         time.Time // of the next check
	failingSince time.Time
	warned       map[string]bool // the texts that Warn has had since the token or its failure last changed
}

// Status is what a Watch has found.
type Status struct {
	// Token is what the service has said last. It stays while the service refuses or is away, until the token is replaced.
	Token Token
	// Failure says why a start would fail now, and is otherwise nil.
	Failure error
}

// Status never waits for the service. Any goroutine may call it.
func (w *Watch) Status() Status {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.status
}

// Run takes steps until the context ends. The first comes at once, since the token may be near its end.
func (w *Watch) Run(ctx context.Context) {
	for ctx.Err() == nil {
		w.Step(ctx)
		pause := w.next.Sub(w.Clock())
		if pause <= 0 || pause > stepInterval {
			pause = stepInterval
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

// Step checks with the service if that is due, or if the token or a line has changed. It must not run twice at once.
func (w *Watch) Step(ctx context.Context) {
	service, lines, err := w.Needs()
	if err != nil || len(lines) == 0 {
		w.lines = nil
		w.conclude(err)
		return
	}
	isReplaced := service.TokenHash() != w.hash
	if isReplaced {
		w.hash = service.TokenHash()
		w.token = Token{}
		w.warned = nil
	}
	isDue := isReplaced || !slices.Equal(lines, w.lines) || !w.Clock().Before(w.next)
	if !isDue {
		return
	}
	w.lines = lines
	err = w.check(ctx, service, lines)
	if ctx.Err() != nil {
		return
	}
	w.conclude(err)
	w.next = w.Clock().Add(w.pauseAfter(err))
}

func (w *Watch) check(ctx context.Context, service KeyService, lines []Wrapped) error {
	var unkept error
	if !w.token.HasLimitedUses { // Each call would use such a token up.
		unkept = w.keepToken(ctx, service)
	}
	if w.token.HasLimitedUses && w.token.Uses < len(lines) {
		return refusal{fmt.Errorf("%s has %d uses left, but starting the node needs %d; replace the token", TokenVariable, w.token.Uses, len(lines))}
	}
	if w.token.HasLimitedUses {
		return nil
	}
	for _, wrapped := range lines {
		if wrapped.Line == "" {
			return fmt.Errorf("%s, from which the node read an encrypted (wrapped) secret at its start, cannot be read any more", wrapped.Source)
		}
		_, err := service.Unwrap(ctx, wrapped.Line)
		if err != nil {
			return fmt.Errorf("%s cannot be unwrapped: %w", wrapped.Source, err)
		}
	}
	if errors.Is(unkept, ErrRefused) {
		w.warnOnce(fmt.Sprintf("the token of the key service cannot be renewed, and may expire: %v; attach the key service's default policy to the token", unkept))
	}
	if !w.token.Expires.IsZero() && w.token.TTL <= min(maxNotice, w.token.Lifetime/4) {
		w.warnOnce("the token of the key service expires soon, and cannot be renewed any further: replace " + TokenVariable)
	}
	return nil
}

// keepToken renews the token if that is due. One that may not be looked up is renewed each time.
func (w *Watch) keepToken(ctx context.Context, service KeyService) error {
	token, err := service.LookupToken(ctx)
	switch {
	case errors.Is(err, ErrRefused):
		return w.renewUnseen(ctx, service)
	case err != nil:
		return err
	}
	w.token = token
	age := token.Lifetime - token.TTL
	if !token.IsRenewable || token.HasLimitedUses || age < min(renewInterval, token.Lifetime/4) {
		return nil
	}
	_, err = service.RenewToken(ctx, token.Lifetime)
	if err == nil {
		token, err = service.LookupToken(ctx)
	}
	if err == nil {
		w.token = token
	}
	return err
}

func (w *Watch) renewUnseen(ctx context.Context, service KeyService) error {
	left, err := service.RenewToken(ctx, 0)
	if err == nil && left > 0 {
		w.token = Token{Expires: w.Clock().Add(left), TTL: left, Lifetime: max(left, w.token.Lifetime), IsRenewable: true}
	}
	return err
}

// pauseAfter leaves room for two more attempts before a token expires.
func (w *Watch) pauseAfter(err error) time.Duration {
	pause := checkInterval
	if err != nil {
		pause = failedCheckInterval
	}
	if !w.token.Expires.IsZero() && !errors.Is(err, ErrRefused) {
		pause = min(pause, max(time.Second, w.token.TTL/3))
	}
	return pause
}

// conclude publishes the end of a check. A failure that may pass by itself counts only once it has lasted.
func (w *Watch) conclude(err error) {
	now := w.Clock()
	switch {
	case err == nil:
		w.failingSince = time.Time{}
	case w.failingSince.IsZero():
		w.failingSince = now
	}
	hadFailed := w.Status().Failure != nil
	var failure error
	if hadFailed || errors.Is(err, ErrRefused) || now.Sub(w.failingSince) >= outageTimeout {
		failure = err
	}
	w.mu.Lock()
	w.status = Status{Token: w.token, Failure: failure}
	w.mu.Unlock()
	switch {
	case failure != nil:
		w.warnOnce("this process would fail to restart, because it cannot get its secrets from the key service: " + failure.Error())
	case hadFailed:
		w.warned = nil
	}
}

func (w *Watch) warnOnce(text string) {
	if w.warned[text] {
		return
	}
	if w.warned == nil {
		w.warned = map[string]bool{}
	}
	w.warned[text] = true
	w.Warn(text)
}
