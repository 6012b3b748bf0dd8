package api

import (
	"time"

	"coffer/fsm"
	"coffer/store"
)

// Follow shows a handler newer and newer states until it is done, the time is up, or client or
// node leave. It never fails, since a command may have happened: it then shows nothing more.
func (c *Call) Follow(s Services, limit time.Duration, done func(*store.View) bool) {
	if !c.target.Spec.Follows {
		panic("api: the route does not say that it follows its command")
	}
	if c.dryRun {
		return
	}
	defer c.Insist() // waiting has used up the time of the call
	changed, cancel := s.Watch()
	defer cancel()
	timer := time.NewTimer(min(limit, WriteTimeout/2))
	defer timer.Stop()
	for level, over := fsm.Linearizable, false; ; level = fsm.Stale {
		c.Insist()
		err := s.Reader.Read(c, level, func(v *store.View) error {
			c.hasRead(v)
			over = done(v) || over
			return nil
		})
		if c.mux.checkDamage(err); err != nil || over {
			return
		}
		select {
		case <-changed:
		case <-timer.C:
			over = true
		case <-s.Stopping:
			return
		case <-c.Context.Done():
			return
		}
	}
}
