package stripe_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/stripe"
	"coffer/node/task"
	"coffer/store"
)

// leader lets the leader's tasks work on a test machine.
type leader struct {
	task.Lead
	bank *bank.Bank
}

func (l leader) Caller(context.Context) fsm.Caller { return l.bank.Caller() }

func (l leader) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	return l.bank.Proposer().Propose(ctx, r)
}

func (l leader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	l.bank.Read(func(v *store.View) { err = read(v) })
	return err
}

func (l leader) pass(work task.Task) {
	l.bank.AsNode(func() { l.bank.Equal(work.Pass(l.bank.Context(), l), nil) })
}

func TestAPaymentBehindAllPagesOfSessionsIsCreditedByTheReconciler(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	wallet := b.Open("KZT", "", 0)
	cards := newBench(t, "sk_live_1")
	// Stripe's clock goes on during the test, so it is set again for each session.
	setClock := func() { cards.do(fmt.Sprint("/clock?amount=", b.Clock.Std().Unix()-time.Now().Unix())) }
	setClock()
	order := payment.Checkout{Prefix: "chk", Wallet: wallet, Amount: 5000, Cards: true, Booking: bank.Deposits}
	checkout := fsmtest.Must(b.Machine, payment.OpenCheckout, order).Payment
	page, err := cards.Page(t.Context(), &checkout, "Top-up", "", "")
	b.Equal(err, nil)
	cards.do(page)
	for range stripe.MaxSessionPages * payment.MaxProviderPage {
		setClock()
		b.Equal(cards.pay(100, "KZT"), nil)
	}

	b.Advance(store.Day + store.Minute)
	lead := leader{bank: b}
	lead.pass(task.Checkouts(cards.Rail))
	b.Read(func(v *store.View) { checkout, _ = payment.Get(v, identity.AEVION, checkout.ID) })
	b.Equal([]any{checkout.Status, b.Balance(wallet)}, []any{payment.Expired, ledger.Amount(0)})

	reconciler := task.Reconciliation(cards.Rail, func(string, ...any) {})
	for range stripe.MaxSessionPages + 1 {
		lead.pass(reconciler)
	}
	b.Equal(b.Balance(wallet), ledger.Amount(5000))
}
