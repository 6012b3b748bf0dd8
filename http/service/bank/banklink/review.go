package banklink

import (
	"errors"
	"fmt"
	"net/url"
	"path/filepath"

	"golang.org/x/crypto/ssh"

	"coffer/fsm/payment/link"
)

// CheckSecrets says what is wrong with the keys that are set. It writes nothing and calls no bank.
func (m Machine) CheckSecrets() error {
	_, pgpErr := m.ownKey()
	if errors.Is(pgpErr, errNotSet) {
		pgpErr = nil
	}
	key, err := m.required(SSHKeyVariable)
	if errors.Is(err, errNotSet) {
		return pgpErr
	}
	if err != nil {
		return errors.Join(pgpErr, err)
	}
	if _, err := ssh.ParsePrivateKey(key); err != nil {
		return errors.Join(pgpErr, fmt.Errorf("%s must be a private SSH key without a passphrase", SSHKeyVariable))
	}
	return pgpErr
}

// CheckApart refuses a folder of the bank among the link's own copies, which a fetch would remove.
// It also refuses the data directory itself, whose files are no bank's.
func (m Machine) CheckApart(c *link.Config) error {
	for _, address := range []string{c.Send, c.Fetch} {
		u, err := url.Parse(address)
		if err == nil && u.Scheme == "file" && Within(u.Path, m.copiesOf(c.Tenant).path("", "")) {
			return link.Invalid("the bank's folders must be outside this ledger's directory in %s, where Coffer keeps its own copies: change --send or --fetch", DirVariable)
		}
		isDataDir := err == nil && u.Scheme == "file" && Within(u.Path, m.DataDir) && Within(m.DataDir, u.Path)
		if isDataDir {
			return link.Invalid("a folder of the bank cannot be the data directory: change --send or --fetch")
		}
	}
	return nil
}

// Within reports whether a path is a directory or lies below it, also by way of symbolic links. Neither has to exist.
func Within(path, dir string) bool {
	relative, err := filepath.Rel(resolve(dir), resolve(path))
	return err == nil && filepath.IsLocal(relative)
}

// resolve follows the links in that part of a path which exists.
func resolve(path string) string {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return path
	}
	resolved, err := filepath.EvalSymlinks(absolute)
	switch {
	case err == nil:
		return resolved
	case filepath.Dir(absolute) == absolute:
		return absolute
	}
	return filepath.Join(resolve(filepath.Dir(absolute)), filepath.Base(absolute))
}
