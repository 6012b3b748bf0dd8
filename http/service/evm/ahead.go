package evm

import (
	"context"
	"slices"
	"sync"

	"coffer/fsm/product/mypayverse/hotwallet"
)

// ahead holds answers that were asked for at once. One after the other, the calls for a
// window would take longer than a block.
type ahead[T any] map[string]answered[T]

type answered[T any] struct {
	value T
	err   error
}

// askAhead asks about the first window of some items at once, and waits for all answers.
func askAhead[Item, T any](items []Item, name func(Item) string, call func(Item) (T, error)) ahead[T] {
	all := ahead[T]{}
	for i, a := range atOnce(min(len(items), hotwallet.Window), func(i int) (T, error) { return call(items[i]) }) {
		all[name(items[i])] = a
	}
	return all
}

func atOnce[T any](count int, call func(i int) (T, error)) []answered[T] {
	answers := make([]answered[T], count)
	var asking sync.WaitGroup
	for i := range answers {
		asking.Go(func() { answers[i].value, answers[i].err = call(i) })
	}
	asking.Wait()
	return answers
}

// blocksAtOnce bounds the calls about blocks that are under way for one customer.
const blocksAtOnce = 8

// inWaves makes some calls, blocksAtOnce at a time. It returns the answers before the first that fails.
func inWaves[T any](count int, call func(i int) (T, error)) (values []T, err error) {
	for first := 0; first < count; first += blocksAtOnce {
		for _, a := range atOnce(min(count-first, blocksAtOnce), func(i int) (T, error) { return call(first + i) }) {
			if a.err != nil {
				return values, a.err
			}
			values = append(values, a.value)
		}
	}
	return values, nil
}

// receiptsAhead asks for the receipts of the slots whose nonces are used.
func (p *pass) receiptsAhead(ctx context.Context, accounts []hotwallet.Account) ahead[receipt] {
	used := slices.DeleteFunc(slices.Clone(p.slots), func(s hotwallet.Slot) bool {
		return !slices.ContainsFunc(accounts, func(a hotwallet.Account) bool { return a.Address == s.Sender && a.Nonce > s.Nonce })
	})
	hash := func(s hotwallet.Slot) string { return s.Last().Hash }
	return askAhead(used, hash, func(s hotwallet.Slot) (receipt, error) { return p.receipt(ctx, hash(s)) })
}

func (p *pass) receipt(ctx context.Context, hash string) (receipt, error) {
	if a, ok := p.receipts[hash]; ok {
		return a.value, a.err
	}
	return ask[receipt](ctx, p.node, "eth_getTransactionReceipt", hash)
}

// draftsAhead tries the transfers that have room in the window, and that nothing has hindered yet.
func (s *signing) draftsAhead(ctx context.Context, queue []hotwallet.Transaction, room int) ahead[transaction] {
	next := slices.DeleteFunc(slices.Clone(queue[:min(len(queue), room)]), func(t hotwallet.Transaction) bool { return t.Code != "" })
	id := func(t hotwallet.Transaction) string { return string(t.ID) }
	return askAhead(next, id, func(t hotwallet.Transaction) (transaction, error) { return s.draftTransfer(ctx, t) })
}

func (s *signing) draftTransfer(ctx context.Context, t hotwallet.Transaction) (transaction, error) {
	if a, ok := s.drafts[string(t.ID)]; ok {
		return a.value, a.err
	}
	return s.draft(ctx, t.From, s.Settings.Token, transferData(t.To, t.Amount))
}
