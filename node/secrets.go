package node

import (
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"coffer/node/datadir"
)

// deriveSecret makes up a secret for development, the same on all nodes and at each start.
func (n *Node) deriveSecret(name string) string {
	text := derivedSecret(n, name)
	n.showSecret(name, text)
	return text
}

// derivedSecret returns the value of deriveSecret without writing a file.
func derivedSecret(n *Node, name string) string {
	sum := n.salt.BodyHash([]byte(name + "\n" + string(n.config.Secrets.JWT)))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

// showSecret writes a secret to a file for the developer; no node reads it. A file that holds
// another text stays, because that may be the only copy of a real secret.
func (n *Node) showSecret(name, text string) {
	path := n.dir.File(filepath.Join(datadir.SecretsDir, strings.ToLower(name)))
	if n.config.Terminal == nil {
		return
	}
	if held, _ := os.ReadFile(path); len(held) > 0 && string(held) != text+"\n" {
		fmt.Fprintf(n.config.Terminal, "# %s was generated for development, but is not saved, because %s holds another secret: move that file away and start again\n", name, path)
		return
	}
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text+"\n"), 0o600)); err != nil {
		n.logger.Warn("a secret for development cannot be written", "name", name, "err", err)
		return
	}
	fmt.Fprintf(n.config.Terminal, "# %s is saved in %s\n", name, path)
}
