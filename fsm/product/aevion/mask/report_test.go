package mask_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/product/aevion/risk"
	"coffer/store"
)

func (s *shop) install(m risk.Model, isShadow bool) {
	bank.By(s.Bank, bank.Root, risk.Install, risk.Installation{Model: m, Shadow: isShadow})
}

func (s *shop) report(c mask.Charge) mask.Report {
	return bank.By(s.Bank, s.ann, mask.ReportCharge, mask.Subject{ID: c.ID})
}

// nextOwner puts another customer with money in the place of Ann.
func (s *shop) nextOwner(email string) {
	s.ann = s.Register(email)
	s.purse = s.Open("KZT", "", 1_000_000)
}

func reportRefusals() []bank.Refusal {
	const report, dismiss = "card.report/1", "card.dismiss_report/1"
	reporting := func(prepare func(*shop, mask.Card)) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			b.Set("AUTH_JWT_EXPIRES_IN", "36500d")
			s := open(b)
			card := s.issue(nil)
			c := s.pay(card, 1)
			prepare(s, card)
			return bank.Submit(b, mask.ReportCharge, mask.Subject{ID: c.ID})
		}
	}
	return []bank.Refusal{
		bank.On(report, "auth_required", func(b *bank.Bank) error { return bank.Submit(b, mask.ReportCharge, mask.Subject{}) }),
		bank.On(report, "charge_not_found", reporting(func(*shop, mask.Card) {})),
		bank.On(report, "charge_too_old", reporting(func(s *shop, _ mask.Card) {
			s.Advance((mask.ReportDays + 1) * store.Day)
			s.As(s.ann)
		})),
		bank.On(report, "too_many_reports", reporting(func(s *shop, card mask.Card) {
			for range mask.MaxReports {
				s.report(s.pay(card, 1))
			}
			s.As(s.ann)
		})),
		bank.On(dismiss, "forbidden", func(b *bank.Bank) error {
			open(b)
			return bank.Submit(b, mask.DismissReport, mask.Dismissal{})
		}),
		bank.On(dismiss, "report_not_found", func(b *bank.Bank) error {
			b.As(b.Admin())
			return bank.Submit(b, mask.DismissReport, mask.Dismissal{Charge: "chg_0"})
		}),
		bank.On(dismiss, identity.ErrSecondPerson.Code, func(b *bank.Bank) error {
			s := open(b)
			s.bob = b.Admin()
			c := s.pay(s.issue(nil), 1)
			s.report(c)
			return bank.Submit(b, mask.DismissReport, mask.Dismissal{Charge: c.ID})
		}),
	}
}

func TestAModelDecidesInPlaceOfTheRulesAndSaysWhy(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	model := bank.RiskModel(risk.Ratio, 100)
	card := s.issue(nil)
	s.install(model, true)
	s.pay(card, 100)
	tried := s.pay(card, 700)
	s.Equal([]any{tried.Risk, tried.Verdict == nil, tried.Shadow.Score, tried.Shadow.Reasons()[0]}, []any{int64(0), true, int64(90), "amount_ratio"})

	s.install(model, false)
	_ = s.declines(order(card, 9000), mask.ErrRisk)
	paid := s.pay(s.issue(func(t *mask.Terms) { t.Limits[0].Amount = 400 }), 400)
	s.Equal([]any{paid.Risk, paid.RulesRisk, len(paid.Fired), paid.Verdict.Model}, []any{int64(10), int64(25), 0, model.ID})

	bank.By(s.Bank, bank.Root, risk.Remove, risk.Removal{})
	s.Equal(s.pay(card, 9000).Fired, []string{"near_limit"})
}

func TestLocksAndLimitsHoldWhateverTheModelSays(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	s.install(bank.RiskModel(risk.Amount, risk.MaxAmount), false)
	_ = s.declines(order(s.issue(nil), 10_001), mask.ErrAboveLimit)
	locked := s.issue(func(t *mask.Terms) { t.Controls = []mask.Control{{Fact: mask.Merchant, Values: []string{"other"}}} })
	_ = s.declines(order(locked, 1), mask.ErrMerchant)
	_ = s.declines(order(s.issue(func(t *mask.Terms) { t.Limits[0].Amount = 90_000_000 }), 10_000_001), mask.ErrNoFunds)
}

func TestOneOwnerCannotHaveAMerchantDeclined(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	s.install(bank.RiskModel(risk.Reports, 0), false)
	card := s.issue(nil)
	for range 3 {
		s.report(s.pay(card, 10))
	}
	s.nextOwner("cleo@example.org")
	card = s.issue(nil)
	second := s.pay(card, 10)
	s.Equal([]int64{second.Inputs[risk.Reports], second.Verdict.Sum, second.Risk}, []int64{1, 90, 10})

	before := s.Balance(s.purse)
	s.report(second)
	_ = s.declines(order(card, 10), mask.ErrRisk)
	s.Equal(s.Balance(s.purse), before)

	bank.By(s.Bank, s.Admin(), mask.DismissReport, mask.Dismissal{Charge: second.ID, Reason: "sealed"})
	s.Equal(s.report(second).Stands(), false)
	s.Equal(s.pay(card, 10).Risk, int64(10))
	s.Read(func(v *store.View) {
		tally := risk.TallyOf(v, second.Verdict.Model, s.Clock, 1)
		s.Equal([]risk.Counts{tally.All, tally.Reported}, []risk.Counts{{Scored: 6, Flagged: 1, Declined: 1}, {Scored: 3}})
	})
}

func TestAModelThatDeclinesTooManyRaisesAnAlarmUntilItIsRemoved(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	alarms := func() (count int) {
		s.Read(func(v *store.View) { count = len(risk.Alarms(v)) })
		return count
	}
	s.install(bank.RiskModel(risk.Amount, 0), false)
	card := s.issue(nil)
	for range 30 {
		s.Equal(alarms(), 0)
		_ = s.declines(order(card, 10), mask.ErrRisk)
	}
	s.Equal(alarms(), 1)
	bank.By(s.Bank, bank.Root, risk.Remove, risk.Removal{})
	s.Equal(alarms(), 0)
}

func TestErasureRemovesTheHabitsOfAnOwnerAndTheRecordOfAMerchant(t *testing.T) {
	s := open(bank.New(t, fsmtest.Options{}))
	knows := func() (both [2]bool) {
		s.Read(func(v *store.View) {
			both = [2]bool{risk.Knows(v, store.ID(s.ann.ID)), risk.Knows(v, store.ID(s.bob.ID))}
		})
		return both
	}
	s.ann = s.Register("owner@example.org")
	s.bob = s.Register("merchant@example.org")
	c := s.pay(s.issue(func(t *mask.Terms) { t.Wallet = "" }), 10)
	s.Equal(knows(), [2]bool{true, true})
	bank.By(s.Bank, s.bob, identity.DeleteAccount, identity.Delete{Version: 1})
	s.report(c)
	s.Equal(knows(), [2]bool{true, false})
	bank.By(s.Bank, s.ann, identity.DeleteAccount, identity.Delete{Version: 1})
	s.Equal(knows(), [2]bool{})
}
