package payment_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

func TestRefusals(t *testing.T) {
	bank.CheckRefusals(t, "payment.", slices.Concat(requestRefusals(), reviewRefusals(), batchRefusals(), verdictRefusals(), leftOutRefusals(), restoreRefusals(), revivalRefusals(), checkoutRefusals(), orderRefusals(), manualRefusals(), claimRefusals(), clearRefusals(), splitRefusals(),
		statementRefusals(), providerRefusals(), screeningRefusals(), achRefusals(), requeueRefusals(), seenKeyRefusals()))
}

func seenKeyRefusals() []bank.Refusal {
	return []bank.Refusal{bank.OfSeenKey(payment.OrderPayout, func(b *bank.Bank) payment.Order {
		p := b.NewPartner().OnBankRail()
		p.Book(payment.Funded, 100, "in")
		p.Deposit(p.Pesos, 100)
		return bank.Payout(100, "rent")
	})}
}

func requestRefusals() []bank.Refusal {
	on := func(code string, ask func(*counter) payment.Payout) bank.Refusal {
		return bank.On("payment.request_payout/1", code, func(b *bank.Bank) error {
			c := open(b, false)
			p := ask(c)
			return bank.Submit(b, payment.RequestPayout, p)
		})
	}
	return []bank.Refusal{
		on("auth_required", func(c *counter) payment.Payout { c.As(fsm.Actor{Tenant: identity.AEVION}); return c.payout(1) }),
		on("payout_exceeds_max", func(c *counter) payment.Payout { c.Set("COFFER_SANDBOX", "0"); return c.payout(10_000_001) }),
		on("rail_unavailable", func(c *counter) payment.Payout { c.Set("COFFER_SANDBOX", "0"); return payment.Payout{} }),
		on("wallet_not_found", func(c *counter) payment.Payout { c.Register("eve@example.org"); return c.payout(1) }),
		on("wallet_inactive", func(c *counter) payment.Payout { c.freeze(); return c.payout(1) }),
		on("insufficient_balance", func(c *counter) payment.Payout { return c.payout(10_000) }),
		on("kyc_required", func(c *counter) payment.Payout { c.Set("QPAYNET_KYC_THRESHOLD", "1"); return c.payout(101) }),
		on("currency_mismatch", func(c *counter) payment.Payout {
			p := c.payout(1)
			p.Transfer.Currency = "USD"
			return p
		}),
		on("payment_ref_conflict", func(c *counter) payment.Payout {
			p := c.payout(1)
			p.Transfer.Reference = "r"
			fsmtest.Must(c.Machine, payment.RequestPayout, p)
			p.Transfer.Amount = 2
			return p
		}),
	}
}

func (c *counter) freeze() {
	before := c.Actor
	c.As(c.admin)
	fsmtest.Must(c.Machine, wallet.FreezeWallet, wallet.Freeze{ID: c.wallet})
	c.As(before)
}

func reviewRefusals() (cases []bank.Refusal) {
	for _, command := range []fsm.Command[payment.Review, payment.Payment]{payment.ApprovePayout, payment.SettlePayout, payment.RejectPayout} {
		on := func(code string, prepare func(*counter) store.ID) {
			cases = append(cases, bank.On(command.Name, code, func(b *bank.Bank) error {
				c := open(b, true)
				id := prepare(c)
				return bank.Submit(b, command, payment.Review{ID: id, External: "used"})
			}))
		}
		on("forbidden", func(c *counter) store.ID { id := c.request(1); c.As(c.ann); return id })
		on("payout_not_found", func(c *counter) store.ID { c.As(c.admin); return "po_0" })
		on("second_person_required", func(c *counter) store.ID {
			c.Set("QPAYNET_ADMIN_EMAILS", "ann@example.org")
			id := c.request(1)
			c.Set("AEVION_FOUR_EYES", "1")
			c.As(c.ann)
			return id
		})
		on("invalid_state_transition", func(c *counter) store.ID {
			id := c.request(1)
			fsmtest.Must(c.Machine, payment.RejectPayout, payment.Review{ID: id})
			return id
		})
		switch command.Name {
		case payment.ApprovePayout.Name:
			on("wallet_inactive", func(c *counter) store.ID { id := c.request(1); c.freeze(); return id })
		case payment.SettlePayout.Name:
			on("wallet_inactive", func(c *counter) store.ID { id := c.approved(1); c.freeze(); return id })
			on("payment_ref_conflict", func(c *counter) store.ID {
				fsmtest.Must(c.Machine, payment.SettlePayout, payment.Review{ID: c.approved(1), External: "used"})
				return c.approved(1)
			})
		}
	}
	return append(cases, bank.On("payment.reject_payout/1", "wallet_closed", func(b *bank.Bank) error {
		c := open(b, false) // where an administrator plays the bank
		id := c.approved(9990)
		fsmtest.Must(c.Machine, payment.SettlePayout, payment.Review{ID: id})
		c.As(c.ann)
		fsmtest.Must(c.Machine, wallet.CloseWallet, wallet.Close{ID: c.wallet})
		c.As(c.admin)
		return bank.Submit(b, payment.RejectPayout, payment.Review{ID: id})
	}).InVersion1())
}

func batchRefusals() []bank.Refusal {
	on := func(code string, ask func(*counter) payment.Outcome) bank.Refusal {
		return bank.On("payment.import/1", code, func(b *bank.Bank) error {
			c := open(b, true)
			c.As(operator)
			row := ask(c)
			return bank.Submit(b, payment.ImportOutcomes, outcomes(row))
		})
	}
	return []bank.Refusal{
		bank.On("payment.export/1", "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, payment.ExportPayouts, payment.Export{}) }),
		bank.On("payment.export/1", "nothing_to_export", func(b *bank.Bank) error {
			b.As(operator)
			return bank.Submit(b, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION})
		}),
		on("not_permitted", func(c *counter) payment.Outcome { c.As(c.admin); return payment.Outcome{} }),
		on("payout_not_found", func(*counter) payment.Outcome { return payment.Outcome{Payout: "po_0"} }),
		on("invalid_state_transition", func(c *counter) payment.Outcome {
			id := c.request(1)
			c.As(operator)
			return payment.Outcome{Payout: id, External: "x"}
		}),
		on("payment_ref_conflict", func(c *counter) payment.Outcome {
			fsmtest.Must(c.Machine, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: c.submitted(1), External: "x"}))
			return payment.Outcome{Payout: c.submitted(2), External: "x"}
		}),
		on("wallet_closed", func(c *counter) payment.Outcome {
			id := c.submitted(9990)
			fsmtest.Must(c.Machine, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: id, External: "x"}))
			c.As(c.ann)
			fsmtest.Must(c.Machine, wallet.CloseWallet, wallet.Close{ID: c.wallet})
			c.As(operator)
			return payment.Outcome{Payout: id, Returned: true, External: "y"}
		}).InVersion1(),
	}
}
