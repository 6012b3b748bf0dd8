package content

import (
	"iter"
	"regexp"

	"coffer/fsm"
	"coffer/store"
)

// Name says which document is meant. Its locale is written as BCP 47 does.
type Name struct {
	Kind   Kind   `cbor:"1,keyasint"`
	Slug   string `cbor:"2,keyasint"`
	Locale string `cbor:"3,keyasint"`
}

// ID is the name as one text, kind:slug:locale.
func (n Name) ID() store.ID { return store.ID(string(n.Kind) + ":" + n.Slug + ":" + n.Locale) }

var (
	slugForm = regexp.MustCompile(`^[a-z0-9-]{1,80}$`)
	idForm   = regexp.MustCompile(`^(legal|help|email|landing):[a-z0-9-]+:[A-Za-z0-9-]+$`)
)

const maxID = 128

// IsSlug tells whether a text may name a document.
func IsSlug(text string) bool { return slugForm.MatchString(text) }

// IsID tells whether a text has the form of a document's id.
func IsID(id store.ID) bool { return len(id) <= maxID && idForm.MatchString(string(id)) }

// Document is one text in one language, through all its versions.
type Document struct {
	Name      Name       `cbor:"1,keyasint"`
	Latest    int64      `cbor:"2,keyasint"`
	Live      Edition    `cbor:"3,keyasint"` // zero while readers see nothing
	CreatedAt store.Time `cbor:"4,keyasint"`
}

// Edition is the published version, with what an index shows of it.
type Edition struct {
	Number   int64      `cbor:"1,keyasint,omitempty"`
	Digest   store.ID   `cbor:"2,keyasint,omitempty"`
	At       store.Time `cbor:"3,keyasint,omitempty"`
	Title    string     `cbor:"4,keyasint,omitempty"`
	Summary  string     `cbor:"5,keyasint,omitempty"`
	Category string     `cbor:"6,keyasint,omitempty"`
}

// Version is one saving of a document. Its content never changes.
type Version struct {
	Name       Name       `cbor:"1,keyasint"`
	Number     int64      `cbor:"2,keyasint"` // from 1, without gaps
	Status     Status     `cbor:"3,keyasint"`
	Digest     store.ID   `cbor:"4,keyasint"` // see ContentOf
	Author     store.ID   `cbor:"5,keyasint"`
	ApprovedBy store.ID   `cbor:"6,keyasint,omitempty"`
	Note       string     `cbor:"7,keyasint,omitempty"` // the latest one
	CreatedAt  store.Time `cbor:"8,keyasint"`
}

var (
	documents = store.NewTable("content.documents", func(d *Document) store.ID { return d.Name.ID() })
	byKind    = store.AddIndex(documents, "kind", func(d *Document) (store.Pair[store.Text, store.Newest], bool) {
		return store.PairOf(store.Text(d.Name.Kind), store.Newest(d.CreatedAt)), true
	})
	bySlug = store.AddIndex(documents, "slug", func(d *Document) (store.Pair[textPair, store.Newest], bool) {
		return store.PairOf(pairOf(string(d.Name.Kind), d.Name.Slug), store.Newest(d.CreatedAt)), true
	})
	versions = store.NewTable("content.versions", func(v *Version) store.Pair[store.ID, store.Newest] {
		return store.PairOf(v.Name.ID(), store.Newest(v.Number))
	})
	inReview = store.AddIndex(versions, "review", func(v *Version) (store.Pair[store.Text, store.Uint64], bool) {
		return store.PairOf(store.Text(v.Name.Kind), store.Uint64(v.CreatedAt)), v.Status == InReview
	})
)

type textPair = store.Pair[store.Text, store.Text]

func pairOf(first, second string) textPair {
	return store.PairOf(store.Text(first), store.Text(second))
}

// ErrNoDocument refuses a document or a version that does not exist.
var ErrNoDocument = fsm.Reject(fsm.NotFound, "text_not_found")

// Get returns the document of an id, which may be any text.
func Get(r store.Reader, id store.ID) (Document, bool) {
	if !IsID(id) {
		return Document{}, false
	}
	return documents.Get(r, id)
}

// Documents visits those of a kind, newest first: with a slug, only its languages.
func Documents(r store.Reader, kind Kind, slug string, after store.Cursor) iter.Seq2[store.Cursor, Document] {
	if slug != "" {
		return bySlug.Scan(r, pairOf(string(kind), slug), after)
	}
	return byKind.Scan(r, store.Text(kind), after)
}

// Version returns the version of a number.
func (d *Document) Version(r store.Reader, number int64) (Version, bool) {
	return versions.Get(r, store.PairOf(d.Name.ID(), store.Newest(number)))
}

// Versions visits all versions, newest first.
func (d *Document) Versions(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Version] {
	return versions.Scan(r, d.Name.ID(), after)
}

// Submitted visits the versions of a kind that wait for an approver, oldest first.
func Submitted(r store.Reader, kind Kind) iter.Seq2[store.Cursor, Version] {
	return inReview.Scan(r, store.Text(kind), nil)
}
