package offsite

import (
	"bytes"
	"context"
	"errors"
	"io"
	"time"

	"coffer/node/offsite/place"
	"coffer/store"
)

// Proof is the record that a base was restored and verified.
type Proof struct {
	At time.Time // zero for a base without a proof
	// NextFile is where the next proof goes on reading the archive, as a position among the files of a base.
	NextFile uint32
}

type proofHeader struct {
	Time store.Time `cbor:"1,keyasint"`
}

// proofBody is absent from the proofs of release 0.3. That release refuses a header with a new member, and reads no body.
type proofBody struct {
	NextFile uint32 `cbor:"1,keyasint"`
}

// RecordProof stores a proof, so that a new leader knows it too.
func (s *Store) RecordProof(ctx context.Context, b Base, p Proof) error {
	body := store.Encode(&proofBody{NextFile: p.NextFile})
	err := s.create(ctx, b.proofName(), &proofHeader{Time: store.TimeOf(p.At)}, bytes.NewReader(body))
	if errors.Is(err, place.ErrExists) {
		return nil
	}
	return err
}

// ProofOf returns the proof of a base. One that is missing or damaged is the zero Proof.
func (s *Store) ProofOf(ctx context.Context, b Base) (Proof, error) {
	p, err := s.readProof(ctx, b)
	if IsDamage(err) {
		return Proof{}, nil
	}
	return p, err
}

func (s *Store) readProof(ctx context.Context, b Base) (Proof, error) {
	var header proofHeader
	o, err := s.open(ctx, b.proofName(), &header)
	if err != nil {
		return Proof{}, err
	}
	defer o.Close()
	encoded, err := io.ReadAll(io.LimitReader(o, maxPlainObject))
	if err != nil {
		return Proof{}, err
	}
	var body proofBody
	_ = store.Decode(encoded, &body) // Without a body that this release knows, the archive is read from its first file.
	return Proof{At: header.Time.Std(), NextFile: body.NextFile}, nil
}

// ProvenAt returns when a base was proven, and the zero time if it was not.
func (s *Store) ProvenAt(ctx context.Context, b Base) (time.Time, error) {
	p, err := s.ProofOf(ctx, b)
	return p.At, err
}
