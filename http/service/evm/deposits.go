package evm

import (
	"context"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// Bounds of one report.
const (
	maxSpan     = 256  // blocks
	receiptSpan = 64   // blocks, where each costs a call
	maxLogs     = 1000 // and the rest of their last block
)

// logsRest is how long a node that has refused the logs of one block is asked for receipts.
const logsRest = 10 * time.Minute

// scanner reads transfers in the way that a node allows.
type scanner struct {
	span      uint64 // blocks to ask for at once
	refusedAt time.Time
}

func (s *scanner) asksForLogs() bool { return time.Since(s.refusedAt) > logsRest }

// scan returns the token's events from the first block up to one that is at most the last.
func (s *scanner) scan(ctx context.Context, node client, token string, first, last uint64) (logs []logEntry, reached uint64, err error) {
	for s.asksForLogs() {
		reached = min(last, first+s.span-1)
		if logs, err = node.logs(ctx, token, first, reached); err == nil {
			s.span = min(2*s.span, maxSpan)
			return logs, reached, nil
		}
		if s.span = max((reached-first+1)/4, 1); reached == first {
			s.refusedAt = time.Now()
		} else if !refusal(err) {
			return nil, 0, err
		}
	}
	if logs, reached, err = node.logsOfReceipts(ctx, token, first, min(last, first+receiptSpan-1)); err != nil {
		s.refusedAt = time.Time{}
	}
	return logs, reached, err
}

// addLogs gives a report its transfers, and may end it sooner for that. Where the node shows
// none it leaves a gap: payouts go on, and later reports bring the deposits.
func (p *pass) addLogs(ctx context.Context, r *hotwallet.Report) error {
	first := r.After.Number + 1
	if p.Gap != 0 {
		first = min(first, p.Gap)
	}
	if p.Settings.Token == "" || first > r.To.Number {
		return nil
	}
	entries, reached, err := p.scanner.scan(ctx, p.node, p.Settings.Token, first, r.To.Number)
	if refusal(err) {
		p.found[hotwallet.DepositsOff], r.Gap = true, first
		return nil
	}
	if err != nil {
		return err
	}
	if reached == uint64(p.head.Number) && p.lacksHead(ctx, entries) {
		return errBehind
	}
	logs := transfers(p.Settings.Token, entries)
	if slices.ContainsFunc(logs, func(l hotwallet.Log) bool { return l.Block < first || l.Block > reached }) {
		return errMoved
	}
	if r.Logs, err = p.ours(ctx, logs); err != nil {
		return err
	}
	if len(r.Logs) > maxLogs {
		reached = r.Logs[maxLogs].Block
		r.Logs = slices.DeleteFunc(r.Logs, func(l hotwallet.Log) bool { return l.Block > reached })
	}
	p.found[hotwallet.DepositsOff], r.Blocks = false, blocksOf(r.Logs, entries)
	return p.endLogs(ctx, r, reached)
}

// lacksHead tells that events came without those of the head. Behind a balancer a node that lags
// answers a range with what it has, but cannot do so for a hash.
func (p *pass) lacksHead(ctx context.Context, entries []logEntry) bool {
	shown := slices.ContainsFunc(entries, func(e logEntry) bool { return e.BlockNumber == p.head.Number })
	if shown || p.head.excludes(p.Settings.Token) || !p.scanner.asksForLogs() {
		return false
	}
	own, err := p.node.logsWhere(ctx, p.Settings.Token, map[string]any{"blockHash": p.head.Hash})
	return len(own) > 0 || refusal(err, "unknown block", "not found") || err != nil && !refusal(err)
}

// endLogs makes a report say that its transfers reach only so far.
func (p *pass) endLogs(ctx context.Context, r *hotwallet.Report, reached uint64) error {
	if reached == r.To.Number {
		return nil
	}
	if p.more = true; reached <= r.After.Number {
		r.Gap = reached + 1
		return nil
	}
	end, err := p.node.header(ctx, reached)
	r.To = end.block()
	return err
}

// ours keeps the transfers that move something from or to a wallet of the customer.
// Anybody can make a log of nothing in any sender's name.
func (p *pass) ours(ctx context.Context, logs []hotwallet.Log) (kept []hotwallet.Log, err error) {
	err = p.lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		for _, l := range logs {
			_, from := hotwallet.WalletAt(v, p.ID, l.From)
			if _, to := hotwallet.WalletAt(v, p.ID, l.To); (from || to) && l.Amount != "" {
				kept = append(kept, l)
			}
		}
		return nil
	})
	return kept, err
}
