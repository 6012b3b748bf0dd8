package pgp

import (
	"bufio"
	"bytes"
	"cmp"
	"io"

	"github.com/ProtonMail/go-crypto/openpgp/armor"
	"github.com/ProtonMail/go-crypto/openpgp/clearsign"
	openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"
)

const (
	// MaxClearSignedBytes limits the only form of a file that is held in memory.
	MaxClearSignedBytes = 32 << 20

	maxArmorBytes = 16 << 10 // of the headers of a message, and of the signatures below a clear text
)

var errTrailing = &Refusal{"the file does not end with its OpenPGP message, but has other data after it: ask the bank to send it again"}

// readArmored relies on the library to use the given buffer, and to read no further than the line that ends the data.
func (o *opening) readArmored(in *bufio.Reader) (*openpgp.MessageDetails, error) {
	limit := o.in.limit
	o.in.limit = maxArmorBytes
	block, err := armor.Decode(in)
	o.in.limit = limit
	if err != nil || block.Type != openpgp.MessageType {
		return nil, errDamaged
	}
	message, err := o.readPackets(block.Body)
	if err != nil {
		return nil, err
	}
	rest, _ := in.Peek(headBytes)
	if len(rest) == headBytes {
		return nil, errTrailing
	}
	return message, checkRest(bytes.TrimPrefix(withoutPadding(rest), []byte("-----END PGP MESSAGE-----")))
}

func (o *opening) readClearSigned(in *bufio.Reader) (*openpgp.MessageDetails, error) {
	o.in.limit = min(o.in.limit, MaxClearSignedBytes)
	text, err := io.ReadAll(in)
	if err != nil {
		return nil, err
	}
	_, signature, _ := bytes.Cut(text, []byte("\n"+armorStart+"SIGNATURE-----"))
	if len(signature) > maxArmorBytes {
		return nil, errDamaged
	}
	block, rest := clearsign.Decode(text)
	if block == nil {
		return nil, errDamaged
	}
	message, err := openpgp.VerifyDetachedSignatureReader(o.keys, bytes.NewReader(block.Bytes), block.ArmoredSignature.Body, o.config)
	if err != nil {
		return nil, errDamaged
	}
	_, err = o.out.Write(append(block.Plaintext, '\n')) // As gpg does, this ends the last line.
	return message, cmp.Or(err, checkRest(rest), copyBody(io.Discard, message))
}

// checkRest refuses whatever follows a message. It might be a second statement, which nobody would read.
func checkRest(rest []byte) error {
	if len(bytes.TrimSpace(rest)) > 0 {
		return errTrailing
	}
	return nil
}
