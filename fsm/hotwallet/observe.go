package hotwallet

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/store"
)

const (
	gasWarning = 50 // payouts that the coins should be enough for
	maxSymbol  = 64
)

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
		if slices.ContainsFunc(r.Accounts, b.contradicts) {
			b.halt(ChainChanged, ctx.Now)
			return nil
		}
		b.Read, b.Head, b.HeardAt = r.To, max(r.Head, r.To.Number), ctx.Now
		b.PayoutCost, b.Gap = cmp.Or(r.PayoutCost, b.PayoutCost), r.Gap
		b.clear(RPCUnavailable)
		b.remember(append(r.Blocks, r.To)...)
		b.book(r)
		if b.reconcile(r.Accounts) && b.Read.Number == b.Head && b.Gap == 0 {
			b.Pause.Unread = false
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
	b.bookLogs(logs)
}

// slotFrom returns the first slot that has an account's next nonce or a later one.
func (b *books) slotFrom(a Account) (Slot, bool) {
	if s, ok := SlotOf(b.ctx, b.ID, a.Address, a.Nonce); ok {
		return s, true
	}
	return first(slots.Scan(b.ctx, path(b.ID, a.Address), store.CursorBefore(store.Uint64(a.Nonce))))
}

// contradicts tells that the node calls a nonce free which one of its blocks has used.
func (b *books) contradicts(a Account) bool {
	s, _ := b.slotFrom(a)
	return s.Block != 0
}

// unexplained tells that a nonce is used, and nobody has found out by what.
func (b *books) unexplained(a Account) bool {
	s, open := first(openSlots.Scan(b.ctx, nameIn(b.ID, a.Address), nil))
	return open && s.Nonce < a.Nonce
}

// reconcile holds the hot wallets against the chain. It tells that nothing about them is unknown.
func (b *books) reconcile(accounts []Account) bool {
	explained, seen, pooled := !slices.ContainsFunc(accounts, b.unexplained), false, false
	for _, a := range accounts {
		if !b.isHot(a.Address) {
			continue
		}
		if next := b.recount(a); a.Pending > next {
			pooled = true
		}
		if explained && b.Chain.TokenKnown {
			b.compare(a)
		}
		if a.Address == b.Hot {
			seen = true
			b.gauge(a.Coins)
		}
	}
	return explained && seen && !pooled
}

// recount returns the next nonce. It is the chain's, unless we have signed beyond that.
func (b *books) recount(a Account) uint64 {
	w, _ := b.wallet(a.Address)
	if w.Counted && a.Nonce > w.Nonce {
		b.halt(ForeignTransaction, b.ctx.Now)
	}
	if _, ahead := b.slotFrom(a); !ahead && (!w.Counted || w.Nonce != a.Nonce) {
		w.Nonce, w.Counted = a.Nonce, true
		wallets.Put(b.ctx, w)
	}
	return w.Nonce
}

// compare books what no log explains. Tokens that are missing may have paid any open payout.
func (b *books) compare(a Account) {
	booked, shown := b.sum(b.ctx, inSum, a.Address), b.sum(b.ctx, outSum, a.Address).Plus(a.Tokens)
	t := Transaction{Block: b.Read.Number, Moved: true, Remark: "Found by comparing the balance with the chain"}
	switch shown.Compare(booked) {
	case 0:
		return
	case 1:
		t.Kind, t.To, t.Amount = Credit, a.Address, shown.Minus(booked)
	default:
		t.Kind, t.From, t.Amount = Debit, a.Address, booked.Minus(shown)
		b.halt(ForeignTransaction, b.ctx.Now)
		b.reconsider(func(open Transaction) string {
			return cmp.Or(b.doubt(open), "May have been paid already: tokens have left the hot wallet to an unknown address")
		})
	}
	b.enter(&t, custody.Mined, "")
}

func (b *books) gauge(coins custody.Native) {
	if b.Coins = coins; b.PayoutCost != "" && b.payoutsLeft() < gasWarning {
		b.raise(GasLow, b.ctx.Now)
	} else {
		b.clear(GasLow)
	}
}
