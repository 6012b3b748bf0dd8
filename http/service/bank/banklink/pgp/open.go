package pgp

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"time"

	pgperrors "github.com/ProtonMail/go-crypto/openpgp/errors"
	"github.com/ProtonMail/go-crypto/openpgp/packet"
	openpgp "github.com/ProtonMail/go-crypto/openpgp/v2"
)

const (
	envelopeBytes = 1 << 20         // of session keys, signatures and headers
	clockLead     = 5 * time.Minute // by which the bank's clock may be ahead
)

// Refusal says what is wrong with a file. Its cause quotes nothing of the file.
type Refusal struct{ Cause string }

func (r *Refusal) Error() string { return r.Cause }

var errDamaged = &Refusal{"the OpenPGP message is damaged, incomplete or of an unsupported kind: ask the bank to send the file again"}

// Open copies the content of a file to w, at most limit bytes. A file that is no OpenPGP passes as it is.
// Either key may be nil, and without the bank's key no signature is checked.
//
// A damaged, undecryptable, oversized or wrongly signed file is a *Refusal. Any other error is that of file or w.
// After an error, what was written must be thrown away.
func Open(w io.Writer, file io.Reader, own *OwnKey, bank *BankKey, limit int64) (signedByBank bool, err error) {
	withEnvelope := limit + limit/2 + envelopeBytes // Armor adds more than a third.
	o := &opening{
		in:     source{file, meter{limit: withEnvelope}},
		out:    sink{w, meter{limit: limit}},
		bank:   bank,
		keys:   newKeyRing(own, bank),
		config: newConfig(),
	}
	o.config.MaxDecompressedMessageSize = &withEnvelope
	o.config.Time = func() time.Time { return time.Now().Add(clockLead) }
	message, err := o.read()
	err = cmp.Or(o.in.err, o.out.err, err)
	if err != nil || message == nil || !message.IsSigned || bank == nil {
		return false, err
	}
	err = o.checkSignature(message)
	return err == nil, err
}

// opening is one call of Open.
type opening struct {
	in     source
	out    sink
	bank   *BankKey
	keys   *keyRing
	config *packet.Config
}

// read copies the content. It returns no message for a file that is no OpenPGP.
// A panic of the key ring or of the library is a refusal: the file stays, and would stop each leader in turn.
func (o *opening) read() (message *openpgp.MessageDetails, err error) {
	defer func() {
		if recover() != nil {
			err = errDamaged
		}
	}()
	in := bufio.NewReaderSize(&o.in, headBytes)
	head, _ := in.Peek(headBytes) // The source remembers an error.
	if isBinary(head) {
		return o.readPackets(in)
	}
	text := withoutPadding(head)
	if !bytes.HasPrefix(text, []byte(armorStart)) {
		_, err := io.Copy(&o.out, in)
		return nil, err
	}
	read := o.readArmored
	if bytes.HasPrefix(text, []byte(clearSignedStart)) {
		read = o.readClearSigned
	}
	_, _ = in.Discard(len(head) - len(text))
	return read(in)
}

// readPackets refuses a second message, unless the first is compressed, not encrypted and states no length.
// Such a message reaches to the end of the file by definition, and the library skips the rest.
func (o *opening) readPackets(in io.Reader) (*openpgp.MessageDetails, error) {
	limit := o.in.limit
	o.in.limit = envelopeBytes // The library keeps all that comes before the content in memory.
	message, err := openpgp.ReadMessage(in, o.keys, nil, o.config)
	o.in.limit = limit
	if errors.Is(err, pgperrors.ErrKeyIncorrect) {
		return nil, &Refusal{"the file cannot be decrypted: it is not encrypted for your own OpenPGP key (COFFER_LINK_PGP_KEY). Give the bank your current public key"}
	}
	if err != nil {
		return nil, errDamaged
	}
	return message, copyBody(&o.out, message)
}

// copyBody reads a message to its end, where the library checks its integrity and its signatures.
func copyBody(w io.Writer, message *openpgp.MessageDetails) error {
	_, err := io.Copy(w, message.UnverifiedBody)
	if err != nil {
		return errDamaged
	}
	return nil
}

// checkSignature wants one good signature of the bank. The library's verdict is not enough: it would take
// the link's own key too, and an expired key whose signature claims an earlier time.
func (o *opening) checkSignature(message *openpgp.MessageDetails) error {
	cause := "the signature is not by the bank's key: ask the bank whether it has changed its key"
	for _, signature := range message.SignatureCandidates {
		if signature.SignedByEntity != o.bank.entity {
			continue
		}
		_, isValidKey := o.bank.entity.SigningKeyById(o.config.Now(), signature.IssuerKeyId, o.config)
		switch {
		case !isValidKey:
			cause = "the signature is by a key of the bank that has expired, is revoked or is too weak: ask the bank for its current key"
		case o.config.RejectMessageHashAlgorithm(signature.HashAlgorithm):
			cause = "the signature uses the weak hash " + signature.HashAlgorithm.String()
		case errors.Is(signature.SignatureError, pgperrors.ErrSignatureExpired):
			cause = "the signature has expired, or is dated in the future: check this node's clock, or ask the bank to sign the file again"
		case signature.SignatureError != nil || signature.SignedBy == nil:
			cause = "the signature does not match the content, so the file may have been changed after signing: ask the bank to send it again"
		default:
			return nil
		}
	}
	return &Refusal{cause}
}
