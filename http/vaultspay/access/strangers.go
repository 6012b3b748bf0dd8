package access

import (
	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
)

// StrangerShares is how many addresses can use their whole allowance before that of the node is gone.
const StrangerShares = 40

// maxPartnerSources is how many addresses of partners a node remembers.
const maxPartnerSources = 4096

// payForRSA is asked before a key is unwrapped that is not kept. A caller without a valid token
// pays from a small allowance of the address, and from one that all such callers share.
//
// Neither keeps a partner from logging in: the routes that need no token are counted apart from
// calls with an expired one, and an address that has shown a valid token needs no shared allowance.
func (d *Door) payForRSA(c *api.Call, app uint64) error {
	rules := d.rules()
	if rules.strangers == 0 || c.Actor().Kind == fsm.Key && d.entitled(c, app) {
		return nil
	}
	what, times := "unwrap ", rules.strangers
	if c.Route().Spec.Rate == wire.Login {
		what = "unwrap at login "
	}
	if rules.requests > 0 {
		times = min(times, rules.requests) // The headers tell the limit that is met first.
	}
	if err := c.LimitSource(what, times); err != nil || d.partners.Contains(c.Source()) {
		return err
	}
	return c.RationAll("unwrap", StrangerShares*rules.strangers)
}

// entitled reports whether the token of a call opens its route, as far as this node knows.
func (d *Door) entitled(c *api.Call, app uint64) bool {
	v := d.Latest()
	defer v.Close()
	return d.authorise(c, v, app) == nil
}

// admit counts a call that has the right to its route, and remembers where a token has come from.
func (d *Door) admit(c *api.Call) error {
	if c.Actor().Kind == fsm.Key {
		d.partners.Add(c.Source(), struct{}{})
	}
	return c.LimitTenant()
}
