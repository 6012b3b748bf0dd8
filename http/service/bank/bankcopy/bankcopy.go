// Package bankcopy encrypts and opens the copies that a bank connection keeps of its files. A copy is in the format of
// age-encryption.org, and its header names the data key that opens it. Any other file is read as it is.
package bankcopy

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"regexp"

	"filippo.io/age"

	"coffer/http/api/secret"
)

// stanzaType names our way of wrapping the file key in the header of age.
const stanzaType = "coffer-bank-copy"

// HeadBytes is how much of a file KeyOf needs.
const HeadBytes = 64

var head = regexp.MustCompile(`\Aage-encryption\.org/v1\n-> ` + stanzaType + ` ([0-9a-f]{16})\n`)

// ErrDamaged is returned for an encrypted copy that is not as it was written.
var ErrDamaged = errors.New("the encrypted copy was changed or cut short: take it from another node or a backup, or ask the bank for the file")

// ErrKeyMissing is wrapped by the error about a copy whose data key was not given.
var ErrKeyMissing = errors.New("COFFER_DATA_KEY lacks that key: append it from the recovery folder, after a comma, and restart the node")

// KeyOf returns the fingerprint of the data key that the start of a file names. It is empty unless the file is an encrypted copy.
func KeyOf(start []byte) string {
	found := head.FindSubmatch(start)
	if found == nil {
		return ""
	}
	return string(found[1])
}

// dataKey is both the recipient and the identity of a copy.
type dataKey struct {
	keys        *secret.DataKeys
	fingerprint string
}

func (k dataKey) Wrap(fileKey []byte) ([]*age.Stanza, error) {
	sealed, err := k.keys.Seal(k.fingerprint, fileKey)
	return []*age.Stanza{{Type: stanzaType, Args: []string{k.fingerprint}, Body: sealed}}, err
}

func (k dataKey) Unwrap(stanzas []*age.Stanza) ([]byte, error) {
	if len(stanzas) != 1 {
		return nil, ErrDamaged
	}
	return k.keys.Open(stanzas[0].Body)
}

// Write encrypts what a function writes, under the data key of a fingerprint. After an error, the output must be thrown away.
func Write(to io.Writer, keys *secret.DataKeys, fingerprint string, write func(io.Writer) error) error {
	sealed, err := age.Encrypt(to, dataKey{keys, fingerprint})
	if err != nil {
		return fmt.Errorf("encrypt the copy of a bank file: %w", err)
	}
	if err := write(sealed); err != nil {
		return err
	}
	return sealed.Close()
}

// Open returns the content of a file, which is the file itself unless that is an encrypted copy. Only io.EOF shows that a copy is
// whole. The errors of Open and of the reader are ErrDamaged, ErrKeyMissing, or those of the file.
func Open(file io.Reader, keys *secret.DataKeys) (io.Reader, error) {
	from := &source{Reader: file}
	buffered := bufio.NewReader(from)
	start, _ := buffered.Peek(HeadBytes) // The source remembers an error.
	fingerprint := KeyOf(start)
	switch {
	case from.failure != nil:
		return nil, from.failure
	case fingerprint == "":
		return buffered, nil
	case !keys.Has(fingerprint):
		return nil, fmt.Errorf("the copy is encrypted under the data key %s, and %w", fingerprint, ErrKeyMissing)
	}
	plain, err := age.Decrypt(buffered, dataKey{keys, fingerprint})
	if err != nil {
		return nil, from.blame()
	}
	return content{plain, from}, nil
}

// IsUnreadable reports whether an error is the fault of a copy or its key, and not of the disk or connection that it came from.
func IsUnreadable(err error) bool { return errors.Is(err, ErrDamaged) || errors.Is(err, ErrKeyMissing) }

// source remembers a failure of the file, which the decryption would report as damage.
type source struct {
	io.Reader
	failure error
}

func (s *source) Read(to []byte) (int, error) {
	count, err := s.Reader.Read(to)
	if err != nil && err != io.EOF {
		s.failure = err
	}
	return count, err
}

func (s *source) blame() error {
	if s.failure != nil {
		return s.failure
	}
	return ErrDamaged
}

// content is the decrypted stream of a copy.
type content struct {
	plain io.Reader
	from  *source
}

func (c content) Read(to []byte) (int, error) {
	count, err := c.plain.Read(to)
	if err != nil && err != io.EOF {
		return count, c.from.blame()
	}
	return count, err
}
