package api

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"io"
	"reflect"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/http/api/binding"
)

// A method and path may belong to several surfaces, such as a login. A request
// then means the surface whose host it asks; else the one that alone knows a
// member of its body; else, if the routes recognise users, the one whose user it
// fits best; else the first surface of the list.

// Fit is how well a request fits the users of a surface.
type Fit int8

// The fits that Recognise tells apart, worst first.
const (
	Absent   Fit = iota - 1 // nobody has the name, on a surface that makes no secret of that
	Stranger                // fits nobody, or somebody who has to wait before the next try
	Known                   // somebody has the name, but another password
	Proved                  // the password is right
)

// Recognise makes a shared route say how well a request fits its users. It is
// asked before the surface is chosen, so it must slow down guesses as the handler
// does, and take the same time for everybody.
func Recognise[In any](r Route, fit func(*Call, In) (Fit, error)) Route {
	if r.In != reflect.TypeFor[In]() {
		panic("api: " + r.Pattern + " recognises another input than it handles")
	}
	r.fit = func(c *Call, b *binder) (Fit, error) {
		in := new(In)
		if problem := b.bind(c, reflect.ValueOf(in).Elem()); problem != nil {
			return Stranger, nil // to be refused by the handler that is chosen
		}
		return fit(c, *in)
	}
	return r
}

// Shares tells that two targets of one pattern are chosen between. Whether there is a
// dry run is settled before that, so they agree on it.
func (t *target) Shares(b *target) bool {
	return t.Spec.Shared && b.Spec.Shared && t.Spec.NoDryRun == b.Spec.NoDryRun && t.area.surface != b.area.surface
}

// Rivals tells a target of all that share its pattern.
func (t *target) Rivals(all []*target) { t.rivals, t.only = all, membersOnlyOf(t, all) }

// membersOnlyOf are the members of a body that one of the rivals alone knows.
func membersOnlyOf(t *target, rivals []*target) []string {
	return slices.DeleteFunc(bodyMembers(t.In), func(name string) bool {
		return slices.ContainsFunc(rivals, func(other *target) bool {
			return other != t && slices.Contains(bodyMembers(other.In), name)
		})
	})
}

func bodyMembers(in reflect.Type) (names []string) {
	for _, f := range reflect.VisibleFields(in) {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "-" {
			names = append(names, name)
		}
	}
	return names
}

// named is the rival whose surface the call names, else its target.
func (c *Call) named() *target {
	for _, rival := range c.target.rivals {
		if (c.slot.FindsOff || rival.On()) && c.names(rival.area.surface) {
			return rival
		}
	}
	return c.target
}

// names tells that a surface is meant by the host, or by who relays the call.
func (c *Call) names(s *Surface) bool {
	if c.relay != nil && c.relay.as.Tenant != "" {
		return c.relay.as.Tenant == s.Tenant
	}
	return s.Owns(c.request.Host)
}

// choose finds out which surface a shared write means. The request has been
// counted by the first of them, and then counts for the chosen one. The first gives it
// back, unless it may have looked at a password.
func (c *Call) choose() *Problem {
	first := c.target
	if len(first.rivals) == 0 || !first.Writes() || c.names(first.area.surface) {
		return nil
	}
	body, problem := readAll(c, nil, first.binder.limit)
	if problem != nil {
		return problem
	}
	who, counted := c.actor, c.countedAs()
	meant, err := c.meant(body)
	c.rewind(body)
	c.actor = who
	delete(c.header, HeaderIgnored) // The rivals have read the body.
	if err != nil {
		c.mean(first)
		return ProblemOf(err, false)
	}
	delete(c.header, headerAllowOrigin)
	c.mean(meant)
	if meant == first {
		return nil
	}
	problem = c.admit()
	if problem == nil && first.fit == nil && counted != "" {
		c.mux.limiter.Refund(first.class.number, counted, c.now)
	}
	return problem
}

// countedAs is the client whom the limit of the target has counted, empty without limits.
func (c *Call) countedAs() string {
	if limits := c.area.surface.Limits; limits != nil {
		return c.clientKey(limits(c.target.class.name, &c.actor).ByUser)
	}
	return ""
}

// rewind lets the body be read once more.
func (c *Call) rewind(body []byte) { c.request.Body = io.NopCloser(bytes.NewReader(body)) }

// meant looks at the body, and at the users that it may fit.
func (c *Call) meant(body []byte) (*target, error) {
	best := c.target
	var members map[string]jsontext.Value
	err := binding.CheckShape(body)
	if err == nil {
		c.parse(func() { err = json.Unmarshal(body, &members) })
	}
	if err != nil {
		return best, nil // to be refused
	}
	rivals := slices.DeleteFunc(slices.Clone(best.rivals), func(t *target) bool { return !t.area.surface.on() })
	for _, t := range slices.Backward(rivals) { // the first of the list answers what is left
		if slices.ContainsFunc(t.only, func(name string) bool { return members[name] != nil }) {
			return t, nil
		}
	}
	return c.fittest(rivals, body)
}

// OnMiss says how a route that recognises a wrong password counts it, if it is wrong everywhere
// and another surface answers. After an error the route answers itself.
func (c *Call) OnMiss(count func() error) { c.miss = count }

// fittest asks all rivals, so that the time tells nothing. The first is spared where nobody contests it.
func (c *Call) fittest(rivals []*target, body []byte) (*target, error) {
	first := c.target
	best, fit, contested := first, Known, false
	misses := make([]func() error, len(rivals))
	for i, t := range slices.Backward(rivals) {
		if t.fit == nil || t == first && !contested {
			continue
		}
		c.rewind(body)
		c.target, c.area, c.actor, c.miss = t, t.area, fsm.Actor{Tenant: t.area.surface.Tenant}, nil
		found, err := t.fit(c, t.binder)
		if err != nil {
			return nil, err
		}
		misses[i], contested = c.miss, contested || found != Absent
		if found >= fit {
			best, fit = t, found
		}
	}
	for i, t := range rivals {
		if fit != Proved && t != best && misses[i] != nil && misses[i]() != nil {
			return t, nil
		}
	}
	return best, nil
}
