package custody_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"coffer/fsm/custody"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// chain makes up what happens, notes what an honest scanner says of it, and knows the truth.
type chain struct {
	*desk
	random               *rand.Rand
	reports              []custody.Observation
	worth, coming, coins ledger.Amount // ann's, on their way to her, on the chain
}

const networkFee = 3

func (c *chain) say(o custody.Observation) {
	o.At = store.Time(len(c.reports) + 1)
	if o.Withdrawal != "" && o.TxID != "" {
		o.NetworkFee = custody.Native(fmt.Sprint(networkFee))
	}
	c.reports = append(c.reports, o)
}

// deposit gets deeper, and is reverted at any depth.
func (c *chain) deposit(txID string, amount ledger.Amount) {
	depth := int64(-1)
	for range 1 + c.random.IntN(7) {
		if depth >= 0 && c.random.IntN(3) == 0 {
			depth = -1
			c.say(gone(0, txID))
		} else {
			depth += 1 + c.random.Int64N(3)
			c.say(c.in(0, txID, amount, depth))
		}
	}
	if depth >= 3 {
		c.worth, c.coins = c.worth+amount, c.coins+amount
	} else if depth >= 0 {
		c.coming += amount
	}
}

// withdrawal is replaced, and given up by mistake, until it fails or is paid once or twice.
func (c *chain) withdrawal(amount ledger.Amount) {
	id := c.signed(amount)
	if c.random.IntN(3) == 0 {
		bank.By(c.Bank, c.operator, custody.RollBack, custody.Rollback{ID: id})
	}
	for range c.random.IntN(4) {
		if c.say(out(0, id, fmt.Sprint(c.random.IntN(3)), c.random.Int64N(3))); c.random.IntN(4) == 0 {
			c.say(failed(0, id))
		}
	}
	payments := c.random.IntN(3)
	for n := range payments {
		c.say(out(0, id, fmt.Sprint(n), 3))
		c.say(out(0, id, fmt.Sprint(n), 4))
		c.worth, c.coins = c.worth-amount, c.coins-amount-networkFee
	}
	if payments > 0 {
		c.worth -= fee
		return
	}
	end := failed(0, id)
	if c.random.IntN(2) == 0 { // reverted
		end.TxID, c.coins = "0", c.coins-networkFee
	}
	c.say(end)
}

// deliver reports everything twice, in any order, and tells whether anything was new.
func (c *chain) deliver() (applied bool) {
	for _, n := range c.random.Perm(2 * len(c.reports)) {
		applied = c.report(c.reports[n/2]).Applied || applied
	}
	return applied
}

func TestTheBooksFollowTheChainInWhateverOrderItIsReported(t *testing.T) {
	seed := testenv.Seed(t)
	c := chain{desk: start(t), random: rand.New(rand.NewPCG(seed, 0)), worth: coin, coins: coin}
	for round := range 8 {
		c.reports = nil
		for n := range 2 {
			c.deposit(fmt.Sprint(round, "-", n), 1+ledger.Amount(c.random.IntN(10_000)))
			c.withdrawal(1 + ledger.Amount(c.random.IntN(10_000)))
		}
		for _, news := range []bool{true, false} {
			c.Equal(c.deliver(), news)
			got := c.books()
			c.Equal(got, books{Available: c.worth + got.Owed, Owed: got.Owed, Incoming: c.coming, Custody: c.coins})
		}
		if t.Failed() {
			t.Fatalf("after %+v", c.reports)
		}
	}
}

func TestALateReorganisationLeavesWhatWasSeenSince(t *testing.T) {
	d := start(t)
	d.report(d.in(3, "first", coin, 1))
	d.Equal(d.report(gone(2, "first")).Deposit.Confirmations, int64(1))
	d.Equal(d.report(d.in(3, "first", coin, 1)).Applied, false)
	d.Equal(d.books(), books{Incoming: coin})
}

func TestAnOlderFailureFreesNothingThatIsOnTheChain(t *testing.T) {
	d := start(t)
	id := d.signed(100)
	d.report(out(5, id, "a", 1))
	d.report(failed(4, id))
	d.Equal(d.books().Held, 100+fee)
	d.report(failed(6, id))
	d.report(out(5, id, "a", 2))
	d.Equal(d.books(), books{Available: coin, Custody: coin})
}
