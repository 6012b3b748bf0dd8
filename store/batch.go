package store

import (
	"hash"
	"slices"

	"github.com/tidwall/btree"
)

// Writer is what rows are written to: a *Batch, or a type that embeds one.
type Writer interface {
	Reader
	writable() *Batch
}

// Batch collects the writes of one log entry, command by command. It reads its
// own writes over the layers below. A command that is refused takes back what
// it has written, the others stay; nothing is visible outside before Commit. It
// belongs to one goroutine.
//
// Rows stay decoded until the entry is written: what many commands of an entry
// change, such as a total, is encoded, hashed and stored once.
type Batch struct {
	db      *DB
	under   *View // the layers below, from the first command of the entry on
	isLive  bool  // the writer's own: may merge
	open    bool  // between Begin and Merge or Discard
	bulk    bool  // see Bulk
	command uint64
	version uint32 // in force, see Activate
	merged  uint32 // version in force before this command

	tables     []*cells      // by rank, of tables and partitions; nil until touched
	cached     int64         // bytes of the known rows of all tables
	size       cacheSize     // decides how many bytes they may take
	overflow   *encodedCache // nil until the known rows have outgrown their memory
	passing    []passingCell // see admit
	preloading *Preloading   // nil unless the command preloads
	preloaders []*Preloader  // idle ones
	touched    []rank        // those with rows of this entry
	changed    []rank        // those with rows of this command; may repeat
	order      []rank        // those of the last write set
	index      *overlay      // index entries
	journals   []pendingTail // by rank
	appended   []rank        // of journals with rows of this entry
	marks      []journalMark // where journals stood before this command
	drops      []partitionDrop
	dropped    int           // of drops, those before this command
	attached   []ArchivedRow // see Attach

	memory  arena                                                   // of rows of journals
	digest  writeDigest                                             // the write set, as the digest sees it
	encoded []byte                                                  // one row at a time
	near    btree.PathHint                                          // where the row before went: rows come sorted
	room    [8]byte                                                 // for the key of a journal row
	keys    struct{ asked, hourless, before, after [usualKey]byte } // of a row, see keyRoom, and of its entries in one index
}

func newBatch(db *DB) *Batch {
	n := len(db.schema.ranked)
	return &Batch{db: db, tables: make([]*cells, n), index: newOverlay(), journals: make([]pendingTail, n)}
}

func (b *Batch) layers() *View    { return b.under }
func (b *Batch) batch() *Batch    { return b }
func (b *Batch) writable() *Batch { return b }

// Begin opens the writer's batch for one command, over the newest state and
// what the commands before it in the same entry have written. Only the
// goroutine that commits may call it; the command ends with Merge or Discard.
func (db *DB) Begin() *Batch {
	b := db.write
	if b.open {
		panic("store: the command before is still open")
	}
	b.open, b.attached = true, nil
	b.command++
	if b.under == nil {
		db.mu.Lock()
		db.viewMu.Lock()
		b.under, b.isLive = db.pin(db.live), true
		db.viewMu.Unlock()
		db.mu.Unlock()
		b.version = VersionOf(b.under)
		b.merged = b.version
	}
	return b
}

// Try opens a batch over a view. It is never committed: it is for dry runs.
func (v *View) Try() *Batch {
	b := newBatch(v.db)
	b.under, b.open, b.command = v, true, 1
	b.version, b.merged = VersionOf(v), VersionOf(v)
	return b
}

// Merge ends the command and keeps what it has written for the entry.
func (b *Batch) Merge() {
	if !b.isLive {
		panic("store: a dry run is never merged")
	}
	for _, r := range b.changed {
		b.tables[r].keep()
	}
	b.index.keep()
	b.merged = b.version
	b.close()
}

// Discard ends the command and takes back what it has written.
func (b *Batch) Discard() {
	for _, r := range b.changed {
		b.tables[r].restore()
	}
	b.index.restore()
	for _, mark := range slices.Backward(b.marks) {
		b.journals[mark.rank].cut(mark)
	}
	b.drops, b.version = b.drops[:b.dropped], b.merged
	b.close()
}

// Undo takes back what the command has written, and lets it go on.
func (b *Batch) Undo() {
	b.Discard()
	b.open = true
	b.command++
}

func (b *Batch) close() {
	b.changed, b.marks, b.dropped, b.open = b.changed[:0], b.marks[:0], len(b.drops), false
}

// Bulk says that this entry reads many rows that nobody will read again soon, as an import does.
// The writer then keeps no decoded row beyond the entry. It changes memory and speed, never a result.
func (b *Batch) Bulk() { b.bulk = true }

// forget drops the whole entry.
func (b *Batch) forget() {
	for _, r := range b.touched {
		b.tables[r].reset()
	}
	for _, r := range b.appended {
		b.journals[r].cut(journalMark{})
	}
	b.dropPassing()
	if b.bulk {
		b.overflow = nil
		clear(b.tables)
		b.cached = 0
		b.bulk = false
	}
	b.trimCache()
	b.index.reset()
	b.touched, b.appended, b.drops = b.touched[:0], b.appended[:0], b.drops[:0]
	b.close()
	if b.under != nil {
		b.under.Close()
		b.under = nil
	}
}

// WriteSet moves what the entry's commands have written into the generation and
// adds it to sum, each bucket by name, each key in order: what an entry changed,
// whatever the commands did on the way. Commit must follow.
func (db *DB) WriteSet(sum hash.Hash) {
	b := db.write
	if b.open {
		panic("store: a command is still open")
	}
	db.beginEntry()
	b.order = b.writeOrder()
	for _, r := range b.order {
		b.writeRank(r)
		db.live.active.finish(r)
		b.digest.handOver(sum)
	}
	b.forget()
	b.digest.finish(sum)
}

// writeOrder lists the ranks with writes, in order.
func (b *Batch) writeOrder() []rank {
	order := append(b.order[:0], b.touched...)
	order = append(order, b.appended...)
	for _, drop := range b.drops {
		order = append(order, drop.rank)
	}
	order = b.index.ranks(order)
	slices.Sort(order)
	return slices.Compact(order)
}

func (b *Batch) writeRank(r rank) {
	switch declared := b.db.schema.ranked[r]; declared.kind {
	case rowBucket:
		b.tables[r].write(b, declared)
	case indexBucket:
		b.writeIndex(r, declared)
	case journalBucket:
		b.writeJournal(r, declared)
		b.writeDrops(r, declared)
	case partitionBucket:
		b.writeDrops(r, declared)
		if b.tables[r] != nil {
			b.tables[r].write(b, declared)
		}
	}
}

// set puts one row into the generation and into the write set. The value is
// sealed here.
func (b *Batch) set(r rank, declared *bucket, key, value []byte) (sealed []byte) {
	g := b.db.live.active
	memory := append(g.memory.grow(len(key)+len(value)+checksumLength), key...)
	memory = declared.appendSealed(memory, key, value)
	g.set(b.under.base, r, itemOf(textOf(memory[:len(key)]), slices.Clip(memory[len(key):])), &b.near)
	b.record(opPut, declared, key, value)
	return memory[len(key):]
}

func (b *Batch) remove(r rank, declared *bucket, key []byte) {
	g := b.db.live.active
	g.set(b.under.base, r, itemOf(textOf(append(g.memory.grow(len(key)), key...)), nil), &b.near)
	b.record(opDelete, declared, key, nil)
}
