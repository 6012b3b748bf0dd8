package file

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// What one owner may have uploaded that nobody keeps yet, and for how long.
const (
	MaxUploads     = 24
	MaxUploadBytes = 4 * MaxSize
	UploadLifetime = 15 * store.Minute
)

// Rejections of uploads.
var (
	ErrNoFile     = fsm.Reject(fsm.NotFound, "file_not_found")
	ErrSize       = fsm.Reject(fsm.Invalid, "file_size_invalid")
	ErrWrongChunk = fsm.Reject(fsm.Invalid, "file_chunk_invalid")
	ErrTooMany    = fsm.Reject(fsm.Limited, "too_many_uploads")
)

// Upload is the input of BeginUpload. Its members are those of File.
type Upload struct {
	Tenant  string   `cbor:"1,keyasint"`
	Owner   store.ID `cbor:"2,keyasint"`
	Purpose string   `cbor:"3,keyasint"`
	Name    string   `cbor:"4,keyasint,omitempty"`
	Media   string   `cbor:"5,keyasint"`
	Size    uint64   `cbor:"6,keyasint"`
	Digest  string   `cbor:"7,keyasint"`
}

// BeginUpload announces a file of a user with a data key. Its chunks follow.
var BeginUpload = fsm.Command[Upload, File]{
	Name: "file.begin_upload/1", Rejects: fsm.Rejections{identity.ErrNoUser, ErrSize, ErrTooMany},
}

func beginUpload(ctx *fsm.Context, c Upload) (File, error) {
	_, active := identity.Active(ctx, c.Tenant, c.Owner)
	if _, keyed := identity.DataKeyOf(ctx, c.Owner); !active || !keyed || !actsFor(ctx, c.Tenant, c.Owner) {
		return File{}, identity.ErrNoUser
	}
	if c.Size == 0 || c.Size > MaxSize {
		return File{}, ErrSize.With(fsm.Number("maxBytes", MaxSize))
	}
	count, size := 1, c.Size
	for _, f := range uploads.Scan(ctx, c.Owner, nil) {
		if count, size = count+1, size+f.Size; count > MaxUploads || size > MaxUploadBytes {
			return File{}, ErrTooMany
		}
	}
	f := File{
		ID: ctx.NewID(prefixOf(c.Tenant)), Tenant: c.Tenant, Owner: c.Owner, Purpose: c.Purpose, Name: c.Name, Media: c.Media,
		Size: c.Size, Digest: c.Digest, CreatedAt: ctx.Now, SweepAt: ctx.Now.Add(UploadLifetime),
	}
	files.Put(ctx, f)
	return f, nil
}

// prefixOf is how the ids of a tenant's files begin: one contract has its own form.
func prefixOf(tenant string) string {
	if tenant == identity.VirtuOZ {
		return "file"
	}
	return "fil"
}

// actsFor tells whether the actor may upload for an owner. Of a visitor the door has
// checked a link. Operators may not: their record keeps every input for ever.
func actsFor(ctx *fsm.Context, tenant string, owner store.ID) bool {
	switch who := ctx.Actor; who.Kind {
	case fsm.User:
		return who.ID == string(owner)
	case fsm.Anonymous, fsm.Key:
		return identity.Within(ctx, tenant, who.Tenant)
	}
	return false
}

// AddChunk adds the next chunk to an upload.
var AddChunk = fsm.Command[Chunk, fsm.Nothing]{Name: "file.add_chunk/1", Rejects: fsm.Rejections{ErrNoFile, ErrWrongChunk}}

func addChunk(ctx *fsm.Context, c Chunk) (fsm.Nothing, error) {
	f, ok := upload(ctx, c.File)
	if !ok || !actsFor(ctx, f.Tenant, f.Owner) {
		return fsm.Nothing{}, ErrNoFile
	}
	if c.Number != f.Chunks || !f.fits(c.Number, c.Sealed) {
		return fsm.Nothing{}, ErrWrongChunk
	}
	f.Chunks++
	chunks.Put(ctx, c)
	files.Put(ctx, f)
	return fsm.Nothing{}, nil
}

// upload returns a file that is neither kept nor due to be swept.
func upload(ctx *fsm.Context, id store.ID) (File, bool) {
	f, ok := files.Get(ctx, id)
	return f, ok && f.SweepAt > ctx.Now
}

// Keep makes a whole upload last until Discard. It answers ErrNoFile for one of another
// owner or purpose, and for one that is kept already.
func Keep(ctx *fsm.Context, owner store.ID, purpose string, id store.ID) error {
	f, ok := upload(ctx, id)
	if _, keyed := identity.DataKeyOf(ctx, owner); !ok || !keyed || !f.whole() || f.Owner != owner || f.Purpose != purpose {
		return ErrNoFile
	}
	f.SweepAt = 0
	files.Put(ctx, f)
	return nil
}
