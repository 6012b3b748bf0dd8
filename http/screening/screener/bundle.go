package screener

import (
	"archive/zip"
	"bytes"
	"context"
	"fmt"
	"io"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/http/screening/list"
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
func (s *Screener) Bundle(ctx context.Context, version *screening.Version) (packed []byte, err error) {
	key, err := s.Personal.Of(ctx, "")
	if err != nil {
		return nil, err
	}
	err = s.Reader.Read(ctx, fsm.Stale, func(v *store.View) error {
		for number := range version.Bundle.Chunks {
			sealed := screening.ChunkOf(v, version.Bundle.Hash, number)
			packed, err = key.OpenBytes(packed, sealed, placeOf(version.Bundle.Hash, number))
			if err != nil {
				return fmt.Errorf("version %d of the list %s: %w", version.Number, version.List, err)
			}
		}
		return nil
	})
	return packed, err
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
		return nil, fmt.Errorf("version %d of the list %s has other files than were imported", version.Number, version.List)
	}
	return l, nil
}
