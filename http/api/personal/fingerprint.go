package personal

import (
	"context"
	"crypto/sha256"
)

// Fingerprint is the hash of a request's body as the log keeps it. An auditor has the salt
// but no data key, and so cannot test guesses at addresses or memos.
func (k *Keys) Fingerprint(ctx context.Context, salted [32]byte) ([32]byte, error) {
	key := k.bodies.Load()
	if key == nil {
		hashes, err := k.Hashes(ctx)
		if err != nil {
			return [32]byte{}, err
		}
		key = new(hashes.Name("key of fingerprints"))
		k.bodies.Store(key)
	}
	var block [len(key) + len(salted)]byte // of fixed length, so a key ahead does for an HMAC
	copy(block[copy(block[:], key[:]):], salted[:])
	return sha256.Sum256(block[:]), nil
}
