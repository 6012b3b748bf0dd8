package keystore

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/audit/seal"
	"coffer/ledgerchain"
	"coffer/node/exit"
	"coffer/store"
)

// nextSalt begins each later salt in COFFER_HMAC_KEY. A mere comma or line break may be part of a salt.
const nextSalt = "\nnext: "

// ParseSalts reads a key ring. Its first salt founded the ledger and goes on to key what
// must outlast a rotation, such as the hashes of API keys.
func ParseSalts(text Secret) (first *ledgerchain.Salt, ring *ledgerchain.KeyRing, err error) {
	var salts []*ledgerchain.Salt
	for part := range strings.SplitSeq(string(text), nextSalt) {
		salt, err := ledgerchain.NewSalt([]byte(part))
		if err != nil {
			return nil, nil, err
		}
		salts = append(salts, salt)
	}
	ring, err = ledgerchain.NewKeyRing(salts...)
	return salts[0], ring, err
}

// KeyRing is nil without any salt.
func KeyRing(text Secret) (*ledgerchain.KeyRing, error) {
	if text == "" {
		return nil, nil
	}
	_, ring, err := ParseSalts(text)
	return ring, err
}

// SaltIDs lists the ids of the salts in a ring.
func SaltIDs(ring *ledgerchain.KeyRing) (ids []string) {
	for _, id := range ring.IDs() {
		ids = append(ids, id.String())
	}
	return ids
}

// UsedSalts lists the ids of the salts that the chain has used.
func UsedSalts(db *store.DB) []ledgerchain.SaltID {
	v := db.Latest()
	defer v.Close()
	return seal.Salts(v)
}

// CheckSalts refuses a state that was written under another salt, and names both: it
// must not look like a broken chain.
func CheckSalts(db *store.DB, ring *ledgerchain.KeyRing) error {
	v := db.Latest()
	defer v.Close()
	switch used, first := seal.Salts(v), ring.IDs()[0]; {
	case len(used) == 0 || used[0] == first:
		return holdsSalts(ring, used)
	case len(used) == 1 && ledgerchain.Size(v) > 0:
		return exit.Refused("the hash chain was written with the HMAC key %s, but COFFER_HMAC_KEY has the fingerprint %s; "+
			"set COFFER_HMAC_KEY to the key that this installation has been using", used[0], first)
	default:
		return exit.Refused("this installation was initialized with the HMAC key %s, but the first key in COFFER_HMAC_KEY has the fingerprint %s; "+
			"COFFER_HMAC_KEY must begin with the original key", used[0], first)
	}
}

func holdsSalts(ring *ledgerchain.KeyRing, used []ledgerchain.SaltID) error {
	if missing := missingSalt(SaltIDs(ring), used); missing != "" {
		return exit.Refused("%s", missing)
	}
	return nil
}

func missingSalt(held []string, used []ledgerchain.SaltID) string {
	for _, id := range used {
		if !slices.Contains(held, id.String()) {
			return fmt.Sprintf("the hash chain was rotated to the HMAC key with fingerprint %s, but COFFER_HMAC_KEY holds only %s; add the missing key to COFFER_HMAC_KEY", id, strings.Join(held, ", "))
		}
	}
	return ""
}
