package personal

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/http/api/secret"
	"coffer/store"
)

// File is a user's file in the clear. Its other members are those of file.File.
type File struct {
	Tenant  string
	Owner   store.ID
	Purpose string
	Name    string
	Media   string
	Content []byte
}

// Upload encrypts a file and takes it to the log, chunk by chunk. Aside gives the caller
// of each command. The file is swept unless a later command keeps it, see file.Keep.
func (k *Keys) Upload(aside func() fsm.Caller, p fsm.Proposer, f File) (store.ID, error) {
	key, err := k.Of(aside(), f.Owner)
	if err != nil {
		return "", err
	}
	begun, err := file.BeginUpload.Submit(aside(), p, file.Upload{
		Tenant: f.Tenant, Owner: f.Owner, Purpose: f.Purpose, Name: key.Seal(f.Name), Media: f.Media,
		Size: uint64(len(f.Content)), Digest: key.Seal(digest(f.Content)),
	})
	if err != nil {
		return "", err
	}
	chunk := file.Chunk{File: begun.ID}
	for piece := range slices.Chunk(f.Content, file.ChunkSize) {
		chunk.Sealed = key.SealBytes(piece, place(chunk.File, chunk.Number))
		if _, err := file.AddChunk.Submit(aside(), p, chunk); err != nil {
			return "", err
		}
		chunk.Number++
	}
	return begun.ID, nil
}

var errDigest = errors.New("its content does not match its checksum")

// File reads a file of a tenant. The error is file.ErrNoFile if there is none, or if its
// key is locked to this reader. Who may see it is the caller's concern.
func (r *Reader) File(tenant string, id store.ID) (File, error) {
	f, found := file.Get(r.view, tenant, id)
	keyID, _ := secret.KeyOf(f.Digest)
	key, err := r.key(keyID)
	if err != nil {
		return File{}, err
	}
	if !found || key == nil {
		return File{}, file.ErrNoFile
	}
	content := make([]byte, 0, f.Size)
	for number := range f.Chunks {
		if content, err = key.OpenBytes(content, file.Sealed(r.view, id, number), place(id, number)); err != nil {
			return File{}, fmt.Errorf("read chunk %d of file %s: %w", number, id, err)
		}
	}
	if digest(content) != r.Text(f.Digest) {
		return File{}, fmt.Errorf("read file %s: %w", id, errDigest)
	}
	return File{Tenant: f.Tenant, Owner: f.Owner, Purpose: f.Purpose, Name: r.Text(f.Name), Media: f.Media, Content: content}, nil
}

// place binds a chunk to its file and its position there.
func place(id store.ID, number uint64) []byte { return fmt.Appendf(nil, "%s %d", id, number) }

func digest(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}
