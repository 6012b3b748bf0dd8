package audit

import (
	"context"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"coffer/ledgerchain"
	"coffer/store/visible"
)

// Verified is a snapshot that has passed all checks. Its files may change afterwards, so whatever it
// reads again is held against the hashes of that verification. It is for one goroutine.
type Verified struct {
	Created  time.Time
	Size     uint64                // entries
	Erased   []uint64              // the indexes of those without an opening, rising
	Balances []ledgerchain.Balance // after the last entry; none is zero

	dir   fs.FS
	roots []ledgerchain.Hash

	tile              uint64 // the number of the one at hand
	entries, openings [][]byte
	readers           [2]tileReader
}

// Open verifies a snapshot as Verify does. It returns no snapshot unless the report is OK.
func (s Snapshot) Open(ctx context.Context) (*Verified, *Report) {
	v := &verification{Snapshot: s, ctx: ctx}
	report := *v.run() // The copy lets go of the verification's sums.
	if !report.OK {
		return nil, &report
	}
	verified := &Verified{Created: time.Unix(int64(v.manifest.created), 0), Size: v.manifest.size, Balances: v.balances, dir: s.Dir, roots: v.roots}
	verified.Erased = v.books.Erased
	return verified, &report
}

// Row returns the entry of an index below Size with its opening, good until the next call. It reads
// whole tiles, so rising indexes are fastest.
func (v *Verified) Row(index uint64) (ledgerchain.Row, error) {
	if number := index / tileWidth; v.entries == nil || v.tile != number {
		if err := v.load(number); err != nil {
			return ledgerchain.Row{}, err
		}
	}
	row := ledgerchain.Row{Entry: v.entries[index%tileWidth]}
	if _, erased := slices.BinarySearch(v.Erased, index); erased {
		return row, nil
	}
	row.Opening = v.openings[index%tileWidth]
	entry, err := ledgerchain.ParseEntry(row.Entry)
	if err != nil || len(row.Opening) < ledgerchain.BlindSize || ledgerchain.Commitment(row.Blind(), row.Payload()) != entry.Commit {
		return ledgerchain.Row{}, changed(fmt.Sprint("the content of entry ", index, " is another"))
	}
	return row, nil
}

func (v *Verified) load(number uint64) error {
	v.entries = nil
	entries, wrong := v.readers[0].entries(v.dir, number, v.Size)
	if wrong == nil {
		v.openings, wrong = v.readers[1].openings(v.dir, number, v.Size)
	}
	if wrong != nil {
		return changed(visible.Text(wrong.String()))
	}
	leaves := make([]ledgerchain.Hash, len(entries))
	for i, entry := range entries {
		leaves[i] = ledgerchain.Leaf(entry)
	}
	if rootOf(leaves) != v.roots[number] {
		return changed(tileOf(ledgerchain.EntriesTile, number, v.Size).Path() + " has other entries")
	}
	v.tile, v.entries = number, entries
	return nil
}

func changed(how string) error {
	return fmt.Errorf("the snapshot has changed since it was verified: %s", how)
}
