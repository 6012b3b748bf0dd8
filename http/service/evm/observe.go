package evm

import (
	"context"
	"math/big"
	"slices"
	"time"

	"coffer/fsm/custody"
	"coffer/fsm/product/mypayverse/hotwallet"
)

const (
	heartbeat = time.Minute // between reports of a chain that stands still
	payoutGas = 78_000      // 1.2 times what common tokens need; for warnings only
)

// observe books the next stretch of blocks. A crash before the command has changed nothing.
func (p *pass) observe(ctx context.Context) error {
	if p.finality = p.askFinality(ctx); p.head.block() == p.Read && p.Gap == 0 && !p.wantsReport() {
		return nil
	}
	end, err := p.head, error(nil)
	if p.more = uint64(end.Number) > p.Read.Number+maxSpan; p.more {
		if end, err = p.node.header(ctx, p.Read.Number+maxSpan); err != nil {
			return missing(err)
		}
	}
	r := hotwallet.Report{Customer: p.ID, After: p.Read, To: end.block(), Head: uint64(p.head.Number), Unfinal: p.finality.unfinal}
	for _, add := range []func(context.Context, *hotwallet.Report) error{p.addLogs, p.addAccounts, p.addUses} {
		if err := add(ctx, &r); err != nil {
			return err
		}
	}
	if r.To == r.After && r.Gap == p.Gap && !p.wantsReport() {
		return nil
	}
	if market, err := p.market(); err == nil { // blocks are booked without a price too
		r.PayoutCost = custody.NativeOf(transaction{gas: payoutGas, fees: market.fees, value: new(big.Int), dataFee: market.dataFee}.cost())
	}
	r.Blocks = distinct(r.Blocks)
	if err := p.node.confirm(ctx, distinct(r.Blocks, append(p.finality.block, r.After, end.block())...)...); err != nil {
		return err
	}
	p.reportedAt, p.reported = time.Now(), len(r.Accounts) > 0
	err = submit(ctx, p, hotwallet.Observe, r)
	if err == nil && p.reported {
		p.countedAt = r.To
	}
	p.more = p.more && p.Read == r.To && p.Gap == r.Gap // a report that was not believed is no reason to hurry
	return err
}

// wantsReport tells that the books need one though no block is new.
func (p *pass) wantsReport() bool {
	finalized := min(p.finality.unfinal, p.Read.Number+1) > p.Unfinal
	isUncounted := p.wantsAccounts() && p.countedAt != p.Read
	return finalized || isUncounted || p.Pause.Unread || !p.wallets[p.Hot].Counted || time.Since(p.reportedAt) > heartbeat
}

// wantsAccounts reports whether the customer's wallets are read even if no transfer concerns them. That takes calls of its own,
// so an idle customer waits for its turn.
func (p *pass) wantsAccounts() bool {
	return p.hasTurn || p.hasUnsigned || len(p.slots) > 0 || p.Pause.Unread || !p.wallets[p.Hot].Counted
}

// addAccounts gives a report the wallets that send. Nodes keep the state of recent blocks only,
// so a report that catches up may go without.
func (p *pass) addAccounts(ctx context.Context, r *hotwallet.Report) error {
	if len(r.Logs) == 0 && !p.wantsAccounts() {
		return nil
	}
	senders := p.HotWallets()
	for _, slot := range p.slots {
		senders = append(senders, slot.Sender)
	}
	slices.Sort(senders)
	for _, sender := range slices.Compact(senders) {
		a, err := p.node.account(ctx, p.Settings.Token, sender, r.To.Number)
		if err == nil && p.Pause.Unread {
			a.Pending, err = p.node.count(ctx, "eth_getTransactionCount", sender, "pending")
		}
		if refusal(err) && r.To.Number < r.Head {
			r.Accounts = nil
			return nil
		}
		if err != nil {
			return err
		}
		r.Accounts = append(r.Accounts, a)
	}
	return nil
}
