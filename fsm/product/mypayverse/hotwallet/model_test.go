package hotwallet_test

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// history does things to a shop at random. Its pool forgets nothing that was ever signed,
// and each payout has a recipient of its own, whose balance says how often it was paid.
type history struct {
	*shop
	*rand.Rand
	pool    []sent
	payouts []store.ID
}

func TestRandomHistoriesPayEachPayoutOnceOrNever(t *testing.T) {
	ends := map[hotwallet.Code]bool{}
	for seed := range uint64(5) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			h := &history{shop: fundedShop(t, fsmtest.Options{Unchecked: seed > 0}), Rand: rand.New(rand.NewPCG(seed, 17))}
			h.configure(func(c *hotwallet.Settings) { c.AutoLimit, c.SweepMinimum = "7", "2" })
			h.order()
			h.signAll()
			steps := []func(){h.order, h.meddle, h.signAll, h.signAgain, h.mineSome, h.disturb, h.resume}
			for i := range 400 {
				if steps[h.IntN(len(steps))](); i%100 == 0 {
					h.CheckInvariants()
				}
			}
			h.finish()
			h.CheckInvariants()
			for _, id := range h.payouts {
				p := h.get(id)
				if ends[p.Code] = true; p.State != custody.Settled {
					p.Amount = ""
				}
				h.Equal(h.account(p.To).Tokens, p.Amount)
			}
			h.holds(h.account(hot).Tokens.Plus(h.account(nextHot).Tokens).Format(18), "0")
			h.Equal(tokens(strconv.Itoa(h.posted()/1e6)), h.account(hot).Tokens.Plus(h.account(nextHot).Tokens).Plus(h.account(anns).Tokens))
			for _, seen := range append(h.all(hotwallet.Credit), h.all(hotwallet.Debit)...) {
				h.Equal(seen.Remark, "") // no difference had to be booked
			}
		})
	}
	for _, code := range []hotwallet.Code{"", hotwallet.RevertedOnChain, hotwallet.CancelledByRequest, hotwallet.ForeignTransaction, hotwallet.Expired} {
		if !ends[code] {
			t.Errorf("no payout has ended with %q", code)
		}
	}
}

// try submits what may well be refused.
func try[In, Out any](h *history, c fsm.Command[In, Out], in In) {
	if err := bank.Submit(h.Bank, c, in); err != nil {
		if _, refused := fsm.AsRejection(err); !refused {
			h.Fatal(err)
		}
	}
}

func (h *history) order() {
	o := order(hotwallet.Tokens(strconv.Itoa(1 + len(h.payouts)%9)))
	o.To = address(100 + len(h.payouts))
	h.payouts = append(h.payouts, must(h.shop, pay, o).ID)
}

func (h *history) recent(count int) int { return count - 1 - h.IntN(min(count, 5)) }

func (h *history) meddle() {
	if id := h.payouts[h.recent(len(h.payouts))]; h.IntN(3) == 0 {
		try(h, cancel, id)
	} else {
		try(h, decide, hotwallet.Decision{ID: id, Approve: h.IntN(4) > 0})
	}
}

// signAll also offers a payout in whatever state, as a deposed leader would.
func (h *history) signAll() {
	ids := []store.ID{h.payouts[h.recent(len(h.payouts))]}
	h.Read(func(v *store.View) {
		for _, t := range hotwallet.Unsigned(v, customer) {
			ids = append(ids, t.ID)
		}
	})
	for _, id := range ids {
		if tx, err := h.trySign(id); err == nil {
			h.pool = append(h.pool, tx)
		}
	}
}

func (h *history) signAgain() {
	if tx, stored := h.vary(h.pool[h.recent(len(h.pool))], h.IntN(2) == 0); stored {
		h.pool = append(h.pool, tx)
	}
}

// mineSome fills a block with any of the transactions whose turn it is.
func (h *history) mineSome() {
	h.mine()
	last := &h.blocks[len(h.blocks)-1]
	for _, sender := range []string{stranger, anns, hot, hot, nextHot, nextHot} {
		a := h.account(sender)
		rivals := slices.DeleteFunc(slices.Clone(h.pool), func(tx sent) bool { return tx.from != sender || tx.nonce != a.Nonce })
		if len(rivals) == 0 {
			continue
		}
		tx := rivals[h.IntN(len(rivals))]
		if tx.reverts = h.IntN(10) == 0 || sender != stranger && tx.amount.Compare(a.Tokens) > 0; h.IntN(10) == 0 {
			tx.amount = ""
		}
		last.txs = append(last.txs, tx)
	}
}

func (h *history) disturb() {
	switch n := h.IntN(50); {
	case n < 20:
		h.replace(1 + h.IntN(finality-1))
	case n < 35:
		h.pool = append(h.pool, h.transfer(stranger, anns, tokens("1")))
	case n < 42:
		h.pool = append(h.pool, h.transfer(h.customer().Hot, stranger, tokens("1")))
	case n < 49:
		h.Advance(2 * store.Day)
		try(h, hotwallet.Expire, fsm.Nothing{})
	default:
		try(h, rotate, "hot/1")
	}
}

func (h *history) resume() {
	h.observe()
	h.Equal(h.customer().Has(hotwallet.ChainChanged), false)
	must(h.shop, pause, false)
}

// finish lets the chain take all that is left.
func (h *history) finish() {
	for idle := 0; idle <= finality; idle++ {
		h.resume()
		h.signAll()
		if h.mineSome(); len(h.blocks[len(h.blocks)-1].txs) > 0 {
			idle = -1
		}
	}
}
