package clearing_test

import (
	"fmt"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/store"
)

const credit = 100_000

// shop is an app with one physical card, on an empty account that may spend its credit.
type shop struct {
	*bank.App
	card issuing.Card
	sent int
}

func newShop(t testing.TB) *shop { return shopIn(bank.New(t, fsmtest.Options{})) }

func shopIn(b *bank.Bank) *shop {
	s := &shop{App: b.NewApp()}
	s.Set("VAULTSPAY_RATES", `{"USD/AED":"3.6725","JPY/AED":"0.025","KWD/AED":"12"}`)
	h := s.VerifiedHolder("Lina")
	s.card = s.IssueCard(h.Number, s.Account(h.Number, "AED").Number, issuing.Physical)
	s.Lend(s.card.Account, credit)
	return s
}

func must[In, Out any](s *shop, c fsm.Command[In, Out], in In) Out {
	s.Helper()
	return fsmtest.Must(s.Machine, c, in)
}

func (s *shop) it() issuing.Subject { return issuing.Subject{Card: s.card.Number} }

// after is a new message that follows an authorization.
func (s *shop) after(authorization uint64, amount ledger.Amount) clearing.Message {
	s.sent++
	return clearing.Message{Reference: fmt.Sprint("ref-", s.sent), Facts: "hash", Authorization: authorization, Money: account.Money{Amount: amount}}
}

// byPAN is a new message with all data of the card.
func (s *shop) byPAN(amount ledger.Amount, currency string) clearing.Message {
	m := s.after(0, amount)
	m.Card = issuing.Presented{PAN: s.card.PAN.Hash, Expiry: s.card.Expiry, HasCVV: true, CVVOf: []uint64{s.card.Number}, PIN: bank.PIN}
	m.Money.Currency, m.Merchant = currency, clearing.Merchant{Sealed: "sealed", MCC: "5411", Country: "ARE", Acceptor: "A1"}
	return m
}

func (s *shop) purchase(amount ledger.Amount, currency string) clearing.Request {
	return clearing.Request{Message: s.byPAN(amount, currency), Type: account.Purchase, Entry: clearing.Online, ThreeDS: "Y", Caller: 7}
}

func (s *shop) withdrawal(amount ledger.Amount) clearing.Request {
	return clearing.Request{Message: s.byPAN(amount, "AED"), Type: account.Withdrawal, Entry: clearing.Chip}
}

func (s *shop) authorize(r clearing.Request) clearing.Authorization {
	s.Helper()
	return must(s, clearing.Authorize, r).Authorization
}

// paid is the record of a cleared purchase.
func (s *shop) paid(amount ledger.Amount) uint64 {
	return must(s, clearing.Clear, s.after(s.authorize(s.purchase(amount, "AED")).Number, 0)).Posting.Record
}

func (s *shop) disputed() uint64 {
	return must(s, clearing.OpenDispute, clearing.Claim{Payment: s.paid(100)}).Number
}

func (s *shop) find(number uint64) (a clearing.Authorization) {
	s.Read(func(v *store.View) { a, _ = clearing.Find(v, s.card.Tenant, number) })
	return a
}

// wait lets time pass, and the leader do what is due.
func (s *shop) wait(microseconds int64) {
	s.Advance(microseconds)
	s.AsNode(func() { must(s, clearing.Expire, fsm.Nothing{}) })
}

// askPartner gives the app an endpoint that has one second to decide.
func (s *shop) askPartner(approveOnTimeout bool) outbox.Subscription {
	return must(s, outbox.AddEndpoint, outbox.Endpoint{
		Surface: "vaultspay", URL: "sealed", Secret: "sealed", Events: []string{outbox.DecisionRequest},
		TimeoutMillis: 1000, SetOnTimeout: true, ApproveOnTimeout: approveOnTimeout,
	})
}

// wearOut clears so much that the books take no more debits.
func (s *shop) wearOut() {
	var all []fsm.Request
	for i := range 1024 + 53 {
		all = append(all, fsmtest.Request(s.Machine, clearing.Clear, s.byPAN(ledger.MaxAmount>>max(0, i-1024), "AED")))
	}
	s.Apply(all...)
}
