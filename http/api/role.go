package api

import (
	"errors"

	"coffer/fsm"
	"coffer/store"
)

// Permission is a right that depends on more than a role. Its route declares its refusals.
type Permission interface {
	Check(r store.Reader, who fsm.Actor, now store.Time) error
}

// checkRights refuses who lacks the roles or the scope of a route, before the body
// is read. Most routes ask users for none, and their sessions are checked later. The
// state of this node may be a little old: what it refuses is asked again of the
// newest one. What it lets in is checked once more where it counts, in the view of
// the read or ahead of the command.
func (c *Call) checkRights() *Problem {
	if len(c.target.Spec.Roles) == 0 && c.target.Spec.Permission == nil && c.actor.Kind != fsm.Key && c.actor.Key == "" {
		return nil
	}
	refused := c.permittedHere()
	if refused == nil {
		return nil
	}
	if problem := c.countAddress(); problem != nil {
		return problem
	}
	if refused = c.permitted(fsm.Linearizable); refused == nil {
		return nil
	}
	return ProblemOf(refused, false)
}

// actFor makes a user the actor where the route's key has to name one.
func (c *Call) actFor() *Problem {
	if c.actor.Kind != fsm.Key || c.target.schemes[0].User == nil {
		return nil
	}
	user, err := c.target.schemes[0].User(c.request)
	if err != nil {
		return ProblemOf(err, false)
	}
	c.actor.Kind, c.actor.ID, c.actor.Key = fsm.User, user, c.actor.ID
	return c.checkRights()
}

// permittedHere asks the state that this node has.
func (c *Call) permittedHere() error {
	open := c.mux.options.KeyView
	if open == nil || c.actor.Kind != fsm.Key || c.exchange.Authorise != nil {
		return c.permitted(fsm.Stale)
	}
	v := open()
	defer v.Close()
	return c.authorise(v)
}

// permitted asks a state that is as fresh as the level says.
func (c *Call) permitted(level fsm.Level) (refused error) {
	err := c.mux.options.Reader.Read(c, level, func(v *store.View) error {
		refused = c.authorise(v)
		return nil
	})
	return errors.Join(err, refused)
}

// authorise checks in a view that the caller may use the route now.
func (c *Call) authorise(v *store.View) error {
	if c.exchange.Authorise != nil {
		return c.exchange.Authorise(c, v)
	}
	return c.mux.options.Authorise(v, &c.actor, &c.target.Route)
}

// countAddress counts a key that does not hold for the address it came from. Until
// now it was counted as the key that it claims to be.
func (c *Call) countAddress() *Problem {
	if c.actor.Kind != fsm.Key {
		return nil
	}
	claimed := c.actor
	c.actor = fsm.Actor{}
	defer func() { c.actor = claimed }()
	return c.limit(c.target.area.surface.Limits, c.target.class)
}
