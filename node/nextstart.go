package node

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/node/datadir"
	"coffer/node/findings"
	"coffer/node/keyring"
	"coffer/node/keystore"
	"coffer/node/listen"
)

// ErrConfigUnknown is wrapped by an error of Config.Reread that says nothing about the next start.
var ErrConfigUnknown = errors.New("its user could not read the configuration that systemd hands to it")

// examineNextStart reads the configuration and its files anew, and gives them to the checks of a start.
// It returns that configuration, or the running one if no node would start with it.
func (c *checkup) examineNextStart(ctx context.Context, r *findings.Report) *Config {
	n := c.node
	next := n.config
	var err error
	if next.Reread != nil {
		next, err = next.Reread()
	}
	if err == nil {
		err = cmp.Or(c.tryDirectory(&next), c.trySecrets(&next), c.tryPorts(ctx, &next))
	}
	if err == nil && c.keyService != nil {
		err = next.Secrets.TryKeyService(ctx, c.keyService)
	}
	if errors.Is(err, ErrConfigUnknown) {
		r.Add(findings.Unknown, "It cannot tell whether it could start again: %s.", err)
		return &n.config
	}
	if err != nil {
		r.Add(findings.Restart, "It could not start again, so do not stop it before you have mended this: %s.", err)
		return &n.config
	}
	shared, err := next.shared(n.salt)
	r.Add(findings.Restart, "A file of its configuration cannot be read: %s.", err)
	r.Add(findings.Clients, "A credential is wrong: %s.", next.checkSurfaces())
	if n.keys.SigningFailure() == nil {
		keys := keyring.Keyring{Dir: n.dir, Secrets: next.Secrets, DB: n.db}
		r.Add(findings.Credentials, "After a restart, it would sign no checkpoints: %s.", keys.SigningFailure())
	}
	changes := append(c.shared.Changes(shared), c.changedSettings(&next)...)
	if len(changes) > 0 && err == nil {
		r.Say(findings.Changed, "Its next start would change "+strings.Join(changes, ", ")+". Restart it, or undo the change of its files.")
	}
	return &next
}

func (c *checkup) tryDirectory(next *Config) error {
	own := c.node.dir
	id, err := datadir.ReadIdentity(next.DataDir)
	if err != nil {
		return err
	}
	if !bytes.Equal(id.Stamp(), own.Identity.Stamp()) || id.Boots < c.node.boot {
		return fmt.Errorf("%s in %s is that of another node, or an old copy", datadir.IdentityFile, next.DataDir)
	}
	dir := &datadir.DataDir{Path: next.DataDir, Identity: id}
	return cmp.Or(next.Setup.CheckDirectory(dir.Path, id), dir.CheckIdentity(next.LedgerID), dir.CheckInUse(), c.tryNewestEntry())
}

// tryNewestEntry finds an older copy that was written over a file which the node has open.
func (c *checkup) tryNewestEntry() error {
	n := c.node
	flushed := n.db.Durable()
	held, err := n.db.DurableApplied()
	if err != nil || held.Index < flushed {
		return errors.Join(fmt.Errorf("%s no longer holds entry %d", datadir.StateFile, flushed), err)
	}
	applied := n.machine.Applied()
	_, err = n.cluster.Entry(applied)
	log := n.cluster.Status()
	if err != nil && applied > 0 && log.LogFirst <= applied && applied <= log.LogLast {
		return fmt.Errorf("%s no longer holds entry %d", datadir.LogFile, applied)
	}
	return nil
}

func (c *checkup) trySecrets(next *Config) error {
	db := c.node.db
	if next.Mode == settings.Development {
		_, err := next.Secrets.Generate(c.node.dir.Path)
		if err != nil {
			return err
		}
	}
	_, salts, given, err := next.Secrets.Parse()
	if err == nil {
		err = keystore.CheckSalts(db, salts)
	}
	if err != nil {
		return err
	}
	v := db.Latest()
	defer v.Close()
	if missing := keystore.MissingDataKey(v, given); missing != "" {
		return errors.New(missing)
	}
	return nil
}

func (c *checkup) tryPorts(ctx context.Context, next *Config) error {
	n := c.node
	err := errors.Join(
		about("--http-addr", listen.TryInstead(ctx, next.HTTPAddr, n.config.HTTPAddr)),
		about("--metrics-addr", listen.TryInstead(ctx, next.MetricsAddr, n.config.MetricsAddr)),
	)
	if next.TLSCert != "" {
		_, unreadable := next.loadKeyPair()
		err = errors.Join(err, about("--tls-cert and --tls-key", unreadable))
	}
	if n.gate.Rehearsal {
		return err
	}
	_, refusal := next.portCredentials(n.dir)
	return errors.Join(err, refusal, about("--cluster-addr", listen.TryInstead(ctx, next.Cluster, n.config.Cluster)))
}

// changedSettings lists those that were edited since the start, and that the cluster does not have yet.
func (c *checkup) changedSettings(next *Config) (names []string) {
	v := c.node.db.Latest()
	defer v.Close()
	for _, s := range settings.All() {
		text, isGiven := next.Environment[s.Name]
		if isGiven && text != c.node.config.Environment[s.Name] && text != s.Text(v) {
			names = append(names, s.Name)
		}
	}
	if next.Advertise != c.node.config.Advertise && !c.node.gate.Rehearsal { // Only its peers can try that address.
		names = append(names, "COFFER_CLUSTER_ADVERTISE")
	}
	return names
}

// shared returns what of this configuration must be equal on all nodes. Settings have an alarm of their own.
func (c *Config) shared(salt *ledgerchain.Salt) (findings.Shared, error) {
	secrets := c.Secrets
	if c.Mode == settings.Development {
		secrets.Chain = "" // A start may derive it from the others.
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
