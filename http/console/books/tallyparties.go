package books

import (
	"context"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// addParties counts the customers of the ledger API. That API has no users, so its customers are the parties behind its accounts.
func (t *tally) addParties(ctx context.Context, reader fsm.Reader) error {
	var after store.Cursor
	for {
		err := readPart(ctx, reader, func(view *store.View) error {
			var parties []book.Party
			parties, after = store.Collect(book.Parties(view, after), store.MaxLimit)
			t.customers += int64(len(parties))
			return nil
		})
		if err != nil || after == nil {
			return err
		}
	}
}
