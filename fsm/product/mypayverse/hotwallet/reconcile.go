package hotwallet

import (
	"cmp"
	"slices"

	"coffer/fsm/custody"
	"coffer/store"
)

// gasWarning is how many payouts the coins should be enough for.
const gasWarning = 50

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

// denies tells that a hot wallet lacks tokens which fit transfers that the new blocks are said not to have paid.
func (b *books) denies(a Account) bool {
	missing := b.tokensAt(b.ctx, a.Address).Minus(a.Tokens)
	if missing == "" || !b.isHot(a.Address) || b.unexplained(a) {
		return false
	}
	var denied custody.Native
	for _, s := range usedSlots.Scan(b.ctx, depth(b.ID, false), store.CursorBefore(store.Uint64(b.Read.Number+1))) {
		if t, ok := s.carried(b.ctx); ok && s.Sender == a.Address && !t.Moved && t.Amount.Compare(missing) <= 0 {
			denied = denied.Plus(t.Amount)
		}
	}
	return missing.Compare(denied) <= 0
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
	if !w.Counted && a.Nonce > 0 && w.Name != HotName(0) {
		b.recallRotation()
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
