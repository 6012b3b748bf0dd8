package store

import (
	"errors"
	"fmt"
	"iter"
	"slices"

	"coffer/store/archivefile"
)

// Rows that a journal has dropped from the state may still exist in archive files, and views read them from there. The
// writer never reads those files, because replicas must compute the same result whichever archive they have mounted.
// Instead, a dry run fetches the archived rows that a command needs, and the command carries them with it.

// History is a journal whose old rows may move to an archive.
type History struct {
	Journal *RawJournal
	// Before returns how many rows at the start of the journal are older than at and are no longer needed by any task.
	Before func(r Reader, at Time) uint64
}

// History declares that the journal's rows are ordered by the time that timeOf returns, so they can be archived by age.
func (j *Journal[T]) History(timeOf func(*T) Time) History {
	return History{&j.RawJournal, func(r Reader, at Time) uint64 {
		return j.Search(r, j.First(r), func(number uint64) bool { return timeOf(new(j.At(r, number))) >= at })
	}}
}

// UpTo returns a History that never archives the row whose number needed returns, or any later row.
func (h History) UpTo(needed func(Reader) uint64) History {
	return History{h.Journal, func(r Reader, at Time) uint64 { return min(h.Before(r, at), needed(r)) }}
}

// Name is the journal's permanent name.
func (j *RawJournal) Name() string { return j.bucket.name }

// ArchiveFile is the record of a file with the rows of a journal from First up to, but not including, End.
type ArchiveFile struct {
	Journal string   `cbor:"1,keyasint"`
	First   uint64   `cbor:"2,keyasint,omitempty"`
	End     uint64   `cbor:"3,keyasint"`
	Bytes   int64    `cbor:"4,keyasint"`
	SHA256  [32]byte `cbor:"5,keyasint"`
	Index   [32]byte `cbor:"6,keyasint"`           // the SHA-256 of its index
	Erased  uint64   `cbor:"7,keyasint,omitempty"` // how many rewrites of its rows there were since the file was made
}

// Name returns the file's name in the archive directory. It includes part of the hash, so different files get different
// names.
func (f *ArchiveFile) Name() string {
	return fmt.Sprintf("%s-%012d-%012d-%x.archive", f.Journal, f.First, f.End, f.SHA256[:8])
}

// ArchivedRow is a row that its journal has dropped.
type ArchivedRow struct {
	Journal string `cbor:"1,keyasint"`
	Number  uint64 `cbor:"2,keyasint,omitempty"`
	Bytes   []byte `cbor:"3,keyasint,omitempty"`
}

// ArchiveFilesBucket holds the rows of type ArchiveFile in a snapshot.
const ArchiveFilesBucket = "archive.files"

var (
	archiveFiles = NewTable(ArchiveFilesBucket, func(f *ArchiveFile) Pair[Text, Uint64] { return PairOf(Text(f.Journal), Uint64(f.End)) }).Since(2)
	// amendments holds the new content of rows that were rewritten after they had left the state. A read prefers it to the
	// file.
	amendments = NewTable("archive.amendments", func(a *ArchivedRow) Pair[Text, Uint64] { return PairOf(Text(a.Journal), Uint64(a.Number)) }).Since(2)
)

// ArchiveTables returns the tables that a schema must include if its journals are to be archived.
func ArchiveTables() []Shape { return []Shape{archiveFiles, amendments} }

// ArchiveFiles iterates over the journal's archive files whose End is greater than behind, oldest first.
func (j *RawJournal) ArchiveFiles(r Reader, behind uint64) iter.Seq[ArchiveFile] {
	return func(yield func(ArchiveFile) bool) {
		if r.layers().db.schema.names[ArchiveFilesBucket] == nil {
			return
		}
		for _, f := range archiveFiles.Scan(r, Text(j.Name()), CursorBefore(Uint64(behind))) {
			if !yield(f) {
				return
			}
		}
	}
}

// ArchiveFileOf returns the archive file that contains the row with the given number.
func (j *RawJournal) ArchiveFileOf(r Reader, number uint64) (ArchiveFile, bool) {
	for f := range j.ArchiveFiles(r, number) {
		return f, f.First <= number
	}
	return ArchiveFile{}, false
}

// PutArchiveFile records an archive file. It replaces any record with the same Journal and End.
func PutArchiveFile(w Writer, f ArchiveFile) { archiveFiles.Put(w, f) }

// ArchiveError is the panic value of a read that cannot get a row from an archive file. The state itself is intact, so the
// code that recovers the panic can carry on.
type ArchiveError struct {
	File string
	Err  error
}

func (e *ArchiveError) Error() string { return fmt.Sprintf("archive file %s: %v", e.File, e.Err) }

func (e *ArchiveError) Unwrap() error { return e.Err }

// Damaged reports whether the file exists but its content does not match its record.
func (e *ArchiveError) Damaged() bool { return errors.Is(e.Err, archivefile.ErrDamaged) }

// CatchArchiveError must be deferred. It recovers a panic with an *ArchiveError and stores it in *err. Other panics
// continue.
func CatchArchiveError(err *error) {
	switch fault := recover().(type) {
	case nil:
	case *ArchiveError:
		*err = fault
	default:
		panic(fault)
	}
}

// OnDamage is deferred by a reader that gives up at a damaged row or an unreadable archive file.
// It recovers from those two panics, passes the error to report, and lets all other panics pass.
func OnDamage(report func(error)) {
	switch fault := recover().(type) {
	case nil:
	case Corruption:
		report(fault)
	case *ArchiveError:
		report(fault)
	default:
		panic(fault)
	}
}

var errNotAttached = errors.New("the command has not brought the row")

// Attach gives the command the archived rows that it may read.
func (b *Batch) Attach(rows []ArchivedRow) { b.attached = rows }

// Attached returns the rows that were attached, and those that a dry run has read from the archive.
func (b *Batch) Attached() []ArchivedRow { return b.attached }

// archived returns a row that the journal has dropped, which is one numbered below First. It panics with an *ArchiveError if
// the file cannot be read, or if the reader is the writer's batch and the row was not attached to the command.
func (j *RawJournal) archived(r Reader, number uint64) []byte {
	f, recorded := j.ArchiveFileOf(r, number)
	if !recorded {
		Corrupt(j.Name(), journalKey(number), errMissingRow)
	}
	if a, amended := amendments.Get(r, PairOf(Text(f.Journal), Uint64(number))); amended {
		return a.Bytes
	}
	b := r.batch()
	if b != nil {
		if at := slices.IndexFunc(b.attached, func(a ArchivedRow) bool { return a.Number == number && a.Journal == f.Journal }); at >= 0 {
			return b.attached[at].Bytes
		}
		if b.isLive {
			panic(&ArchiveError{f.Name(), errNotAttached})
		}
	}
	row, err := r.layers().db.shelf.row(&f, number)
	if err != nil {
		panic(&ArchiveError{f.Name(), err})
	}
	if b != nil {
		b.attached = append(slices.Clip(b.attached), ArchivedRow{f.Journal, number, row})
	}
	return row
}

// amend records the rewrite of a row. If an archive file contains the row, the file is marked as out of date. If the row has
// already left the state, amend stores the new content in amendments and returns true.
func (j *RawJournal) amend(b *Batch, number uint64, row []byte) (archived bool) {
	if f, recorded := j.ArchiveFileOf(b, number); recorded {
		f.Erased++
		archiveFiles.Put(b, f)
	}
	if archived = number < j.First(b); archived {
		amendments.Put(b, ArchivedRow{j.Name(), number, slices.Clone(row)})
	}
	return archived
}
