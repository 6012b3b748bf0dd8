//go:build measure

package bench

import (
	"context"
	"errors"

	ledger "coffer/http/ledger/client"
)

// shop is a ledger with funded customers, and a client that gets through a change of leader.
type shop struct {
	*books
	customers []string
	api       *ledger.Client
}

func (b *bank) openShop(ctx context.Context) (*shop, error) {
	l, customers, err := b.fundedBooks(ctx, "")
	if err != nil {
		return nil, err
	}
	var urls []string
	for _, n := range b.nodes {
		urls = append(urls, "http://"+n.address)
	}
	api, err := ledger.New(ledger.Config{URLs: urls, Key: l.key, RetryTimeout: patience})
	return &shop{books: l, customers: customers, api: api}, err
}

// post books exactly so many postings between customers.
func (s *shop) post(ctx context.Context, count int) error {
	const rows = 2_000
	for ; count > 0; count -= rows {
		batch := ledger.NewBatch{Atomic: true, Transactions: make([]ledger.NewTransaction, min(rows, count))}
		for i := range batch.Transactions {
			t := between(s.customers)
			batch.Transactions[i].Postings = []ledger.Posting{{Debit: t.debit, Credit: t.credit, Amount: t.amount}}
		}
		if _, err := s.api.PostBatch(ctx, batch); err != nil {
			return err
		}
	}
	return nil
}

// backlogOf waits until a webhook has a failure on record, and returns how many events wait for it.
func (s *shop) backlogOf(ctx context.Context, id string) (waiting int64, err error) {
	err = s.nodes[0].await(ctx, func(ctx context.Context) error {
		hook, err := s.api.Webhook(ctx, id)
		if err != nil {
			return err
		}
		if hook.Delivery == nil || hook.Delivery.LastError == nil || hook.Delivery.Waiting == 0 {
			return errors.New("the webhook shows no failure or no backlog")
		}
		waiting = hook.Delivery.Waiting
		return nil
	})
	return waiting, err
}
