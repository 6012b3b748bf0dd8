package address

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	bitcoin "github.com/btcsuite/btcd/address/v2"
	"github.com/btcsuite/btcd/address/v2/base58"
	"github.com/btcsuite/btcd/btcec/v2"
	"github.com/btcsuite/btcd/btcutil/v2/hdkeychain"
	"github.com/btcsuite/btcd/chaincfg/v2"
)

// Why an account key is refused. None repeats the key: it may be a private one.
var (
	ErrKeyInvalid = errors.New("not an extended public key of this network (xpub; for bitcoin also zpub)")
	ErrKeyPrivate = errors.New("a private key belongs to the signer alone: give the extended public key")
	ErrKeyDepth   = errors.New("not the key of an account, such as m/84'/0'/0', which has depth 3 and is hardened")
)

// externalChain is the branch of an account whose addresses are given out (BIP-44).
const externalChain = 0

// accountDepth is the depth of m/purpose'/coin'/account'.
const accountDepth = 3

var networks = []string{Bitcoin, Ethereum, Tron}

// Derive returns the address at <accountKey>/0/index (BIP-32). The index lies below 2^31.
func Derive(network, accountKey string, index uint32) (string, error) {
	return DeriveOn(network, accountKey, externalChain, index)
}

// DeriveOn returns the address at <accountKey>/branch/index. Both numbers lie below 2^31.
func DeriveOn(network, accountKey string, branch, index uint32) (string, error) {
	key, err := parseKey(network, accountKey)
	if err != nil {
		return "", err
	}
	for _, child := range []uint32{branch, index} {
		if key, err = key.Derive(child); err != nil {
			return "", fmt.Errorf("derive address %d: %w", index, err)
		}
	}
	public, err := key.ECPubKey()
	if err != nil {
		return "", fmt.Errorf("derive address %d: %w", index, err)
	}
	return encode(network, public)
}

// CheckKey tells why no addresses of the network come from accountKey, or nil.
func CheckKey(network, accountKey string) error {
	_, err := Derive(network, accountKey, 0)
	return err
}

// CheckDepth returns ErrKeyDepth for a valid key from another level than that of accounts.
// Wallets do not look for coins at the addresses of such a key.
func CheckDepth(accountKey string) error {
	key, err := parseKey(Bitcoin, accountKey)
	if err == nil && (key.Depth() != accountDepth || key.ChildIndex() < hdkeychain.HardenedKeyStart) {
		return ErrKeyDepth
	}
	return nil
}

// TestKey returns the network's account key from the test seed of BIP-84. The seed is
// public: anybody can spend what is sent to its addresses.
func TestKey(network string) string {
	switch network {
	case Bitcoin:
		return "zpub6rFR7y4Q2AijBEqTUquhVz398htDFrtymD9xYYfG1m4wAcvPhXNfE3EfH1r1ADqtfSdVCToUG868RvUUkgDKf31mGDtKsAYz2oz2AGutZYs"
	case Ethereum:
		return "xpub6DCoCpSuQZB2jawqnGMEPS63ePKWkwWPH4TU45Q7LPXWuNd8TMtVxRrgjtEshuqpK3mdhaWHPFsBngh5GFZaM6si3yZdUsT8ddYM3PwnATt"
	case Tron:
		return "xpub6D1AabNHCupeiLM65ZR9UStMhJ1vCpyV4XbZdyhMZBiJXALQtmn9p42VTQckoHVn8WNqS7dqnJokZHAHcHGoaQgmv8D45oNUKx6DZMNZBCd"
	}
	return ""
}

// IsTestKey recognises the TestKey of any network, written as xpub or as zpub.
func IsTestKey(accountKey string) bool {
	key, err := parseKey(Bitcoin, accountKey)
	return err == nil && slices.ContainsFunc(networks, func(network string) bool {
		known, err := parseKey(network, TestKey(network))
		return err == nil && bytes.Equal(known.ChainCode(), key.ChainCode())
	})
}

func parseKey(network, text string) (*hdkeychain.ExtendedKey, error) {
	if len(text) > maxLength || !slices.Contains(networks, network) {
		return nil, ErrKeyInvalid
	}
	key, err := hdkeychain.NewKeyFromString(text)
	switch {
	case err != nil:
		return nil, ErrKeyInvalid
	case key.IsPrivate():
		return nil, ErrKeyPrivate
	case strings.HasPrefix(text, "xpub"), network == Bitcoin && strings.HasPrefix(text, "zpub"):
		return key, nil
	}
	return nil, ErrKeyInvalid
}

func encode(network string, key *btcec.PublicKey) (string, error) {
	if network == Bitcoin {
		witness, err := bitcoin.NewAddressWitnessPubKeyHash(bitcoin.Hash160(key.SerializeCompressed()), &chaincfg.MainNetParams)
		if err != nil {
			return "", fmt.Errorf("encode address: %w", err)
		}
		return witness.EncodeAddress(), nil
	}
	hash := keccak(key.SerializeUncompressed()[1:])
	account := hash[len(hash)-accountBytes:]
	if network == Tron {
		return base58.CheckEncode(account, tronVersion), nil
	}
	return eip55(account), nil
}
