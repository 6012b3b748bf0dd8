package content

import (
	"crypto/sha256"
	"encoding/hex"

	"coffer/store"
)

// Content is what a version says. Bodies are Markdown, everything else is plain text.
type Content struct {
	Title    string    `cbor:"1,keyasint"` // the subject of a mail
	Body     string    `cbor:"2,keyasint,omitempty"`
	Summary  string    `cbor:"3,keyasint,omitempty"` // excerpt of an article, description of a page
	Category string    `cbor:"4,keyasint,omitempty"`
	Sections []Section `cbor:"5,keyasint,omitempty"`
}

// Section is one part of a landing page.
type Section struct {
	Heading   string `cbor:"1,keyasint"`
	Body      string `cbor:"2,keyasint,omitempty"`
	LinkLabel string `cbor:"3,keyasint,omitempty"`
	LinkURL   string `cbor:"4,keyasint,omitempty"`
}

// stored keeps content once, however many versions say the same.
type stored struct {
	Digest  store.ID `cbor:"1,keyasint"`
	Content Content  `cbor:"2,keyasint"`
}

var contents = store.NewTable("content.contents", func(s *stored) store.ID { return s.Digest })

// ContentOf returns the content that a version or an edition names.
func ContentOf(r store.Reader, digest store.ID) Content {
	s, _ := contents.Get(r, digest)
	return s.Content
}

// Size is how many bytes all bodies have.
func (c Content) Size() int {
	size := len(c.Body)
	for _, s := range c.Sections {
		size += len(s.Body)
	}
	return size
}

func (c Content) digest() store.ID {
	sum := sha256.Sum256(store.Encode(c))
	return store.ID(hex.EncodeToString(sum[:]))
}
