package node

import (
	"errors"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/http/api/egress"
	"coffer/http/console"
	"coffer/node/keystore"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/node/offsite/site"
	"coffer/store"
)

// OffsitePlan configures the offsite store to which a node ships its log while it is the leader.
type OffsitePlan = site.Plan

// parseOffsite parses and validates the URL of the offsite store, without accessing the store.
func (c *Config) parseOffsite(variable func(string) string, lookup func(string) (string, bool)) (err error) {
	if c.Offsite.URL == "" {
		if c.Offsite.Wait {
			return errors.New("--offsite-wait needs --offsite")
		}
		return nil
	}
	route := egress.Options{Private: func() bool { return true }, Proxy: c.Proxy}
	if c.Isolated {
		route.Dial = egress.Fence(egress.Loopback)
		route.Proxy = nil
	}
	c.Offsite.Address, err = offsite.Parse(c.Offsite.URL, place.Options{
		Variable:  variable,
		Reread:    func(name string) (string, error) { return keystore.LookupSecret(lookup, name) },
		Transport: egress.NewTransport(route),
	})
	return about("--offsite", err)
}

// offsiteView converts the status of the offsite store to the form that the console shows.
func offsiteView(s site.Status) console.Offsite {
	view := console.Offsite{Location: s.Location, Leads: s.Leads, Lag: s.Lag}
	if !s.Proven.IsZero() {
		view.Proven = store.TimeOf(s.Proven)
	}
	return view
}

// watchOffsite exports the status of the store, on the leader only.
func (m *metrics) watchOffsite(n *Node) {
	lag := describe("coffer_offsite_lag_seconds", "Age of the oldest entry that is not in the offsite store; of the leader only.")
	proven := describe("coffer_offsite_proven_timestamp_seconds", "When a base of the offsite store was last restored and verified, or 0; of the leader only.")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{lag, proven}, func(export exporter) {
		status := offsiteView(n.site.Status())
		if status.Leads {
			export(lag, status.Lag.Seconds())
			export(proven, float64(status.Proven.Std().Unix()))
		}
	}})
}
