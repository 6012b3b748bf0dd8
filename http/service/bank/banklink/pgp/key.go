// Package pgp signs and encrypts the files for a bank with OpenPGP, and opens those from it. It refuses
// signatures with SHA-1, keys of DSA and ElGamal, RSA below 2048 bits, and encryption without an integrity check.
package pgp

import (
	"bytes"
	"errors"
	"fmt"

	openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"
)

// MaxKeyBytes is how large a key may be.
const MaxKeyBytes = 256 << 10

// BankKey is the public key of a bank. Like an OwnKey it is for one goroutine at a time.
type BankKey struct{ entity *openpgp.Entity }

// OwnKey is the private key with which the link signs and decrypts.
type OwnKey struct{ entity *openpgp.Entity }

// ReadBankKey reads one public key, armored or binary. An expired key is read, and fails where it is used.
func ReadBankKey(data []byte) (*BankKey, error) {
	entity, err := readKey(data)
	if err != nil {
		return nil, fmt.Errorf("the bank's key %w", err)
	}
	if entity.PrivateKey != nil {
		return nil, errors.New("the bank's key is a private key: give the public key that the bank has sent")
	}
	return &BankKey{entity}, nil
}

// Fingerprint is in upper-case hexadecimal, as gpg prints it.
func (k *BankKey) Fingerprint() string { return fmt.Sprintf("%X", k.entity.PrimaryKey.Fingerprint) }

// ReadOwnKey reads one private key without a passphrase, armored or binary. No error quotes it.
func ReadOwnKey(data []byte) (*OwnKey, error) {
	entity, err := readKey(data)
	if err != nil {
		return nil, fmt.Errorf("your own OpenPGP key %w", err)
	}
	if entity.PrivateKey == nil {
		return nil, errors.New("your own OpenPGP key is a public key: export the private key with gpg --export-secret-keys")
	}
	if hasPassphrase(entity) {
		return nil, errors.New("your own OpenPGP key has a passphrase: export it without one")
	}
	return &OwnKey{entity}, nil
}

// readKey returns errors that continue a sentence about the key.
func readKey(data []byte) (*openpgp.Entity, error) {
	if len(data) > MaxKeyBytes {
		return nil, fmt.Errorf("has more than %d KiB", MaxKeyBytes>>10)
	}
	read := openpgp.ReadKeyRing
	blocks := bytes.Count(data, []byte(armorStart))
	if blocks > 0 {
		read = openpgp.ReadArmoredKeyRing
	}
	entities, err := read(bytes.NewReader(data))
	if err != nil || len(entities) == 0 {
		return nil, errors.New("is not an OpenPGP key, or is damaged: export it again")
	}
	if len(entities) > 1 || blocks > 1 {
		return nil, errors.New("must be one key, not several: export only the key that is used for bank files")
	}
	return entities[0], nil
}

func hasPassphrase(entity *openpgp.Entity) bool {
	for _, subkey := range entity.Subkeys {
		if subkey.PrivateKey != nil && subkey.PrivateKey.Encrypted {
			return true
		}
	}
	return entity.PrivateKey.Encrypted
}
