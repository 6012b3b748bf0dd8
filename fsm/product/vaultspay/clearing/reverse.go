package clearing

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
)

// Reverse gives back some or all of a hold or of a withdrawal, by an amount in the merchant's
// currency. What a clearing has claimed by its amount stays posted. A reversal that overtakes
// its authorization waits for it, and is answered with the stage Unasked.
var Reverse = fsm.Command[Message, Answer]{
	Name: "clearing.reverse/1", Rejects: fsm.Rejections{account.ErrReference, ErrMessage, ledger.ErrTooLarge, fsm.ErrApproverRequired},
	Words: fsm.Words{Title: "Card reversal"},
}

// reverseOrWait is the handler of Reverse.
func reverseOrWait(ctx *fsm.Context, m Message) (Answer, error) {
	tenant := ctx.Actor.Tenant
	if _, used := receipts.Find(ctx, tenant, m.Reference); used || !m.overtakes(ctx) {
		return once(reverse)(ctx, m)
	}
	if err := m.awaitReversal(ctx); err != nil {
		return Answer{}, err
	}
	kept := receipt{WaitsSince: ctx.Now}
	receipts.Keep(ctx, tenant, m.Reference, m.Facts, kept)
	return kept.answer(ctx, tenant), nil
}

func reverse(ctx *fsm.Context, m *Message, p *payment) (Posting, error) {
	switch {
	case p == nil:
		return Posting{}, nil
	case legacyKeepsNoTotals(ctx):
		return Posting{}, p.legacyReverse(ctx, m)
	}
	return Posting{}, p.applyReversal(ctx, m.Reference, m.Money.Amount)
}
