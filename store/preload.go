package store

import (
	"math/bits"
	"runtime"
)

// IsCold reports whether many recent lookups in the table have missed the writer's cache. The result differs between nodes,
// so use it only to decide whether to preload. Any other use would make the replicas diverge.
func (t *Table[K, T]) IsCold(w Writer) bool { return t.untyped.isCold(w.writable()) }

// A table is cold if at least coldMisses of its last 64 lookups have missed the cache.
const coldMisses = 32

func (t *untypedTable) isCold(b *Batch) bool {
	return bits.OnesCount64(t.cells(b).misses) >= coldMisses
}

// Preloading reads rows for a command that works through a long list of items. While the command works on one part of the list,
// other goroutines read the rows of the next parts, which the command then finds in the writer's cache. That changes only the
// speed, and never a result.
//
// Those goroutines read the encodedCache and the layers, which hold the state before the log entry. A row that the entry has
// changed is always in the writer's cache, and there it is never replaced.
type Preloading struct {
	batch   *Batch
	items   int
	read    func(p *Preloader, from, to int)
	started int          // how many items belong to the parts that were started
	running []*Preloader // in the order of their parts
	unkept  []unkeptRow  // see keepEncoded
}

type unkeptRow struct {
	set         *cells
	key, sealed []byte
}

const (
	// partItems is small enough for the rows of a part to stay in the processor's cache.
	partItems = 64
	// maxPreloaders bounds how many parts are read at once.
	maxPreloaders = 8
)

// StartPreloading begins to preload rows for a list of items. The function read calls Table.Preload for the items from one
// index up to another. It runs on several goroutines, so it must not use the writer or change anything.
//
// The command must call Reach before each item, and Stop when it ends, even by a panic.
func StartPreloading(w Writer, items int, read func(p *Preloader, from, to int)) *Preloading {
	b := w.writable()
	if b.preloading != nil {
		panic("store: the command preloads already")
	}
	b.preloading = &Preloading{batch: b, items: items, read: read}
	return b.preloading
}

// Reach says that the command has come to an item. At the first item of a part, it waits for the rows of that part. A nil
// Preloading does nothing.
//
// If reading the part has met damage, Reach panics with that Corruption, which stops the node. After any other panic it discards
// the part. That panic would fail the command only on the replicas that preload, and the command may never ask for that row.
func (p *Preloading) Reach(item int) {
	if p == nil || item%partItems != 0 {
		return
	}
	parts := min(max(runtime.GOMAXPROCS(0), 2), maxPreloaders)
	for len(p.running) < parts && p.started < p.items {
		p.startPart()
	}
	first := p.running[0]
	p.running = p.running[1:]
	switch fault := (<-first.done).(type) {
	case nil:
		first.handOver(p.batch)
		p.batch.preloaders = append(p.batch.preloaders, first)
	case Corruption:
		panic(fault)
	}
}

func (p *Preloading) startPart() {
	from := p.started
	to := min(from+partItems, p.items)
	p.started = to
	loader := p.batch.idlePreloader()
	p.running = append(p.running, loader)
	go func() {
		defer func() { loader.done <- recover() }()
		p.read(loader, from, to)
	}()
}

// Stop waits for the goroutines that are still reading, and discards their rows. A nil Preloading does nothing.
func (p *Preloading) Stop() {
	if p == nil {
		return
	}
	for _, loader := range p.running {
		<-loader.done
	}
	p.batch.preloading = nil
	for _, row := range p.unkept {
		row.set.keepEncoded(row.key, row.sealed)
	}
}
