package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm/settings"
	coffer "coffer/http"
	"coffer/http/api"
	"coffer/http/api/egress"
	"coffer/http/service/mail"
	"coffer/node/datadir"
	"coffer/node/keyring"
	"coffer/node/keystore"
	"coffer/node/pki"
	"coffer/node/variables"
	"coffer/store"
)

// Review is the result of checking a configuration: its invalid values, and what it is missing.
type Review struct {
	Mistakes []string // values that are invalid
	Needs    []string // what coffer serve needs in order to start, but may get from elsewhere
	Lacks    []string // what production should have
}

// Review checks a configuration with the same code that starts a node in production. It also checks things that a node would
// notice only after it has started. It reads files, but writes none and makes no network calls.
func (c *Config) Review(lookup func(string) (string, bool)) Review {
	var r Review
	r.add(datadir.CheckRelease(c.DataDir), c.complete(settings.Production, lookup), c.checkUnused(), c.checkSurfaces())
	for _, s := range settings.All() {
		if text := c.Environment[s.Name]; text != "" && s.Check(text) == nil {
			r.add(about(c.nameOf(s), s.CheckNew(text)))
		}
	}
	r.Lacks = append(r.Lacks, c.metricsWarnings()...)
	r.Lacks = append(r.Lacks, c.settingWarnings()...)
	r.Lacks = append(r.Lacks, c.IdleVariables(lookup)...)
	r.Mistakes = append(r.Mistakes, c.Doubts(lookup)...)
	for _, step := range startSteps() {
		step.review(&r, c)
	}
	n := &Node{config: *c, dir: &datadir.DataDir{Path: c.DataDir}}
	r.add(n.linkMachine().CheckSecrets())
	r.findZoneTables(c.Environment[settings.Timezone.Name], zoneDirs)
	if hasKeys := r.trySigningKeys(&keyring.Keyring{Secrets: c.Secrets, Dir: n.dir}); c.Mode == settings.Production {
		r.findLacks(c, hasKeys)
	}
	slices.Sort(r.Mistakes)
	r.Mistakes = slices.Compact(r.Mistakes)
	return r
}

// add appends each error to Needs or Mistakes, depending on its cause. It splits joined errors and ignores nil.
func (r *Review) add(all ...error) {
	for _, err := range all {
		if joined, ok := err.(interface{ Unwrap() []error }); ok {
			r.add(joined.Unwrap()...)
		} else if errors.Is(err, keystore.ErrNotSet) || errors.Is(err, errNeedsLinux) {
			r.Needs = append(r.Needs, err.Error())
		} else if err != nil {
			r.Mistakes = append(r.Mistakes, err.Error())
		}
	}
}

func about(name string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", name, err)
}

// secretOr returns a function that looks up a secret by name, and falls back to standIns if the secret is not set. It
// ignores read errors, because Review reports unreadable files separately.
func (c *Config) secretOr(standIns map[string]string) func(string) string {
	return func(name string) string {
		text, _ := c.Secrets.Named(name)
		return cmp.Or(string(text), standIns[name])
	}
}

// checkUnused checks the values that a start skips while mail, the proxy or backups are off.
func (c *Config) checkUnused() error {
	lookup := c.secretOr(map[string]string{"SMTP_HOST": "localhost", "SMTP_FROM": "coffer@localhost", "COFFER_PROXY": "http://localhost"})
	_, mailErr := mail.NewServer(lookup)
	_, proxyErr := egress.NewProxy(lookup)
	plan := c.Backups
	plan.Dir = "."
	return errors.Join(mailErr, proxyErr, plan.Check())
}

// checkSurfaces returns an error for each API that an invalid credential would switch off. It ignores credentials that are
// unset.
func (c *Config) checkSurfaces() (err error) {
	given := c.secretOr(nil)
	secret := func(name string) string {
		if name == "AUTH_JWT_SECRET" {
			return strings.Repeat("-", keystore.ShortestSecret) // a placeholder, since this secret is checked separately
		}
		return given(name)
	}
	for _, s := range coffer.Surfaces(api.Services{Secret: secret, Logger: slog.New(slog.DiscardHandler)}) {
		if s.Off != "" && !strings.Contains(s.Off, "is not set") {
			err = errors.Join(err, fmt.Errorf("%s, so the API %s would be off", s.Off, s.Name))
		}
	}
	return err
}

// tryDataDir reports a data directory path that exists but is not a directory. A missing one is fine, since a start creates
// it.
func (r *Review) tryDataDir(c *Config) {
	info, err := os.Stat(c.DataDir)
	if err == nil && !info.IsDir() {
		r.add(fmt.Errorf("--data-dir %s is not a directory", c.DataDir))
	}
}

func (r *Review) trySecretFiles(c *Config) {
	for _, v := range variables.FromFiles() {
		_, err := c.Secrets.Named(v.Name)
		r.add(err)
	}
}

func (r *Review) tryClusterPort(c *Config) {
	r.tryPort("--cluster-addr", c.Cluster)
	r.tryPort("--cluster-advertise", c.Advertise)
}

func (r *Review) tryPublicPorts(c *Config) {
	r.tryPort("--http-addr", c.HTTPAddr)
	r.tryPort("--metrics-addr", c.MetricsAddr)
	r.tryCertificate(&Node{config: *c})
}

func (r *Review) tryPort(flag, address string) {
	if _, port, err := net.SplitHostPort(address); err == nil {
		_, err = net.LookupPort("tcp", port)
		r.add(about(flag, err))
	}
}

func (r *Review) tryCertificate(n *Node) {
	if n.config.TLSCert == "" || n.config.TLSKey == "" || strings.Contains(n.config.TLSKey, pemStart) {
		return
	}
	expires, err := n.loadPublic()
	r.add(about("--tls-cert and --tls-key", err))
	if err == nil && expires.Before(time.Now()) {
		r.Lacks = append(r.Lacks, "the certificate of --tls-cert has expired on "+expires.UTC().Format(time.DateOnly)+": renew it, or clients will reject it")
	} else if err == nil {
		if err = pki.CheckServer(n.public.Load(), n.config.clientHost(n.public.Load()), time.Now()); err != nil {
			r.Lacks = append(r.Lacks, "clients would refuse the certificate of --tls-cert: "+err.Error())
		}
	}
}

// trySigningKeys reports whether both keys can be read.
func (r *Review) trySigningKeys(keys *keyring.Keyring) bool {
	usable := true
	for _, key := range []keystore.AuditKey{keystore.LogKey, keystore.SnapshotKey} {
		_, err := keys.PrivateKey(key)
		if _, unreadable := errors.AsType[*os.PathError](err); !unreadable {
			r.add(err)
		}
		usable = usable && err == nil
	}
	if usable {
		_, err := keys.PublicAuditKeys()
		r.add(about(keystore.SnapshotKey.Variable, err))
	}
	return usable
}

func (r *Review) findLacks(c *Config, hasKeys bool) {
	lacks := func(missing bool, format string, values ...any) {
		if missing {
			r.Lacks = append(r.Lacks, fmt.Sprintf(format, values...))
		}
	}
	lacks(!hasKeys, "no signing keys are configured, so auditors get no signed checkpoints of the hash chain: run coffer audit make-keys, or set COFFER_LOG_KEY and COFFER_SNAPSHOT_KEY")
	lacks(c.Backups.Dir == "" && c.Offsite.URL == "", "no backups are scheduled: set COFFER_BACKUP_DIR")
	info, err := os.Stat(c.Backups.Dir)
	lacks(c.Backups.Dir != "" && (err != nil || !info.IsDir()), "no backups can be written until the directory %s exists", c.Backups.Dir)
	if strings.Contains(c.ArchiveDir, "://") {
		lacks(true, "no history can be archived or read: COFFER_ARCHIVE_DIR is a URL, but must be the path of a directory on this machine")
	} else if c.ArchiveDir != "" {
		err := store.NewArchiveDisk(datadir.ArchiveDirOf(c.DataDir, c.ArchiveDir, c.IsArchiveDirFlag)).CheckDir(context.Background())
		lacks(err != nil, "no history can be archived or read until the directory of COFFER_ARCHIVE_DIR exists: %v", err)
	}
	r.Lacks = append(r.Lacks, surfacesOff(c.missingSecrets(), settings.Surfaces.Parse(c.Environment[settings.Surfaces.Name]))...)
	lacks(c.secretOr(nil)("SMTP_HOST") == "", "no mail is sent: set SMTP_HOST and SMTP_FROM")
	r.Lacks = append(r.Lacks, c.bankAccountAdvice()...)
}

// bankAccountAdvice asks for a bank account if a payment API that keeps one in a setting is served, and none of them has it.
// A ledger of the ledger API needs no such setting, because coffer payment bind gives it its bank account.
func (c *Config) bankAccountAdvice() []string {
	chosen := c.chosenAPIs()
	var names []string
	for _, s := range settings.All() {
		isServed := settings.Served(chosen).Has(s.API())
		if !strings.HasSuffix(s.Name, "_BANK_ACCOUNT") || !isServed {
			continue
		}
		if c.Environment[s.Name] != "" {
			return nil
		}
		names = append(names, s.Name)
	}
	if len(names) == 0 {
		return nil
	}
	return []string{"no bank account is configured for deposits and payouts: set " + english.WordSeries(names, "or") +
		", unless you have already stored the account with coffer settings set"}
}

// chosenAPIs returns the APIs that the configuration or its bundle from coffer setup names. It is empty if neither does.
func (c *Config) chosenAPIs() []string {
	text, isGiven := c.Environment[settings.Surfaces.Name]
	if !isGiven && c.Setup != nil {
		text = c.Setup.Settings[settings.Surfaces.Name]
	}
	return settings.Surfaces.Parse(text)
}

// missingSecrets lists the secrets that an API requires and that are not set. It returns nil outside production, because a
// node in development generates them.
func (c *Config) missingSecrets() []variables.Variable {
	if c.Mode != settings.Production {
		return nil
	}
	given := c.secretOr(nil)
	return slices.DeleteFunc(variables.All(), func(v variables.Variable) bool { return !v.Required || given(v.Name) != "" })
}

// surfacesOff returns a message for each missing secret that keeps one of the APIs in named switched off.
func surfacesOff(missing []variables.Variable, named []string) (found []string) {
	for _, v := range missing {
		if slices.Contains(named, v.Surface) {
			found = append(found, fmt.Sprintf("%s lists the API %s, which is off until you set %s", settings.Surfaces.Name, v.Surface, v.Name))
		}
	}
	return found
}

// settingWarnings returns warnings for configured settings whose effect may surprise the operator.
func (c *Config) settingWarnings() (warnings []string) {
	if value, given := c.Environment[settings.DualControl.Name]; given {
		warnings = append(warnings, "COFFER_DUAL_CONTROL has no effect here, because only an operator's command can change dual control. To change it, run coffer settings set COFFER_DUAL_CONTROL "+value)
	}
	if c.Mode == settings.Development && c.Cluster != "" {
		warnings = append(warnings, c.nameOf(settings.Mode.Setting)+" or NODE_ENV is development, so this node will not start in a cluster that is in production. Remove the variable if it belongs to one")
	}
	return warnings
}
