package store

import (
	"encoding/binary"
	"slices"
)

// Partitioned is a table for rows that grow old together: one bucket per hour
// of log time, dropped whole. Rows are looked up by key alone.
type Partitioned[K Key[K], T any] struct {
	bucket  *bucket
	untyped untypedPartitions
}

// untypedPartitions is a Partitioned without its types. The key of a cell starts with the hour.
type untypedPartitions struct {
	bucket *bucket
	rows   *untypedTable
}

// NewPartitioned declares a partitioned table.
func NewPartitioned[K Key[K], T any](name string, key func(*T) K) *Partitioned[K, T] {
	rows := newUntypedTable(name, partitionBucket, rowKindOf[T](), func(dst []byte, row any) []byte {
		return key(row.(*T)).appendKey(dst)
	})
	return &Partitioned[K, T]{bucket: rows.bucket, untyped: untypedPartitions{bucket: rows.bucket, rows: rows}}
}

func (p *Partitioned[K, T]) shape() shape { return p.untyped }

func (p untypedPartitions) buckets() []*bucket { return []*bucket{p.bucket} }

type partitionDrop struct {
	rank  rank
	floor int64
}

func hourOf(at Time) int64 { return max(0, int64(at)/Hour) }

func appendHour(dst []byte, hour int64) []byte {
	return binary.BigEndian.AppendUint64(dst, uint64(hour))
}

// Put writes row into the partition of the given log time.
func (p *Partitioned[K, T]) Put(w Writer, at Time, row T) {
	incoming := p.untyped.rows.incoming(w)
	*incoming.(*T) = row
	p.untyped.put(w, at, incoming)
}

func (p untypedPartitions) put(w Writer, at Time, row any) {
	b := w.writable()
	if b.lacks(p.bucket) {
		return
	}
	if p.bucket.members > b.version {
		Trim(row, b.version)
	}
	set := p.rows.cells(b)
	hour := hourOf(at)
	key := p.rows.keyOf(appendHour(keyRoom(b), hour), row)
	c := set.find(key)
	absent := c == nil
	if absent {
		checkLength(p.bucket, key[8:])
		c = set.add(set.blank(key))
	}
	if !slices.Contains(set.hours, hour) {
		set.hours = append(set.hours, hour)
	}
	set.save(b, c, absent)
	set.replace(c, row)
}

// Drop removes every partition that is wholly before the given log time.
func (p *Partitioned[K, T]) Drop(w Writer, before Time) {
	b := w.writable()
	r := b.db.schema.rank(p.bucket)
	if floor := hourOf(before); floor > b.floor(r) && !b.lacks(p.bucket) {
		b.drops = append(b.drops, partitionDrop{rank: r, floor: floor})
	}
}

// Get returns the newest row under key. Whether it still counts is the
// caller's to decide: rows outlive their retention until their hour is dropped.
func (p *Partitioned[K, T]) Get(r Reader, key K) (row T, ok bool) {
	found, ok := p.untyped.get(r, key.appendKey(partitionKeyRoom(r))).(*T)
	if ok {
		row = *found
	}
	return row, ok
}

// partitionKeyRoom is keyRoom for a key without its hour. A lookup needs that one for the key with it.
func partitionKeyRoom(r Reader) []byte {
	if b := r.batch(); b != nil {
		return b.keys.hourless[:0]
	}
	return nil
}

func (p untypedPartitions) get(r Reader, key []byte) any {
	v, b := r.layers(), r.batch()
	own, written := p.pending(b, key)
	for _, hour := range p.hoursToAsk(v, b, key) {
		if written != nil && hour <= own {
			break
		}
		full := append(appendHour(make([]byte, 0, 8+len(key)), hour), key...)
		if sealed, found := v.getPartition(p.bucket, full); found {
			return p.rows.decode(full, sealed)
		}
	}
	if written == nil {
		return nil
	}
	return written.row
}

// pending returns the row under key that this entry has put into the newest
// partition.
func (p untypedPartitions) pending(b *Batch, key []byte) (hour int64, newest *cell) {
	if b == nil {
		return 0, nil
	}
	set := b.tables[b.db.schema.rank(p.bucket)]
	if set == nil {
		return 0, nil
	}
	for _, h := range set.hours {
		c := set.find(append(appendHour(keyRoom(b), h), key...))
		if c != nil && (newest == nil || h > hour) {
			hour, newest = h, c
		}
	}
	return hour, newest
}

// hoursToAsk lists the partitions below that may hold key, newest first. The
// writer's filters spare most of them.
func (p untypedPartitions) hoursToAsk(v *View, b *Batch, key []byte) []int64 {
	r := v.db.schema.rank(p.bucket)
	if b == nil || !b.isLive {
		floor := v.active.floors[r]
		return slices.DeleteFunc(v.hours(r), func(hour int64) bool { return hour < floor })
	}
	floor, filters := b.floor(r), v.db.filters[r]
	var hours []int64
	for _, hour := range filters.hours {
		if hour >= floor && !filters.excludes(hour, key) {
			hours = append(hours, hour)
		}
	}
	return hours
}

// hours lists the partitions a view knows, newest first.
func (v *View) hours(r rank) []int64 {
	hours := v.base.rows[r].hours()
	for _, g := range []*generation{v.frozen, v.active} {
		if g.holds(r) {
			hours = append(hours, g.hoursOf(r)...)
		}
	}
	slices.Sort(hours)
	hours = slices.Compact(hours)
	slices.Reverse(hours)
	return hours
}

// rankedHour names a partition.
type rankedHour struct {
	rank rank
	hour int64
}

// noteHour records that the partition of a key has a row in the generation.
func (g *generation) noteHour(r rank, key string) {
	partition := rankedHour{r, int64(binary.BigEndian.Uint64(bytesOf(key)))}
	if !slices.Contains(g.hours, partition) {
		g.hours = append(g.hours, partition)
	}
}

// hoursOf lists the partitions with rows in a generation, oldest first.
func (g *generation) hoursOf(r rank) (hours []int64) {
	for _, partition := range g.hours {
		if partition.rank == r {
			hours = append(hours, partition.hour)
		}
	}
	slices.Sort(hours)
	return hours
}

// getPartition returns the sealed row under hour and key, newest layer first.
func (v *View) getPartition(declared *bucket, key []byte) ([]byte, bool) {
	r := v.db.schema.rank(declared)
	if value, found := v.unflushed(r, key); found {
		return value, value != nil
	}
	partition, found := v.base.rows[r].partition(key[:8])
	if !found {
		return nil, false
	}
	return partition.get(key[8:])
}

// writeDrops applies drops; rows put by the same entry follow, and count.
func (b *Batch) writeDrops(r rank, declared *bucket) {
	g := b.db.live.active
	for _, drop := range b.drops {
		if drop.rank == r && drop.floor > g.floors[r] {
			g.floors[r] = drop.floor
			if declared.kind == partitionBucket {
				b.db.filters[r].drop(drop.floor)
			}
			b.record(opDrop, declared, appendHour(nil, drop.floor), nil)
		}
	}
}
