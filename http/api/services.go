package api

import (
	"log/slog"
	"net/http"
	"sync/atomic"

	"coffer/fsm"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/ledgerchain"
	"coffer/store"
)

// Services is what a node offers to its surfaces. A surface takes what it needs
// and knows no other way to the node.
type Services struct {
	Proposer fsm.Proposer       // takes commands to the log
	Preview  fsm.Previewer      // tries commands in a view
	Reader   fsm.Reader         // for reads outside a request; handlers use Call.Read
	Latest   func() *store.View // the newest state of this node, to be closed
	// Revision rises whenever settings may have changed; see Settings.
	Revision func() uint64
	// Watch signals that this node has a newer state, until cancel is called.
	Watch    func() (signal <-chan struct{}, cancel func())
	Stopping <-chan struct{} // closed when this node begins to stop
	// Faults is what this node knows to be wrong, without looking anew.
	Faults func() Faults
	Export Exporter // for auditors
	// Ignored has the unknown fields that finalizing the upgrade will refuse. It may be nil.
	Ignored *IgnoredFields

	Passwords *secret.Passwords
	Tokens    *secret.Tokens           // draws API keys and hashes them as state does
	Personal  *personal.Keys           // encrypts what people say of themselves, and reads it
	Secret    func(name string) string // of the environment or a file; empty if nobody has set it
	// MakeSecret makes one up and tells the developer where it lies; nil in production.
	MakeSecret func(name string) string
	Name       func(identifier string) string // hides what a client made up before the chain holds it
	Pseudonym  func(login string) string      // by which the chain names an operator
	ChainKeys  *ledgerchain.KeyRing           // with which entries of the chain are verified

	// Egress is the only way to call others. It checks where calls go.
	Egress *http.Client
	// Rehearsal tells that Egress refuses every call, and that no mail leaves.
	Rehearsal bool
	// ObserveStripe hears how each use of Stripe has ended, so that the node can alert. It may be nil.
	ObserveStripe func(use string, err error)
	// Link is where people find a path of this appliance. Frontend is settings.Frontend,
	// never what a request says.
	Link   func(frontend, path string) string
	NoMail bool // nobody takes the mails of this appliance

	Production bool   // strict defaults, no sandbox
	Version    string // of the program
	Logger     *slog.Logger
}

// Faults says in words for the public what is wrong with each part of a node; empty is nothing.
type Faults struct{ Storage, Raft, Disk, Ledger, Mail string }

// Settings keeps what a surface makes of the settings in state. The result is
// called for every request: it opens a view only when a setting has changed.
func Settings[T any](s Services, read func(*store.View) T) func() *T {
	type kept struct {
		revision uint64
		value    T
	}
	var latest atomic.Pointer[kept]
	return func() *T {
		revision := s.Revision() // before the view, which may show more
		if known := latest.Load(); known != nil && known.revision == revision {
			return &known.value
		}
		v := s.Latest()
		defer v.Close()
		made := &kept{revision, read(v)}
		latest.Store(made)
		return &made.value
	}
}
