package http

import (
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/clock"
	"coffer/http/console"
	"coffer/http/service/testbed"
	"coffer/store"
)

// Options are what the server needs from its node.
type Options struct {
	api.Services
	Console  console.Options // what the console knows of the node
	Epoch    func() uint32
	BodyHash func(message []byte) [32]byte
	KeyView  func() *store.View                 // see api.Options
	Legacy   func(id func() fsm.RequestID) bool // see api.Options

	TrustProxy bool
	BodyBudget int64               // see api.Options
	Hosts      []string            // names this server answers for; all when empty
	Reasons    func(Role) []string // why the node is not ready; empty means ready
	Metrics    http.Handler        // nil keeps them off this listener
	Mails      http.Handler        // the latest, for developers; nil in production
	Testbed    testbed.Testbed     // nil except under coffer dev
	Access     *slog.Logger        // log of requests
	Observe    api.Observer
	Fatal      func(error)
	Strict     bool // for tests: refuse answers that routes do not declare
}

// Server is the public handler: the surfaces, and what belongs to none of them,
// which is liveness, metrics, the front page and the API browser.
type Server struct {
	surfaces []api.Surface // all, those that are off included
	options  Options
	mux      *api.Mux
	health   http.Handler
	sandbox  func() *bool // a test installation: no money moves outside
}

// New makes the public handler. A surface whose secrets are missing is off, and
// WarnOfSurfacesOff says why.
func New(o Options) (*Server, error) {
	s := &Server{surfaces: surfacesWith(o.Services, o.Testbed), options: o, health: Health(o.Reasons)}
	s.sandbox = api.Settings(o.Services, func(v *store.View) bool { return settings.Sandbox.Of(v) })
	chosen := api.Settings(o.Services, func(v *store.View) []string { return settings.Surfaces.Of(v) })
	strict := api.Settings(o.Services, func(v *store.View) bool { return settings.StrictRequests.Of(v) })
	isPublic := api.Settings(o.Services, func(v *store.View) bool { return settings.ChainIsPublic(v) })
	takesNull := api.Settings(o.Services, legacyTakesNullAmounts)
	ignoresUnknown := api.Settings(o.Services, legacyIgnoresUnknownFields)
	var able []api.Surface
	for i := range s.surfaces {
		surface := &s.surfaces[i]
		surface.On = func() bool { return len(*chosen()) == 0 || slices.Contains(*chosen(), surface.Name) }
		if surface.Off == "" {
			able = append(able, *surface)
		}
	}
	var err error
	s.mux, err = api.NewMux(api.Options{
		Surfaces: append(able, s.console()), Reader: o.Reader, Proposer: o.Proposer, Authorise: authoriser(o.Reader), BodyHash: o.BodyHash, From: o.Personal.From, Reason: o.Personal.Reason, Epoch: o.Epoch,
		Proxies: api.Proxies{LastHop: o.TrustProxy}, Hosts: o.Hosts, Logger: o.Access, Observe: o.Observe, Fatal: o.Fatal, Strict: o.Strict, Legacy: o.Legacy,
		StrictRequests: func() bool { return *strict() }, Retention: settings.RequestKeep.Of, BodyBudget: o.BodyBudget, KeyView: o.KeyView,
		HidesIndex:             func() bool { return !*isPublic() },
		LegacyTakesNullAmounts: func() bool { return *takesNull() },
		LegacyIgnoresUnknown:   func() bool { return *ignoresUnknown() }, Ignored: o.Ignored,
	})
	if err != nil {
		return nil, fmt.Errorf("routes: %w", err)
	}
	return s, nil
}

// authoriser returns authorise at the time of a node.
func authoriser(node fsm.Reader) func(*store.View, *fsm.Actor, *api.Route) error {
	return func(v *store.View, who *fsm.Actor, route *api.Route) error {
		return authorise(v, who, route, store.TimeOf(clock.Now(node)))
	}
}

// authorise checks in a view that an actor's session or key holds, and that a user
// has one of the roles of the route, or a key its scope. Auditors may read whatever
// needs a role.
func authorise(v *store.View, who *fsm.Actor, route *api.Route, now store.Time) error {
	if who.Kind == fsm.Key {
		if tenant := identity.TenantOfKey(v, store.ID(who.ID)); who.Tenant == "" || identity.Within(v, tenant, who.Tenant) {
			who.Tenant = tenant
		}
		if route.Spec.ReplacesKey {
			return identity.AuthorizeReplacement(v, *who, now)
		}
		k, err := identity.AuthorizeKey(v, *who, route.Spec.Scope, now)
		who.Signs = k.Signs
		return err
	}
	if who.Key != "" {
		err := identity.AuthorizeEnrolled(v, *who, now)
		if route.Spec.AnyStatus && identity.ErrNotActive.Is(err) {
			return nil
		}
		return err
	}
	if err := identity.AuthorizeAt(v, *who, now); err != nil {
		return err
	}
	if p := route.Spec.Permission; p != nil && who.Kind != fsm.Service { // a service comes only where a route names its key
		return p.Check(v, *who, now)
	}
	roles := route.Spec.Roles
	if len(roles) == 0 || who.Kind == fsm.Service {
		return nil
	}
	if !route.Writes() {
		roles = append(slices.Clip(roles), identity.Auditor)
	}
	return identity.Permit(v, *who, roles...)
}

var (
	headerTrue = []string{"true"}
	headerOne  = []string{"1"}
)

// ServeHTTP answers what belongs to no surface, and hands all else on.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if *s.sandbox() {
		w.Header()["Coffer-Sandbox"] = headerTrue
	}
	if s.options.Rehearsal {
		w.Header()["Coffer-Rehearsal"] = headerOne
	}
	switch path := r.URL.Path; {
	case path == "/" && (r.Method == http.MethodGet || r.Method == http.MethodHead):
		s.front(w, r)
	case path == console.Prefix+"/":
		s.page(w, r, "")
	case path == "/developers" || strings.HasPrefix(path, "/developers/"):
		s.page(w, r, strings.TrimSuffix(path, "/"))
	case path == "/livez" || path == "/readyz":
		s.health.ServeHTTP(w, r)
	case path == "/metrics" && s.options.Metrics != nil:
		s.options.Metrics.ServeHTTP(w, r)
	case path == "/dev/mail" && s.options.Mails != nil:
		s.options.Mails.ServeHTTP(w, r)
	case path == "/docs" || strings.HasPrefix(path, "/docs/"):
		s.browse(w, r)
	default:
		s.mux.ServeHTTP(w, r)
	}
}

// WarnOfSurfacesOff logs each surface that the settings ask for, but that lacks a secret. A node calls it once it has
// applied its settings.
func (s *Server) WarnOfSurfacesOff() {
	for i := range s.surfaces {
		if surface := &s.surfaces[i]; surface.Off != "" && surface.On() {
			s.options.Logger.Warn("a surface is off", "surface", surface.Name, "reason", surface.Off)
		}
	}
}

// On lists the surfaces that answer now, the featured one first.
func (s *Server) On() (on []*api.Surface) {
	for i := range s.surfaces {
		switch surface := &s.surfaces[i]; {
		case whyOff(surface) != "":
		case surface.Featured:
			on = slices.Insert(on, 0, surface)
		default:
			on = append(on, surface)
		}
	}
	return on
}

// isChosen reports whether COFFER_SURFACES is empty or names the API of a platform.
func (s *Server) isChosen(platform string) bool {
	return slices.ContainsFunc(s.surfaces, func(surface api.Surface) bool { return surface.Tenant == platform && surface.On() })
}

// whyOff says why a surface does not answer; it is empty while it does.
func whyOff(surface *api.Surface) string {
	if surface.Off == "" && !surface.On() {
		return settings.Surfaces.Name + " does not list this API"
	}
	return surface.Off
}

// off says why a surface does not answer, unless COFFER_SURFACES has left it out.
func (s *Server) off() (reasons []string) {
	for i := range s.surfaces {
		if surface := &s.surfaces[i]; surface.Off != "" && surface.On() {
			reasons = append(reasons, surface.Title+" is off: "+surface.Off)
		}
	}
	return reasons
}
