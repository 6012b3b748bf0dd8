package node

import (
	"context"
	"errors"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/store"
)

// adviceOnTests ends each refusal of development mode.
const adviceOnTests = "To try Coffer, run coffer dev without COFFER_CONFIG, and on a data directory of its own. " +
	"To test with a copy of your books, make a test restore (--rehearsal). " +
	"For a sandbox, set up a new installation with COFFER_SANDBOX=1"

// checkSetupMode refuses coffer dev and development mode on a configuration of coffer setup, whatever its data directory holds.
// Usual is the mode of the verb, and variable names what has overridden that.
func (c *Config) checkSetupMode(usual, variable string) error {
	switch {
	case c.SetupDir == "":
	case usual == settings.Development:
		return errors.New("coffer dev does not run on a configuration of coffer setup, which is for production. " + adviceOnTests)
	case c.Mode == settings.Development:
		return errors.New(variable + " is development, but a configuration of coffer setup is for production. Unset that variable. " + adviceOnTests)
	}
	return nil
}

// asksForTests reports whether a start with this configuration would make a test system of its books.
func (c *Config) asksForTests() bool {
	return c.Mode == settings.Development || c.Environment[settings.Sandbox.Name] == "1"
}

// checkBooks refuses a configuration that would make a test system of production's books.
func (c *Config) checkBooks(r store.Reader) error {
	defer store.OnDamage(func(error) {}) // The store of a running node reports damage itself, and the node then serves nothing.
	switch {
	case c.Mode == settings.Development && settings.BeganInProduction(r):
		return c.refuseDevelopment()
	case c.Mode == settings.Development && settings.BelongsToProduction(r):
		return exit.Refused("the books in %s began in development, but have since been served in production, so this node does not open them in development mode. "+
			"If they hold no real money, start coffer serve, run coffer settings set COFFER_MODE development, and then start coffer dev. %s", c.DataDir, adviceOnTests)
	case settings.CheckProduction(r, settings.Change{Name: settings.Sandbox.Name, Text: c.Environment[settings.Sandbox.Name]}) != nil:
		return exit.Refused("COFFER_SANDBOX is 1, but the books in %s are those of production, where play money would mix with real money. Remove that variable. %s", c.DataDir, adviceOnTests)
	}
	return nil
}

func (c *Config) refuseDevelopment() error {
	return exit.Refused("the books in %s began in production, and never open in development mode. "+
		"Start this node with coffer serve, and without COFFER_MODE or NODE_ENV. %s", c.DataDir, adviceOnTests)
}

// checkStoredBooks is checkBooks on the data directory of a stopped node, in which it changes nothing. It lets a directory
// pass that it cannot read, because the later steps of a start explain or repair that, and then check again.
func checkStoredBooks(c Config) error {
	if c.Testbed { // Not even COFFER_MODE lets coffer dev open them, because its tour and its terminal are not for real books.
		c.Mode = settings.Development
	}
	if !c.asksForTests() {
		return nil
	}
	id, unreadable := datadir.ReadIdentity(c.DataDir)
	if unreadable != nil {
		return nil //nolint:nilerr // See above.
	}
	if id.Setup != "" && c.Mode == settings.Development {
		return c.refuseDevelopment() // Its state may still be empty.
	}
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return err
	}
	dir := datadir.DataDir{Path: c.DataDir}
	db, unreadable := store.Inspect(store.Options{Path: dir.File(datadir.StateFile), Schema: schema, Stamp: id.Stamp()})
	if unreadable != nil {
		return nil //nolint:nilerr // See above.
	}
	return errors.Join(c.checkBooksIn(db), db.Close())
}

// checkBooksIn is checkBooks on the newest state of a database.
func (c *Config) checkBooksIn(db *store.DB) error {
	v := db.Latest()
	defer v.Close()
	return c.checkBooks(v)
}

// modeGuard ends a running node whose configuration turns out not to fit its books. A node with peers may get production's books
// at any moment, from the log or as a snapshot.
type modeGuard struct {
	config  *Config
	machine *fsm.Machine
	latest  func() *store.View
	refuse  func(refusal error) // ends the node
}

func modeGuardOf(n *Node) modeGuard {
	return modeGuard{config: &n.config, machine: n.machine, latest: n.db.Latest, refuse: func(refusal error) {
		if n.broken.CompareAndSwap(nil, &refusal) {
			n.logger.Error("this node cannot serve", "err", refusal)
		}
		n.end(refusal)
	}}
}

// refusal returns a function that says why a development node must not serve its present state, or nil.
func (g modeGuard) refusal() func() *error {
	return api.Settings(api.Services{Revision: g.machine.Revision, Latest: g.latest}, func(v *store.View) error { return g.config.checkBooks(v) })
}

// wrap keeps a development node from answering any request on production's books.
func (g modeGuard) wrap(next http.Handler) http.Handler {
	if g.config.Mode != settings.Development {
		return next
	}
	refusal := g.refusal()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if *refusal() != nil {
			http.Error(w, "This node runs in development mode, and does not serve the books of production.", http.StatusServiceUnavailable)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// watch ends a development node as soon as its books are those of production.
func (g modeGuard) watch(ctx context.Context) {
	applied, stop := g.machine.Watch()
	defer stop()
	refusal := g.refusal()
	for *refusal() == nil {
		select {
		case <-applied:
		case <-ctx.Done():
			return
		}
	}
	g.refuse(*refusal())
}
