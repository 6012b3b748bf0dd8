package secret

import (
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
)

// Key encrypts the personal data of one person with AES-256-GCM. It is safe for
// concurrent use.
type Key struct {
	id   string
	bits []byte
	aead cipher.AEAD
}

// sealedPrefix marks an encrypted text and its format. The id of its key follows,
// then nonce, ciphertext and tag in base64url.
const sealedPrefix = "enc1:"

// keyLength is how long the id of a key is: 96 random bits in base64url.
const keyLength = 16

var errSealed = errors.New("cannot be decrypted")

// NewKey draws a key.
func NewKey() (*Key, error) {
	random := make([]byte, 12+32)
	// crypto/rand never fails: the runtime stops the program instead.
	_, _ = rand.Read(random)
	return newKey(base64.RawURLEncoding.EncodeToString(random[:12]), random[12:])
}

func newKey(id string, bits []byte) (*Key, error) {
	aead, err := newAEAD(bits)
	if err != nil {
		return nil, fmt.Errorf("key %s: %w", id, err)
	}
	return &Key{id, bits, aead}, nil
}

// ID names the key in every text that it encrypts.
func (k *Key) ID() string { return k.id }

// Hashes returns keyed hashes that are this key's alone.
func (k *Key) Hashes() (*Tokens, error) {
	bits, err := derive(k.bits, "coffer hashes", minKey)
	if err != nil {
		return nil, err
	}
	return NewTokens(bits, nil)
}

// For derives a key for one purpose, such as the name of a file. No two purposes share a key, so the
// limit on the messages of one key is never near.
func (k *Key) For(purpose string) (*Key, error) {
	bits, err := derive(k.bits, "coffer key for "+purpose, 32)
	if err != nil {
		return nil, err
	}
	return newKey(k.id, bits)
}

// String hides the key.
func (k *Key) String() string { return "[key " + k.id + "]" }

// GoString hides the key.
func (k *Key) GoString() string { return k.String() }

// Seal encrypts a text for log and state. An empty one stays empty.
func (k *Key) Seal(text string) string {
	if text == "" {
		return ""
	}
	room := sealRooms.Get().(*[]byte)
	defer sealRooms.Put(room)
	plain := append(slices.Grow((*room)[:0], sealRoomFor(text)), text...)
	*room = plain
	sealed := k.aead.Seal(plain[len(plain):], nil, plain, nil)
	clear(plain)
	out := append(append(sealed[len(sealed):], sealedPrefix...), k.id...)
	return string(base64.RawURLEncoding.AppendEncode(out, sealed))
}

// sealRooms has the memory in which Seal puts a text, its ciphertext and the result one behind the other.
var sealRooms = sync.Pool{New: func() any { return new([]byte) }}

func sealRoomFor(text string) int {
	const overhead = 12 + 16
	sealed := len(text) + overhead
	return len(text) + sealed + len(sealedPrefix) + keyLength + base64.RawURLEncoding.EncodedLen(sealed)
}

// Open reads what Seal of this key wrote.
func (k *Key) Open(sealed string) (string, error) {
	id, ok := KeyOf(sealed)
	if !ok || id != k.id {
		return "", fmt.Errorf("a text of key %q: %w by key %s", id, errSealed, k.id)
	}
	packed, err := base64.RawURLEncoding.Strict().DecodeString(sealed[len(sealedPrefix)+keyLength:])
	if err != nil {
		return "", fmt.Errorf("a text of key %s: %w", k.id, errSealed)
	}
	text, err := k.aead.Open(packed[:0], nil, packed, nil)
	if err != nil {
		return "", fmt.Errorf("a text of key %s: %w", k.id, errSealed)
	}
	return string(text), nil
}

// SealBytes encrypts a piece of a file. It opens only at the same place.
func (k *Key) SealBytes(plain, place []byte) []byte { return k.aead.Seal(nil, nil, plain, place) }

// OpenBytes appends what SealBytes of this key has encrypted.
func (k *Key) OpenBytes(dst, sealed, place []byte) ([]byte, error) {
	dst, err := k.aead.Open(dst, nil, sealed, place)
	if err != nil {
		return nil, fmt.Errorf("bytes of key %s: %w", k.id, errSealed)
	}
	return dst, nil
}

// Text is Open for what belongs to the key's owner: a text that was never encrypted
// is as it is, and one of another key is empty.
func (k *Key) Text(stored string) string {
	if _, sealed := KeyOf(stored); !sealed {
		return stored
	}
	text, err := k.Open(stored)
	if err != nil {
		return ""
	}
	return text
}

// KeyOf is the id of the key that has encrypted a text; false for a text that is
// not encrypted.
func KeyOf(text string) (id string, sealed bool) {
	rest, sealed := strings.CutPrefix(text, sealedPrefix)
	if !sealed || len(rest) < keyLength {
		return "", false
	}
	return rest[:keyLength], true
}
