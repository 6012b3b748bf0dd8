//go:build linux

package rig

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"coffer/store/boltpage"
)

// diskImage has the pages that a bbolt file uses at one moment. Its node is stopped or paused meanwhile.
type diskImage struct {
	t     *testing.T
	path  string
	file  boltpage.File
	pages []usedPage
}

type usedPage struct {
	boltpage.Page
	tree string
}

// place is the same for the older and the newer form of a page.
func (p usedPage) place() string { return fmt.Sprintf("%s %v %x", p.tree, p.Kind(), p.Key(0)) }

func readImage(t *testing.T, path string) *diskImage {
	file, err := os.Open(path)
	check(t, err)
	t.Cleanup(func() { check(t, file.Close()) })
	image := &diskImage{t: t, path: path, file: boltpage.File{Bytes: file, PageSize: os.Getpagesize()}}
	for id := range uint64(2) {
		meta, _, err := boltpage.ParseMeta(image.read(id))
		if err == nil && meta.Transaction >= image.file.Transaction {
			image.file.Meta = meta
		}
	}
	image.addTree("", image.file.Root)
	return image
}

func (d *diskImage) read(id uint64) []byte {
	page := make([]byte, d.file.PageSize)
	_, err := d.file.Bytes.ReadAt(page, int64(id)*int64(len(page)))
	check(d.t, err)
	return page
}

func (d *diskImage) write(id uint64, content []byte) {
	file, err := os.OpenFile(d.path, os.O_WRONLY, 0)
	check(d.t, err)
	_, err = file.WriteAt(content, int64(id)*int64(d.file.PageSize))
	check(d.t, err)
	check(d.t, file.Close())
}

func (d *diskImage) addTree(name string, id uint64) {
	page, padding, err := d.file.Node(new([]byte), id, true)
	check(d.t, err)
	d.pages = append(d.pages, usedPage{page[:len(page)-len(padding)], name})
	for i := range page.Count() {
		if page.Kind() == boltpage.Branch {
			d.addTree(name, page.Child(i))
			continue
		}
		flags, key, value := page.Item(i)
		if flags != boltpage.BucketElement {
			continue
		}
		root, _ := boltpage.Bucket(value)
		if root != 0 {
			d.addTree(name+"/"+string(key), root)
		}
	}
}

// anyPage picks a page of the balances as often as any other, since those are few and matter most.
func anyPage(random *rand.Rand, pages []usedPage) usedPage {
	balances := slices.DeleteFunc(slices.Clone(pages), func(p usedPage) bool { return !strings.HasSuffix(p.tree, "/ledger.accounts") })
	if len(balances) > 0 && random.IntN(2) == 0 {
		return anyOf(random, balances)
	}
	return anyOf(random, pages)
}

// pageFault is one way in which a disk goes wrong. It returns the tree that it has hit.
type pageFault struct {
	name    string
	inflict func(now, before *diskImage, random *rand.Rand) string
}

// pageFaults ends with the one that only state.db may meet.
var pageFaults = []pageFault{
	{"a flipped bit", (*diskImage).flipBit},
	{"a lost write", (*diskImage).loseWrite},
	{"a repeated write", (*diskImage).repeatWrite},
	{"a misplaced write", (*diskImage).misplaceWrite},
	{"a lost file", (*diskImage).loseFile},
}

// flipBit hits the header and the elements of a page as often as all of it, since they have no checksum.
func (d *diskImage) flipBit(_ *diskImage, random *rand.Rand) string {
	p := anyPage(random, d.pages)
	content := slices.Clone(p.Page)
	within := anyOf(random, []int{len(content), boltpage.HeaderSize + p.Count()*boltpage.ElementSize})
	content[random.IntN(within)] ^= 1 << random.IntN(8)
	d.write(p.ID(), content)
	return p.tree
}

// loseWrite is the worst that a lost write can leave: a sound page of the right place, with older rows.
func (d *diskImage) loseWrite(before *diskImage, random *rand.Rand) string {
	older := map[string]boltpage.Page{}
	for _, p := range before.pages {
		older[p.place()] = p.Page
	}
	const idBytes = 8
	changed := slices.DeleteFunc(slices.Clone(d.pages), func(p usedPage) bool {
		return older[p.place()] == nil || slices.Equal(older[p.place()][idBytes:], p.Page[idBytes:])
	})
	if len(changed) == 0 {
		return d.flipBit(before, random)
	}
	p := anyPage(random, changed)
	content := make([]byte, (int(p.Overflow())+1)*d.file.PageSize)
	copy(content, older[p.place()])
	boltpage.Order.PutUint64(content, p.ID())
	d.write(p.ID(), content)
	return p.tree
}

// repeatWrite writes an earlier page once more, over what has taken its place.
func (d *diskImage) repeatWrite(before *diskImage, random *rand.Rand) string {
	for _, i := range random.Perm(len(before.pages)) {
		old := before.pages[i]
		at := slices.IndexFunc(d.pages, func(p usedPage) bool { return p.ID() == old.ID() && !slices.Equal(p.Page, old.Page) })
		if at >= 0 {
			d.write(old.ID(), old.Page[:cap(old.Page)][:d.file.PageSize])
			return d.pages[at].tree
		}
	}
	return d.flipBit(before, random)
}

func (d *diskImage) misplaceWrite(_ *diskImage, random *rand.Rand) string {
	p := anyPage(random, d.pages)
	d.write(p.ID(), d.read(anyOf(random, d.pages).ID()))
	return p.tree
}

func (d *diskImage) loseFile(*diskImage, *rand.Rand) string {
	check(d.t, os.Remove(d.path))
	return "all"
}

// largeFileBytes is more than a start verifies before it serves.
const largeFileBytes = 257 << 20

func (d *diskImage) isLarge() bool { return d.file.High*uint64(d.file.PageSize) >= largeFileBytes }

// enlarge adds free pages to a stopped node's state.db. They take no room, and the new free list lies at their end.
func (d *diskImage) enlarge() {
	if d.isLarge() {
		return
	}
	size := uint64(d.file.PageSize)
	listAt := largeFileBytes / size
	isUsed := make([]bool, listAt)
	for _, p := range d.pages {
		for id := p.ID(); id <= p.ID()+p.Overflow(); id++ {
			isUsed[id] = true
		}
	}
	order := boltpage.Order
	const longCount = 0xffff // The length of such a list stands in its first element.
	list := make([]byte, boltpage.HeaderSize+8)
	for id := uint64(2); id < listAt; id++ {
		if !isUsed[id] {
			list = order.AppendUint64(list, id)
		}
	}
	overflow := uint64(len(list)) / size
	order.PutUint64(list, listAt)
	order.PutUint16(list[8:], boltpage.Freelist)
	order.PutUint16(list[10:], longCount)
	order.PutUint32(list[12:], uint32(overflow))
	order.PutUint64(list[16:], uint64(len(list)-24)/8)
	d.write(listAt, append(list, make([]byte, size)...))

	page := d.read(d.file.Transaction % 2)
	meta := page[boltpage.HeaderSize:][:boltpage.MetaSize]
	order.PutUint64(meta[32:], listAt)
	order.PutUint64(meta[40:], listAt+overflow+1)
	sum := fnv.New64a()
	_, _ = sum.Write(meta[:56]) // A hash takes every write.
	order.PutUint64(meta[56:], sum.Sum64())
	d.write(d.file.Transaction%2, page)
}
