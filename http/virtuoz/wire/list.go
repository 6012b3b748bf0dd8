package wire

import (
	"iter"

	"coffer/http/api"
	"coffer/store"
)

const usualPage = 20

// Page is embedded in the query of a list.
type Page struct {
	Limit  *int       `query:"limit" validate:"min=1,max=100" doc:"20 by default"`
	Cursor api.Cursor `query:"cursor" doc:"next_cursor of the page before"`
}

// Size is how many items the page may have.
func (p Page) Size() int {
	if p.Limit == nil {
		return usualPage
	}
	return *p.Limit
}

// List is one page of items.
type List[T any] struct {
	Items []T     `json:"items"`
	Next  *string `json:"next_cursor" doc:"null on the last page"`
}

// ListOf shows one page of rows, whose scan begins at the page's cursor.
func ListOf[Row, View any](rows iter.Seq2[store.Cursor, Row], page Page, show func(Row) View) List[View] {
	items, next := api.List(rows, page.Size(), show)
	return List[View]{Items: items, Next: Text(next.Store().String())}
}
