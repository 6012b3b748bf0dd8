package node

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"coffer/fsm/settings"
	"coffer/http/api/secret"
	"coffer/ledgerchain"
	"coffer/node/datadir"
	"coffer/node/findings"
	"coffer/node/keyring"
	"coffer/node/keystore"
	"coffer/node/listen"
)

// ErrConfigUnknown is wrapped by an error of Config.Reread if the running process cannot read the configuration that systemd
// passes to a new process. Such an error does not mean that the next start would fail.
var ErrConfigUnknown = errors.New("the user that runs the node cannot read the configuration that systemd passes to it")

// examineNextStart rereads the configuration and its files, runs the startup checks on them, and adds any problems to r. It
// returns the reread configuration, or the running one if the reread one cannot be read or would fail to start.
func (c *checkup) examineNextStart(ctx context.Context, r *findings.Report) *Config {
	n := c.node
	next := n.config
	var err error
	if next.Reread != nil {
		next, err = next.Reread()
	}
	for _, stray := range next.Strays {
		r.Say(findings.Variable, "The node ignores a variable. "+stray)
	}
	if err == nil {
		err = predictStart(ctx, n, &next)
	}
	if err == nil && c.keyService != nil {
		err = next.Secrets.TryKeyService(ctx, c.keyService)
	}
	if errors.Is(err, ErrConfigUnknown) {
		r.Add(findings.Unknown, "The node cannot check whether it would be able to restart: %s.", err)
		return &n.config
	}
	if err != nil {
		r.Add(findings.Restart, "The node would fail to restart. Fix this before you stop it: %s.", err)
		return &n.config
	}
	shared, err := next.shared(n.salt)
	r.Add(findings.Restart, "A file that the node's configuration names cannot be read: %s. Fix this before you restart the node.", err)
	r.Add(findings.Clients, "A credential in the node's configuration is not valid: %s.", next.checkSurfaces())
	if n.keys.SigningFailure() == nil {
		keys := keyring.Keyring{Dir: n.dir, Secrets: next.Secrets, DB: n.db}
		r.Add(findings.Credentials, "After a restart, the node could not sign checkpoints of the hash chain: %s. Fix this before you restart the node.", keys.SigningFailure())
	}
	var changes []string
	for _, name := range c.shared.Changes(shared) {
		changes = append(changes, findings.ShownName(name))
	}
	changes = append(changes, c.changedSettings(&next)...)
	if len(changes) > 0 && err == nil {
		r.Say(findings.Changed, "The node's configuration was edited, and its next start would change "+strings.Join(changes, ", ")+
			". Restart the node to apply the edit, or undo the edit.")
	}
	return &next
}

// nextStart simulates a restart of a running node with the configuration that is now in its files.
type nextStart struct {
	node   *Node
	config *Config

	// trySecrets sets these fields, and trySecretsOfState uses them.
	salts    *ledgerchain.KeyRing
	dataKeys *secret.DataKeys
}

// predictStart returns the error of the first startup step that would fail at the next start, or nil.
func predictStart(ctx context.Context, n *Node, config *Config) error {
	next := &nextStart{node: n, config: config}
	for _, step := range startSteps() {
		if err := step.predict(next, ctx); err != nil {
			return err
		}
	}
	return nil
}

func (next *nextStart) tryDirectory(context.Context) error {
	path := next.config.DataDir
	id, err := datadir.ReadIdentity(path)
	if err != nil {
		return err
	}
	if !bytes.Equal(id.Stamp(), next.node.dir.Identity.Stamp()) || id.Boots < next.node.boot {
		return fmt.Errorf("%s in %s belongs to another node, or is an old copy", datadir.IdentityFile, path)
	}
	dir := &datadir.DataDir{Path: path, Identity: id}
	return cmp.Or(next.config.Setup.CheckDirectory(path, id), dir.CheckIdentity(next.config.LedgerID))
}

func (next *nextStart) trySecrets(context.Context) (err error) {
	secrets := &next.config.Secrets
	if next.config.Mode == settings.Development {
		_, err = secrets.Generate(next.node.dir.Path)
		if err != nil {
			return err
		}
	}
	_, next.salts, next.dataKeys, err = secrets.Parse()
	return err
}

func (next *nextStart) tryFiles(context.Context) error {
	dir := &datadir.DataDir{Path: next.config.DataDir}
	return cmp.Or(dir.CheckInUse(), next.tryNewestEntry())
}

// tryNewestEntry checks that state.db and raft.db still hold their newest entries. This detects an older copy that was
// written over one of the files while the node has it open.
func (next *nextStart) tryNewestEntry() error {
	n := next.node
	flushed := n.db.Durable()
	held, err := n.db.DurableApplied()
	if err != nil || held.Index < flushed {
		return errors.Join(fmt.Errorf("%s no longer holds entry %d, so the file may have been overwritten with an older copy", datadir.StateFile, flushed), err)
	}
	applied := n.machine.Applied()
	_, err = n.cluster.Entry(applied)
	log := n.cluster.Status()
	if err != nil && applied > 0 && log.LogFirst <= applied && applied <= log.LogLast {
		return fmt.Errorf("%s no longer holds entry %d, so the file may have been overwritten with an older copy", datadir.LogFile, applied)
	}
	return nil
}

func (next *nextStart) trySecretsOfState(context.Context) error {
	db := next.node.db
	if err := keystore.CheckSalts(db, next.salts); err != nil {
		return err
	}
	v := db.Latest()
	defer v.Close()
	if missing := keystore.MissingDataKey(v, next.dataKeys); missing != "" {
		return errors.New(missing)
	}
	return nil
}

func (next *nextStart) tryClusterPort(ctx context.Context) error {
	n := next.node
	if n.gate.Rehearsal {
		return nil // A rehearsal opens no cluster port.
	}
	_, refusal := next.config.portCredentials(n.dir)
	return errors.Join(refusal, about("--cluster-addr", listen.TryInstead(ctx, next.config.Cluster, n.config.Cluster)))
}

func (next *nextStart) tryPublicPorts(ctx context.Context) error {
	running := &next.node.config
	err := errors.Join(
		about("--http-addr", listen.TryInstead(ctx, next.config.HTTPAddr, running.HTTPAddr)),
		about("--metrics-addr", listen.TryInstead(ctx, next.config.MetricsAddr, running.MetricsAddr)),
	)
	if next.config.TLSCert != "" {
		_, unreadable := next.config.loadKeyPair()
		err = errors.Join(err, about("--tls-cert and --tls-key", unreadable))
	}
	return err
}

// changedSettings returns the names of the settings that were edited in the configuration since the node started, and whose
// new values the cluster does not have yet.
func (c *checkup) changedSettings(next *Config) (names []string) {
	v := c.node.db.Latest()
	defer v.Close()
	for _, s := range settings.All() {
		text, isGiven := next.Environment[s.Name]
		if isGiven && text != c.node.config.Environment[s.Name] && text != s.Text(v) {
			names = append(names, next.nameOf(s))
		}
	}
	if next.Advertise != c.node.config.Advertise && !c.node.gate.Rehearsal { // Only peers can test that address.
		names = append(names, "COFFER_CLUSTER_ADVERTISE")
	}
	return names
}

// shared returns the parts of this configuration that must be equal on all nodes. It leaves out the replicated settings,
// because a separate alarm reports differences in those.
func (c *Config) shared(salt *ledgerchain.Salt) (findings.Shared, error) {
	secrets := c.Secrets
	if c.Mode == settings.Development {
		secrets.Chain = "" // In development, a start may derive the chain key from the other secrets.
	}
	shared, err := findings.SharedSecrets(&secrets, salt)
	shared.SetGiven("COFFER_TLS_CERT", c.TLSCert != "")
	shared.SetGiven("loopback for the API", listen.IsLoopback(c.HTTPAddr))
	shared.SetGiven("COFFER_WAN", c.WAN)
	shared.SetGiven("COFFER_OFFSITE", c.Offsite.URL != "")
	shared.SetGiven("COFFER_OFFSITE_WAIT", c.Offsite.Wait)
	shared.SetGiven("COFFER_ARCHIVE_DIR", c.ArchiveDir != "")
	shared.SetGiven("COFFER_LINK_DIR", c.LinkDir != "")
	return shared, err
}
