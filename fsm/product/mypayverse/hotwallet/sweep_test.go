package hotwallet_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

func TestASweepGetsGasAndMovesWhatIsConfirmed(t *testing.T) {
	s := newShop(t)
	s.settle(s.transfer(stranger, anns, tokens("7")))
	s.observe(func(r *hotwallet.Report) { r.Accounts[0].Coins = "19" })
	s.Equal(s.customer().Has(hotwallet.GasLow), true)
	refused(s, sweep, "", hotwallet.ErrNoGas)
	s.confirm(s.transfer(stranger, anns, tokens("2")))
	s.Equal(must(s, sweep, "7.1"), hotwallet.Swept{})
	s.Equal(must(s, sweep, "7"), hotwallet.Swept{Wallets: 1, Amount: tokens("7")})
	s.Equal(must(s, sweep, ""), hotwallet.Swept{})

	id := s.all(hotwallet.Transfer)[0].ID
	fuel := s.signing(hot, id)
	fuel.Signatures[0].Coins = "10"
	must(s, hotwallet.Sign, fuel)
	refused(s, hotwallet.Sign, s.signing(anns, id), hotwallet.ErrStale)
	s.settle(sent{hash: fuel.Signatures[0].Variant.Hash, from: hot})
	s.settle(s.sign(id))
	s.holds("1007", "0")
	s.Equal(s.totals().Balance, tokens("9"))

	s.configure(func(c *hotwallet.Settings) { c.SweepMinimum = "2" })
	tx := s.sign(s.all(hotwallet.Transfer)[0].ID)
	tx.reverts = true
	s.settle(tx)
	s.Equal(len(s.all(hotwallet.Transfer)), 2)
	s.Advance(2 * store.Hour)
	s.observe()
	s.settle(s.sign(s.all(hotwallet.Transfer)[0].ID))
	s.holds("1009", "0")
}

func TestARetiredHotWalletPaysWhatItHasSignedAndIsSwept(t *testing.T) {
	s := newShop(t)
	signed, waiting := s.sign(s.pay("10")), s.pay("20")
	must(s, rotate, "hot/1")
	refused(s, rotate, "hot/1", hotwallet.ErrStale)
	refused(s, hotwallet.Sign, s.signing(hot, waiting), hotwallet.ErrStale)
	s.Equal(len(s.all(hotwallet.Transfer)), 0)
	s.confirm(signed)
	coins := func() hotwallet.Signing {
		in := s.signing(hot, "")
		in.Signatures[0].Coins = "900"
		return in
	}
	refused(s, hotwallet.Sign, coins(), hotwallet.ErrStale)
	s.settle(s.sign(s.all(hotwallet.Transfer)[0].ID), s.sign(waiting))
	must(s, hotwallet.Sign, coins())
	s.Equal(s.account(nextHot).Tokens, tokens("970"))
	s.holds("970", "0")
}

func TestTheBuiltInChainConfirmsAtOnce(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}, desk), true, token)
	to := func(address string) store.ID {
		return must(s, pay, hotwallet.Order{Customer: customer, User: "bob", To: address, Amount: "5"}).ID
	}
	s.shows(to(token), hotwallet.Completed, "")
	s.shows(to(token), hotwallet.Completed, "")
	s.shows(to(burn), hotwallet.Cancelled, hotwallet.WouldRevert)
	s.shows(to(address(0xface)), hotwallet.Pending, "")
	must(s, pause, true)
	s.shows(to(anns), hotwallet.Pending, hotwallet.Paused)
	must(s, pause, false)
	s.Equal(s.totals().Balance, tokens("5"))
	must(s, sweep, "")
	must(s, rotate, "hot/1")
	s.holds("999990", "5")
}

func TestListsHavePagesAndTotals(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}, desk), true, "")
	one, two, large, three := s.get(s.pay("1")), s.get(s.pay("2")), s.get(s.pay("200")), s.get(s.pay("3"))
	type list = []hotwallet.Transaction
	for _, c := range []struct {
		filter      hotwallet.Filter
		skip, total int
		want        list
	}{
		{hotwallet.Filter{Customers: []string{"other", customer}}, 1, 4, list{large, two}},
		{hotwallet.Filter{Customers: []string{"other"}}, 0, 0, list{}},
		{hotwallet.Filter{All: true, User: "an"}, 0, 0, list{}},
		{hotwallet.Filter{All: true, Status: hotwallet.Waiting}, 0, 1, list{large}},
		{hotwallet.Filter{All: true, Status: hotwallet.Completed, User: "ann"}, 2, 3, list{one}},
		{hotwallet.Filter{All: true, From: two.CreatedAt, To: large.CreatedAt}, 0, 2, list{large, two}},
	} {
		s.Read(func(v *store.View) {
			page, total := hotwallet.List(v, c.filter, c.skip, 2)
			s.Equal([]any{page, total}, []any{c.want, c.total})
		})
	}
	own := must(s, pay, hotwallet.Order{Customer: customer, User: "ann", To: anns, Amount: "4"})
	w := must(s, provision, hotwallet.Key{})
	s.Read(func(v *store.View) {
		s.Equal(hotwallet.OfWallet(v, w, hotwallet.Withdraw, 2), list{own, three})
		s.Equal(len(hotwallet.OfWallet(v, w, "", 10)), 6)
	})
}
