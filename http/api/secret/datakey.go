package secret

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
)

// DataKeys are the data keys that a node was given. They encrypt nothing but the
// keys of people, so that a new one is a matter of minutes.
type DataKeys struct{ keys []dataKey }

type dataKey struct {
	fingerprint string
	aead        cipher.AEAD
}

// ErrDataKey means that a key of a person is wrapped by a data key that this node
// was not given.
var ErrDataKey = errors.New("COFFER_DATA_KEY has no key with this fingerprint")

// NewDataKeys reads one data key, or several separated by commas: the newest first,
// then those that may still be in use.
func NewDataKeys(text string) (*DataKeys, error) {
	d := &DataKeys{}
	for key := range strings.SplitSeq(text, ",") {
		key = strings.TrimSpace(key)
		if err := strong(key); err != nil {
			return nil, err
		}
		bits, err := derive([]byte(key), "coffer data key", 32)
		if err != nil {
			return nil, err
		}
		name, err := derive([]byte(key), "coffer data key fingerprint", 8)
		if err != nil {
			return nil, err
		}
		aead, err := newAEAD(bits)
		if err != nil {
			return nil, err
		}
		d.keys = append(d.keys, dataKey{hex.EncodeToString(name), aead})
	}
	return d, nil
}

// fewLetters is less than any key has that was drawn at random.
const fewLetters = 8

// strong refuses what nobody has drawn at random.
func strong(key string) error {
	if len(key) < minKey {
		return fmt.Errorf("a data key has %d bytes, at least %d are needed", len(key), minKey)
	}
	letters := map[rune]bool{}
	for _, letter := range key {
		letters[letter] = true
	}
	if len(letters) < fewLetters {
		return fmt.Errorf("a data key has only %d different characters: generate a random key", len(letters))
	}
	return nil
}

func derive(key []byte, purpose string, length int) ([]byte, error) {
	bits, err := hkdf.Key(sha256.New, key, nil, purpose, length)
	if err != nil {
		return nil, fmt.Errorf("derive the %s: %w", purpose, err)
	}
	return bits, nil
}

func newAEAD(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// Newest is the fingerprint of the first key, by which state knows it.
func (d *DataKeys) Newest() string { return d.keys[0].fingerprint }

// Fingerprints are those of all keys, the newest first.
func (d *DataKeys) Fingerprints() []string {
	all := make([]string, len(d.keys))
	for i, key := range d.keys {
		all[i] = key.fingerprint
	}
	return all
}

// Has tells whether the key of a fingerprint was given.
func (d *DataKeys) Has(fingerprint string) bool { return d.find(fingerprint) != nil }

func (d *DataKeys) find(fingerprint string) cipher.AEAD {
	for _, key := range d.keys {
		if key.fingerprint == fingerprint {
			return key.aead
		}
	}
	return nil
}

// Wrap encrypts the key of a person under the data key of a fingerprint.
func (d *DataKeys) Wrap(fingerprint string, key *Key) ([]byte, error) {
	aead := d.find(fingerprint)
	if aead == nil {
		return nil, fmt.Errorf("%w: %s", ErrDataKey, fingerprint)
	}
	return aead.Seal(nil, nil, key.bits, []byte(key.id)), nil
}

// Unwrap reads what Wrap wrote for the key of an id.
func (d *DataKeys) Unwrap(fingerprint, id string, wrapped []byte) (*Key, error) {
	aead := d.find(fingerprint)
	if aead == nil {
		return nil, fmt.Errorf("%w: %s", ErrDataKey, fingerprint)
	}
	bits, err := aead.Open(nil, nil, wrapped, []byte(id))
	if err != nil {
		return nil, fmt.Errorf("key %s: %w", id, errSealed)
	}
	return newKey(id, bits)
}
