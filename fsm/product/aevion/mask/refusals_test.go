package mask_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/wallet"
	"coffer/store"
)

func TestEveryRejectionOfACardIsReached(t *testing.T) {
	// charging issues a card with other terms, and charges it as a merchant.
	charging := func(change func(*shop, *mask.Terms), charge func(*shop, *mask.Order)) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			s := open(b)
			o := order(s.issue(func(t *mask.Terms) {
				if change != nil {
					change(s, t)
				}
			}), 10)
			s.As(s.bob)
			if charge != nil {
				charge(s, &o)
			}
			return bank.Submit(b, mask.ChargeCard, o)
		}
	}
	only := func(fact mask.Fact) func(*bank.Bank) error {
		return charging(func(_ *shop, t *mask.Terms) { t.Controls = []mask.Control{{Fact: fact, Values: []string{"x"}}} }, nil)
	}
	// refunding charges a card, and refunds the charge as a merchant.
	refunding := func(change func(*shop, *mask.Refund)) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			s := open(b)
			in := mask.Refund{Charge: s.pay(s.issue(nil), 10).ID, Booking: booking}
			change(s, &in)
			return bank.Submit(b, mask.RefundCharge, in)
		}
	}
	issuing := func(currency string, of func(*shop) store.ID) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			s := open(b)
			return bank.Submit(b, mask.IssueCard, mask.Issue{Terms: mask.Terms{Wallet: of(s), Currency: currency}})
		}
	}
	renewing := func(b *bank.Bank, id store.ID) (err error) {
		b.AsNode(func() { err = bank.Submit(b, mask.RenewCard, mask.Subject{ID: id}) })
		return err
	}
	bank.CheckRefusals(t, "card.", append(reportRefusals(), []bank.Refusal{
		bank.On("card.issue/1", "auth_required", func(b *bank.Bank) error { return bank.Submit(b, mask.IssueCard, mask.Issue{}) }),
		bank.On("card.issue/1", "wallet_not_found", issuing("KZT", func(s *shop) store.ID { return s.till })),
		bank.On("card.issue/1", "currency_mismatch", issuing("USD", func(s *shop) store.ID { return s.purse })),
		bank.On("card.revoke/1", "auth_required", func(b *bank.Bank) error { return bank.Submit(b, mask.RevokeCard, mask.Subject{}) }),
		bank.On("card.revoke/1", "card_not_found_or_revoked", func(b *bank.Bank) error {
			s := open(b)
			c := s.issue(nil)
			s.As(s.bob)
			return bank.Submit(b, mask.RevokeCard, mask.Subject{ID: c.ID})
		}),
		bank.On("card.renew/1", "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, mask.RenewCard, mask.Subject{}) }),
		bank.On("card.renew/1", "card_not_found", func(b *bank.Bank) error { return renewing(b, "msk_0") }),
		bank.On("card.renew/1", "card_is_not_due", func(b *bank.Bank) error { return renewing(b, open(b).issue(nil).ID) }),

		bank.On("card.charge/1", "auth_required", func(b *bank.Bank) error { return bank.Submit(b, mask.ChargeCard, mask.Order{}) }),
		bank.On("card.charge/1", "ledger_not_founded", func(b *bank.Bank) error {
			s := &shop{Bank: b, ann: b.Register("ann@example.org")}
			c := s.issue(nil)
			return bank.Submit(b, mask.ChargeCard, mask.Order{Card: c.ID, Amount: 1})
		}),
		bank.On("card.charge/1", "card_not_found", charging(nil, func(_ *shop, o *mask.Order) { o.Proof = "guessed" })),
		bank.On("card.charge/1", "card_of_another", charging(nil, func(s *shop, o *mask.Order) {
			s.Read(func(v *store.View) {
				for _, c := range mask.Of(v, store.ID(s.ann.ID), true, nil) {
					o.Proof, o.Card = "", c.ID
				}
			})
		})),
		bank.On("card.charge/1", "payment_ref_conflict", charging(nil, func(s *shop, o *mask.Order) {
			o.Reference = "r"
			fsmtest.Must(s.Machine, mask.ChargeCard, *o)
			o.Amount++
		})),
		bank.On("card.charge/1", "card_revoked", charging(func(_ *shop, t *mask.Terms) { t.Once = true }, func(s *shop, o *mask.Order) { fsmtest.Must(s.Machine, mask.ChargeCard, *o) })),
		bank.On("card.charge/1", "card_expired", charging(nil, func(s *shop, _ *mask.Order) { s.Advance(7 * store.Day) })),
		bank.On("card.charge/1", "card_in_another_currency", charging(nil, func(_ *shop, o *mask.Order) { o.Currency = "USD" })),
		bank.On("card.charge/1", "merchant_not_allowed", only(mask.Merchant)),
		bank.On("card.charge/1", "category_not_allowed", only(mask.Category)),
		bank.On("card.charge/1", "country_not_allowed", only(mask.Country)),
		bank.On("card.charge/1", "channel_not_allowed", only(mask.Channel)),
		bank.On("card.charge/1", "card_limit_exceeded", charging(nil, func(_ *shop, o *mask.Order) { o.Amount = 10_001 })),
		bank.On("card.charge/1", "risk_too_high", charging(
			func(_ *shop, t *mask.Terms) { t.Limits[0].Amount, t.Country = 9_000_000, "KZ" }, func(_ *shop, o *mask.Order) { o.Amount, o.Country = 9_000_000, "US" })),
		bank.On("card.charge/1", "insufficient_funds", charging(
			func(_ *shop, t *mask.Terms) { t.Limits[0].Amount = 90_000_000 }, func(_ *shop, o *mask.Order) { o.Amount = 10_000_001 })),

		bank.On("card.refund/1", "auth_required", func(b *bank.Bank) error { return bank.Submit(b, mask.RefundCharge, mask.Refund{}) }),
		bank.On("card.refund/1", "charge_not_found", refunding(func(s *shop, _ *mask.Refund) { s.As(s.ann) })),
		bank.On("card.refund/1", "refund_exceeds_original", refunding(func(_ *shop, in *mask.Refund) { in.Amount = 11 })),
		bank.On("card.refund/1", "currency_mismatch", refunding(func(_ *shop, in *mask.Refund) { in.Currency = "USD" })),
		bank.On("card.refund/1", "insufficient_balance", refunding(func(s *shop, _ *mask.Refund) {
			fsmtest.Must(s.Machine, wallet.WithdrawFunds, wallet.Payment{Wallet: s.till, Amount: 9})
		})),
		bank.On("card.refund/1", "wallet_inactive", refunding(func(s *shop, _ *mask.Refund) {
			s.As(s.Admin())
			fsmtest.Must(s.Machine, wallet.FreezeWallet, wallet.Freeze{ID: s.till, Reason: "strange"})
			s.As(s.bob)
		})),
	}...))
}
