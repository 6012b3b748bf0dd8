// Package session is the cryptography of one call to VaultsPay (contract, section 2.2):
// a key that is wrapped with RSA-OAEP, and bodies under it in AES-256-GCM.
package session

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/fips140"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json/v2"
	"errors"
	"fmt"
)

// Key is K, which a client draws.
type Key [32]byte

// Nonce is the IV of one body.
type Nonce [12]byte

// NewNonce draws one.
func NewNonce() (n Nonce) {
	_, _ = rand.Read(n[:]) // never fails
	return n
}

// ParseNonce reads x-session-nonce.
func ParseNonce(header string) (n Nonce, ok bool) {
	raw, err := base64.StdEncoding.DecodeString(header)
	copy(n[:], raw)
	return n, err == nil && len(raw) == len(n)
}

// String is the nonce as its header has it.
func (n Nonce) String() string { return base64.StdEncoding.EncodeToString(n[:]) }

// Wrap makes x-auth-signature, as clients do.
func (k *Key) Wrap(public *rsa.PublicKey) (string, error) {
	wrapped, err := rsa.EncryptOAEP(sha256.New(), rand.Reader, public, k[:], nil)
	return base64.StdEncoding.EncodeToString(wrapped), err
}

// Unwrap reads x-auth-signature. It takes one private operation, whatever is wrong.
func Unwrap(private *rsa.PrivateKey, header string) (k Key, ok bool) {
	wrapped, err := base64.StdEncoding.DecodeString(header)
	if err != nil || len(wrapped) != private.Size() || string(wrapped) >= string(private.N.Bytes()) {
		wrapped = make([]byte, private.Size()) // fails as slowly as any other
	}
	raw, err := rsa.DecryptOAEP(sha256.New(), nil, private, wrapped, nil)
	copy(k[:], raw)
	return k, err == nil && len(raw) == len(k)
}

// CheckAllowed returns an error if Go refuses the cipher of these calls, so that Seal and Open cannot be used.
func CheckAllowed() error {
	if fips140.Enforced() {
		return errors.New("encrypted calls to VaultsPay need AES-GCM with a given nonce, which GODEBUG=fips140=only forbids: use fips140=on")
	}
	return nil
}

// Seal makes an encrypted body.
func (k *Key) Seal(n Nonce, plain []byte) []byte {
	return append(base64.StdEncoding.AppendEncode([]byte(`{"encryptedData":"`), k.gcm().Seal(nil, n[:], plain, nil)), `"}`...)
}

// Open reads an encrypted body.
func (k *Key) Open(n Nonce, body []byte) ([]byte, error) {
	var sealed struct {
		Data []byte `json:"encryptedData"`
	}
	if err := json.Unmarshal(body, &sealed); err != nil {
		return nil, fmt.Errorf("read an encrypted body: %w", err)
	}
	return k.gcm().Open(sealed.Data[:0], n[:], sealed.Data, nil)
}

func (k *Key) gcm() cipher.AEAD {
	block, _ := aes.NewCipher(k[:]) // the sizes are fixed
	gcm, _ := cipher.NewGCM(block)
	return gcm
}
