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

// The operating system may evict a page from its cache at any time, and a faulty disk may then return different bytes for
// it. So the store keeps in memory a hash of each page that it has verified or written, and a read compares the page with
// that hash before using it. The hashes take 2 MiB for each GiB of the file. Sorted runs need no page hashes, because each
// of their parts records its own key range under a checksum.

var errPageChanged = errors.New("the page has changed since it was written or verified")

const (
	// defaultRecheckInterval is how long a successful comparison stays valid, so that a busy page is not hashed for each
	// read.
	defaultRecheckInterval = 16 * time.Millisecond
	pagesPerChunk          = 2048
	// minPrefetched is the size from which a leaf is read in one request. bbolt turns readahead off, so
	// the large leaf of a journal would otherwise wait for the disk once for each of its pages.
	minPrefetched = 16 << 10
)

// pageSum holds the hash of one page, and when the page was last compared with it.
type pageSum struct {
	hash    atomic.Uint32 // 0 until the page is verified
	checked atomic.Uint32 // the tick of its last comparison
}

// pageSums holds the pageSum of every page in a file. All transactions can share it, because bbolt never reuses a page that
// an open transaction can still reach.
type pageSums struct {
	mu     sync.Mutex
	chunks []*[pagesPerChunk]pageSum
}

// below returns the chunks of sums, after growing them to cover every page id below high.
func (s *pageSums) below(high uint64) []*[pagesPerChunk]pageSum {
	s.mu.Lock()
	defer s.mu.Unlock()
	for uint64(len(s.chunks))*pagesPerChunk < high {
		s.chunks = append(s.chunks, new([pagesPerChunk]pageSum))
	}
	return s.chunks
}

// noTick makes a read compare every page with its hash, however recent the last comparison is.
const noTick = 0

// tick returns the number of the current recheck interval. A page that was compared in this interval is not compared again.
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

// mappedPage returns a page together with its overflow pages. It checks only the page's id and bounds, not its content.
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

// known returns a page that was verified earlier and still matches its hash, or an error if it has changed. It returns nil
// and no error for a page that was never verified.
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
	// The stamp includes the tree's seed. Otherwise a comparison made for one tree would also count for another tree that
	// reaches this page through a damaged pointer.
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

// confirm stores the hash of a page that was just verified. If the page already has a hash, the two must be equal.
func (p *pages) confirm(page boltpage.Page, seed uint64) error {
	hash := pageHash(page, seed)
	kept := &p.sumOf(page.ID()).hash
	if !kept.CompareAndSwap(0, hash) && kept.Load() != hash {
		return boltpage.At(page.ID(), errPageChanged)
	}
	return nil
}
