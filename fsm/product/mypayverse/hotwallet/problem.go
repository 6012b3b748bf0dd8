package hotwallet

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/store"
)

// Problem is something that a customer's people should look after.
type Problem struct {
	Code  Code       `cbor:"1,keyasint"`
	Since store.Time `cbor:"2,keyasint"`
}

var problemTexts = map[Code]string{
	RPCUnavailable:     "The blockchain node at the customer's rpcUrl is unreachable, limits the rate of calls, or gives unusable responses; if this lasts, check rpcUrl and tokenAddress",
	InsufficientGas:    "The hot wallet cannot pay network fees (gas); send it some of the blockchain's native coin",
	InsufficientFunds:  "The hot wallet holds too few tokens for its pending payouts; send tokens to the hot wallet",
	GasPriceTooHigh:    "Payouts are delayed because the network fee (gas price) is above the limit in COFFER_CHAIN_MAX_GAS_GWEI; wait, or ask an operator to raise the limit",
	HistoryMissing:     "The blockchain node lacks older blocks that Coffer needs, so nothing is booked or signed; set the customer's rpcUrl to a node that has those blocks",
	Restored:           "Payouts are paused because a backup was restored; check the DEBIT transactions, which may be payouts that the backup lacks, then resume payouts",
	ForeignTransaction: "Payouts are paused because one of the customer's wallets has sent a transaction that Coffer has no record of; make sure that the wallet's key was not stolen, then resume payouts",
	ChainChanged:       "Payouts are paused because the blockchain node reports a different blockchain or history than before; check the customer's rpcUrl, then resume payouts",
	GasLow:             "The hot wallet can pay the network fees (gas) of fewer than 50 payouts; send it more of the blockchain's native coin",
	DepositsOff:        "Deposits are not detected because the blockchain node provides neither event logs nor block receipts; set the customer's rpcUrl to another node",
	KeysMissing:        "No payout can be signed because COFFER_CHAIN_KEY lacks a master key of this customer's wallets; ask an operator to restart Coffer's nodes with that key",
	LedgerOverflow:     "A token amount was too large to be booked, so the accounting ledger lacks it; the customer's transactions and wallet balances are still correct",
	ReadingLags:        "No payout is signed until Coffer has read the blockchain up to its newest block; if this lasts, set the customer's rpcUrl to a faster blockchain node",
	FinalityStalled:    "Deposits stay pending because the blockchain node reports no recent block as final; if this lasts, set the customer's rpcUrl to another node",
	BroadcastRefused:   "The blockchain node refuses a signed transaction, and Coffer keeps sending it; if this lasts, set the customer's rpcUrl to another node",
}

// Text says it to people.
func (p Problem) Text() string { return problemTexts[p.Code] }

// Has tells that a problem lasts.
func (c Customer) Has(code Code) bool {
	return slices.ContainsFunc(c.Problems, func(p Problem) bool { return p.Code == code })
}

func (code Code) pauses() bool {
	return code == Restored || code == ForeignTransaction || code == ChainChanged
}

func (c *Customer) raise(code Code, at store.Time) {
	if !c.Has(code) {
		c.Problems = append(slices.Clip(c.Problems), Problem{code, at})
	}
}

func (c *Customer) clear(codes ...Code) {
	c.Problems = slices.DeleteFunc(slices.Clone(c.Problems), func(p Problem) bool { return slices.Contains(codes, p.Code) })
}

// halt pauses until the chain is read and an owner has looked. The first reason stays.
func (c *Customer) halt(reason Code, at store.Time) {
	c.Pause = Pause{Since: cmp.Or(c.Pause.Since, at), Reason: cmp.Or(c.Pause.Reason, reason), Unread: true}
	c.raise(reason, at)
}

// SetPaused starts or ends a pause. It may answer ErrUnread.
func SetPaused(ctx *fsm.Context, customer string, paused bool) (Customer, error) {
	return change(ctx, customer, func(b *books) (Customer, error) {
		switch {
		case paused:
			b.Pause.Since = cmp.Or(b.Pause.Since, ctx.Now)
		case b.Pause.Unread:
			return Customer{}, ErrUnread
		default:
			b.Pause = Pause{}
			b.clear(Restored, ForeignTransaction, ChainChanged, LedgerOverflow)
			b.resumeBuiltIn()
			b.sweepDue()
		}
		return b.Customer, nil
	})
}

func note(ctx *fsm.Context, in Trouble) (fsm.Nothing, error) {
	known := func(code Code) bool { return problemTexts[code] != "" && !legacyLacksCode(ctx, code) }
	reasoned := func(w Wait) bool { return w.Code == "" || w.Code == WouldRevert || known(w.Code) }
	refusal := func(w Wait) bool {
		return slices.Contains([]Code{"", InsufficientGas, FeeTooLow, BroadcastRefused}, w.Code)
	}
	return byLeader(ctx, in.Customer, func(b *books) error {
		if !every(in.Raise, known) || slices.ContainsFunc(in.Clear, Code.pauses) || !every(in.Waits, reasoned) || !every(in.Refusals, refusal) {
			return invalid("code")
		}
		b.clear(in.Clear...)
		for _, code := range in.Raise {
			if b.raise(code, ctx.Now); code.pauses() {
				b.halt(code, ctx.Now)
			}
		}
		for _, w := range in.Waits {
			b.hinder(w)
		}
		for _, w := range in.Refusals {
			if t, _ := Get(ctx, w.Transaction); t.Customer == b.ID && t.State == custody.Submitted {
				b.enter(&t, t.State, w.Code)
			}
		}
		return nil
	})
}

// hinder leaves alone what was signed meanwhile. A sweep does not wait for tokens that are gone.
func (b *books) hinder(w Wait) {
	switch t, _ := Get(b.ctx, w.Transaction); {
	case t.Customer != b.ID || t.State != custody.Approved || b.Paused():
	case w.Code == WouldRevert, w.Code == InsufficientFunds && t.Kind == Transfer:
		b.enter(&t, custody.Failed, WouldRevert)
	case w.Code != t.Code:
		b.enter(&t, custody.Approved, w.Code)
	}
}
