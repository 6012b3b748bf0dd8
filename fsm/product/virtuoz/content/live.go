package content

import (
	"bytes"
	"iter"
	"slices"

	"coffer/store"
)

var articles = store.AddIndex(documents, "articles", func(d *Document) (store.Pair[textPair, store.Text], bool) {
	return store.PairOf(pairOf(d.Name.Locale, d.Live.Category), store.Text(d.Live.Title)), d.Name.Kind == Help && d.Live.Number != 0
})

// Live returns a document in the first of the locales in which it is published.
func Live(r store.Reader, kind Kind, slug string, locales []string) (Document, bool) {
	for _, locale := range locales {
		if d, _ := Get(r, Name{kind, slug, locale}.ID()); d.Live.Number != 0 {
			return d, true
		}
	}
	return Document{}, false
}

// Articles visits up to limit published help articles by category and title, each in the
// first of the locales that has it. An empty category means all.
func Articles(r store.Reader, category string, locales []string, after store.Cursor, limit int) iter.Seq2[store.Cursor, Document] {
	var page []article
	for i, locale := range locales {
		var prefix store.Prefix = store.Text(locale)
		if category != "" {
			prefix = pairOf(locale, category)
		}
		for cursor, d := range articles.Scan(r, prefix, after) { // cursors leave the locale out, so all compare
			at, _ := slices.BinarySearchFunc(page, cursor, func(a article, c store.Cursor) int { return bytes.Compare(a.cursor, c) })
			if at >= limit {
				break
			}
			if _, translated := Live(r, Help, d.Name.Slug, locales[:i]); !translated {
				page = slices.Insert(page[:min(len(page), limit-1)], at, article{slices.Clone(cursor), d})
			}
		}
	}
	return func(yield func(store.Cursor, Document) bool) {
		for _, a := range page {
			if !yield(a.cursor, a.document) {
				return
			}
		}
	}
}

type article struct {
	cursor   store.Cursor
	document Document
}
