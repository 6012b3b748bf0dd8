package console

import (
	"errors"

	"coffer/store"
)

// TryArchive runs a part of a page that may read archived history. If a file of the archive cannot be
// read, it ends that part and returns the cause, so that the page can show the rest and say what it lacks.
func TryArchive(read func()) (unreadable error) {
	defer store.CatchArchiveError(&unreadable)
	read()
	return nil
}

// LacksArchive reports whether an error comes from a file of the archive that cannot be read.
func LacksArchive(err error) bool {
	return errors.As(err, new(*store.ArchiveError))
}

// UpToArchive is the table, with a notice if an archive file that cannot be read has ended it early.
func (t Table) UpToArchive(unreadable error) []Block {
	switch {
	case unreadable == nil:
		return []Block{t}
	case len(t.Rows) == 0: // Its words for an empty table would be wrong.
		return []Block{OlderUnavailable}
	}
	return []Block{t, OlderUnavailable}
}

// OlderUnavailable stands in place of rows that lie in an archive file which cannot be read.
var OlderUnavailable = Notice{Tone: LookAt, Title: "Older history is unavailable", Text: "It is in the archive, which this node cannot read now."}

// HistoryUnavailable is the finding of a card that lacks facts, because an archive file cannot be read.
const HistoryUnavailable HTML = "Its history is unavailable, because the archive cannot be read"
