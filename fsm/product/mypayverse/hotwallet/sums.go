package hotwallet

import (
	"math"
	"math/big"
	"slices"

	"coffer/fsm/custody"
	"coffer/store"
)

// sum is an exact total over transactions, kept so that no question adds them up. Zero has no row.
type sum struct {
	Name   store.Text     `cbor:"1,keyasint"`
	Amount custody.Native `cbor:"2,keyasint"`
}

var sums = store.NewTable("hotwallet.sums", func(s *sum) store.Text { return s.Name })

// The sums of a customer. Their names are permanent.
const (
	inSum       = "in"       // by address: came on the present chain
	outSum      = "out"      // by address: left on it
	finalSum    = "final"    // by user: confirmed deposits
	floatingSum = "floating" // by user: other deposits
	spentSum    = "spent"    // by user: completed payouts
	heldSum     = "held"     // payouts that are approved and not final
	unpaidSum   = "unpaid"   // of those, what is still in a hot wallet
	daySum      = "day"      // by day, and by day and user: payouts without approval
	openSum     = "open"     // by status: number of open payouts
	sweepSum    = "sweeps"   // in all, and by address: number of open sweeps
)

func sumName(customer string, name []string) store.Text { return path(customer, string(path(name...))) }

// shares is what a transaction adds to sums as it stands.
func (t Transaction) shares() (list []sum) {
	add := func(counts bool, amount custody.Native, name ...string) {
		if counts {
			list = append(list, sum{sumName(t.Customer, name), amount})
		}
	}
	payout, status := t.Kind == Withdraw, t.Status()
	held := payout && (t.State == custody.Approved || t.State.InFlight())
	automatic, day := t.Request.Automatic && t.State != custody.Failed, t.CreatedAt.Day().String()
	sweeping := t.Kind == Transfer && !t.State.Final()

	add(t.Moved && !payout && t.Kind != Debit, t.Amount, inSum, t.To)
	add(t.Moved && (t.ours() || t.Kind == Debit), t.Amount, outSum, t.From)
	add(t.Kind == Deposit && status == Completed, t.Amount, finalSum, t.User)
	add(t.Kind == Deposit && status == Pending, t.Amount, floatingSum, t.User)
	add(payout && t.Moved, t.Amount, spentSum, t.User)
	add(held, t.Amount, heldSum)
	add(held && !t.Moved, t.Amount, unpaidSum)
	add(automatic, t.Amount, daySum, day)
	add(automatic, t.Amount, daySum, day, t.User)
	add(payout && (status == Waiting || status == Pending), "1", openSum, string(status))
	add(sweeping, "1", sweepSum)
	add(sweeping, "1", sweepSum, t.From)
	for _, l := range listings {
		if scope, ok := l.scopeOf(&t); ok {
			list = append(list, sum{scope, "1"})
		}
	}
	return list
}

func (b *books) resum(before, after Transaction) {
	was, is := before.shares(), after.shares()
	b.applyShares(is, was, custody.Native.Plus)
	b.applyShares(was, is, custody.Native.Minus)
}

func (b *books) applyShares(shares, except []sum, apply func(total, share custody.Native) custody.Native) {
	for _, s := range shares {
		if slices.Contains(except, s) {
			continue
		}
		total, _ := sums.Get(b.ctx, s.Name)
		if s.Amount = apply(total.Amount, s.Amount); s.Amount == "" {
			sums.Delete(b.ctx, s.Name)
		} else {
			sums.Put(b.ctx, s)
		}
	}
}

func (c Customer) sum(r store.Reader, name ...string) custody.Native {
	s, _ := sums.Get(r, sumName(c.ID, name))
	return s.Amount
}

func (c Customer) count(r store.Reader, name ...string) int64 { return c.sum(r, name...).Big().Int64() }

func (c Customer) tokensAt(r store.Reader, address string) custody.Native {
	return c.sum(r, inSum, address).Minus(c.sum(r, outSum, address))
}

// balance includes retired hot wallets, whose tokens are on their way to the present one.
func (c Customer) balance(r store.Reader) (total custody.Native) {
	for _, address := range c.HotWallets() {
		total = total.Plus(c.tokensAt(r, address))
	}
	return total
}

// Standing is the hot wallet as of the last block that was read.
type Standing struct {
	Balance          custody.Native
	Held             custody.Native // for payouts that are approved and not final
	PayoutsLeft      int64          // that the coins are enough for
	Waiting, Pending int64          // payouts
}

// Standing never asks the chain.
func (c Customer) Standing(r store.Reader) Standing {
	return Standing{
		Balance: c.balance(r), Held: c.sum(r, heldSum), PayoutsLeft: c.payoutsLeft(),
		Waiting: c.count(r, openSum, string(Waiting)), Pending: c.count(r, openSum, string(Pending)),
	}
}

func (c Customer) payoutsLeft() int64 {
	if c.PayoutCost == "" {
		return 0
	}
	if left := new(big.Int).Quo(c.Coins.Big(), c.PayoutCost.Big()); left.BitLen() < 32 {
		return left.Int64()
	}
	return math.MaxInt32
}

// Totals are the tokens of one user.
type Totals struct {
	Balance   custody.Native // Deposited less Spent, not below zero
	Deposited custody.Native
	Floating  custody.Native // deposits that are not confirmed
	Spent     custody.Native
}

// TotalsOf returns the totals of a wallet's user.
func (c Customer) TotalsOf(r store.Reader, user string) Totals {
	t := Totals{Deposited: c.sum(r, finalSum, user), Floating: c.sum(r, floatingSum, user), Spent: c.sum(r, spentSum, user)}
	t.Balance = t.Deposited.Minus(t.Spent)
	return t
}
