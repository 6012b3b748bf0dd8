package store

import "coffer/store/boltpage"

const maxHeight = 24 // of a tree

// pages are the pages of the file as one transaction sees them. They are read
// as bytes and verified on the way, where bbolt would follow them through its
// mapping and crash, loop or miss a row in silence.
type pages struct{ boltpage.File }

// read returns a branch or leaf page, verified but for its keys and rows. The
// page is in buffer, which grows as needed.
func (p *pages) read(buffer *[]byte, id uint64) (boltpage.Page, error) {
	page, _, err := p.Node(buffer, id, true)
	if err == nil && page.Count() == 0 {
		return nil, boltpage.At(id, boltpage.ErrKind)
	}
	return page, err
}
