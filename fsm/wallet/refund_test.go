package wallet_test

import (
	"math/rand/v2"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// issue asks for one refund as an administrator; the actor stays who it was.
func issue(b *bank.Bank, c wallet.RefundOrder) (done wallet.IssuedRefunds, err error) {
	before, admin := b.Actor, b.Admin()
	b.As(admin)
	defer b.As(before)
	return wallet.IssueRefunds.Submit(b.Caller(), b.Proposer(), wallet.RefundOrders{Rows: []wallet.RefundOrder{c}})
}

func mustIssue(b *bank.Bank, c wallet.RefundOrder) wallet.Refunded {
	b.Helper()
	done, err := issue(b, c)
	if err != nil {
		b.Fatal(err)
	}
	return done.Rows[0].Refunded
}

func TestAMerchantRefundsInPartsAndNeverMoreThanWasPaid(t *testing.T) {
	s := openShop(newBank(t))
	paid := fsmtest.Must(s.Machine, wallet.ChargeCustomer, wallet.Charge{Customer: s.purse, Amount: 1000, Reference: "order 7"})
	back := func(c wallet.ChargeRefund) wallet.Refunded {
		t.Helper()
		return fsmtest.Must(s.Machine, wallet.RefundCharge, c)
	}
	first := back(wallet.ChargeRefund{Transaction: paid.In, Amount: 300})
	s.Equal([]any{first.Amount, first.Left, first.Original, first.Wallet}, []any{ledger.Amount(300), ledger.Amount(700), paid.In, s.till})
	fsmtest.Rejects(s.Machine, wallet.RefundCharge, wallet.ChargeRefund{Transaction: paid.In, Amount: 701}, wallet.ErrRefundExceeds)
	s.Equal(back(wallet.ChargeRefund{Reference: "order 7"}).Amount, ledger.Amount(700))
	fsmtest.Rejects(s.Machine, wallet.RefundCharge, wallet.ChargeRefund{Reference: "order 7"}, wallet.ErrRefunded)
	s.Equal([]ledger.Amount{s.Balance(s.till), s.Balance(s.purse)}, []ledger.Amount{0, 50_000_000 - 1}) // the fee stays
	s.Read(func(v *store.View) {
		m, _ := ledger.Find(v, first.Transaction)
		s.Equal([]any{m.Kind, wallet.OriginalOf(&m), m.PrivateText("merchantKeyId")}, []any{"refund", paid.In, s.key.ID})
		customers, _ := ledger.Find(v, m.Sibling(1))
		s.Equal(wallet.OriginalOf(&customers), paid.Out) // as the customer knows it
	})
	// What the customer knows a charge by is nothing to the merchant.
	fsmtest.Rejects(s.Machine, wallet.RefundCharge, wallet.ChargeRefund{Transaction: paid.Out}, wallet.ErrNoTransaction)
}

func TestAnAdministratorRefundsTheWayTheMoneyCame(t *testing.T) {
	b := newBank(t)
	from, to := two(b)
	sent := fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: to, Amount: 1000})
	got := mustIssue(b, wallet.RefundOrder{Transaction: sent.In, Reason: "sent by mistake"})
	b.Equal([]any{got.Wallet, got.Balance, b.Balance(to), b.Balance(from)}, []any{to, ledger.Amount(0), ledger.Amount(0), ledger.Amount(50_000_000 - 1)})

	b.Set("QPAYNET_DAILY_DEPOSIT_CAP", "1000000")
	in := fsmtest.Must(b.Machine, wallet.DepositFunds, wallet.Payment{Wallet: from, Amount: 500})
	got = mustIssue(b, wallet.RefundOrder{Transaction: in.In, Amount: 200})
	b.Equal([]any{got.Wallet, got.Amount, got.Balance}, []any{from, ledger.Amount(200), ledger.Amount(50_000_000 - 1 + 300)})
	_, err := issue(b, wallet.RefundOrder{Transaction: in.In}) // once, though something is left
	if !wallet.ErrRefunded.Is(err) {
		t.Errorf("a second refund is answered %v", err)
	}
}

func TestAForcedRefundTakesAWalletBelowZero(t *testing.T) {
	b := newBank(t)
	bob := b.Register("bob@example.org")
	to := b.Open("KZT", "", 0)
	ann := b.Register("ann@example.org")
	from := b.Open("KZT", "", 10_000)
	sent := fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: to, Amount: 1000})
	b.As(bob)
	fsmtest.Must(b.Machine, wallet.WithdrawFunds, wallet.Payment{Wallet: to, Amount: 900})
	if _, err := issue(b, wallet.RefundOrder{Transaction: sent.In}); !ledger.ErrInsufficient.Is(err) {
		t.Errorf("a refund of what is gone is answered %v", err)
	}
	b.Equal(mustIssue(b, wallet.RefundOrder{Transaction: sent.In, Force: true}).Balance, ledger.Amount(-901))
	b.CheckInvariants()
	fsmtest.Rejects(b.Machine, wallet.WithdrawFunds, wallet.Payment{Wallet: to, Amount: 1}, ledger.ErrInsufficient)
	fsmtest.Rejects(b.Machine, wallet.CloseWallet, wallet.Close{ID: to}, wallet.ErrNotEmpty)
	b.As(ann)
	fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: to, Amount: 901}) // what comes in fills it up
	b.As(bob)
	fsmtest.Must(b.Machine, wallet.CloseWallet, wallet.Close{ID: to})
}

// Money is frozen to be given back. A closed wallet gives none.
func TestAFrozenWalletGivesMoneyBack(t *testing.T) {
	b := newBank(t)
	from, to := two(b)
	sent := fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: to, Amount: 1000})
	freeze(b, to)
	mustIssue(b, wallet.RefundOrder{Transaction: sent.In})
	b.Equal(b.Balance(to), ledger.Amount(0))
}

// TestRefundsInAnyOrderConserveMoney charges, refunds, freezes and closes at random:
// nothing is given back twice, and nothing is lost. The invariants at the end count
// again.
func TestRefundsInAnyOrderConserveMoney(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	s := openShop(newBank(t))
	s.Set("QPAYNET_FEE_PPM", "0")
	all := s.Balance(s.purse)
	paid, back := map[string]ledger.Amount{}, map[string]ledger.Amount{}
	var charges []wallet.Moved
	for range 300 {
		amount := ledger.Amount(1 + random.IntN(1000))
		if len(charges) == 0 || random.IntN(4) == 0 {
			done := s.charge(amount)
			charges, paid[done.In] = append(charges, done), amount
			continue
		}
		c := charges[random.IntN(len(charges))]
		if random.IntN(3) == 0 {
			amount = 0 // all that is left
		}
		var done wallet.Refunded
		var err error
		if random.IntN(5) == 0 {
			var issued wallet.IssuedRefunds
			if issued, err = issue(s.Bank, wallet.RefundOrder{Transaction: c.Out, Amount: amount, Force: random.IntN(2) == 0}); err == nil {
				done = issued.Rows[0].Refunded
			}
		} else {
			done, err = wallet.RefundCharge.Submit(s.Caller(), s.Proposer(), wallet.ChargeRefund{Transaction: c.In, Amount: amount})
		}
		if back[c.In] += done.Amount; back[c.In] > paid[c.In] {
			t.Fatalf("%d was given back of %d", back[c.In], paid[c.In])
		}
		if _, refused := fsm.AsRejection(err); err != nil && !refused {
			t.Fatal(err)
		}
		if sum := s.Balance(s.purse) + s.Balance(s.till); sum != all {
			t.Fatalf("there are %d instead of %d", sum, all)
		}
	}
}

func refundRefusals() []bank.Refusal {
	const merchants, orders = "wallet.refund_charge/1", "wallet.issue_refunds/1"
	// on asks for a refund of a charge of 1000, as the merchant and as an administrator.
	on := func(code string, change func(s *shop, amount *ledger.Amount)) []bank.Refusal {
		ready := func(b *bank.Bank) (s *shop, paid wallet.Moved, amount ledger.Amount) {
			s = openShop(b)
			paid = s.charge(1000)
			change(s, &amount)
			return s, paid, amount
		}
		return []bank.Refusal{
			bank.On(merchants, code, func(b *bank.Bank) error {
				_, paid, amount := ready(b)
				return bank.Submit(b, wallet.RefundCharge, wallet.ChargeRefund{Transaction: paid.In, Amount: amount})
			}),
			bank.On(orders, code, func(b *bank.Bank) error {
				_, paid, amount := ready(b)
				_, err := issue(b, wallet.RefundOrder{Transaction: paid.Out, Amount: amount})
				return err
			}),
		}
	}
	cases := []bank.Refusal{
		bank.On(merchants, "scope_missing", func(b *bank.Bank) error {
			s := openShop(b)
			s.by(s.owner, func() { s.key = s.newKey("charge") })
			b.As(s.key)
			return bank.Submit(b, wallet.RefundCharge, wallet.ChargeRefund{})
		}),
		bank.On(merchants, "tx_not_found", func(b *bank.Bank) error {
			openShop(b)
			return bank.Submit(b, wallet.RefundCharge, wallet.ChargeRefund{Reference: "none"})
		}),
		bank.On(merchants, "currency_mismatch", func(b *bank.Bank) error {
			paid := openShop(b).charge(1)
			return bank.Submit(b, wallet.RefundCharge, wallet.ChargeRefund{Transaction: paid.In, Currency: "USD"})
		}),
		bank.On(orders, "forbidden", func(b *bank.Bank) error { return bank.Submit(b, wallet.IssueRefunds, wallet.RefundOrders{}) }),
		bank.On(orders, "tx_not_found", func(b *bank.Bank) error { _, err := issue(b, wallet.RefundOrder{Transaction: "tx_0"}); return err }),
		bank.On(orders, "tx_type_not_refundable", func(b *bank.Bank) error {
			own, _ := two(b)
			out := fsmtest.Must(b.Machine, wallet.WithdrawFunds, wallet.Payment{Wallet: own, Amount: 1})
			_, err := issue(b, wallet.RefundOrder{Transaction: out.Out})
			return err
		}),
		bank.On(orders, "second_person_required", func(b *bank.Bank) error {
			b.Set("AEVION_FOUR_EYES", "1")
			b.As(b.Admin())
			in := fsmtest.Must(b.Machine, wallet.DepositFunds, wallet.Payment{Wallet: b.Open("KZT", "", 0), Amount: 5})
			_, err := issue(b, wallet.RefundOrder{Transaction: in.In})
			return err
		}),
		bank.On(orders, "currency_mismatch", func(b *bank.Bank) error {
			_, err := issue(b, wallet.RefundOrder{Transaction: openShop(b).charge(1).Out, Currency: "USD"})
			return err
		}),
	}
	cases = append(cases, on("tx_already_refunded", func(s *shop, _ *ledger.Amount) {
		var paid string
		s.Read(func(v *store.View) {
			page, _, _ := ledger.HistoryOf(v, s.till).Page(nil, 1, func(*ledger.Movement) bool { return true })
			paid = page[0].ID
		})
		fsmtest.Must(s.Machine, wallet.RefundCharge, wallet.ChargeRefund{Transaction: paid})
	})...)
	cases = append(cases, on("refund_exceeds_original", func(_ *shop, amount *ledger.Amount) { *amount = 1001 })...)
	for _, c := range on("wallet_inactive", func(s *shop, _ *ledger.Amount) { freeze(s.Bank, s.purse) }) {
		cases = append(cases, c.InVersion1())
	}
	cases = append(cases, on("insufficient_balance", func(s *shop, _ *ledger.Amount) {
		s.by(s.owner, func() { fsmtest.Must(s.Machine, wallet.WithdrawFunds, wallet.Payment{Wallet: s.till, Amount: 500}) })
	})...)
	// brim is a customer who gets no more: all sums of the account have been used up.
	brim := func(b *bank.Bank) wallet.Moved {
		s := openShop(b)
		s.by(s.customer, func() { s.Verify(); s.purse = s.Open("KZT", "full", 1001) })
		paid := s.charge(1000)
		fsmtest.Must(s.Machine, floodAccount, flood{ledger.System(identity.AEVION, ledger.Fees, "KZT"), s.purse, "KZT", full})
		return paid
	}
	return append(cases, bank.On(merchants, "amount_overflow", func(b *bank.Bank) error {
		return bank.Submit(b, wallet.RefundCharge, wallet.ChargeRefund{Transaction: brim(b).In})
	}), bank.On(orders, "amount_overflow", func(b *bank.Bank) error {
		_, err := issue(b, wallet.RefundOrder{Transaction: brim(b).Out})
		return err
	}))
}
