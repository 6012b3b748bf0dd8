package linktest

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
)

// GPG is gpg with a home directory of its own. Its keys are named by mail addresses.
type GPG struct {
	t    testing.TB
	path string
	home string
}

// NewGPG has no keys yet. Its agent ends with the test.
func NewGPG(t testing.TB) *GPG {
	t.Helper()
	g := &GPG{t: t, path: program(t, "gpg")}
	program(t, "gpg-agent")
	home, err := os.MkdirTemp("", "gpg") // It is short, because it holds Unix sockets.
	check(t, err)
	g.home = home
	t.Cleanup(func() {
		_ = exec.Command("gpgconf", "--homedir", home, "--kill", "gpg-agent").Run() // It also ends when its home is gone.
		_ = os.RemoveAll(home)
	})
	// With a count, the agent does not spend seconds on measuring how hard to hash a passphrase.
	check(t, os.WriteFile(filepath.Join(home, "gpg-agent.conf"), []byte("s2k-count 65536\ndisable-scdaemon\n"), 0o600))
	return g
}

// These are the kinds of key for Generate. Each has a subkey for encryption.
const (
	Ed25519 = "Key-Type: eddsa\nKey-Curve: ed25519\nSubkey-Type: ecdh\nSubkey-Curve: cv25519\n"
	RSA     = "Key-Type: rsa\nKey-Length: 2048\nSubkey-Type: rsa\nSubkey-Length: 2048\n"
)

// Generate makes a key without a passphrase. More of gpg's parameters may follow the kind, one on a line.
func (g *GPG) Generate(name, kind string, arguments ...string) {
	g.t.Helper()
	parameters := kind + "Key-Usage: sign\nSubkey-Usage: encrypt\nName-Email: " + name + "\n%no-protection\n%transient-key\n"
	g.Must([]byte(parameters), append(arguments, "--generate-key")...)
}

// Public exports an armored public key.
func (g *GPG) Public(name string) []byte { return g.Must(nil, "--armor", "--export", name) }

// Private exports an armored private key.
func (g *GPG) Private(name string) []byte {
	return g.Must(nil, "--armor", "--export-secret-keys", name)
}

// Must returns the output of a call that has to succeed.
func (g *GPG) Must(input []byte, arguments ...string) []byte {
	g.t.Helper()
	output, _, err := g.run(input, arguments...)
	check(g.t, err)
	return output
}

// Seal signs and encrypts.
func (g *GPG) Seal(content []byte, signer, recipient string) ([]byte, error) {
	sealed, _, err := g.run(content, "--local-user", signer, "--recipient", recipient, "--sign", "--encrypt")
	return sealed, err
}

// Open fails unless the message is encrypted, and has a good signature of the signer.
func (g *GPG) Open(message []byte, signer string) ([]byte, error) {
	content, status, err := g.run(message, "--decrypt")
	if err != nil {
		return nil, err
	}
	isSigned := regexp.MustCompile(`GOODSIG \w+ ` + regexp.QuoteMeta(signer)).Match(status)
	if !isSigned || !bytes.Contains(status, []byte("DECRYPTION_OKAY")) {
		return nil, fmt.Errorf("the message is not encrypted, or not signed by %s:\n%s", signer, status)
	}
	return content, nil
}

// run never lets gpg look for a key on the network.
func (g *GPG) run(input []byte, arguments ...string) (output, status []byte, err error) {
	always := []string{"--homedir", g.home, "--batch", "--disable-dirmngr", "--no-auto-key-locate", "--trust-model", "always", "--pinentry-mode", "loopback", "--status-fd", "2"}
	var messages bytes.Buffer
	command := exec.Command(g.path, slices.Concat(always, arguments)...)
	command.Stdin = bytes.NewReader(input)
	command.Stderr = &messages
	output, err = command.Output()
	if err != nil {
		return nil, nil, fmt.Errorf("gpg %v: %w\n%s", arguments, err, &messages)
	}
	return output, messages.Bytes(), nil
}
