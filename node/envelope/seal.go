package envelope

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"io"
	"slices"
	"strings"

	"filippo.io/age"

	"coffer/http/api/secret"
)

// Unencrypted is the Name of the zero Seal.
const Unencrypted = "unencrypted"

// Seal says who can open a file. It has recipients or a data key, but never both. The zero value encrypts nothing.
type Seal struct {
	Recipients []string // public keys, as coffer backup key prints them
	DataKey    string   // the fingerprint of one of Given
	Given      *secret.DataKeys
}

// Name tells seals apart. It is no secret, and is fit for the name of a folder.
func (s Seal) Name() string {
	if len(s.Recipients) == 0 {
		return cmp.Or(s.DataKey, Unencrypted)
	}
	sum := sha256.Sum256([]byte(strings.Join(slices.Sorted(slices.Values(s.Recipients)), "\n")))
	return fmt.Sprintf("recipient-%x", sum[:8])
}

// Write gives fill a writer that encrypts. Nothing reaches to before fill writes, so a refusal of fill leaves it untouched.
func (s Seal) Write(to io.Writer, fill func(io.Writer) error) error {
	recipients, err := s.recipients()
	if err != nil {
		return err
	}
	if len(recipients) == 0 {
		return fill(to)
	}
	w := &lazyWriter{to: to, recipients: recipients}
	err = fill(w)
	if err == nil {
		err = w.begin()
	}
	if err != nil {
		return err
	}
	return w.sealed.Close()
}

func (s Seal) recipients() ([]age.Recipient, error) {
	if s.Name() == Unencrypted {
		return nil, nil
	}
	err := CheckEncryptionAllowed()
	if err != nil {
		return nil, err
	}
	if len(s.Recipients) == 0 {
		return []age.Recipient{dataKeyRecipient{s.Given, s.DataKey}}, nil
	}
	parsed, err := age.ParseRecipients(strings.NewReader(strings.Join(s.Recipients, "\n"))) //nolint:staticcheck // The classic keys of age stay valid as recipients.
	if err != nil {
		return nil, ErrRecipient // The cause may quote a secret key that was given by mistake.
	}
	return parsed, nil
}

// lazyWriter writes the header of age together with the first content.
type lazyWriter struct {
	to         io.Writer
	recipients []age.Recipient
	sealed     io.WriteCloser
}

func (w *lazyWriter) begin() (err error) {
	if w.sealed == nil {
		w.sealed, err = age.Encrypt(w.to, w.recipients...)
	}
	return err
}

func (w *lazyWriter) Write(content []byte) (int, error) {
	err := w.begin()
	if err != nil {
		return 0, fmt.Errorf("encrypt the file: %w", err)
	}
	return w.sealed.Write(content)
}

// dataKeyStanza holds the Key of a file, wrapped under a data key.
const dataKeyStanza = "coffer-data-key"

type dataKeyRecipient struct {
	given       *secret.DataKeys
	fingerprint string
}

func (r dataKeyRecipient) Wrap(fileKey []byte) ([]*age.Stanza, error) {
	key, err := secret.NewKey()
	if err != nil {
		return nil, err
	}
	wrapped, err := r.given.Wrap(r.fingerprint, key)
	if err != nil {
		return nil, err
	}
	sealed, err := Key{key}.Wrap(fileKey)
	return append([]*age.Stanza{{Type: dataKeyStanza, Args: []string{r.fingerprint, key.ID()}, Body: wrapped}}, sealed...), err
}
