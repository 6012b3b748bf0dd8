package payment_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// order refunds a part of a deposit as an administrator, and lets Stripe take it under an id.
func order(b *bank.Bank, deposit string, amount ledger.Amount, id string) store.ID {
	if _, err := giveBack(b, deposit, amount); err != nil {
		b.Fatal(err)
	}
	own := waiting(b)[0].ID
	answer(b, payment.Answer{Refund: own, External: id})
	return own
}

func TestAFailedResendLeavesTheMoneyWaiting(t *testing.T) {
	b, w := customer(t)
	deposit := credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))[0]
	takeBack(b, sumStated(300, 1))
	own := order(b, deposit.Transaction, 500, "re_2")
	takeBack(b, sumStated(800, 2))
	takeBack(b, failureStated(payment.FailedRefund{ID: "re_2", Own: own, Amount: 500, MadeAt: 2, FailedAt: 3}))
	takeBack(b, sumStated(800, 4))
	takeBack(b, failureStated(payment.FailedRefund{ID: "re_3", Amount: 500, MadeAt: 4, FailedAt: 5}))
	b.Equal([]any{b.Balance(w), len(unmatched(b))}, []any{ledger.Amount(200), 1})
}

func TestAFailedResendOfVersion1IsNotPaidTwice(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	b.Register("ann@example.org")
	w := b.Open("KZT", "", 0)
	own := refundedHere(b, w, 1000)
	takeBack(b, sumStated(1000, 0))
	credit(b, payment.Stripe, payment.Receipt{External: "re_1 failed", Checkout: own, Amount: 1000, Currency: "KZT"})
	bank.By(b, operator, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Gross: true, Refunded: 2000, At: 3, Failed: []payment.FailedRefund{
		{ID: "re_2", Amount: 1000, MadeAt: 3, FailedAt: 4}, {ID: "re_1", Own: own, Amount: 1000, MadeAt: 1, FailedAt: 2},
	}})
	b.Equal([]any{b.Balance(w), len(unmatched(b))}, []any{ledger.Amount(0), 1})
}

func TestRefundsTakeNoMoreThanWasCredited(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	b.Register("ann@example.org")
	w := b.Open("KZT", "", 0)
	credit(b, payment.Stripe, paid(cards(b, w, 500), "pi_1"))
	takeBack(b, sumStated(500, 0))
	bank.By(b, operator, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	takeBack(b, sumStated(50_000, 1))
	b.Equal(b.Balance(w), ledger.Amount(0))
}

// refundModel is a top-up of 1000 with refunds of both kinds, any of which may fail.
type refundModel struct {
	standing     []payment.FailedRefund
	own          ledger.Amount
	waits        payment.FailedRefund
	atStripe     ledger.Amount // refunded and not failed
	intent, from string        // the payment and its transaction
}

// owed counts later refunds of the dashboard as sending what waits.
func (m *refundModel) owed() ledger.Amount {
	var before, after ledger.Amount
	for _, f := range m.standing {
		if f.Own == "" && f.MadeAt < m.waits.FailedAt {
			before += f.Amount
		} else if f.Own == "" {
			after += f.Amount
		}
	}
	return m.own + before + max(after-m.waits.Amount, 0)
}

// step makes a refund or fails one, and returns the event. Admin lets it be an administrator's.
func (m *refundModel) step(b *bank.Bank, random *rand.Rand, now store.Time, admin bool) payment.Taken {
	if at := random.IntN(2*len(m.standing) + 1); at < len(m.standing) && (m.standing[at].Own == "" || admin) {
		f := m.standing[at]
		if f.FailedAt = now; f.Own != "" {
			m.waits = f
		}
		m.atStripe, m.standing = m.atStripe-f.Amount, slices.Delete(m.standing, at, at+1)
		return failureStated(f)
	}
	f := payment.FailedRefund{ID: fmt.Sprint("re_", int64(now), m.intent), Amount: 1 + ledger.Amount(random.IntN(80)), MadeAt: now}
	if admin && m.own == 0 && random.IntN(2) == 0 { // a deposit is refunded here only once
		f.Own, m.own = order(b, m.from, f.Amount, f.ID), f.Amount
	}
	m.atStripe, m.standing = m.atStripe+f.Amount, append(m.standing, f)
	return sumStated(m.atStripe, now)
}

// TestAdministratorsAndTheDashboardRefundInAnyOrder delivers events at once while administrators
// take part. Then it delivers all again, shuffled with those of more refunds and failures.
func TestAdministratorsAndTheDashboardRefundInAnyOrder(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	b, w := customer(t)
	var want ledger.Amount
	for round := range 40 {
		m := refundModel{intent: fmt.Sprint("pi_", round)}
		m.from = credit(b, payment.Stripe, paid(cards(b, w, 1000), m.intent))[0].Transaction
		var events []payment.Taken
		for now, prompt := store.Time(1), store.Time(4+random.IntN(8)); now <= 12; now++ {
			e := m.step(b, random, now, now <= prompt)
			if e.External = m.intent; now <= prompt {
				takeBack(b, e)
				b.Equal(b.Balance(w), want+1000-m.owed())
			}
			events = append(events, e)
		}
		for _, i := range random.Perm(len(events)) {
			takeBack(b, events[i])
		}
		if want += 1000 - m.owed(); b.Balance(w) != want {
			t.Fatalf("the wallet has %d, want %d, after %+v", b.Balance(w), want, events)
		}
	}
}
