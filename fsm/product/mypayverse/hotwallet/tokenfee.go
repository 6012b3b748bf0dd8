package hotwallet

import (
	"math/big"
	"slices"

	"coffer/fsm/custody"
	"coffer/store"
)

// Some tokens keep a part of each transfer. The sender loses the whole amount, the recipient's log
// shows less, and the rest may have a log of its own.

// debitsTo finds a payout that a restore has forgotten by its recipient, who may have got less than was asked for.
var debitsTo = store.AddIndex(transactions, "recipient", func(t *Transaction) (dated, bool) {
	return t.in(path(t.Customer, t.To)), t.Kind == Debit && t.Remark == ""
}).Since(2)

// mayArriveAs reports whether an amount may be what a token's fee has left of a transaction, if the fee is at most a tenth.
func (t Transaction) mayArriveAs(arrived custody.Native) bool {
	tenFees := new(big.Int).Mul(t.Amount.Minus(arrived).Big(), big.NewInt(10))
	return arrived.Compare(t.Amount) <= 0 && tenFees.Cmp(t.Amount.Big()) <= 0
}

// debitLessFee returns the newest debit within doubtSpan that may be a payout less the token's fee.
func (b *books) debitLessFee(t Transaction) (Transaction, bool) {
	if legacyIgnoresTokenFees(b.ctx) || !debitsTo.Ready(b.ctx) {
		return Transaction{}, false
	}
	compared := 0
	for _, debit := range debitsTo.Scan(b.ctx, path(t.Customer, t.To), nil) {
		isTooOld := b.ctx.Now > debit.CreatedAt.Add(doubtSpan)
		if isTooOld || legacyStopsComparingDebits(b.ctx, compared) {
			break
		}
		if t.mayArriveAs(debit.Amount) {
			return debit, true
		}
		compared++
	}
	return Transaction{}, false
}

// takenFrom adds up what the logs of one transaction take from an address. A repeated log counts once.
func takenFrom(address string, logs []Log) (total custody.Native) {
	counted := map[uint64]bool{}
	for _, l := range logs {
		if l.From == address && !counted[l.Place] {
			total, counted[l.Place] = total.Plus(l.Amount), true
		}
	}
	return total
}

// paymentIn finds the log of a use that pays a transaction, or returns -1. If the slot knows the mined hash,
// any amount that reaches the recipient counts. Under another hash with the same nonce, the amount may lack only a token's fee.
func (b *books) paymentIn(u Use, s Slot, t Transaction) int {
	arrives := func(l Log) bool { return l.From == t.From && l.To == t.To && l.Amount != "" }
	at := slices.IndexFunc(u.Logs, func(l Log) bool { return arrives(l) && l.Amount == t.Amount })
	if _, known := s.Variant(u.Hash); at < 0 && !legacyIgnoresTokenFees(b.ctx) {
		amountFits := func(l Log) bool { return known || t.mayArriveAs(l.Amount) }
		return slices.IndexFunc(u.Logs, func(l Log) bool { return arrives(l) && amountFits(l) })
	}
	return at
}

// bookTokenFee notes that less has arrived than was sent. A sweep counts with its whole amount
// in the hot wallet, so its fee leaves that wallet as a Debit.
func (b *books) bookTokenFee(t *Transaction, arrived Log, together []Log) {
	fee := t.Amount.Minus(arrived.Amount)
	if fee == "" {
		return
	}
	t.Remark = "The token has kept a fee of " + fee.Format(int(b.Chain.Decimals))
	for _, l := range together {
		if l.From == t.From && l.Place != arrived.Place && takenFrom(t.From, together).Compare(t.Amount) <= 0 {
			b.adopt(Transaction{ID: t.ID}, l)
		}
	}
	if t.Kind == Transfer {
		debit := b.bookedAs(Debit, arrived)
		debit.Kind, debit.User, debit.From, debit.To, debit.Amount = Debit, "", t.To, b.Settings.Token, fee
		debit.Hash, debit.Place, debit.Block, debit.Moved = arrived.Hash, arrived.Place, t.Block, true
		debit.Remark = "The token's fee for transaction " + string(t.ID)
		b.enter(&debit, custody.Mined, "")
	}
}

// isTokenFee reports whether a log is a part of a payout or sweep, whose amount covers it.
func (b *books) isTokenFee(l Log, together []Log) bool {
	taken := takenFrom(l.From, together)
	covers := func(t Transaction) bool { return t.Moved && t.From == l.From && taken.Compare(t.Amount) <= 0 }
	return !legacyIgnoresTokenFees(b.ctx) && slices.ContainsFunc(together, func(other Log) bool {
		if other.From != l.From {
			return false
		}
		return covers(b.bookedAs(Withdraw, other)) || covers(b.bookedAs(Transfer, other))
	})
}
