package api

import (
	"coffer/fsm"
	"coffer/store"
)

// HeaderIgnored names the members of a body that its route does not know. Every route
// that reads JSON sets it, so that none that moves money can be left out.
const HeaderIgnored = "Coffer-Ignored"

// strictness tells whether Options.StrictRequests and Options.AmountsAreNotNull refuse this call.
func (c *Call) strictness(hasNullAmount bool) (strict, guardsMoney bool, err error) {
	o := &c.mux.options
	strict = o.StrictRequests != nil && o.StrictRequests()
	guardsMoney = hasNullAmount && o.AmountsAreNotNull != nil && o.AmountsAreNotNull()
	if !strict && !guardsMoney {
		return false, false, nil
	}
	refuses, err := c.mayBeRefused()
	return strict && refuses, guardsMoney && refuses, err
}

// mayBeRefused tells whether a stricter setting applies to this call. What was
// accepted before the setting changed stays accepted: a request that waits for its
// approval, and the repetition of one that the log remembers. A refusal would tell that
// client that money has not moved which has. The console's own calls are never refused.
func (c *Call) mayBeRefused() (refuses bool, err error) {
	o := &c.mux.options
	switch {
	case c.again != nil || c.relay != nil:
		return false, nil
	case !c.looksAtKey():
		return true, nil
	}
	err = o.Reader.Read(c, fsm.Linearizable, func(v *store.View) error {
		refuses = !c.IsRemembered(v)
		return nil
	})
	return refuses, err
}
