package archive

import (
	"coffer/fsm"
	"coffer/store"
)

// Keeping is the input of Keep, and the row that holds it.
type Keeping struct {
	Kept bool `cbor:"1,keyasint,omitempty"`
}

const keepingKey store.ID = "keeping"

var keepings = store.NewTable("archive.keeping", func(*Keeping) store.ID { return keepingKey }).Since(3)

// Keep notes whether an operator wants to copy the files before their rows leave. The note is in the
// state, so that a run on another node, or after a crash, knows of it too.
var Keep = fsm.Command[Keeping, fsm.Nothing]{
	Name: "archive.keep/1", Since: 3, Unrecorded: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Title: "Change of the archive’s settings"},
}

func keep(ctx *fsm.Context, c Keeping) (fsm.Nothing, error) {
	if !byOperator(ctx) {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	keepings.Put(ctx, c)
	return fsm.Nothing{}, nil
}

// Kept reports whether the next run may release only files that exist before it begins. Version 2 has
// no note of that, so until the first note any file that waits is taken to wait for its copy.
func Kept(r store.Reader) bool {
	note, noted := keepings.Get(r, keepingKey)
	if noted {
		return note.Kept
	}
	return FilesWait(r)
}

// FilesWait reports whether a file on record has rows which have not left the state yet.
func FilesWait(r store.Reader) bool {
	for _, h := range Histories() {
		if End(r, h.Journal) > h.Journal.First(r) {
			return true
		}
	}
	return false
}
