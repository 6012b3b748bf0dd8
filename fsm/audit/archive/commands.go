package archive

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// permit says how far operators have agreed to archive.
type permit struct {
	Entries uint64     `cbor:"1,keyasint"`
	Before  store.Time `cbor:"2,keyasint"` // of the first entry that it does not cover
}

const permitKey store.ID = "permit"

var permits = store.NewTable("archive.permit", func(*permit) store.ID { return permitKey }).Since(2)

// Rejections of the archive's commands.
var (
	ErrOpen    = fsm.Reject(fsm.Conflict, "period_open")     // its detail "reason" is that of Border
	ErrChanged = fsm.Reject(fsm.Conflict, "archive_changed") // what was read is not the state any more
)

// Permission is the input of Permit.
type Permission struct {
	Entries uint64 `cbor:"1,keyasint,omitempty"`
}

// Permit lets the chain's first entries, and the rows of other journals that are as old, move to
// the archive. Under dual control it takes a second operator, unless an earlier permit covers them.
var Permit = fsm.Command[Permission, fsm.Nothing]{
	Name: "archive.permit/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrOpen},
	Words: fsm.Words{RequestTitle: "Permission to archive history", Act: "permit the archiving of closed periods", Group: "books"},
}

func permitArchiving(ctx *fsm.Context, c Permission) (fsm.Nothing, error) {
	if !byOperator(ctx) {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if p, _ := permits.Get(ctx, permitKey); c.Entries <= p.Entries {
		return fsm.Nothing{}, nil
	}
	if entries, why := Border(ctx); c.Entries > entries {
		return fsm.Nothing{}, ErrOpen.With(fsm.Text("reason", why))
	}
	if err := Permit.Agreed(ctx, c); err != nil {
		return fsm.Nothing{}, err
	}
	next, _ := ledgerchain.EntryAt(ctx, c.Entries) // The seal's own entry comes later than all that it covers.
	permits.Put(ctx, permit{c.Entries, store.Time(next.Time)})
	return fsm.Nothing{}, nil
}

func byOperator(ctx *fsm.Context) bool {
	return ctx.Actor.Kind == fsm.Operator && ctx.Actor.Tenant == ""
}

// Addition is the input of AddFile.
type Addition struct {
	File     store.ArchiveFile `cbor:"1,keyasint" json:"-"`
	Replaces store.ArchiveFile `cbor:"2,keyasint" json:"-"` // as it was on record before File was written; zero for none
}

// AddFile records the next file of a journal, or one that takes the place of a file with the same rows.
var AddFile = fsm.Command[Addition, fsm.Nothing]{
	Name: "archive.add_file/1", Since: 2, Unrecorded: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrChanged},
}

func addFile(ctx *fsm.Context, c Addition) (fsm.Nothing, error) {
	f := c.File
	h, known := historyOf(f.Journal)
	if !byOperator(ctx) || !known {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	fits := f.First == End(ctx, h.Journal) && f.First < f.End && f.End%store.DropRows == 0 && f.End <= Limit(ctx, h)
	if c.Replaces.End != 0 {
		before, _ := h.Journal.ArchiveFileOf(ctx, f.First)
		fits = before == c.Replaces && before.First == f.First && before.End == f.End && f.First < f.End
	}
	if !fits {
		return fsm.Nothing{}, ErrChanged
	}
	if c.Replaces.End != 0 && c.Replaces.Name() != f.Name() {
		superseded.Put(ctx, c.Replaces)
	}
	store.PutArchiveFile(ctx, f)
	return fsm.Nothing{}, nil
}

var superseded = store.NewTable("archive.superseded", func(f *store.ArchiveFile) store.Text { return store.Text(f.Name()) }).Since(2)

// Superseded returns the file of a name that another has replaced.
func Superseded(r store.Reader, name string) (store.ArchiveFile, bool) {
	return superseded.Get(r, store.Text(name))
}

// ReleasedAtOnce is the most rows of one Release.
const ReleasedAtOnce = 32 * store.DropRows

// Releasing is the input of Release.
type Releasing struct {
	Journal string   `cbor:"1,keyasint"`
	Below   uint64   `cbor:"2,keyasint"`
	File    [32]byte `cbor:"3,keyasint"` // its SHA-256
	Rows    [32]byte `cbor:"4,keyasint"` // the Digest of the rows from First on, as they were read from that file
}

// Release takes the oldest rows of a journal out of the state. Every replica first compares its own
// rows with those that were read back from their file.
var Release = fsm.Command[Releasing, fsm.Nothing]{
	Name: "archive.release/1", Since: 2, Unrecorded: true, Rejects: AddFile.Rejects,
	Words: fsm.Words{Title: "Archiving"},
}

func release(ctx *fsm.Context, c Releasing) (fsm.Nothing, error) {
	h, known := historyOf(c.Journal)
	if !byOperator(ctx) || !known {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	first := h.Journal.First(ctx)
	f, _ := h.Journal.ArchiveFileOf(ctx, first)
	if f.SHA256 != c.File || c.Below <= first || c.Below > min(f.End, first+ReleasedAtOnce) || c.Below%store.DropRows != 0 {
		return fsm.Nothing{}, ErrChanged
	}
	own := NewDigest()
	for number := first; number < c.Below; number++ {
		own.Add(h.Journal.Get(ctx, number))
	}
	if own.Sum() != c.Rows {
		return fsm.Nothing{}, ErrChanged
	}
	h.Journal.Drop(ctx, c.Below)
	if h.Journal == ledger.EntriesHistory.Journal {
		ledgerchain.DropTiles(ctx, first)
	}
	return fsm.Nothing{}, nil
}

// Digest is the SHA-256 of rows, each behind its length.
type Digest struct{ hash hash.Hash }

// NewDigest begins a digest of no rows.
func NewDigest() Digest { return Digest{sha256.New()} }

// Add takes the next row.
func (d Digest) Add(row []byte) {
	d.hash.Write(binary.BigEndian.AppendUint32(nil, uint32(len(row))))
	d.hash.Write(row)
}

// Sum is the digest of the rows so far.
func (d Digest) Sum() [32]byte { return [32]byte(d.hash.Sum(nil)) }

// Show is what a second person sees of it.
func (p *permit) Show() fsm.Object {
	return fsm.Object{Kind: "archive", Fields: []fsm.Field{
		{Name: "may take entries", Value: fmt.Sprint(p.Entries)},
	}}
}
