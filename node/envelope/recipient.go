package envelope

import (
	"crypto/fips140"
	"errors"
	"fmt"

	"filippo.io/age"
)

// ErrEncrypted is returned for a file that is encrypted for recipients, and comes without a secret key.
var ErrEncrypted = errors.New("the backup is encrypted: a key is needed")

// ErrRecipient is returned for a recipient that is none.
var ErrRecipient = errors.New("a backup recipient is not a valid public key, such as coffer backup key prints")

// ErrFIPSOnly is returned by CheckEncryptionAllowed. It says nothing about a backup or a key.
var ErrFIPSOnly = errors.New("encrypted backups need X25519 and ChaCha20-Poly1305, which GODEBUG=fips140=only forbids: use fips140=on")

// CheckEncryptionAllowed returns an error if Go refuses the cryptography of encrypted backups. Call it before any use of a key:
// the library would call a good public key malformed, and would try for ever to derive a secret one.
func CheckEncryptionAllowed() error {
	if fips140.Enforced() {
		return ErrFIPSOnly
	}
	return nil
}

// GenerateKey makes a key for backups. The recipient encrypts and is no secret;
// the secret decrypts and must be kept away from the nodes. It also holds
// against quantum computers.
func GenerateKey() (secret, recipient string, err error) {
	if err := CheckEncryptionAllowed(); err != nil {
		return "", "", err
	}
	key, err := age.GenerateHybridIdentity()
	if err != nil {
		return "", "", fmt.Errorf("generate a backup key: %w", err)
	}
	return key.String(), key.Recipient().String(), nil
}
