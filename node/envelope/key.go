// Package envelope encrypts the files that leave a node under the node's own keys, in the format of age-encryption.org.
// The objects of an offsite store use a Key directly. A backup file, or the copy of an archive file, has a Key of its own,
// which its header holds wrapped under a data key:
//
//	-> coffer-data-key FINGERPRINT KEY-ID    the file's Key, wrapped under the data key with that fingerprint
//	-> coffer-store                          age's file key, sealed with that Key
package envelope

import (
	"errors"

	"filippo.io/age"

	"coffer/http/api/secret"
)

// keyStanza names our way of wrapping the file key in the header of age.
const keyStanza = "coffer-store"

var errHeader = errors.New("the header of the encrypted file is damaged")

// Key is both the recipient and the identity of one file. Nobody without it can wrap a file
// key, so a file that opens was written by a holder of this key.
type Key struct{ Secret *secret.Key }

// Wrap implements age.Recipient.
func (k Key) Wrap(fileKey []byte) ([]*age.Stanza, error) {
	return []*age.Stanza{{Type: keyStanza, Body: k.Secret.SealBytes(fileKey, nil)}}, nil
}

// Unwrap implements age.Identity.
func (k Key) Unwrap(stanzas []*age.Stanza) ([]byte, error) {
	if len(stanzas) != 1 || stanzas[0].Type != keyStanza {
		return nil, errHeader
	}
	return k.Secret.OpenBytes(nil, stanzas[0].Body, nil)
}
