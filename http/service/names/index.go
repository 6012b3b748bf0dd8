package names

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"iter"
	"slices"
	"sync"

	"coffer/fsm/identity"
	"coffer/http/api/personal"
	"coffer/store"
)

// Index tells which customers may have a name. It holds no name, only 16 bytes for each customer that
// depend on a seed of this process. It is safe for concurrent use. Its customers cost the garbage
// collector no time, because they have no pointers.
type Index struct {
	keys *personal.Keys
	seed maphash.Seed

	mu        sync.Mutex
	entries   []entry
	positions map[uint64]uint32 // in entries, by the hash of a user's id
	cursors   []byte            // of all entries
	platforms []string
	progress  progress
}

// entry is one customer. Its filter is empty once they have left.
type entry struct {
	filter     filter
	start, end uint32 // of its cursor
	platform   uint32 // its place in Index.platforms
}

// timeLength is the part of a cursor that puts newer customers first. The user's id follows it.
const timeLength = 8

// New returns an index that has read nobody yet. Call Step until it has.
func New(keys *personal.Keys) *Index {
	return &Index{keys: keys, seed: maphash.MakeSeed(), positions: map[uint64]uint32{}}
}

// Candidates iterates over up to most users of a platform and its partners whose names may have all the words,
// the newest first and behind a cursor. A few of them do not, so the caller checks each with Of and
// Fits. A cursor means the same on every node.
func (x *Index) Candidates(platform string, words []string, after store.Cursor, most int) iter.Seq2[store.Cursor, store.ID] {
	return func(yield func(store.Cursor, store.ID) bool) {
		for _, cursor := range x.firstCursors(platform, filterOf(x.seed, words), after, most) {
			if !yield(cursor, store.ID(cursor[timeLength:])) {
				return
			}
		}
	}
}

// firstCursors returns parts of x.cursors, which never change. It keeps at most twice as many
// as it returns, however common the name is.
func (x *Index) firstCursors(platform string, query filter, after []byte, most int) (first [][]byte) {
	x.mu.Lock()
	defer x.mu.Unlock()
	wanted := slices.Index(x.platforms, platform)
	if wanted < 0 || query == (filter{}) {
		return nil
	}
	var tooLate []byte
	// Those who have joined since the start come last, so going backwards meets the newest first.
	for _, e := range slices.Backward(x.entries) {
		if !e.filter.admits(query) || int(e.platform) != wanted {
			continue
		}
		cursor := x.cursors[e.start:e.end:e.end]
		if bytes.Compare(cursor, after) <= 0 || tooLate != nil && bytes.Compare(cursor, tooLate) >= 0 {
			continue
		}
		first = append(first, cursor)
		if len(first) > 2*most {
			slices.SortFunc(first, bytes.Compare)
			tooLate = first[most]
			first = first[:most]
		}
	}
	slices.SortFunc(first, bytes.Compare)
	return first[:min(len(first), most)]
}

// enter replaces what the index knows of a user. The caller holds the lock.
func (x *Index) enter(v *store.View, people *personal.Reader, u *identity.User) error {
	found, err := Of(v, people, u)
	if err != nil {
		return err
	}
	words := filterOf(x.seed, Words(found.Account+" "+found.Legal))
	hash := maphash.String(x.seed, string(u.ID))
	position, known := x.positions[hash]
	switch {
	case known:
		x.entries[position].filter = words
	case words != filter{}:
		x.positions[hash] = uint32(len(x.entries))
		x.add(u, identity.PlatformOf(v, u.Tenant), words)
	}
	return nil
}

func (x *Index) add(u *identity.User, platform string, words filter) {
	if !slices.Contains(x.platforms, platform) {
		x.platforms = append(x.platforms, platform)
	}
	start := len(x.cursors)
	x.cursors = binary.BigEndian.AppendUint64(x.cursors, ^uint64(u.CreatedAt))
	x.cursors = append(x.cursors, u.ID...)
	x.entries = append(x.entries, entry{words, uint32(start), uint32(len(x.cursors)), uint32(slices.Index(x.platforms, platform))})
}
