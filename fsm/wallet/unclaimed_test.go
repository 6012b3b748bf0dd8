package wallet_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// spent lets a new customer pay all of her only wallet to the shop.
func (s *shop) spent() wallet.Moved {
	s.Helper()
	s.customer = s.Register("eve@example.org")
	s.purse = s.Open("KZT", "", 1001)
	s.As(s.key)
	return s.charge(1000)
}

func (s *shop) refund(paid wallet.Moved, amount ledger.Amount) {
	s.Helper()
	bank.By(s.Bank, s.key, wallet.RefundCharge, wallet.ChargeRefund{Transaction: paid.In, Amount: amount})
}

func unclaimed(b *bank.Bank) (wallets []store.ID) {
	b.Read(func(v *store.View) {
		for _, u := range wallet.AllUnclaimed(v, identity.AEVION, nil) {
			wallets = append(wallets, u.Wallet)
		}
	})
	return wallets
}

func TestARefundLandsWithASuspendedPersonAndInAFrozenWallet(t *testing.T) {
	s := openShop(newBank(t))
	paid := s.spent()
	s.Suspend(s.customer, true)
	s.refund(paid, 100)
	s.Suspend(s.customer, false)
	freeze(s.Bank, s.purse)
	mustIssue(s.Bank, wallet.RefundOrder{Transaction: paid.Out})
	s.Equal([]any{s.Balance(s.purse), len(unclaimed(s.Bank))}, []any{ledger.Amount(1000), 0})
}

func TestAFrozenShopRefundsNothing(t *testing.T) {
	s := openShop(newBank(t))
	paid := s.spent()
	freeze(s.Bank, s.till)
	s.Equal(bank.Submit(s.Bank, wallet.RefundCharge, wallet.ChargeRefund{Transaction: paid.In}), error(wallet.ErrInactive))
}

func TestARefundToAClosedWalletGoesToTheOwnersOpenOne(t *testing.T) {
	s := openShop(newBank(t))
	paid := s.spent()
	s.As(s.customer)
	dollars, other := s.Open("USD", "", 0), s.Open("KZT", "everyday", 0)
	fsmtest.Must(s.Machine, wallet.CloseWallet, wallet.Close{ID: s.purse})
	s.refund(paid, 400)
	mustIssue(s.Bank, wallet.RefundOrder{Transaction: paid.Out})
	s.Equal([]ledger.Amount{s.Balance(s.purse), s.Balance(other), s.Balance(dollars)}, []ledger.Amount{0, 1000, 0})
	s.Equal(len(unclaimed(s.Bank)), 0)
}

func TestARefundToAClosedWalletWaitsUntilItsOwnerOpensAnother(t *testing.T) {
	s := openShop(newBank(t))
	paid := s.spent()
	s.As(s.customer)
	fsmtest.Must(s.Machine, wallet.CloseWallet, wallet.Close{ID: s.purse})
	s.refund(paid, 0)
	s.Open("USD", "", 0)
	s.Equal(unclaimed(s.Bank), []store.ID{s.purse})
	opened := fsmtest.Must(s.Machine, wallet.OpenWallet, wallet.Open{Currency: "KZT"})
	s.Equal([]ledger.Amount{s.Balance(s.purse), s.Balance(opened.ID), opened.Waited}, []ledger.Amount{0, 1000, 1000})
	s.Equal(len(unclaimed(s.Bank)), 0)
}

func TestARefundToADeletedUserIsListedAsUnclaimed(t *testing.T) {
	s := openShop(newBank(t))
	paid := s.spent()
	bank.By(s.Bank, s.customer, identity.DeleteAccount, identity.Delete{Version: 1})
	s.Equal(len(unclaimed(s.Bank)), 0)
	s.refund(paid, 0)
	s.Equal([]any{unclaimed(s.Bank), s.Balance(s.purse)}, []any{[]store.ID{s.purse}, ledger.Amount(1000)})
}

// An operation that says nothing about its payer is guarded, so a new one cannot forget it.
func TestAnOperationIsGuardedUnlessItSaysThatItBooksAFact(t *testing.T) {
	type debit struct {
		From store.ID `cbor:"1,keyasint"`
		Fact bool     `cbor:"2,keyasint"`
	}
	take := fsm.Command[debit, wallet.Moved]{Name: "test.take/1", Rejects: fsm.Rejections{wallet.ErrInactive}}
	b := bank.New(t, fsmtest.Options{}, fsm.Module{Name: "test", Commands: []fsm.Handler{fsm.Handle(take, func(ctx *fsm.Context, d debit) (wallet.Moved, error) {
		op := wallet.Operation{Kind: "fee", Action: "fee", Payer: wallet.Side{Fact: d.Fact}, Payee: wallet.Side{System: ledger.Fees}}
		return wallet.Move(ctx, &op, &wallet.Transfer{From: d.From, Amount: 10})
	})}})
	from, _ := two(b)
	freeze(b, from)
	b.Equal(bank.Submit(b, take, debit{From: from}), error(wallet.ErrInactive))
	b.Equal(fsmtest.Must(b.Machine, take, debit{From: from, Fact: true}).Amount, ledger.Amount(10))
}
