package secret

import (
	"crypto/rand"
	"errors"
	"fmt"
)

// sealedFor keeps what Seal has written from being taken for the wrapped key of a person.
const sealedFor = "coffer sealed for a node\n"

var errNotSealed = errors.New("none of the data keys can decrypt it")

// Seal encrypts a small secret for whoever has the data key of a fingerprint.
func (d *DataKeys) Seal(fingerprint string, plain []byte) ([]byte, error) {
	key := d.find(fingerprint)
	if key == nil {
		return nil, fmt.Errorf("COFFER_DATA_KEY lacks the data key %s", fingerprint)
	}
	nonce := make([]byte, key.NonceSize())
	_, _ = rand.Read(nonce) // It never fails.
	return key.Seal(nonce, nonce, plain, []byte(sealedFor)), nil
}

// Open reads what Seal has written under any of the keys.
func (d *DataKeys) Open(sealed []byte) ([]byte, error) {
	for _, fingerprint := range d.Fingerprints() {
		key := d.find(fingerprint)
		size := key.NonceSize()
		if len(sealed) < size {
			break
		}
		plain, err := key.Open(nil, sealed[:size], sealed[size:], []byte(sealedFor))
		if err == nil {
			return plain, nil
		}
	}
	return nil, errNotSealed
}
