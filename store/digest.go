package store

import (
	"crypto/sha256"
	"encoding/binary"
	"hash"
	"sync"
)

const (
	// minHashAside is the size in bytes from which hashing on another goroutine pays off.
	minHashAside = 16 << 10
	// maxUnhashed is how many bytes of a write set may accumulate before the writer waits for the hashing goroutine.
	maxUnhashed = 1 << 20
)

// HashAside starts to compute the SHA-256 of data, on another goroutine if data is large. The returned function waits for
// the hash and returns it. The data must not change until that function has returned.
func HashAside(data []byte) func() [sha256.Size]byte {
	sum := sync.OnceValue(func() [sha256.Size]byte { return sha256.Sum256(data) })
	if len(data) >= minHashAside {
		go sum()
	}
	return sum
}

// These bytes identify the operations of a write set in the input of the digest.
const (
	opPut    = 'p'
	opDelete = 'd'
	opDrop   = 'x'
)

// record adds one write to the encoded write set. Every part is prefixed with its length, so that two different write sets
// never have the same encoding.
func (b *Batch) record(op byte, declared *bucket, key, value []byte) {
	s := append(b.digest.gathered, op, byte(len(declared.name))) //nolint:gocritic // It is stored back below.
	s = append(s, declared.name...)
	s = append(binary.BigEndian.AppendUint32(s, uint32(len(key))), key...)
	b.digest.gathered = append(binary.BigEndian.AppendUint32(s, uint32(len(value))), value...)
}

// writeDigest hashes one part of a write set on another goroutine, while the writer collects the next part.
type writeDigest struct {
	gathered []byte
	hashed   []byte
	hashing  sync.Mutex // is held while a goroutine reads hashed
}

// handOver starts hashing the collected bytes in the background, if there are at least minHashAside of them and the previous
// part is done. From maxUnhashed bytes on, it waits for the previous part. If sum is nil, the bytes are discarded.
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

// finish waits for the background hashing and writes the remaining bytes, so that sum then covers the whole write set.
func (d *writeDigest) finish(sum hash.Hash) {
	d.hashing.Lock()
	defer d.hashing.Unlock()
	if sum != nil {
		sum.Write(d.gathered)
	}
	d.gathered = d.gathered[:0]
}
