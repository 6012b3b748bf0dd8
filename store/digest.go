package store

import (
	"crypto/sha256"
	"encoding/binary"
	"hash"
	"sync"
)

const (
	// minHashAside is how many bytes are worth another goroutine.
	minHashAside = 16 << 10
	// maxUnhashed is how much of a write set may gather before the writer waits for that goroutine.
	maxUnhashed = 1 << 20
)

// HashAside begins the SHA-256 of large data on another processor. The function that it returns gives
// the hash, and the data must not change until then.
func HashAside(data []byte) func() [sha256.Size]byte {
	sum := sync.OnceValue(func() [sha256.Size]byte { return sha256.Sum256(data) })
	if len(data) >= minHashAside {
		go sum()
	}
	return sum
}

// The operations of a write set, as the digest sees them.
const (
	opPut    = 'p'
	opDelete = 'd'
	opDrop   = 'x'
)

// record adds one write to the write set: every part carries its length, so no
// two write sets have the same bytes.
func (b *Batch) record(op byte, declared *bucket, key, value []byte) {
	s := append(b.digest.gathered, op, byte(len(declared.name))) //nolint:gocritic // It is stored back below.
	s = append(s, declared.name...)
	s = append(binary.BigEndian.AppendUint32(s, uint32(len(key))), key...)
	b.digest.gathered = append(binary.BigEndian.AppendUint32(s, uint32(len(value))), value...)
}

// writeDigest hashes one part of a write set on another processor, while the writer gathers the next.
type writeDigest struct {
	gathered []byte
	hashed   []byte
	hashing  sync.Mutex // is held while a goroutine reads hashed
}

// handOver begins to hash what has gathered, if that is enough and the part before is done. The sum may be nil.
func (d *writeDigest) handOver(sum hash.Hash) {
	switch {
	case len(d.gathered) < minHashAside:
		return
	case len(d.gathered) >= maxUnhashed:
		d.hashing.Lock()
	case !d.hashing.TryLock():
		return
	}
	d.gathered, d.hashed = d.hashed[:0], d.gathered
	go func() {
		defer d.hashing.Unlock()
		if sum != nil {
			sum.Write(d.hashed)
		}
	}()
}

// finish returns once the sum has the whole write set.
func (d *writeDigest) finish(sum hash.Hash) {
	d.hashing.Lock()
	defer d.hashing.Unlock()
	if sum != nil {
		sum.Write(d.gathered)
	}
	d.gathered = d.gathered[:0]
}
