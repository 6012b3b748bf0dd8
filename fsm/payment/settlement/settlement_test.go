package settlement_test

import (
	"math/rand/v2"
	"strconv"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/wallet"
	"coffer/node/tools/testenv"
	"coffer/store"
)

func TestRefusals(t *testing.T) {
	type partner = *bank.Partner
	deposit := func(code string, prepare func(partner) settlement.Order) bank.Refusal {
		return bank.OfPartner(settlement.DepositFunds, code, prepare)
	}
	reverse := func(code string, between func(partner, settlement.Reverse)) bank.Refusal {
		return bank.OfPartner(settlement.ReverseDeposit, code, func(p partner) settlement.Reverse {
			r := settlement.Reverse{Transaction: p.Deposit(p.Pesos, 5).Transaction}
			p.As(p.Server)
			between(p, r)
			return r
		})
	}
	bank.CheckRefusals(t, "settlement.", []bank.Refusal{
		bank.OfSeenKey(settlement.DepositFunds, func(b *bank.Bank) settlement.Order {
			p := b.NewPartner().OnBankRail()
			p.Book(payment.Funded, 100, "in")
			return bank.Deposit(p.Pesos, 100, "")
		}),
		deposit("wallet_not_found", func(p partner) settlement.Order { p.NewPartner(); return bank.Deposit(p.Pesos, 1, "") }),
		deposit("insufficient_settlement_balance", func(p partner) settlement.Order { return bank.Deposit(p.OnBankRail().Pesos, 1, "") }),
		deposit("amount_overflow", func(p partner) settlement.Order {
			p.Deposit(p.Pesos, ledger.MaxAmount)
			return bank.Deposit(p.Pesos, 1, "")
		}),
		deposit("payment_ref_conflict", func(p partner) settlement.Order {
			fsmtest.Must(p.Machine, settlement.DepositFunds, bank.Deposit(p.Pesos, 1, "x"))
			p.Identify(p.Enrol("bob"))
			return bank.Deposit(p.Account("COP"), 1, "x")
		}),
		deposit("currency_mismatch", func(p partner) settlement.Order {
			return settlement.Order{Payment: wallet.Payment{Wallet: p.Pesos, Amount: 1, Currency: "USD"}}
		}),
		deposit("wallet_inactive", func(p partner) settlement.Order {
			p.Stop(bank.PartnerRef(p.Tenant.ID))
			return bank.Deposit(p.Pesos, 1, "")
		}),
		reverse("wallet_inactive", func(p partner, _ settlement.Reverse) { p.Stop(bank.CustomerRef(p.User)) }),
		reverse("amount_overflow", func(p partner, _ settlement.Reverse) { p.WearOut() }),
		reverse("deposit_not_found", func(p partner, _ settlement.Reverse) { p.As(p.NewPartner().Server) }),
		reverse("deposit_reversed", func(p partner, r settlement.Reverse) { fsmtest.Must(p.Machine, settlement.ReverseDeposit, r) }),
		reverse("insufficient_balance", func(p partner, _ settlement.Reverse) {
			bank.By(p.Bank, p.User, payment.OrderPayout, bank.Payout(1, "r"))
		}),
	})
}

func TestAnExternalIDHoldsForEverAndInOneTenant(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	first := fsmtest.Must(p.Machine, settlement.DepositFunds, bank.Deposit(p.Pesos, 7, "x"))
	p.Advance(400 * store.Day)
	p.Equal(fsmtest.Must(p.Machine, settlement.DepositFunds, bank.Deposit(p.Pesos, 7, "x")), first)
	p.Equal(p.Balance(p.Pesos), ledger.Amount(7))
	rival := p.NewPartner()
	fsmtest.Must(p.Machine, settlement.DepositFunds, bank.Deposit(rival.Pesos, 8, "x"))
}

// Whatever happens, users get only what was confirmed or lent, and nothing is paid out while
// the partner is beyond its limit.
func TestRandomHistoriesAgainstAModel(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	p := bank.New(t, fsmtest.Options{}).NewPartner().OnBankRail()
	var want settlement.Position
	var open []payment.Payment
	for step := range 150 {
		amount, id := ledger.Amount(1+random.IntN(100)), strconv.Itoa(step)
		switch random.IntN(9) {
		case 0, 1:
			p.Book(payment.Funded, amount, id)
			want.Balance += amount
		case 2:
			p.Book(payment.FundingReversed, amount, id)
			want.Balance -= amount
		case 3:
			p.Book(payment.CreditLimit, amount, "")
			want.CreditLimit = amount
		case 4, 5:
			err := bank.Submit(p.Bank, settlement.DepositFunds, bank.Deposit(p.Pesos, amount, id))
			if p.Equal(err == nil, amount <= want.Balance+want.CreditLimit); err == nil {
				want.Balance, want.Users = want.Balance-amount, want.Users+amount
			}
		case 6, 7:
			out, err := payment.OrderPayout.Submit(p.Caller(), p.Proposer(), bank.Payout(amount, id))
			if p.Equal(err == nil, amount <= want.Users && want.Balance >= -want.CreditLimit); err == nil {
				want.Users, want.Leaving, open = want.Users-amount, want.Leaving+amount, append(open, out)
			}
		case 8:
			if len(open) == 0 {
				continue
			}
			fact := payment.Manual{Kind: payment.PayoutSettled, Payout: open[0].ID, External: id}
			if amount%2 == 0 {
				fact.Kind, want.Users = payment.PayoutReturned, want.Users+open[0].Amount
			}
			bank.By(p.Bank, bank.Ana, payment.BookByHand, fact)
			want.Leaving, open = want.Leaving-open[0].Amount, open[1:]
		}
		p.Equal(p.Position(), want)
		p.Equal(p.Balance(p.Pesos), want.Users)
	}
}
