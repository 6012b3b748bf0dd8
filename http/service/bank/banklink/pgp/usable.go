package pgp

import (
	"errors"
	"time"

	"github.com/ProtonMail/go-crypto/openpgp/packet"
	openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"
)

// newConfig takes two habits of the programs of banks, as gpg does. A key without usage flags serves for
// all that its algorithm can do, and a file may be encrypted for the primary key in place of the subkey.
func newConfig() *packet.Config {
	return &packet.Config{InsecureAllowAllKeyFlagsWhenMissing: true, InsecureAllowDecryptionWithSigningKeys: true}
}

// Check returns the one cause for which no file can be encrypted for the bank now, or nil.
func (k *BankKey) Check() error {
	now := time.Now()
	if k.encryptsAt(now) {
		return nil
	}
	return errors.New("the bank's key " + whyUnusable(k.entity, now, k.encryptsAt, "encryption"))
}

func (k *BankKey) encryptsAt(at time.Time) bool {
	_, found := k.entity.EncryptionKey(at, newConfig())
	return found
}

func (k *OwnKey) check() error {
	now := time.Now()
	if k.signsAt(now) {
		return nil
	}
	return errors.New("your own OpenPGP key " + whyUnusable(k.entity, now, k.signsAt, "signing"))
}

func (k *OwnKey) signsAt(at time.Time) bool {
	_, found := k.entity.SigningKey(at, newConfig())
	return found
}

// whyUnusable continues a sentence about a key that does not serve now.
func whyUnusable(entity *openpgp.Entity, now time.Time, servesAt func(time.Time) bool, purpose string) string {
	isRevoked := entity.Revoked(now)
	isWeakKey := isWeak(entity.PrimaryKey)
	_, hasServed := lastUsable(entity, servesAt)
	_, err := entity.PrimarySelfSignature(time.Time{}, newConfig())
	for _, subkey := range entity.Subkeys {
		isWeakKey = isWeakKey || isWeak(subkey.PublicKey)
	}
	switch {
	case isRevoked:
		return "is revoked: replace it with a current key"
	case entity.PrimaryKey.CreationTime.After(now):
		return "is dated in the future: check this node's clock"
	case hasServed:
		return "has expired: replace it with a current key"
	case isWeakKey:
		return "is too weak: Coffer takes no DSA, no ElGamal, and no RSA below 2048 bits"
	case err != nil:
		return "has no self-signature that Coffer accepts"
	}
	return "has no valid key or subkey whose usage flags allow " + purpose
}

func isWeak(key *packet.PublicKey) bool {
	config := newConfig()
	bits, _ := key.BitLength() // An unknown length counts as too short.
	isShortRSA := key.PubKeyAlgo == packet.PubKeyAlgoRSA && bits < config.MinimumRSABits()
	return isShortRSA || config.RejectPublicKeyAlgorithm(key.PubKeyAlgo)
}
