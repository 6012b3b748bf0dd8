package evm

import (
	"context"
	"errors"
	"slices"

	"coffer/fsm/custody"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/eth"
)

// errHistory means that the node does not show what has happened. Nothing is booked meanwhile.
var errHistory = errors.New("the blockchain node lacks blocks or receipts")

// errDenied is a lie that would have a payout made twice. If it lasts, a person has to look.
var errDenied = errors.New("a transaction receipt contradicts a payment that the logs show")

// missing takes a node's refusal for a lack of history.
func missing(err error) error {
	if refusal(err) {
		return errHistory
	}
	return err
}

// addUses gives a report what has used the nonces of open slots. Without it the report must
// not be made: its blocks are not read again.
func (p *pass) addUses(ctx context.Context, r *hotwallet.Report) error {
	p.receipts = p.receiptsAhead(ctx, r.Accounts)
	for _, slot := range p.slots {
		nonce, exact, err := p.nonceAfter(ctx, r, slot.Sender)
		if err != nil {
			return err
		}
		if nonce <= slot.Nonce {
			continue
		}
		after := r.After.Number
		if exact { // it may have been used while a node denied that
			after = min(after, max(slot.SignedAfter, below(after, maxSpan)))
		}
		use, err := p.useOf(ctx, slot, after, r.To.Number)
		switch within := use.Block != 0 && use.Block <= r.To.Number; {
		case err != nil:
			return err
		case !within && exact && !slot.Stopgap():
			return errHistory
		case len(logsOf(use.Hash, r.Logs)) > len(use.Logs):
			return errDenied
		case within:
			use.Sender, use.Nonce = slot.Sender, slot.Nonce
			r.Uses, r.Blocks = append(r.Uses, use), append(r.Blocks, p.confirmed[use.Block])
		}
	}
	return nil
}

// nonceAfter is a sender's nonce exactly at the end of a report, or else at the head.
func (p *pass) nonceAfter(ctx context.Context, r *hotwallet.Report, sender string) (nonce uint64, exact bool, err error) {
	if at := slices.IndexFunc(r.Accounts, func(a hotwallet.Account) bool { return a.Address == sender }); at >= 0 {
		return r.Accounts[at].Nonce, true, nil
	}
	nonce, err = p.node.nonce(ctx, sender, r.Head)
	return nonce, false, err
}

// useOf finds the receipt of a variant, or else reads blocks. It is zero if they have no such nonce.
func (p *pass) useOf(ctx context.Context, slot hotwallet.Slot, after, last uint64) (hotwallet.Use, error) {
	for _, variant := range slices.Backward(slot.Variants) {
		r, err := p.receipt(ctx, variant.Hash)
		if err == nil && r.TransactionHash.Hex() == variant.Hash {
			if use, err := p.useBy(ctx, r); err == nil {
				return use, nil
			}
		}
		if err != nil && !refusal(err) {
			break
		}
	}
	for number := last; number > after; number-- {
		b, err := p.body(ctx, number)
		if err != nil {
			return hotwallet.Use{}, missing(err)
		}
		for _, t := range b.Transactions {
			if lower(t.From) == slot.Sender && uint64(t.Nonce) == slot.Nonce {
				return p.useIn(ctx, b.header, t)
			}
		}
	}
	return hotwallet.Use{}, nil
}

// useBy believes a receipt whose block is on the present branch.
func (p *pass) useBy(ctx context.Context, r receipt) (hotwallet.Use, error) {
	if r.Status == nil {
		return hotwallet.Use{}, errHistory
	}
	use := hotwallet.Use{
		Hash: r.TransactionHash.Hex(), Block: uint64(r.BlockNumber), Reverted: *r.Status == 0,
		Fee: custody.NativeOf(times(r.EffectiveGasPrice.ToInt(), uint64(r.GasUsed))).Plus(custody.NativeOf(r.L1Fee.ToInt())),
	}
	if !use.Reverted {
		use.Logs = transfers(p.Settings.Token, r.Logs)
	}
	block := hotwallet.Block{Number: use.Block, Hash: r.BlockHash.Hex()}
	if p.confirmed[use.Block] != block {
		if err := p.node.confirm(ctx, block); err != nil {
			return use, err
		}
	}
	p.confirmed[use.Block] = block
	return use, nil
}

// useIn finds out what a transaction of a block has done. A node that shows no log at all
// may have lost them, so only the block's bloom or other logs prove that it paid nothing.
func (p *pass) useIn(ctx context.Context, h header, t included) (hotwallet.Use, error) {
	use := hotwallet.Use{Hash: t.Hash.Hex(), Block: uint64(h.Number)}
	p.confirmed[use.Block] = h.block()
	receipts, _ := p.node.receipts(ctx, use.Block) // the logs can do without
	if at := slices.IndexFunc(receipts, func(r receipt) bool { return r.TransactionHash == t.Hash }); at >= 0 {
		return p.useBy(ctx, receipts[at])
	}
	if use.Reverted = t.Input != "0x"; !use.Reverted || h.excludes(p.Settings.Token) {
		return use, nil
	}
	logs, err := p.node.logs(ctx, p.Settings.Token, use.Block, use.Block)
	if err == nil && len(logs) == 0 {
		err = errHistory
	}
	use.Logs = logsOf(use.Hash, transfers(p.Settings.Token, logs))
	use.Reverted = len(use.Logs) == 0
	return use, missing(err)
}

// body reads a block once in a pass, and keeps the transactions of those who have open slots.
func (p *pass) body(ctx context.Context, number uint64) (body, error) {
	if b, ok := p.bodies[number]; ok {
		return b, nil
	}
	b, err := ask[body](ctx, p.node, "eth_getBlockByNumber", eth.Uint64(number), true)
	if err != nil {
		return b, err
	}
	b.Transactions = slices.Clone(slices.DeleteFunc(slices.Clone(b.Transactions), func(t included) bool { return len(p.slotsOf(lower(t.From))) == 0 }))
	p.bodies[number] = b
	return b, nil
}
