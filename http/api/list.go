package api

import (
	"iter"

	"coffer/store"
)

// List shows one page of rows, and returns where the next one begins.
func List[Row, View any](rows iter.Seq2[store.Cursor, Row], limit int, show func(Row) View) (views []View, next Cursor) {
	page, after := store.Collect(rows, limit)
	for _, row := range page {
		views = append(views, show(row))
	}
	return views, Cursor(after)
}
