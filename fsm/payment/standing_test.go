package payment_test

import (
	"fmt"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

// nextStep is the next step of AEVION's bank account: one new credit with a reference.
func nextStep(b *bank.Bank, reference string, amount ledger.Amount, currency string) (step payment.Step) {
	b.Read(func(v *store.View) {
		intake := payment.IntakeOf(v, identity.AEVION)
		step = payment.Step{Tenant: identity.AEVION, After: intake.Steps, Lines: []payment.Stated{{
			Line:    payment.Line{Number: intake.Lines + 1, Day: 20260302, Amount: amount, Currency: currency},
			Receipt: payment.Receipt{External: fmt.Sprint("B", intake.Lines), Reference: reference},
		}}}
	})
	return step
}

func TestAStandingReferenceWorksAgainAndAgain(t *testing.T) {
	b, into := customer(t)
	b.Set("QPAYNET_BANK_ACCOUNT", account)
	to := fsmtest.Must(b.Machine, payment.GiveReference, payment.OfWallet{Wallet: into})
	b.Equal(fsmtest.Must(b.Machine, payment.GiveReference, payment.OfWallet{Wallet: into}), to)
	pay := func(amount ledger.Amount, currency string) string {
		return bank.By(b, atSocket, payment.RecordLines, nextStep(b, to.Reference, amount, currency)).Rows[0].Reason
	}
	b.Equal([]string{pay(700, "KZT"), pay(700, "KZT"), pay(5, "KZT")}, []string{"", "", ""})
	b.Equal([]string{pay(700, "USD"), pay(1<<40, "KZT"), pay(-700, "KZT")}, []string{payment.OtherCurrency, wallet.ErrDepositCap.Code, payment.NoPayout})
	b.Equal(b.Balance(into), ledger.Amount(1405))

	empty := b.Open("KZT", "second", 0)
	to = fsmtest.Must(b.Machine, payment.GiveReference, payment.OfWallet{Wallet: empty})
	fsmtest.Must(b.Machine, wallet.CloseWallet, wallet.Close{ID: empty})
	b.Equal(pay(700, "KZT"), payment.WalletClosed)
}

func statementRefusals() []bank.Refusal {
	give := func(code string, prepare func(*bank.Bank, *payment.OfWallet)) bank.Refusal {
		return bank.On(payment.GiveReference.Name, code, func(b *bank.Bank) error {
			b.Register("ann@example.org")
			of := payment.OfWallet{Wallet: b.Open("KZT", "", 0)}
			prepare(b, &of)
			return bank.Submit(b, payment.GiveReference, of)
		})
	}
	return []bank.Refusal{
		give("auth_required", func(b *bank.Bank, _ *payment.OfWallet) { b.As(fsm.Actor{Tenant: identity.AEVION}) }),
		give("wallet_not_found", func(b *bank.Bank, _ *payment.OfWallet) { b.Register("bob@example.org") }),
		give("wallet_inactive", func(b *bank.Bank, of *payment.OfWallet) {
			fsmtest.Must(b.Machine, wallet.CloseWallet, wallet.Close{ID: of.Wallet})
		}),
		give("rail_unavailable", func(*bank.Bank, *payment.OfWallet) {}),
		bank.On(payment.RecordLines.Name, "not_permitted", func(b *bank.Bank) error {
			return bank.Submit(b, payment.RecordLines, nextStep(b, "", 1, "KZT"))
		}),
		bank.On(payment.RecordLines.Name, ledger.ErrUnfounded.Code, func(b *bank.Bank) error {
			b.Set("QPAYNET_BANK_ACCOUNT", account)
			b.Register("ann@example.org")
			to := fsmtest.Must(b.Machine, payment.GiveReference, payment.OfWallet{Wallet: b.Open("KZT", "", 0)})
			b.As(atSocket)
			return bank.Submit(b, payment.RecordLines, nextStep(b, to.Reference, 1, "KZT"))
		}),
		bank.On(payment.RecordLines.Name, "other_import", func(b *bank.Bank) error {
			b.As(atSocket)
			step := nextStep(b, "", 1, "KZT")
			fsmtest.Must(b.Machine, payment.RecordLines, step)
			return bank.Submit(b, payment.RecordLines, step)
		}),
	}
}
