package envelope

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"

	"filippo.io/age"

	"coffer/http/api/secret"
)

// title begins every encrypted file.
const title = "age-encryption.org/"

// labelBytes is enough for the first two lines of a header with a data key.
const labelBytes = 128

var dataKeyLabel = regexp.MustCompile(`\A.*\n-> ` + dataKeyStanza + ` ([0-9a-f]{16}) `)

// ErrWrongKey is returned for a file that was encrypted for other recipients than the given secret keys.
var ErrWrongKey = errors.New("the key of --key-file does not decrypt this file: give the secret key that belongs to the file's recipient")

// MissingKeyError is returned for a file whose data key is not among the given ones.
type MissingKeyError struct {
	Needed string   // a fingerprint
	Given  []string // likewise; empty if COFFER_DATA_KEY is not set
}

func (e *MissingKeyError) Error() string {
	if len(e.Given) == 0 {
		return fmt.Sprintf("the file is encrypted under the data key with fingerprint %s, and COFFER_DATA_KEY is not set: "+
			"give --config with the file environment of the recovery folder or of a node", e.Needed)
	}
	return fmt.Sprintf("the file is encrypted under the data key with fingerprint %s, but COFFER_DATA_KEY has only %s: "+
		"add that key after a comma, or use the recovery folder of the cluster that wrote the file. On that cluster, coffer keys list shows the key's version",
		e.Needed, strings.Join(e.Given, ", "))
}

// Label is what the start of a file shows without any key.
type Label struct {
	Encrypted bool
	DataKey   string // the fingerprint; empty unless the file is encrypted under a data key
}

func peekLabel(from *bufio.Reader) (Label, error) {
	start, err := from.Peek(labelBytes)
	if err != nil && !errors.Is(err, io.EOF) {
		return Label{}, err
	}
	label := Label{Encrypted: bytes.HasPrefix(start, []byte(title))}
	match := dataKeyLabel.FindSubmatch(start)
	if label.Encrypted && match != nil {
		label.DataKey = string(match[1])
	}
	return label, nil
}

// ReadLabel returns the label of the file at a path.
func ReadLabel(path string) (Label, error) {
	file, err := os.Open(path)
	if err != nil {
		return Label{}, err
	}
	label, err := peekLabel(bufio.NewReader(file))
	return label, errors.Join(err, file.Close())
}

// Keys open files. The zero value opens only those that are not encrypted.
type Keys struct {
	Secrets []string         // of recipients, as coffer backup key writes them
	Data    *secret.DataKeys // may be nil
}

// Open returns the content of a file, whichever Seal has written it. Every byte of an encrypted file that it returns is
// authentic, but only io.EOF shows that the file is whole. A key that is lacking gives a *MissingKeyError,
// ErrEncrypted or ErrWrongKey. The label is valid after those errors too.
func (k Keys) Open(from io.Reader) (io.Reader, Label, error) {
	buffered := bufio.NewReaderSize(from, 64<<10)
	label, err := peekLabel(buffered)
	if err != nil || !label.Encrypted {
		return buffered, label, err
	}
	identities, err := k.identities()
	if err != nil {
		return nil, label, err
	}
	content, err := age.Decrypt(buffered, identities...)
	_, isForOthers := errors.AsType[*age.NoIdentityMatchError](err)
	switch {
	case err == nil:
		return damageReader{content}, label, nil
	case !isForOthers:
		return nil, label, damaged(err)
	case label.DataKey != "":
		return nil, label, &MissingKeyError{Needed: label.DataKey, Given: k.fingerprints()}
	case len(k.Secrets) == 0:
		return nil, label, ErrEncrypted
	}
	return nil, label, ErrWrongKey
}

// LacksKey reports whether an error of Open is about the keys, and so says nothing about the file.
func LacksKey(err error) bool {
	_, isMissing := errors.AsType[*MissingKeyError](err)
	return isMissing || errors.Is(err, ErrEncrypted) || errors.Is(err, ErrWrongKey) || errors.Is(err, errNoSecretKey)
}

var errNoSecretKey = errors.New("read the backup key: it is not a secret key made by coffer backup key or age-keygen")

func (k Keys) identities() ([]age.Identity, error) {
	err := CheckEncryptionAllowed()
	if err != nil {
		return nil, err
	}
	own := dataKeyIdentity{k}
	if len(k.Secrets) == 0 {
		return []age.Identity{own}, nil
	}
	parsed, err := age.ParseIdentities(strings.NewReader(strings.Join(k.Secrets, "\n")))
	if err != nil {
		return nil, errNoSecretKey // The cause may quote the key.
	}
	return append(parsed, own), nil
}

func (k Keys) fingerprints() []string {
	if k.Data == nil {
		return nil
	}
	return k.Data.Fingerprints()
}

type dataKeyIdentity struct{ keys Keys }

// Unwrap tries every given key, so that a damaged fingerprint is found as damage and does not send anybody looking for a key.
func (i dataKeyIdentity) Unwrap(stanzas []*age.Stanza) ([]byte, error) {
	if len(stanzas) != 2 || stanzas[0].Type != dataKeyStanza && stanzas[1].Type != keyStanza {
		return nil, age.ErrIncorrectIdentity
	}
	wrapped := stanzas[0]
	if len(wrapped.Args) != 2 {
		return nil, errHeader
	}
	for _, fingerprint := range i.keys.fingerprints() {
		key, err := i.keys.Data.Unwrap(fingerprint, wrapped.Args[1], wrapped.Body)
		if err == nil {
			return Key{key}.Unwrap(stanzas[1:])
		}
	}
	if i.keys.Data != nil && i.keys.Data.Has(wrapped.Args[0]) {
		return nil, errHeader
	}
	return nil, age.ErrIncorrectIdentity
}

// damageReader explains the errors of age.
type damageReader struct{ content io.Reader }

func (r damageReader) Read(to []byte) (int, error) {
	count, err := r.content.Read(to)
	if err != nil && err != io.EOF {
		err = damaged(err)
	}
	return count, err
}

func damaged(cause error) error {
	return fmt.Errorf("the encrypted file is damaged or cut off: %w", cause)
}
