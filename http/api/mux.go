package api

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"coffer/fsm"
	"coffer/http/api/budget"
	"coffer/http/api/clock"
	"coffer/http/api/ratelimit"
	"coffer/http/api/router"
	"coffer/store"
)

// Options are what a Mux is made of. Surfaces and Fatal must be given, and what
// the routes need.
type Options struct {
	Surfaces []Surface

	// Reader opens views for Call.Read.
	Reader fsm.Reader
	// Proposer puts audited reads on the record.
	Proposer fsm.Proposer
	// Authorise checks in a view that the session or key of an actor holds, and that
	// the actor has one of the roles of the route, or its scope. It is asked on every
	// protected route, whatever the kind of the actor, and its error is answered. On
	// a surface of many tenants it says which one a key belongs to.
	Authorise func(v *store.View, actor *fsm.Actor, route *Route) error
	// KeyView opens a view in which all that Authorise reads for a key is as new as this node has it; may be nil.
	KeyView func() *store.View
	// BodyHash is the keyed hash of fingerprints; idempotent routes need it.
	BodyHash func(message []byte) [32]byte
	// Legacy tells whether a request of release 8e3049b is remembered under an id; may be nil.
	// The id is a hash, so it asks for it only while there are such requests.
	Legacy func(id func() fsm.RequestID) bool
	// StrictRequests tells that the routes of IgnoreUnknown refuse unknown members now, and all the nulls of binding.Nulls; nil for never. It is
	// asked only when a body has one. It needs Retention, which is how long the log
	// remembers idempotency keys, in microseconds.
	StrictRequests func() bool
	Retention      func(store.Reader) int64
	// HidesIndex reports whether a read without a credential gets no log index; nil for never.
	HidesIndex func() bool
	// LegacyTakesNullAmounts reports whether a null that would take all the money passes without StrictRequests.
	// If it is nil, such a null is refused.
	LegacyTakesNullAmounts func() bool
	// LegacyIgnoresUnknown reports whether the routes of RefuseUnknown still behave like those of IgnoreUnknown; nil for never.
	LegacyIgnoresUnknown func() bool
	// Ignored collects what they ignore meanwhile. It may be nil.
	Ignored *IgnoredFields
	// From encrypts where a user asks from; nil keeps it out of the log.
	From func(ctx context.Context, user store.ID, address, program string) string
	// Reason encrypts why an operator asks; nil takes it as it is.
	Reason func(ctx context.Context, text string) string
	// Epoch is that of the cluster, for Coffer-Index.
	Epoch func() uint32

	Proxies  Proxies
	Hosts    []string      // names this server answers for, all when empty
	Deadline time.Duration // of one request, 10 s when zero
	Fallback Envelope      // for requests of no area, ProblemDetails when nil
	// BodyBudget is how many bytes of large bodies may be in flight, at least twice
	// MaxBodyLimit. Zero is no budget.
	BodyBudget int64

	Logger  *slog.Logger // access log and causes, slog.Default when nil
	Observe Observer
	// Fatal is told about damaged data, and the process exits: a server that went
	// on would answer from it.
	Fatal func(error)
	// Strict answers internal_error for a code that the route does not declare,
	// for tests.
	Strict bool
	// Now is the clock of Call.Time and of rate limits; that of Reader when nil.
	Now func() time.Time
}

// defaultDeadline ends requests that find no leader.
const defaultDeadline = 10 * time.Second

// Mux is the handler of all surfaces.
type Mux struct {
	options  Options
	tree     *router.Tree[*target]
	areas    []*area // longest prefix first
	fallback *area
	limiter  *ratelimit.Limiter
	hinted   atomic.Int64 // when the log named an unknown proxy last, Unix seconds
	hosts    map[string]bool
	budget   *budget.Budget // nil for none
	parsers  chan struct{}  // see Call.parse

	version atomic.Uint32 // of the state machine, as checkVersion has seen it
}

// area is an Area at work.
type area struct {
	Area
	surface *Surface
	read    class // of requests that no route answers
	write   class
}

// NewMux compiles all surfaces. It returns every mistake it finds at once.
func NewMux(o Options) (*Mux, error) {
	o.Logger = cmp.Or(o.Logger, slog.Default())
	o.Deadline = cmp.Or(o.Deadline, defaultDeadline)
	if o.Now == nil {
		o.Now = clock.Of(o.Reader)
	}
	if o.Fatal == nil {
		return nil, errors.New("there is no Options.Fatal")
	}
	if o.Epoch == nil {
		o.Epoch = func() uint32 { return 0 }
	}
	fallback := Area{Envelope: o.Fallback}
	if o.Fallback == nil {
		fallback = Area{Envelope: ProblemDetails{}, ProblemMedia: ProblemDetailsMedia, Codes: Codes{CodeNotFound: {Message: noRoute}}}
	}
	m := &Mux{options: o, limiter: ratelimit.NewLimiter(), fallback: &area{Area: fallback, surface: &Surface{}}}
	if o.BodyBudget > 0 {
		m.budget = newBudget(o.BodyBudget)
		m.parsers = make(chan struct{}, max(1, min(int64(runtime.GOMAXPROCS(0)), o.BodyBudget/MaxBodyLimit)))
	}
	if len(o.Hosts) > 0 {
		m.hosts = map[string]bool{}
		for _, name := range o.Hosts {
			m.hosts[strings.ToLower(name)] = true
		}
	}
	targets, err := m.compile()
	if err != nil {
		return nil, err
	}
	m.tree, err = router.NewTree(targets)
	return m, err
}

func (m *Mux) epoch() uint32 { return m.options.Epoch() }

// compile makes areas and targets of the surfaces.
func (m *Mux) compile() (targets []*target, err error) {
	var mistakes []error
	classes := classNumbers{}
	names := map[string]bool{}
	for i := range m.options.Surfaces {
		surface := &m.options.Surfaces[i]
		for _, declared := range surface.Areas {
			at := &area{Area: declared, surface: surface}
			at.read = classes.of(surface, RateRead)
			at.write = classes.of(surface, RateWrite)
			m.areas = append(m.areas, at)
			if err := at.check(names); err != nil {
				mistakes = append(mistakes, err)
				continue
			}
			for _, route := range declared.Routes {
				made, err := m.target(at, route, classes)
				if err != nil {
					mistakes = append(mistakes, fmt.Errorf("%s %s%s: %w", route.Method, at.Prefix, route.Pattern, err))
					continue
				}
				targets = append(targets, made)
			}
		}
	}
	slices.SortStableFunc(m.areas, func(a, b *area) int { return cmp.Compare(len(b.Prefix), len(a.Prefix)) })
	return targets, errors.Join(mistakes...)
}

func (a *area) check(names map[string]bool) error {
	switch {
	case a.Name == "":
		return fmt.Errorf("an area of surface %s has no name", a.surface.Name)
	case names[a.Name]:
		return fmt.Errorf("two areas are named %s", a.Name)
	case a.Envelope == nil:
		return fmt.Errorf("area %s has no envelope", a.Name)
	}
	names[a.Name] = true
	if _, err := router.ParsePattern(cmp.Or(a.Prefix, "/")); err != nil {
		return fmt.Errorf("prefix of area %s: %w", a.Name, err)
	}
	return nil
}

// classNumbers numbers the rate classes of all surfaces.
type classNumbers map[[2]string]uint16

func (n classNumbers) of(s *Surface, rate Rate) class {
	key := [2]string{s.Name, string(rate)}
	number, known := n[key]
	if !known {
		number = uint16(len(n))
		n[key] = number
	}
	return class{rate, number}
}
