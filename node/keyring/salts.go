package keyring

import "coffer/node/keystore"

// NewestSalt is the id of the last salt that this node was given.
func (k *Keyring) NewestSalt() string {
	ids := keystore.SaltIDs(k.Salts)
	return ids[len(ids)-1]
}
