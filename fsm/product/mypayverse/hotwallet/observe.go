package hotwallet

import (
	"cmp"
	"slices"

	"coffer/fsm"
)

const maxSymbol = 64

func pin(ctx *fsm.Context, c Contact) (fsm.Nothing, error) {
	return byLeader(ctx, c.Customer, func(b *books) error { return b.pin(c) })
}

func (b *books) pin(c Contact) error {
	switch {
	case c.Chain.ID == 0 || c.Chain.Decimals > finest || len(c.Chain.Symbol) > maxSymbol || c.Chain.TokenKnown && b.Settings.Token == "":
		return invalid("chain")
	case b.Chain.ID == 0 && !isHash(c.Start.Hash):
		return invalid("start")
	case b.Chain.ID == 0:
		b.Chain, b.Read, b.Head, b.HeardAt = c.Chain, c.Start, c.Start.Number, b.ctx.Now
		b.remember(c.Start)
	case b.Chain.ID != c.Chain.ID || b.Chain.Genesis != c.Chain.Genesis:
		b.halt(ChainChanged, b.ctx.Now)
	case !b.Chain.TokenKnown:
		b.Chain = c.Chain
	}
	return nil
}

func observe(ctx *fsm.Context, r Report) (fsm.Nothing, error) {
	return byLeader(ctx, r.Customer, func(b *books) error {
		if !r.valid() {
			return invalid("report")
		}
		if b.Chain.ID == 0 || r.After != b.Read {
			return ErrStale
		}
		before := b.Customer
		if b.book(r); slices.ContainsFunc(r.Accounts, b.contradicts) || slices.ContainsFunc(r.Accounts, b.denies) {
			ctx.Undo() // nothing is believed of a node that contradicts itself
			b.Customer = before
			b.halt(ChainChanged, ctx.Now)
			return nil
		}
		b.Read, b.Head, b.HeardAt = r.To, max(r.Head, r.To.Number), ctx.Now
		b.PayoutCost, b.Gap = cmp.Or(r.PayoutCost, b.PayoutCost), r.Gap
		if b.Unfinal = max(b.Unfinal, min(r.Unfinal, r.To.Number+1)); r.Unfinal == 0 {
			b.Unfinal = 0
		}
		b.remember(append(r.Blocks, r.To)...)
		if b.reconcile(r.Accounts) && b.Read.Number == b.Head && b.Gap == 0 {
			b.Pause.Unread = false
		}
		if b.Recalls && b.reopenGap() {
			b.Recalls = false
		}
		b.finalize()
		b.sweepDue()
		return nil
	})
}

// book takes nonces before logs, so that our own transfers are known when their logs come.
func (b *books) book(r Report) {
	logs, byHash := r.Logs, map[string][]Log{}
	for _, u := range r.Uses {
		logs = append(logs, u.Logs...)
	}
	for _, l := range logs {
		byHash[l.Hash] = append(byHash[l.Hash], l)
	}
	for _, u := range r.Uses {
		u.Logs = byHash[u.Hash]
		b.use(u)
	}
	for _, s := range OpenSlots(b.ctx, b.ID) {
		for _, v := range s.Variants {
			if own := byHash[v.Hash]; len(own) > 0 { // a log needs no receipt to prove it
				b.use(Use{Sender: s.Sender, Nonce: s.Nonce, Hash: v.Hash, Block: own[0].Block, Logs: own})
			}
		}
	}
	for _, a := range r.Accounts {
		b.dropStopgaps(a)
	}
	b.bookLogs(logs, byHash)
}
