package api

import (
	"coffer/fsm"
	"coffer/store"
)

// HeaderIgnored is the response header that lists the unknown fields which the route has ignored in a request.
const HeaderIgnored = "Coffer-Ignored"

// strictness reports which nulls this call must not have: strict for Options.StrictRequests, and guardsMoney
// if the body has a null amount, which would take all the money. Both are false for a call that mayBeRefused exempts.
func (c *Call) strictness(hasNullAmount bool) (strict, guardsMoney bool, err error) {
	o := &c.mux.options
	strict = o.StrictRequests != nil && o.StrictRequests()
	guardsMoney = hasNullAmount && (o.LegacyTakesNullAmounts == nil || !o.LegacyTakesNullAmounts())
	if !strict && !guardsMoney {
		return false, false, nil
	}
	refuses, err := c.mayBeRefused()
	return strict && refuses, guardsMoney && refuses, err
}

// mayBeRefused reports whether a stricter rule may refuse this call. A request that was accepted before the rule
// applied must stay accepted. This covers a request that runs again after its approval, and a retry whose idempotency key
// is still remembered. Refusing such a retry would tell the client that money has not moved when in fact it has. The
// console's own calls are exempt too.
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
