package hotwallet_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// balances are those of the customer's ledger that are not zero, with * for the code of its token.
func (s *shop) balances() map[string]ledger.Amount {
	all, code := map[string]ledger.Amount{}, s.customer().TokenCode
	s.Read(func(v *store.View) {
		for _, b := range ledger.Balances(v) {
			all[strings.Replace(ledger.BuiltInName(store.ID(b.Account)), ":"+code+":", ":*:", 1)] = ledger.Amount(b.Amount)
		}
	})
	return all
}

func (s *shop) finalizeUpgrade() {
	bank.By(s.Bank, fsm.Actor{Kind: fsm.Operator, ID: "root"}, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	s.As(fsm.Actor{Kind: fsm.Node, ID: "node-1"})
}

func TestTheSameSymbolOnAnotherChainOrContractIsAnotherCurrency(t *testing.T) {
	codes := map[string]bool{}
	for _, c := range []struct {
		chain    uint64
		contract string
	}{{56, token}, {56, payee}, {1, token}} {
		s, chain := openShop(bank.New(t, fsmtest.Options{}, desk), false, c.contract), testChain
		chain.ID, chain.Symbol = c.chain, "USD"
		must(s, hotwallet.Pin, hotwallet.Contact{Customer: customer, Chain: chain, Start: s.head()})
		code := s.customer().Currency()
		codes[code] = true
		s.Read(func(v *store.View) {
			decimals, _ := book.Decimals(v, customer, code)
			s.Equal([]any{code[:4], book.Defines(v, customer, code), decimals}, []any{"USDX", true, 6})
		})
	}
	if len(codes) != 3 {
		t.Errorf("three tokens have the codes %v", codes)
	}
}

func TestWhatVersion1PostedIsCarriedOverOnceAndCanBeReversed(t *testing.T) {
	s := fundedShop(t, fsmtest.Options{Version: 1})
	s.settle(s.transfer(hot, payee, tokens("10")))
	s.settle(s.transfer(stranger, anns, tokens("2")))
	s.Equal(s.customer().Currency(), money.Token)
	before := map[string]ledger.Amount{}
	for name, amount := range s.balances() {
		before[strings.Replace(name, ":TOKEN:", ":*:", 1)] = amount
	}
	s.Equal(before["settlement:*:deposits"], ledger.Amount(2_000_000))

	s.finalizeUpgrade()
	for range 2 {
		s.observe()
		s.Equal(s.balances(), before)
	}
	s.replace(finality + 1)
	s.observe()
	delete(before, "settlement:*:deposits")
	before["funding:*:custody"] += 2_000_000
	s.Equal(s.balances(), before)
}

func TestABalanceBeyondOnePostingIsCarriedOver(t *testing.T) {
	s := fundedShop(t, fsmtest.Options{Version: 1})
	s.settle(s.transfer(stranger, hot, tokens("9000000000")))
	s.settle(s.transfer(stranger, hot, tokens("9000000000")))
	s.finalizeUpgrade()
	s.settle(s.transfer(stranger, hot, tokens("1")))
	const all = 18_000_001_001_000_000
	s.Equal(s.balances(), map[string]ledger.Amount{"funding:*:custody": -all, "settlement:*:hot": all})
}
