package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync/atomic"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/http/secret"
	"coffer/node/upgrade"
	"coffer/snapshot"
	"coffer/store"
)

// checkRelease refuses a directory that needs `coffer upgrade`, and writes nothing. It
// passes all others, also those that it cannot read: whoever opens them says why. The
// caller does not hold the lock of the directory.
func checkRelease(dir string) error {
	id, err := readIdentity(dir)
	if err != nil {
		return nil
	}
	unlock, err := lockToRead(dir)
	if err != nil {
		return nil
	}
	defer unlock()
	d := &dataDir{path: dir, Identity: id}
	if d.isHalfSwapped() {
		return refused("the upgrade of %s from release %s was interrupted, and nothing is lost: run coffer upgrade --data-dir %[1]s again", dir, snapshot.LegacyRelease)
	}
	old, err := d.inspectLegacy()
	if err != nil {
		return nil
	}
	return errors.Join(refused("the data in %s is too old for this program: release %s wrote it. Run coffer upgrade --data-dir %[1]s", dir, snapshot.LegacyRelease), old.Close())
}

// inspectLegacy opens state.db for reading if release 8e3049b wrote it. That release has
// the same format number as the next, so its tables tell.
func (d *dataDir) inspectLegacy() (*store.DB, error) {
	return store.Inspect(store.Options{Path: d.file(stateFile), Schema: upgrade.Schema(), Stamp: d.Identity.stamp()})
}

// legacyRequests returns a function that tells whether a request of release 8e3049b is
// remembered under an id. Once the last of them is forgotten it reads no state any more.
func (n *Node) legacyRequests() func(fsm.RequestID) bool {
	var none atomic.Bool
	return func(id fsm.RequestID) bool {
		if none.Load() {
			return false
		}
		v := n.db.Latest()
		defer v.Close()
		retention := modules.Retention(v)
		if fsm.Remembers(v, upgrade.LastRequest, retention) {
			return fsm.Remembers(v, id, retention)
		}
		if _, founded := fsm.ClusterOf(v); founded { // else the state is still to come
			none.Store(true)
		}
		return false
	}
}

// conversion is what the upgrade of a directory and that of a backup have in common.
type conversion struct {
	dir      *dataDir                    // that gets the state; nil for a trial
	lookup   func(string) (string, bool) // the environment; nil for none
	progress *progressLines
	free     func(string) (int64, error) // see upgrade.Options

	development bool // known once the conversion has begun
}

// migration converts the state of a backup.
func (c *conversion) migration(ctx context.Context) *snapshot.Migration {
	return &snapshot.Migration{Schema: upgrade.Schema(), Version: upgrade.Version, Convert: func(old *store.DB, to store.Options, applied store.Applied) error {
		return c.convert(ctx, old, to, applied)
	}}
}

// convert makes the new state file. Its errors have the class that decides the exit code.
func (c *conversion) convert(ctx context.Context, old *store.DB, to store.Options, applied store.Applied) error {
	if c.lookup == nil {
		c.lookup = func(string) (string, bool) { return "", false }
	}
	fieldKey, err := readSecret(c.lookup, "QPAYNET_ENCRYPTION_KEY")
	if err != nil {
		return Usage{err}
	}
	err = upgrade.Convert(ctx, old, to, applied, upgrade.Options{
		DataKeys: c.dataKeys, FieldKey: string(fieldKey), Trial: c.dir == nil, Free: c.free,
		Progress: c.progress.show,
		Warn:     func(text string) { c.progress.say("warning: %s", text) },
	})
	if errors.Is(err, upgrade.ErrFieldKey) {
		return Usage{err}
	}
	return err
}

// dataKeys finds the data keys where a start will look for them. For development it makes
// the one that is missing.
func (c *conversion) dataKeys(production bool) (*secret.DataKeys, error) {
	c.development = !production
	if c.dir == nil {
		return secret.NewDataKeys(randomHex(shortestSecret))
	}
	given, err := readSecret(c.lookup, "COFFER_DATA_KEY")
	if err != nil {
		return nil, Usage{err}
	}
	if given != "" {
		keys, err := secret.NewDataKeys(string(given))
		if err != nil {
			return nil, Usage{fmt.Errorf("COFFER_DATA_KEY: %w", err)}
		}
		return keys, nil
	}
	if given, _ = readSecret(c.lookup, "QPAYNET_ENCRYPTION_KEY"); given != "" { // convert has read it without an error
		keys, err := secret.NewDataKeys(string(given))
		if err == nil {
			c.progress.say("COFFER_DATA_KEY is not set, so QPAYNET_ENCRYPTION_KEY is the data key from now on")
			return keys, nil
		}
		if !production { // a start would take it before the file
			c.progress.say("QPAYNET_ENCRYPTION_KEY is too weak for a data key (%v): start the node without it", err)
		}
	}
	if production {
		return nil, Usage{fmt.Errorf("COFFER_DATA_KEY is not set: this is production data of release %s, whose personal data is now encrypted under that key. "+
			"Draw one, as with openssl rand -hex 32, and keep it: coffer serve needs the same", snapshot.LegacyRelease)}
	}
	return c.developmentKey()
}

// developmentKey reads or makes secrets/data.key. It is durable before anything is encrypted.
func (c *conversion) developmentKey() (*secret.DataKeys, error) {
	path := c.dir.file(secretFile(dataKeyFile))
	text, err := storedSecret(path)
	if err == nil && text == "" {
		if err = makeDir(filepath.Dir(path)); err == nil {
			text, err = makeSecret(path)
		}
		c.progress.say("the data key for development is in %s", path)
	}
	if err != nil {
		return nil, err
	}
	return secret.NewDataKeys(string(text))
}

// keepSalt lets a directory that was restored from a backup of development start without
// any variable. No backup holds the salt, and none can be made up for a chain that exists.
func (c *conversion) keepSalt(salt Secret) error {
	if !c.development {
		return nil
	}
	c.progress.say("old tokens stay valid under the old AUTH_JWT_SECRET, which coffer dev kept in %s: copy that file to %s", secretFile(tokenKeyFile), c.dir.file(secretsDir))
	if salt == "" {
		c.progress.say("the node starts only with the salt of its chain: set VEILNETX_SALT, or copy %s of the old directory to %s", secretFile(saltFile), c.dir.file(secretsDir))
		return nil
	}
	return c.dir.keepSecrets(joinSecrets{Salt: string(salt)})
}

// orDiscard is a file as a writer, or one that takes everything for nil.
func orDiscard(file *os.File) io.Writer {
	if file == nil {
		return io.Discard
	}
	return file
}
