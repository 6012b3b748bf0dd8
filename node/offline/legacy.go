package offline

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"coffer/http/api/secret"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/pki"
	"coffer/node/upgrade"
	"coffer/snapshot"
	"coffer/store"
)

// conversion is what the upgrade of a directory and that of a backup have in common.
type conversion struct {
	dir      *datadir.DataDir            // that gets the state; nil for a trial
	lookup   func(string) (string, bool) // the environment; nil for none
	progress *display.ProgressLines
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
	fieldKey, err := keystore.ReadSecret(c.lookup, "QPAYNET_ENCRYPTION_KEY")
	if err != nil {
		return exit.Usage{Err: err}
	}
	err = upgrade.Convert(ctx, old, to, applied, upgrade.Options{
		DataKeys: c.dataKeys, FieldKey: string(fieldKey), Trial: c.dir == nil, Free: c.free,
		Progress: c.progress.Show,
		Warn:     func(text string) { c.progress.Say("warning: %s", text) },
	})
	if errors.Is(err, upgrade.ErrFieldKey) {
		return exit.Usage{Err: err}
	}
	return err
}

// dataKeys finds the data keys where a start will look for them. For development it makes
// the one that is missing.
func (c *conversion) dataKeys(production bool) (*secret.DataKeys, error) {
	c.development = !production
	if c.dir == nil {
		return secret.NewDataKeys(datadir.RandomHex(keystore.ShortestSecret))
	}
	given, err := keystore.ReadSecret(c.lookup, "COFFER_DATA_KEY")
	if err != nil {
		return nil, exit.Usage{Err: err}
	}
	if given != "" {
		keys, err := secret.NewDataKeys(string(given))
		if err != nil {
			return nil, exit.Usage{Err: fmt.Errorf("COFFER_DATA_KEY: %w", err)}
		}
		return keys, nil
	}
	if given, _ = keystore.ReadSecret(c.lookup, "QPAYNET_ENCRYPTION_KEY"); given != "" { // convert has read it without an error
		keys, err := secret.NewDataKeys(string(given))
		if err == nil {
			c.progress.Say("COFFER_DATA_KEY is not set, so QPAYNET_ENCRYPTION_KEY is the data key from now on")
			return keys, nil
		}
		if !production { // a start would take it before the file
			c.progress.Say("QPAYNET_ENCRYPTION_KEY is too weak to be the data key (%v): unset the variable before you start the node", err)
		}
	}
	if production {
		return nil, exit.Usage{Err: fmt.Errorf("COFFER_DATA_KEY is not set: this is production data of release %s, whose personal data is now encrypted under that key. "+
			"Generate a key, for example with openssl rand -hex 32, and keep it: coffer serve needs the same key", snapshot.LegacyRelease)}
	}
	return c.developmentKey()
}

// developmentKey reads or makes secrets/data.key. It is durable before anything is encrypted.
func (c *conversion) developmentKey() (*secret.DataKeys, error) {
	path := c.dir.File(pki.SecretFile(keystore.DataKeyFile))
	text, err := keystore.StoredSecret(path)
	if err == nil && text == "" {
		if err = datadir.MakeDir(filepath.Dir(path)); err == nil {
			text, err = keystore.MakeSecret(path)
		}
		c.progress.Say("the data key for development is in %s", path)
	}
	if err != nil {
		return nil, err
	}
	return secret.NewDataKeys(string(text))
}

// keepSalt lets a directory that was restored from a backup of development start without
// any variable. No backup holds the salt, and none can be made up for a chain that exists.
func (c *conversion) keepSalt(salt keystore.Secret) error {
	if !c.development {
		return nil
	}
	c.progress.Say("existing login tokens stay valid only with the old AUTH_JWT_SECRET, which coffer dev kept in %s: copy that file to %s", pki.SecretFile(keystore.TokenKeyFile), c.dir.File(datadir.SecretsDir))
	if salt == "" {
		c.progress.Say("the node needs the HMAC key of its hash chain to start: set COFFER_HMAC_KEY, or copy %s of the old directory to %s", pki.SecretFile(keystore.SaltFile), c.dir.File(datadir.SecretsDir))
		return nil
	}
	return keystore.KeepSecrets(c.dir, keystore.JoinSecrets{Salt: string(keystore.AsGiven(salt))})
}

// orDiscard is a file as a writer, or one that takes everything for nil.
func orDiscard(file *os.File) io.Writer {
	if file == nil {
		return io.Discard
	}
	return file
}
