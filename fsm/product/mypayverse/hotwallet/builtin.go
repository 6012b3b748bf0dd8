package hotwallet

import (
	"strings"

	"coffer/fsm/custody"
)

// The built-in chain is the sandbox: a development chain that confirms within the command.
var builtInChain = Chain{ID: 1337, TokenKnown: true, Decimals: 18, Symbol: "TEST"}

const (
	builtInTokens Tokens = "1000000"
	builtInCoins  Tokens = "100"
	builtInCost   Tokens = "0.0001" // never charged
)

// A payout to an address with one of these endings fails, or stays pending.
const (
	revertingSuffix = "dead"
	pendingSuffix   = "face"
)

func (b *books) openBuiltIn() {
	decimals := builtInChain.Decimals
	b.Chain, b.Coins, b.PayoutCost = builtInChain, builtInCoins.units(decimals), builtInCost.units(decimals)
	b.mine(&Transaction{Kind: grant, To: b.Hot, Amount: builtInTokens.units(decimals)})
}

// runBuiltIn does with an approved transaction what rail and chain would.
func (b *books) runBuiltIn(t *Transaction) {
	switch {
	case !b.BuiltIn || b.Paused() || t.screenedOut(b.ctx) || b.misdirected(b.ctx, *t):
	case t.Kind == Transfer:
		b.mine(t)
	case strings.HasSuffix(t.To, revertingSuffix):
		b.enter(t, custody.Failed, WouldRevert)
	case !strings.HasSuffix(t.To, pendingSuffix):
		b.mine(t)
		if w, ok := b.wallet(t.To); ok {
			arrived, _ := b.see(Deposit, w.User, Log{Hash: t.Hash, Block: t.Block, From: t.From, To: t.To, Amount: t.Amount})
			b.enter(&arrived, custody.Settled, "")
			b.sweepDue()
		}
	}
}

func (b *books) resumeBuiltIn() {
	if b.BuiltIn {
		for _, t := range rows(Unsigned(b.ctx, b.ID)) {
			b.runBuiltIn(&t)
		}
	}
}

// mine settles a transaction in a block of its own.
func (b *books) mine(t *Transaction) {
	b.Head++
	b.Read.Number, b.HeardAt = b.Head, b.ctx.Now
	t.Hash, t.Block, t.Moved = string("0x"+b.ctx.NewID("")[1:]+b.ctx.NewID("")[1:]), b.Head, true
	b.enter(t, custody.Settled, "")
}
