package store

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"

	"github.com/cespare/xxhash/v2"
	"go.etcd.io/bbolt"

	"coffer/store/boltpage"
	"coffer/store/osfile"
)

// The system may drop a page from its cache at any time, and read something else from the disk. So memory
// holds a hash of each page that was verified or written, and a read compares the page with it before it uses
// the page. That takes 2 MiB for each GiB. The sorted runs need no such hashes, because their parts name each other.

var errPageChanged = errors.New("the page has changed since it was written or verified")

const (
	// defaultRecheckInterval is how long a comparison counts, so that a busy page is not hashed for each read.
	defaultRecheckInterval = 16 * time.Millisecond
	pagesPerChunk          = 2048
	// minPrefetched is the size from which a leaf is read in one request. bbolt turns readahead off, so
	// the large leaf of a journal would otherwise wait for the disk once for each of its pages.
	minPrefetched = 16 << 10
)

// pageSum is what is known of one page.
type pageSum struct {
	hash    atomic.Uint32 // 0 until the page is verified
	checked atomic.Uint32 // the tick of its last comparison
}

// pageSums holds those of a file. All transactions share them, since bbolt reuses no page that one of them can reach.
type pageSums struct {
	mu     sync.Mutex
	chunks []*[pagesPerChunk]pageSum
}

// below returns the sums of at least the pages below high.
func (s *pageSums) below(high uint64) []*[pagesPerChunk]pageSum {
	s.mu.Lock()
	defer s.mu.Unlock()
	for uint64(len(s.chunks))*pagesPerChunk < high {
		s.chunks = append(s.chunks, new([pagesPerChunk]pageSum))
	}
	return s.chunks
}

// noTick makes a read compare every page, however lately it was compared.
const noTick = 0

// tick numbers the present interval of rechecks.
func (c *fileChecks) tick() uint32 {
	if c.recheckInterval < 0 {
		return noTick
	}
	return 1 + uint32(time.Since(c.opened)/c.recheckInterval)
}

// mappedBytes returns the file as bbolt has mapped it. The mapping stays while the transaction is open.
func mappedBytes(tx *bbolt.Tx) []byte {
	address := tx.DB().Info().Data
	return unsafe.Slice(*(**byte)(unsafe.Pointer(&address)), tx.Size())
}

func pageHash(page boltpage.Page, seed uint64) uint32 {
	return max(1, uint32(xxhash.Sum64(page)+seed))
}

func (p *pages) sumOf(id uint64) *pageSum { return &p.sums[id/pagesPerChunk][id%pagesPerChunk] }

// mappedPage returns a page with its overflow. Only its place in the file is verified.
func (p *pages) mappedPage(id uint64) (boltpage.Page, error) {
	if id < 2 || id >= p.High {
		return nil, boltpage.At(id, boltpage.ErrRange)
	}
	size := uint64(p.PageSize)
	page := boltpage.Page(p.mapped[id*size:])
	if page.ID() != id {
		return nil, boltpage.At(id, boltpage.ErrIdentity)
	}
	length := page.Overflow() + 1
	if length > p.High-id {
		return nil, boltpage.At(id, boltpage.ErrRange)
	}
	return page[: length*size : length*size], nil
}

// known returns a page that was verified and is unchanged. It returns nil for one that was never verified.
func (p *pages) known(id, seed uint64, tick uint32) (boltpage.Page, error) {
	page, err := p.mappedPage(id)
	if err != nil {
		return nil, err
	}
	sum := p.sumOf(id)
	hash := sum.hash.Load()
	if hash == 0 {
		return nil, nil
	}
	// With the seed, a comparison for one tree does not count for another whose damaged pointer leads here.
	stamp := tick + uint32(seed)
	if tick != noTick && sum.checked.Load() == stamp {
		return page, nil
	}
	if len(page) >= minPrefetched {
		osfile.Prefetch(page)
	}
	if pageHash(page, seed) != hash {
		return nil, boltpage.At(id, errPageChanged)
	}
	sum.checked.Store(stamp)
	return page, nil
}

// confirm keeps the hash of a page that was just verified, or compares it with the one that is kept.
func (p *pages) confirm(page boltpage.Page, seed uint64) error {
	hash := pageHash(page, seed)
	kept := &p.sumOf(page.ID()).hash
	if !kept.CompareAndSwap(0, hash) && kept.Load() != hash {
		return boltpage.At(page.ID(), errPageChanged)
	}
	return nil
}
