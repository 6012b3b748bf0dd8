package offsite

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"filippo.io/age"

	"coffer/node/envelope"
	"coffer/node/offsite/place"
	"coffer/store"
)

// maxHeader is the most bytes of a header. That of a base lists the files of the archive.
const maxHeader = 16 << 20

var errAltered = errors.New("the object was changed, cut short, or stored under another name")

// keyOf returns the key of one object, which therefore opens only under this name.
func (s *Store) keyOf(name string) (envelope.Key, error) {
	if s.key == nil {
		return envelope.Key{}, s.Damaged(firstKeyName, place.ErrMissing)
	}
	key, err := s.key.For(name)
	return envelope.Key{Secret: key}, err
}

// create stores a header and a body, which may be nil. It fails as Create of the place does, and the object may exist after an error.
func (s *Store) create(ctx context.Context, name string, header any, body io.Reader) error {
	key, err := s.keyOf(name)
	if err != nil {
		return err
	}
	encoded := store.Encode(header)
	var content io.Reader = bytes.NewReader(append(binary.BigEndian.AppendUint32(nil, uint32(len(encoded))), encoded...))
	if body != nil {
		content = io.MultiReader(content, body)
	}
	sealed, err := age.EncryptReader(content, key)
	if err != nil {
		return fmt.Errorf("encrypt %s: %w", name, err)
	}
	err = s.checkMounted(ctx)
	if err != nil {
		return err
	}
	err = s.Place.Create(ctx, name, sealed)
	if err != nil {
		return err
	}
	return s.checkMounted(ctx) // A disk that has gone since the first look does not have the object.
}

// Object is the body of an open object. Every byte that it returns is authentic, but only io.EOF shows
// that the object is whole. Its errors are a DamagedError, or those of the place.
type Object struct {
	store  *Store
	name   string
	source *source
	plain  io.Reader
	err    error
}

// source remembers a failure of the place, which the decryption would report as damage.
type source struct {
	io.ReadCloser
	failure error
}

func (s *source) Read(to []byte) (int, error) {
	count, err := s.ReadCloser.Read(to)
	if err != nil && err != io.EOF {
		s.failure = err
	}
	return count, err
}

// open reads the header of an object. A missing one gives a DamagedError that wraps place.ErrMissing.
func (s *Store) open(ctx context.Context, name string, header any) (*Object, error) {
	file, err := s.Place.Open(ctx, name)
	if errors.Is(err, place.ErrMissing) {
		return nil, s.missing(ctx, name)
	}
	if errors.Is(err, place.ErrDenied) { // The cause may lie in this one object.
		return nil, fmt.Errorf("read %s: %w", s.Path(name), err)
	}
	if errors.Is(err, place.ErrHidden) {
		return nil, s.Damaged(name, err)
	}
	if err != nil {
		return nil, err
	}
	o := &Object{store: s, name: name, source: &source{ReadCloser: file}}
	err = o.begin(header)
	if err != nil {
		o.Close()
		return nil, err
	}
	return o, nil
}

func (s *Store) missing(ctx context.Context, name string) error {
	err := s.checkMounted(ctx)
	if err != nil {
		return err
	}
	return s.Damaged(name, place.ErrMissing)
}

func (o *Object) begin(header any) error {
	key, err := o.store.keyOf(o.name)
	if err != nil {
		return err
	}
	o.plain, err = age.Decrypt(o.source, key)
	if err != nil {
		return o.fail()
	}
	var length uint32
	err = binary.Read(o.plain, binary.BigEndian, &length)
	if err != nil || length > maxHeader {
		return o.fail()
	}
	encoded := make([]byte, length)
	_, err = io.ReadFull(o.plain, encoded)
	if err != nil {
		return o.fail()
	}
	return o.decode(encoded, header)
}

// decode reads authentic bytes. What it does not understand, a newer release has written.
func (o *Object) decode(encoded []byte, value any) error {
	err := store.Decode(encoded, value)
	if err != nil {
		return refused(err, "%s can be read only by a newer release of Coffer: %v", o.store.Path(o.name), err)
	}
	return nil
}

func (o *Object) fail() error {
	switch failure := o.source.failure; {
	case failure == nil:
		o.err = o.store.Damaged(o.name, errAltered)
	case errors.Is(failure, place.ErrMissing): // It was deleted while its download was interrupted.
		o.err = o.store.Damaged(o.name, failure)
	default:
		o.err = failure
	}
	return o.err
}

// Read reads the body.
func (o *Object) Read(to []byte) (int, error) {
	count, err := o.plain.Read(to)
	if err != nil && err != io.EOF {
		return count, o.fail()
	}
	return count, err
}

// Err returns the error that reading has met, for a caller whose decoder reports it in its own words.
func (o *Object) Err() error { return o.err }

// Close ends the reading, which cannot fail.
func (o *Object) Close() { _ = o.source.Close() }

// readHeader reads no more of an object than its first 64 KiB.
func (s *Store) readHeader(ctx context.Context, name string, header any) error {
	o, err := s.open(ctx, name, header)
	if err != nil {
		return err
	}
	o.Close()
	return nil
}
