package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	coffer "coffer/http"
	"coffer/http/admin"
	"coffer/http/api"
	"coffer/http/api/egress"
	"coffer/http/api/secret"
	"coffer/http/service/mail"
	nameindex "coffer/http/service/names"
	"coffer/http/service/screening/screener"
	"coffer/node/datadir"
	"coffer/node/listen"
	"coffer/store"
)

// server is the listeners of a node: the public API, the admin socket and the address for metrics.
type server struct {
	public, admin *http.Server
	api           *coffer.Server // behind the public one
	metrics       *http.Server   // nil without --metrics-addr
	socket        string
}

// openServer serves all listeners. The public one answers health and refuses
// the rest until the node is ready.
func (n *Node) openServer() error {
	if err := n.watchPublicCredentials(); err != nil {
		return err
	}
	n.metrics.watch(n)
	n.names = nameindex.New(n.personal)
	n.screener = &screener.Screener{Reader: n, Personal: n.personal}
	n.office = &mail.Office{Reader: n, Personal: n.personal, Link: n.link, Server: n.config.Mail, Refused: n.noteMailRefusals()}
	n.config.Mail.DialThrough(n.gate)
	n.config.Mail.FetchTokensWith(n.operatorsEgress())
	metrics := promhttp.HandlerFor(n.metrics.registry, promhttp.HandlerOpts{})
	public, err := n.publicHandler(metrics)
	if err != nil {
		return err
	}
	tokens, err := n.keyHashes()
	if err != nil {
		return err
	}
	operators, err := coffer.NewAdmin(coffer.AdminOptions{
		Reader: n, Deps: admin.Deps{Proposer: n.site.Acknowledger(n), Personal: n.personal, Tokens: tokens, AuditKeys: n.keys.PublicAuditKeys, NewestSalt: n.keys.NewestSalt(), ResetLink: n.office.ResetLink, Export: n.exporter(), Archiver: n.archiveForOperators(), Status: n.status, Cluster: members{n.members}, User: userOf, Describe: n.describe, Logger: n.logger,
			InvitationLink: n.office.InvitationLink, Overview: n.overview, Examine: n.checkup.cluster, Configuration: n.configuration, Screener: n.screener, Link: n.linkMachine(), KeyNeeds: n.keyNeeds.Cluster,
			Services: api.Services{Proposer: n.site.Acknowledger(n), Reader: n, Preview: n.machine.Preview, Watch: n.machine.Watch, Stopping: n.stopping, Pseudonym: n.salt.Pseudonym, Ignored: &n.ignored}}, Epoch: n.epoch, Reasons: n.Reasons,
		Backup: n.Backup, Metrics: metrics, Profiles: n.config.Pprof, Logger: n.logger, Fatal: n.fatal,
	})
	if err != nil {
		return err
	}
	if n.server, err = n.listen(public, operators); err != nil {
		return err
	}
	n.server.metrics, err = n.serveMetrics()
	return err
}

func (n *Node) publicHandler(metrics http.Handler) (*coffer.Server, error) {
	access := n.logger
	if !n.config.AccessLog {
		access = slog.New(quiet{n.logger.Handler()})
	}
	services, err := n.services()
	if err != nil {
		return nil, err
	}
	o := coffer.Options{
		Services: services, Epoch: n.epoch, BodyHash: func(message []byte) [32]byte { return n.salt.BodyHash(message) },
		TrustProxy: n.config.TrustProxy, Reasons: n.Reasons, Access: access, Fatal: n.fatal, Strict: n.config.Strict, Legacy: n.legacyRequests(),
		Observe: api.Observer{Started: n.metrics.httpInflight.Inc, Finished: n.metrics.answered}, BodyBudget: n.config.bodyBudget(),
		KeyView: n.db.LatestOf(identity.KeyTables()...), Testbed: wireTestbed(n),
	}
	if !services.Production {
		o.Metrics, o.Mails = metrics, n.office
	}
	n.config.SSO.CallWith(n.signOnEgress())
	n.config.SSO.SetClock(n.Now)
	o.Console.SSO = n.config.SSO
	n.invitation = n.invite()
	o.Console.Recent, o.Console.Node, o.Console.Invitation = n.recent, n.forStaff(), n.invitation
	o.Console.Names = n.names
	o.Console.Screener = n.screener
	return coffer.New(o)
}

// keyHashes draws API keys and hashes them as the state has them.
func (n *Node) keyHashes() (*secret.Tokens, error) {
	key := n.salt.BodyHash([]byte("coffer api keys\n")) // equal on all nodes, and lasts
	return secret.NewTokens(key[:], nil)
}

// services are what this node offers to the surfaces of its API.
func (n *Node) services() (api.Services, error) {
	passwords, err := secret.NewPasswords(secret.PasswordOptions{Cost: n.config.PasswordCost})
	if err != nil {
		return api.Services{}, err
	}
	tokens, err := n.keyHashes()
	if err != nil {
		return api.Services{}, err
	}
	services := api.Services{
		Proposer: api.FourEyes(n.site.Acknowledger(trusted{n}), n.personal), Reader: trusted{n}, Preview: n.machine.Preview, Tokens: tokens, Latest: n.db.Latest, Revision: n.machine.Revision, Watch: n.machine.Watch, Stopping: n.stopping, Passwords: passwords, Personal: n.personal,
		Secret: n.secret, Name: n.salt.Name, Pseudonym: n.salt.Pseudonym, ChainKeys: n.salts, Link: n.link, NoMail: n.mailIsOff(), Faults: n.faults, Export: n.exporter(),
		Production: n.config.Mode == settings.Production, Version: n.config.Version, Logger: n.logger, Ignored: &n.ignored,
	}
	if !services.Production {
		services.MakeSecret = n.deriveSecret
		services.Proposer = n.recent.KeepCalls(services.Proposer)
	}
	private := api.Settings(services, func(v *store.View) bool { return settings.PrivateTargets.Of(v) })
	n.egress = n.newEgress(n.gate, func() bool { return *private() })
	n.ledgerEgress = newLedgerEgress(services, &n.config, n.gate)
	services.Egress, services.Rehearsal = n.egress, n.gate.Rehearsal
	services.ObserveStripe = n.observeStripe
	n.openRail(services)
	return services, nil
}

// newEgress makes a client for calls to others. That of an isolated node reaches this machine alone.
func (n *Node) newEgress(gate egress.Gate, private func() bool) *http.Client {
	return egressWith(&n.config, egress.Options{Gate: gate, Private: private})
}

// newLedgerEgress makes the client for the webhooks of ledgers, which may also call what the operator has listed for them.
func newLedgerEgress(services api.Services, config *Config, gate egress.Gate) *http.Client {
	current := api.Settings(services, func(v *store.View) *http.Client {
		private := settings.PrivateTargets.Of(v)
		return egressWith(config, egress.Options{Gate: gate, Private: func() bool { return private }, Listed: egress.Listed(settings.LedgerTargets.Of(v))})
	})
	return egress.Following(func() *http.Client { return *current() })
}

func egressWith(config *Config, o egress.Options) *http.Client {
	o.Proxy = config.Proxy
	if config.Isolated {
		o.Dial, o.Proxy = egress.Fence(egress.Loopback), nil // a proxy on this machine would lead out
	}
	return egress.New(o)
}

// operatorsEgress makes a client for targets that only operators name, which may be in a private network.
func (n *Node) operatorsEgress() *http.Client {
	return n.newEgress(n.gate, func() bool { return true })
}

// alertsEgress makes the client for the alert URL. Alerts never wait for the offsite store, and tell of a take-over.
func (n *Node) alertsEgress() *http.Client {
	gate := n.gate
	gate.Admit = nil
	return n.newEgress(gate, func() bool { return true })
}

// signOnEgress makes the one client that passes a shut gate: staff must be able to sign in to a rehearsal.
func (n *Node) signOnEgress() *http.Client {
	return n.newEgress(egress.Gate{}, func() bool { return true })
}

// secret is one of those that surfaces ask for by their names.
func (n *Node) secret(name string) string {
	if own, isReplaced := n.keys.RehearsalSecret(name); isReplaced {
		return string(own)
	}
	text, err := n.config.Secrets.Named(name)
	if err != nil {
		n.logger.Error("a secret cannot be read", "err", err)
	}
	return string(text)
}

// quiet drops records of requests that went well.
type quiet struct{ slog.Handler }

func (q quiet) Enabled(ctx context.Context, level slog.Level) bool {
	return level >= slog.LevelWarn && q.Handler.Enabled(ctx, level)
}

func (n *Node) listen(public *coffer.Server, operators http.Handler) (*server, error) {
	port, err := net.Listen("tcp", n.config.HTTPAddr)
	if err != nil {
		return nil, fmt.Errorf("--http-addr: %w (the data in %s is not affected; free that address or choose another, and start the node again)", err, n.config.DataDir)
	}
	listener := listen.LimitConnections(port, n.config.Connections)
	s := &server{
		api: public, public: api.NewHTTPServer(listen.MarkBusy(listen.StayOnTLS(n.closeWhileDraining(n.activity.watch(modeGuardOf(n).wrap(n.barrier.Public(public)))))), n.logger),
		admin: api.NewHTTPServer(n.barrier.Admin(operators), n.logger), socket: n.dir.File(datadir.AdminSocket),
	}
	s.admin.ConnContext = withUser
	s.public.ConnContext, s.public.ConnState = listener.Name, listener.Watch
	s.public.IdleTimeout = cmp.Or(n.config.IdleTimeout, api.IdleTimeout)
	n.url = n.urlOf(listener.Addr())
	socket, err := listen.ListenSocket(s.socket)
	if err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	serve := s.public.Serve
	if n.config.TLSCert != "" {
		s.public.TLSConfig = n.publicTLS()
		serve = func(l net.Listener) error { return s.public.ServeTLS(l, "", "") }
	}
	go n.serve(func() error { return serve(listener) })
	go n.serve(func() error { return s.admin.Serve(socket) })
	return s, nil
}

// serve runs a listener to its end; one that ends by itself ends the node.
func (n *Node) serve(run func() error) {
	if err := run(); !errors.Is(err, http.ErrServerClosed) {
		n.fatal(fmt.Errorf("listener failed: %w", err))
	}
}

// inFlight is how long requests under way may take to end.
const inFlight = 10 * time.Second

// stop takes no more requests and waits for those under way, bounded.
func (s *server) stop(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, inFlight)
	defer cancel()
	var failures []error
	for _, listener := range []*http.Server{s.public, s.admin, s.metrics} {
		if listener == nil {
			continue
		}
		err := listener.Shutdown(ctx)
		if errors.Is(err, context.DeadlineExceeded) {
			err = errors.Join(fmt.Errorf("the shutdown cut off requests that were still running: %w", err), listener.Close())
		}
		failures = append(failures, err)
	}
	return errors.Join(failures...)
}

// URL is where the public API answers.
func (n *Node) URL() string { return n.url }

// urlOf is how this machine reaches a listener.
func (n *Node) urlOf(address net.Addr) string {
	scheme, host := "http", address.String()
	if n.config.TLSCert != "" {
		scheme = "https"
	}
	if tcp, ok := address.(*net.TCPAddr); ok && tcp.IP.IsUnspecified() {
		host = net.JoinHostPort(n.config.ownHost(), strconv.Itoa(tcp.Port)) // every address is no address
	}
	return scheme + "://" + host
}

// link is where people find something of this appliance. Frontend is what settings say
// of it, and empty for the node itself: no request has a say.
func (n *Node) link(frontend, path string) string {
	return strings.TrimRight(cmp.Or(frontend, n.url), "/") + path
}

// status is what the admin API tells about this node.
func (n *Node) status() admin.Status {
	id, s := n.dir.Identity, n.cluster.Status()
	return admin.Status{
		NodeID: id.NodeID, ClusterID: id.ClusterID, LedgerID: id.LedgerID, Version: n.config.Version, Mode: n.config.Mode,
		Release:        fsm.ReleaseOf(fsm.NewestVersion),
		MachineVersion: n.machine.Version(), NewestMachineVersion: fsm.NewestVersion, Filling: n.filling(), Rehearsal: n.gate.Rehearsal,
		State: s.State, Leader: s.Leader, Term: s.Term, Commit: s.Commit, Applied: s.Applied, Flushed: n.db.Durable(),
		LogFirst: s.LogFirst, LogLast: s.LogLast, LogBytes: s.LogBytes, Reasons: append([]string{}, n.Reasons(coffer.RoleAny)...),
	}
}

// apiError wraps what the cluster says in the words of the API.
func apiError(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, cluster.ErrTooLarge):
		return fmt.Errorf("%w: %w", api.ErrTooLarge, err)
	case errors.Is(err, cluster.ErrUnknown):
		return fmt.Errorf("%w: %w", api.ErrOutcomeUnknown, err)
	case errors.Is(err, cluster.ErrNotApplied), errors.Is(err, cluster.ErrNotLeader), errors.Is(err, cluster.ErrNotReady),
		errors.Is(err, cluster.ErrNoMajority):
		return fmt.Errorf("%w: %w", api.ErrNotApplied, err)
	}
	return err
}
