package pgp

import (
	"bytes"
	"errors"
	"fmt"
	"time"

	"github.com/ProtonMail/go-crypto/openpgp/packet"
	openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"
)

// Seal signs content and encrypts it for the bank, as a binary message. The bytes differ each time.
func Seal(content []byte, own *OwnKey, bank *BankKey) ([]byte, error) {
	if own == nil || bank == nil {
		return nil, errors.New("OpenPGP needs the bank's key and the link's own key (COFFER_LINK_PGP_KEY)")
	}
	// The older programs of banks know neither of the two additions to a signature.
	config := &packet.Config{
		DefaultCipher:                         packet.CipherAES256,
		CheckIntendedRecipients:               new(false),
		NonDeterministicSignaturesViaNotation: new(false),
	}
	_, canEncrypt := bank.entity.EncryptionKey(time.Now(), config)
	if !canEncrypt {
		return nil, errors.New("the bank's key has expired, is revoked, is too weak or is not for encryption")
	}
	_, canSign := own.entity.SigningKey(time.Now(), config)
	if !canSign {
		return nil, errors.New("the link's own key has expired, is revoked, is too weak or is not for signing")
	}
	var sealed bytes.Buffer
	w, err := openpgp.Encrypt(&sealed, []*openpgp.Entity{bank.entity}, nil, []*openpgp.Entity{own.entity}, nil, config)
	if err != nil {
		return nil, fmt.Errorf("encrypt: %w", err)
	}
	_, err = w.Write(content)
	err = errors.Join(err, w.Close())
	if err != nil {
		return nil, fmt.Errorf("encrypt: %w", err)
	}
	return sealed.Bytes(), nil
}
