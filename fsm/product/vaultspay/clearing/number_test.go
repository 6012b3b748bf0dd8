package clearing_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/store"
)

func subjectOf(c issuing.Card) issuing.Subject { return issuing.Subject{Card: c.Number} }

func (s *shop) stored(number uint64) (c issuing.Card) {
	s.Read(func(v *store.View) { c, _ = issuing.Get(v, s.card.Tenant, number) })
	return c
}

// renew reports a card as damaged, and returns its next issue.
func (s *shop) renew(c issuing.Card) issuing.Card {
	s.Helper()
	return must(s, issuing.RenewCard, s.ReportCard(c, issuing.Damaged))
}

// purchaseWith is a purchase with the data of one issue, and without a PIN.
func (s *shop) purchaseWith(c issuing.Card) clearing.Request {
	r := s.purchase(1, "AED")
	r.Message.Card = issuing.Presented{PAN: c.PAN.Hash, Expiry: c.Expiry, HasCVV: true, CVVOf: []uint64{c.Number}}
	return r
}

func (s *shop) secondAccount() uint64 {
	number := s.Account(s.card.Holder, "AED").Number
	s.Lend(number, credit)
	return number
}

func TestAReportThatExposesANumberStopsEveryIssue(t *testing.T) {
	s := newShop(t)
	next := s.renew(s.card)
	activation := s.Ship(next)
	s.ReportCard(s.card, issuing.Stolen)

	_ = fsmtest.Rejects(s.Machine, issuing.ActivateCard, activation, issuing.ErrStatus)
	_ = fsmtest.Rejects(s.Machine, issuing.ResumeCard, subjectOf(next), issuing.ErrReport)
	s.answers(s.purchaseWith(next), "43 CARD_STOLEN")

	must(s, issuing.DeclineReport, s.it())
	must(s, issuing.ResumeCard, s.it())
	must(s, issuing.ActivateCard, activation)
	s.answers(s.purchaseWith(next), "")
}

func TestARenewalThatIsLostInThePostStopsTheCardInUse(t *testing.T) {
	s := newShop(t)
	s.ReportCard(s.renew(s.card), issuing.NotReceived)
	s.answers(s.purchaseWith(s.card), "62 CARD_FROZEN")
}

func TestDamageStopsOnlyItsOwnIssue(t *testing.T) {
	s := newShop(t)
	third := s.renew(s.renew(s.card))
	s.answers(s.purchaseWith(s.card), "")
	s.ReportCard(s.card, issuing.Damaged)
	must(s, issuing.ActivateCard, s.Ship(third))
	s.answers(s.purchaseWith(third), "")
}

func TestOldPlasticCanBeReportedStolenAfterItsRenewal(t *testing.T) {
	s := newShop(t)
	next := s.renew(s.card)
	must(s, issuing.ActivateCard, s.Ship(next))
	_ = fsmtest.Rejects(s.Machine, issuing.CloseCard, s.it(), issuing.ErrStatus)
	s.ReportCard(s.card, issuing.Stolen)
	s.answers(s.purchaseWith(next), "43 CARD_STOLEN")
}

func TestNoRenewalLiftsABlockOrAFreeze(t *testing.T) {
	for _, c := range []struct {
		stop    fsm.Command[issuing.Subject, issuing.Card]
		decline string
	}{{issuing.BlockCard, "62 CARD_BLOCKED"}, {issuing.ToggleFreeze, "62 CARD_FROZEN"}} {
		s := newShop(t)
		activation := s.Ship(s.renew(s.card))
		must(s, c.stop, activation.Subject)
		s.answers(s.purchaseWith(s.card), c.decline)
		_ = fsmtest.Rejects(s.Machine, issuing.ActivateCard, activation, issuing.ErrStatus)

		virtual := s.IssueCard(s.card.Holder, s.card.Account, issuing.Virtual)
		next := s.renew(must(s, c.stop, subjectOf(virtual)))
		s.answers(s.purchaseWith(next), c.decline)

		s.Clock = next.Expiry.End()
		afterExpiry := s.renew(next)
		s.answers(s.purchaseWith(afterExpiry), c.decline)
		must(s, issuing.ResumeCard, subjectOf(afterExpiry))
		s.answers(s.purchaseWith(afterExpiry), "")
	}
}

func TestARenewalDebitsTheAccountOfItsNumber(t *testing.T) {
	s := newShop(t)
	next, second := s.renew(s.card), s.secondAccount()
	must(s, issuing.ChangeAccount, issuing.NewAccount{Subject: s.it(), Account: second})
	must(s, issuing.ActivateCard, s.Ship(next))
	s.answers(s.purchaseWith(next), "")
	s.Equal(s.Funds(s.card.Account), account.Funds{CreditLimit: credit})
	s.Equal(s.Funds(second).Available < s.Funds(s.card.Account).Available, true)
}

func TestARenewalBringsNoNewGuessesOfThePINAndNoNewLimit(t *testing.T) {
	s := newShop(t)
	next := s.renew(s.card)
	activation := s.Ship(next)
	must(s, clearing.SetLimit, clearing.NewLimit{Card: next.Number, ID: 2, Type: account.Purchase, Value: 1})
	s.answers(s.purchaseWith(s.card), "")
	guess := s.withdrawal(1)
	guess.Message.Card.PIN = "a guess"
	for range 3 {
		guess.Message.Reference = s.after(0, 0).Reference
		s.authorize(guess)
	}
	s.card = must(s, issuing.ActivateCard, activation)
	s.answers(s.withdrawal(1), "75 PIN_LOCKED")
	s.answers(s.purchaseWith(next), "61 LIMIT_EXCEEDED")
}

func TestAStolenNumberThatVersion3HasRenewedStopsWithTheUpgrade(t *testing.T) {
	s := shopIn(bank.New(t, fsmtest.Options{Version: 3}))
	next, second := s.renew(s.card), s.secondAccount()
	s.ReportCard(s.card, issuing.Stolen)
	must(s, issuing.ActivateCard, s.Ship(next))
	must(s, issuing.ChangeAccount, issuing.NewAccount{Subject: subjectOf(next), Account: second})
	s.answers(s.purchaseWith(next), "")

	s.finalize()
	s.answers(s.purchaseWith(next), "43 CARD_STOLEN")
	replacement := must(s, issuing.ReplaceCard, issuing.Replacement{Subject: s.it(), PANs: s.PANs()})
	s.Equal([]any{replacement.Account, s.stored(next.Number).Status}, []any{second, issuing.Closed})
}

func TestCancellingARenewalLeavesTheCardInUse(t *testing.T) {
	s := newShop(t)
	next := s.renew(s.card)
	must(s, issuing.CloseCard, subjectOf(next))
	s.Equal([]issuing.Status{s.stored(s.card.Number).Status, s.stored(next.Number).Status}, []issuing.Status{issuing.Active, issuing.Closed})
}

func TestABlockThatVersion3HasLeftOnOneIssueOutlastsThatIssue(t *testing.T) {
	s := shopIn(bank.New(t, fsmtest.Options{Version: 3}))
	activation := s.Ship(s.renew(s.card))
	must(s, issuing.BlockCard, s.it())

	s.finalize()
	_ = fsmtest.Rejects(s.Machine, issuing.ActivateCard, activation, issuing.ErrStatus)
	s.Clock = s.card.Expiry.End()
	s.AsNode(func() { must(s, issuing.AttendDue, fsm.Nothing{}) })
	s.Equal(s.stored(s.card.Number).Status, issuing.Closed)
	_ = fsmtest.Rejects(s.Machine, issuing.ActivateCard, activation, issuing.ErrStatus)
}

func (s *shop) finalize() {
	app := s.Actor
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	s.As(app)
}
