package evm

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/btcsuite/btcd/btcec/v2"
	"golang.org/x/crypto/sha3"
)

// KeyVariable holds the master keys, the newest first.
const KeyVariable = "COFFER_CHAIN_KEY"

const keyBytes = 32

// Keys are the master keys of a node. Every private key is derived from one of them, so they
// recover all money without the state.
type Keys struct{ ring []masterKey }

type masterKey []byte

// NewKeys reads keys of 64 hex digits, separated by commas. Its error repeats none of them.
func NewKeys(text string) (*Keys, error) {
	k := &Keys{}
	for digits := range strings.SplitSeq(text, ",") {
		key, err := hex.DecodeString(strings.TrimSpace(digits))
		if err != nil || len(key) != keyBytes {
			return nil, fmt.Errorf("key %d is not 64 hex digits: make one with openssl rand -hex 32", len(k.ring)+1)
		}
		k.ring = append(k.ring, key)
	}
	return k, nil
}

// Address derives the address of a name from the newest key, and gives that key's fingerprint.
func (k *Keys) Address(customer, name string) (address, fingerprint string) {
	return addressOf(k.ring[0].derive(customer, name)), k.Newest()
}

// Newest is the fingerprint of the key from which new addresses come.
func (k *Keys) Newest() string { return k.ring[0].fingerprint() }

// Has tells whether the key of a fingerprint was given.
func (k *Keys) Has(fingerprint string) bool {
	return slices.ContainsFunc(k.ring, func(m masterKey) bool { return m.fingerprint() == fingerprint })
}

// AddressOf returns the address of a private key of 64 hex digits, in lower case.
func AddressOf(private string) (string, error) {
	key, err := parsePrivate(private)
	if err != nil {
		return "", err
	}
	return addressOf(key), nil
}

// find returns the private key of an address, or nil if no key of the ring leads to it.
func (k *Keys) find(customer, name, address string) *btcec.PrivateKey {
	for _, master := range k.ring {
		if key := master.derive(customer, name); addressOf(key) == address {
			return key
		}
	}
	return nil
}

func (m masterKey) derive(customer, name string) *btcec.PrivateKey {
	key, _ := btcec.PrivKeyFromBytes(m.sum("coffer/custody/1\n" + customer + "\n" + name))
	return key
}

func (m masterKey) fingerprint() string {
	return hex.EncodeToString(m.sum("coffer/custody/fingerprint")[:8])
}

func (m masterKey) sum(message string) []byte {
	mac := hmac.New(sha256.New, m)
	mac.Write([]byte(message))
	return mac.Sum(nil)
}

func parsePrivate(text string) (*btcec.PrivateKey, error) {
	var number btcec.ModNScalar
	bits, err := hex.DecodeString(strings.TrimPrefix(text, "0x"))
	if err != nil || len(bits) != keyBytes || number.SetByteSlice(bits) || number.IsZero() {
		return nil, errors.New("not a private key of 64 hex digits")
	}
	return btcec.PrivKeyFromScalar(&number), nil
}

func addressOf(key *btcec.PrivateKey) string {
	return "0x" + hex.EncodeToString(keccak(key.PubKey().SerializeUncompressed()[1:])[12:])
}

func keccak(message []byte) []byte {
	hash := sha3.NewLegacyKeccak256()
	hash.Write(message)
	return hash.Sum(nil)
}
