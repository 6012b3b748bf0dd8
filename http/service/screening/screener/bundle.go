package screener

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/service/screening/list"
	"coffer/store"
)

// chunkBytes keeps an entry of the log small, so that payments are applied between two.
const chunkBytes = 256 << 10

// pack makes the bundle of a version: a ZIP of its files, in their order.
func pack(files []list.File) ([]byte, error) {
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for _, f := range files {
		w, err := archive.Create(f.Name)
		if err == nil {
			_, err = w.Write(f.Content)
		}
		if err != nil {
			return nil, fmt.Errorf("pack %s: %w", f.Name, err)
		}
	}
	err := archive.Close()
	return packed.Bytes(), err
}

func unpack(packed []byte) (files []list.File, err error) {
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		return nil, err
	}
	for _, f := range archive.File {
		in, err := f.Open()
		if err != nil {
			return nil, err
		}
		content := make([]byte, min(f.UncompressedSize64, list.MaxBytes))
		if _, err := io.ReadFull(in, content); err != nil {
			return nil, err
		}
		files = append(files, list.File{Name: f.Name, Content: content})
	}
	return files, nil
}

// placeOf binds an encrypted chunk to its bundle and its number.
func placeOf(hash string, number uint64) []byte {
	return strconv.AppendUint([]byte("screening "+hash+" "), number, 10)
}

// Bundle returns the files of a version as one ZIP.
func (s *Screener) Bundle(ctx context.Context, version *screening.Version) ([]byte, error) {
	packed, isKept, err := s.Kept(ctx, version.Bundle)
	if err == nil && !isKept {
		err = errors.New("a part of its stored files is missing: import them again")
	}
	if err != nil {
		return nil, fmt.Errorf("version %d of the list %s: %w", version.Number, version.List, err)
	}
	return packed, nil
}

// Keep stores bytes in the state, encrypted, so that every node can read them. Unless a version of a list takes them, they may
// be removed after nine days. So it also serves for a bank's file that waits for a second person.
func Keep(ctx context.Context, p fsm.Proposer, keys *personal.Keys, by fsm.Origin, packed []byte) (b screening.Bundle, err error) {
	key, err := keys.Of(ctx, "")
	if err != nil {
		return b, err
	}
	sum := sha256.Sum256(packed)
	b.Hash = hex.EncodeToString(sum[:])
	for plain := range slices.Chunk(packed, chunkBytes) {
		chunk := screening.Chunk{Hash: b.Hash, Number: b.Chunks, Sealed: key.SealBytes(plain, placeOf(b.Hash, b.Chunks))}
		if _, err := submitStep(ctx, p, by, screening.AddChunk, chunk); err != nil {
			return b, err
		}
		b.Chunks++
	}
	return b, nil
}

// Kept returns what Keep has stored, and whether a view has all of it.
func Kept(v *store.View, keys *personal.Keys, b screening.Bundle) (packed []byte, isKept bool, err error) {
	key, err := keys.Find(v, "")
	if err != nil {
		return nil, false, err
	}
	for number := range b.Chunks {
		sealed := screening.ChunkOf(v, b.Hash, number)
		if len(sealed) == 0 {
			return nil, false, nil
		}
		packed, err = key.OpenBytes(packed, sealed, placeOf(b.Hash, number))
		if err != nil {
			return nil, false, err
		}
	}
	return packed, true, nil
}

// Kept reads a bundle from this node's own state.
func (s *Screener) Kept(ctx context.Context, b screening.Bundle) (packed []byte, isKept bool, err error) {
	err = s.Reader.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
		packed, isKept, err = Kept(v, s.Personal, b)
		return err
	})
	return packed, isKept, err
}

// stored reads a version from the state. It is the one whose hash the chain has, or an error.
func (s *Screener) stored(ctx context.Context, version *screening.Version) (*list.List, error) {
	packed, err := s.Bundle(ctx, version)
	if err != nil {
		return nil, err
	}
	var l *list.List
	files, err := unpack(packed)
	if err == nil {
		l, err = list.ReadStored(files)
	}
	if err != nil {
		return nil, fmt.Errorf("version %d of the list %s: %w", version.Number, version.List, err)
	}
	if l.SHA256() != version.SHA256 {
		return nil, fmt.Errorf("the stored files of version %d of the list %s differ from those that were imported: import the list again", version.Number, version.List)
	}
	return l, nil
}
