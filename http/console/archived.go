package console

import (
	"errors"

	"coffer/store"
)

// TryArchive calls read, which builds a part of a page and may read archived history. If an archive file cannot be read, read
// is aborted and TryArchive returns the cause. The page can then show its other parts and say what is missing.
func TryArchive(read func()) (unreadable error) {
	defer store.CatchArchiveError(&unreadable)
	read()
	return nil
}

// LacksArchive reports whether an error comes from a file of the archive that cannot be read.
func LacksArchive(err error) bool {
	return errors.As(err, new(*store.ArchiveError))
}

// UpToArchive returns the blocks that show the table. If unreadable is not nil, an unreadable archive file has ended the table
// early, and a notice says that older rows are missing.
func (t Table) UpToArchive(unreadable error) []Block {
	switch {
	case unreadable == nil:
		return []Block{t}
	case len(t.Rows) == 0: // Omit the table, whose text for "no rows" would be misleading.
		return []Block{OlderUnavailable}
	}
	return []Block{t, OlderUnavailable}
}

// OlderUnavailable is the notice that is shown in place of rows whose archive file cannot be read.
var OlderUnavailable = Notice{Tone: LookAt, Title: "Older history is unavailable", Text: "Older records are in the archive, which this node cannot read at the moment. Try again later, or ask an operator to check the archive."}

// HistoryUnavailable is the warning on a Card that is incomplete because an archive file cannot be read.
const HistoryUnavailable HTML = "The history of this item is unavailable, because this node cannot read the archive"
