// Package customers is /api/v1/customers of MyPayVerse: businesses with their settings,
// their people and keys, and the wallets of their users.
package customers

import (
	"errors"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/mypayverse/wire"
	"coffer/http/service/evm"
	"coffer/store"
)

type area struct {
	api.Services
	keys *auth.Keys
	rail *evm.Rail
	mode func() *mode
}

// mode is what the appliance lets customers reach.
type mode struct{ production, sandbox, privateTargets bool }

// New makes the area.
func New(s api.Services, keys *auth.Keys, rail *evm.Rail) api.Area {
	a := &area{s, keys, rail, api.Settings(s, func(v *store.View) mode {
		return mode{settings.Mode.Of(v) == settings.Production, settings.Sandbox.Of(v), settings.PrivateTargets.Of(v)}
	})}
	made := wire.Area("customers", "Customers", a.createRoutes(), a.readRoutes(), a.settingRoutes(), a.hotRoutes(), a.accessRoutes(), a.walletRoutes())
	made.Events = describedEvents
	made.Tellers = map[string]api.Teller{hotwallet.ProblemEvent: tellProblem}
	return made
}

// builtIn tells that a URL stands for the built-in chain (contract, section 7).
func (m *mode) builtIn(rpcURL string) bool {
	if m.production {
		return m.sandbox
	}
	return evm.BuiltIn(rpcURL)
}

type named struct {
	ID store.ID `path:"id" validate:"max=128"`
}

// read answers with what a viewer sees of a customer.
func read[T any](c *api.Call, id store.ID, see func(*store.View, treasury.Customer) (T, error)) (wire.Reply[T], error) {
	var out T
	err := c.Read(func(v *store.View) error {
		found, err := treasury.Get(v, c.Actor(), id, access.Read)
		if err == nil {
			out, err = see(v, found)
		}
		return err
	})
	return wire.Found(out), err
}

var errKeysMissing = &api.Problem{Kind: fsm.Unavailable, Code: api.CodeUnavailable, Cause: errors.New("this node cannot derive the customer's addresses: it has a different " + evm.KeyVariable)}

// derivable returns a customer for which this node may derive an address. For strangers it
// is zero: their command refuses them.
func (a *area) derivable(c *api.Call, id store.ID) (found treasury.Customer, err error) {
	err = c.Read(func(v *store.View) error {
		if found, _ = treasury.Get(v, c.Actor(), id, access.Pay); found.Custody.ID != "" && a.rail.Lacks(v, string(id)) {
			return errKeysMissing
		}
		return nil
	})
	return found, err
}

func (a *area) derive(customer store.ID, name string) (k hotwallet.Key) {
	k.Address, k.Fingerprint = a.rail.Keys.Address(string(customer), name)
	return k
}
