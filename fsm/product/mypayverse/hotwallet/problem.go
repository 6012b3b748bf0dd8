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
	RPCUnavailable:     "The node behind rpcUrl does not answer as it should",
	InsufficientGas:    "The hot wallet has too few coins for gas",
	InsufficientFunds:  "The hot wallet holds less than its payouts need",
	GasPriceTooHigh:    "The price of gas is above the cap",
	HistoryMissing:     "The node lacks blocks that are needed; set rpcUrl to one that has them",
	Restored:           "A backup was restored; check the DEBIT transactions, then end the pause",
	ForeignTransaction: "A transaction that the books do not know has used a wallet; check it, then end the pause",
	ChainChanged:       "The node shows another chain than before; check rpcUrl, then end the pause",
	GasLow:             "The coins of the hot wallet are enough for fewer than 50 payouts",
	DepositsOff:        "The node gives neither logs nor block receipts, so deposits are not seen",
	KeysMissing:        "COFFER_CHAIN_KEY lacks a key of this customer, so nothing is signed",
	LedgerOverflow:     "An amount was too large for the ledger and is not posted; transactions and balances are exact",
	ReadingLags:        "Blocks are read too slowly to reach the newest one, so nothing is signed; if it lasts, set rpcUrl to a faster node",
	FinalityStalled:    "The node names no recent finalized block, so deposits stay pending",
	BroadcastRefused:   "The node refuses a signed transaction",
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
	known := func(code Code) bool { return problemTexts[code] != "" && code.Since() <= ctx.Version }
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
