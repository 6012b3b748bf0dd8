package linktest

import (
	"crypto"
	"crypto/ed25519"
	"encoding/pem"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"
)

// NewKey makes an Ed25519 key for SSH.
func NewKey(t testing.TB) crypto.Signer {
	_, key, err := ed25519.GenerateKey(nil)
	check(t, err)
	return key
}

// PublicKey writes a key as a line of an authorized_keys file.
func PublicKey(t testing.TB, key crypto.Signer) string {
	public, err := ssh.NewPublicKey(key.Public())
	check(t, err)
	return strings.TrimSpace(string(ssh.MarshalAuthorizedKey(public)))
}

// PrivateKey writes a key as ssh-keygen does.
func PrivateKey(t testing.TB, key crypto.Signer) []byte {
	block, err := ssh.MarshalPrivateKey(key, "")
	check(t, err)
	return pem.EncodeToMemory(block)
}
