package clearing_test

import (
	"strings"
	"testing"

	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/store"
)

// answers sends a request as a new message, and compares code and reason.
func (s *shop) answers(r clearing.Request, want string) {
	s.Helper()
	r.Message.Reference = s.after(0, 0).Reference
	d := s.authorize(r).Decline
	s.Equal(strings.TrimSpace(d.Code+" "+d.Reason), want)
}

// Faults are heaped up from the last check to the first, so each must win over all behind it.
func TestTheFirstCheckThatFailsDecides(t *testing.T) {
	s := newShop(t)
	s.askPartner(true)
	r := s.purchase(credit+1, "AED")
	shown, number := &r.Message.Card, s.card.Number
	for _, step := range []struct {
		want  string
		spoil func()
	}{
		{"51 INSUFFICIENT_FUNDS", func() {}},
		{"65 COUNT_EXCEEDED", func() { must(s, clearing.SetLimit, clearing.NewLimit{Card: number, ID: 5, Type: account.Purchase}) }},
		{"61 LIMIT_EXCEEDED", func() {
			must(s, clearing.SetLimit, clearing.NewLimit{Card: number, ID: 3, Type: account.Purchase, Value: credit})
		}},
		{"", func() { r.Message.Money.Amount = 0 }},
		{"57 MERCHANT_NOT_ALLOWED", func() {
			r.Message.Money.Amount = credit + 1
			must(s, clearing.SetControls, clearing.NewControls{Controls: clearing.Controls{Categories: clearing.Control{Blocked: clearing.ListOf("5411")}}})
		}},
		{"57 SECURITY_SETTING", func() { s.enable(clearing.BlockRemote, clearing.AnyType) }},
		{"57 SECURITY_SETTING", func() { r.Message.Money.Amount = 0 }},
		{"", func() { r.Type = clearing.Inquiry }},
		{"65 AUTHENTICATION_REQUIRED", func() { r.ThreeDS = "U" }},
		{"59 AUTHENTICATION_FAILED", func() { r.Type, r.ThreeDS = account.Purchase, "R" }},
		{"55 PIN_REQUIRED", func() { r.Type, r.Message.Money.Amount, shown.PIN = account.Withdrawal, 1, "" }},
		{"55 WRONG_PIN", func() { shown.PIN = "wrong" }},
		{"75 PIN_LOCKED", func() { s.answers(r, "55 WRONG_PIN") }},
		{"82 CVV_MISMATCH", func() { shown.HasCVV, shown.CVVOf = false, nil }},
		{"59 SUSPECTED_FRAUD", func() {
			shown.HasCVV = true
			for range 5 {
				s.answers(r, "82 CVV_MISMATCH")
			}
		}},
		{"05 ACCOUNT_UNAVAILABLE", func() {
			s.card = s.IssueCard(s.card.Holder, s.card.Account, issuing.Virtual)
			must(s, account.UpdateAccount, account.Update{Account: s.card.Account, Status: account.Blocked})
		}},
		{"57 NOT_PERMITTED", func() { shown.PAN = s.card.PAN.Hash }},
		{"62 CARD_FROZEN", func() { must(s, issuing.ToggleFreeze, s.it()) }},
		{"62 CARD_BLOCKED", func() { must(s, issuing.BlockCard, s.it()) }},
		{"54 EXPIRED_CARD", func() { shown.Expiry++ }},
		{"54 EXPIRED_CARD", func() { shown.Expiry = 0 }},
		{"43 CARD_STOLEN", func() { s.ReportCard(s.card, issuing.Stolen) }},
		{"14 CARD_NOT_FOUND", func() { s.NewApp() }},
	} {
		step.spoil()
		s.answers(r, step.want)
	}
	s.Equal(s.Funds(s.card.Account), account.Funds{CreditLimit: credit})
}

func (s *shop) enable(id uint64, of account.Type) {
	must(s, clearing.SetSecurity, clearing.NewSetting{Card: s.card.Number, Setting: clearing.Setting{ID: id, Type: of, Enabled: true}})
}

func TestCardsPayAsFarAsTheirLifeHasCome(t *testing.T) {
	s := newShop(t)
	first := s.purchase(1, "AED")
	s.card = must(s, issuing.IssueCard, s.CardOrder(s.card.Holder, s.card.Account, issuing.Physical))
	s.answers(s.purchase(1, "AED"), "78 CARD_NOT_ACTIVATED")

	s.card = s.IssueCard(s.card.Holder, s.card.Account, issuing.Virtual)
	must(s, issuing.ApplyConversion, issuing.Application{Subject: s.it(), Address: "sealed"})
	must(s, issuing.DecideConversion, issuing.Choice{Subject: s.it(), Yes: true})
	s.answers(s.withdrawal(1), "78 CARD_NOT_ACTIVATED")
	subscription := s.purchase(1, "AED")
	subscription.MerchantInitiated, subscription.ThreeDS = true, ""
	subscription.Message.Card = issuing.Presented{PAN: s.card.PAN.Hash, Expiry: s.card.Expiry}
	s.answers(subscription, "")
	must(s, issuing.CloseCard, s.it())
	s.answers(subscription, "62 CARD_CLOSED")

	must(s, holder.Update, holder.Change{Holder: s.card.Holder, Status: holder.Blocked})
	s.answers(first, "05 ACCOUNT_UNAVAILABLE")
	s.Clock = s.card.Expiry.End()
	s.answers(first, "54 EXPIRED_CARD")
}

func TestRulesAndTheUseOfLimitsPassToAReplacement(t *testing.T) {
	s := newShop(t)
	must(s, clearing.SetLimit, clearing.NewLimit{Card: s.card.Number, ID: 2, Type: account.Purchase, Value: 100})
	s.enable(clearing.BlockCash, account.Withdrawal)
	old := s.purchase(100, "AED")
	held := s.authorize(old)
	must(s, issuing.ReplaceCard, issuing.Replacement{Subject: s.ReportCard(s.card, issuing.Lost), PANs: s.PANs()})
	s.Read(func(v *store.View) { s.card, _ = issuing.Get(v, s.card.Tenant, s.card.Number+1) })
	must(s, issuing.ActivateCard, s.Ship(s.card))

	s.answers(old, "41 CARD_LOST")
	s.answers(s.withdrawal(1), "57 SECURITY_SETTING")
	s.answers(s.purchase(1, "AED"), "61 LIMIT_EXCEEDED")
	must(s, clearing.Reverse, s.after(held.Number, 1))
	s.answers(s.purchase(1, "AED"), "")
}

func TestRulesDeclineOnlyWhatFits(t *testing.T) {
	s := newShop(t)
	s.enable(clearing.BlockContactless, account.Purchase)
	s.enable(clearing.BlockAbroad, account.Withdrawal)
	must(s, clearing.SetControls, clearing.NewControls{Card: s.card.Number, Controls: clearing.Controls{
		Countries: clearing.Control{Blocked: clearing.ListOf("USA")},
		Acceptors: clearing.Control{Allowed: clearing.ListOf("A1", "B22"), Blocked: clearing.ListOf("A1")},
	}})
	for _, c := range []struct {
		of                      account.Type
		entry                   clearing.Entry
		country, acceptor, want string
	}{
		{account.Purchase, clearing.Chip, "PAK", "A1", ""},
		{account.Withdrawal, clearing.Contactless, "ARE", "B22", ""},
		{account.Purchase, clearing.Contactless, "ARE", "A1", "57 SECURITY_SETTING"},
		{account.Withdrawal, clearing.Chip, "PAK", "A1", "57 SECURITY_SETTING"},
		{account.Purchase, clearing.Chip, "USA", "A1", "57 MERCHANT_NOT_ALLOWED"},
		{account.Purchase, clearing.Chip, "ARE", "B2", "57 MERCHANT_NOT_ALLOWED"},
		{account.Purchase, clearing.Chip, "ARE", "", "57 MERCHANT_NOT_ALLOWED"},
	} {
		r := s.purchase(1, "AED")
		r.Type, r.Entry, r.Message.Merchant.Country, r.Message.Merchant.Acceptor = c.of, c.entry, c.country, c.acceptor
		s.answers(r, c.want)
	}
}
