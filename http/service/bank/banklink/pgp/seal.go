package pgp

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"

	"github.com/ProtonMail/go-crypto/openpgp/packet"
	openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"
)

// Seal signs content and encrypts it for the bank, as a binary message. The bytes differ each time.
func Seal(content []byte, own *OwnKey, bank *BankKey) ([]byte, error) {
	if own == nil || bank == nil {
		return nil, errors.New("OpenPGP needs the bank's key (--pgp) and your own OpenPGP key (COFFER_LINK_PGP_KEY)")
	}
	if err := cmp.Or(bank.Check(), own.check()); err != nil {
		return nil, err
	}
	config := newConfig()
	config.DefaultCipher = packet.CipherAES256
	// The older programs of banks know neither of these two additions to a signature.
	config.CheckIntendedRecipients = new(false)
	config.NonDeterministicSignaturesViaNotation = new(false)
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
