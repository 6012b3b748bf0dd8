package dev_test

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"coffer/http/admin"
	"coffer/http/ledger/client"
	"coffer/node"
	_ "coffer/node/tools/testenv" // It keeps parallel tests from closing each other's connections.
)

func TestEachStepOfAPayoutFromEachStatus(t *testing.T) {
	l, ctx := newSite(t).newShop("shop"), t.Context()
	l.payIn("ann", 90000)
	take := func(id, step string) (p client.Payout, err error) {
		err = l.Do(ctx, http.MethodPost, "/test/payouts/"+id+"/"+step, nil, &p)
		return p, err
	}
	ways := map[string][]string{"approved": nil, "submitted": {"submit"}, "settled": {"settle"}, "failed": {"reject"}, "returned": {"settle", "return"}}
	results := map[string]string{
		"submit-approved": "submitted", "settle-approved": "settled", "reject-approved": "failed",
		"settle-submitted": "settled", "reject-submitted": "failed", "return-settled": "returned",
	}
	bystander := l.order("ann", "bystander")
	for status, way := range ways {
		for _, step := range []string{"submit", "settle", "reject", "return"} {
			name := step + "-" + status
			id := l.order("ann", name)
			for _, earlier := range way {
				must(take(id, earlier))
			}
			p, err := take(id, step)
			equal(t, p.Status, results[name])
			if results[name] == "" {
				refused(t, err, "invalid_state_transition", "is "+status)
			}
		}
	}
	equal(t, must(l.CancelPayout(ctx, bystander)).Status, "cancelled")
	refused(t, errorOf(take(bystander, "settle")), "invalid_state_transition", "is cancelled")
	l.expectBank("", 95000)
}

func TestAPayoutInDoubtCanStillBePaid(t *testing.T) {
	l, ctx := newSite(t).newShop("shop"), t.Context()
	id := l.order("ann", "1")
	equal(t, must(l.RejectPayout(ctx, id, "AM05")).Attention, "in_doubt")
	equal(t, must(l.SettlePayout(ctx, id)).Status, "settled")
}

func TestARecallWithholdsTheMoneyOfItsOwnDeposit(t *testing.T) {
	l, ctx := newSite(t).newShop("shop"), t.Context()
	l.open("bank", "bob", "EUR")
	line := l.payIn("bob", 10000)
	l.payIn("ann", 10000)
	must(l.Advance(ctx, 5*day))
	recall := must(l.RecallDeposit(ctx, line.ID))
	equal(t, recall.Status, "waiting")
	equal(t, l.account("bob").Recalled, 10000)
	equal(t, l.account("ann").Recalled, 0)
	refused(t, errorOf(l.RecallDeposit(ctx, line.ID)), "test_bank_refuses", "already")
	refused(t, errorOf(l.RecallDeposit(ctx, recall.ID)), "test_bank_refuses", "Only a deposit can be recalled")
	l.expectBank("", 20000)
}

func TestTheBankServesAnyZoneAndCurrency(t *testing.T) {
	s, ctx := newSite(t), t.Context()
	for name, zone := range map[string]string{"east": "Pacific/Kiritimati", "west": "Pacific/Pago_Pago"} {
		l := s.newLedger(name, zone)
		for _, currency := range []string{"USD", "JPY", "KWD"} {
			l.open("bank:"+currency, currency, currency)
			must(l.BindBank(ctx, "bank:"+currency))
			l.payIn(currency, 1005)
			must(l.SettlePayout(ctx, l.order(currency, currency)))
			equal(t, l.account(currency).Balance, 5)
		}
		l.expectBank("", 5)
		refused(t, errorOf(l.Deposit(ctx, client.Deposit{Amount: 1})), "invalid_request", "currency")
	}
}

func TestParallelTestsShareTheBankOfTheTour(t *testing.T) {
	s, ctx := newSite(t), t.Context()
	equal(t, node.Tour(ctx, s.Node, io.Discard), nil)
	node.PlayBank(ctx, s.Node)
	l := s.withKey("tour", allScopes...)
	var tests sync.WaitGroup
	for i := range 6 {
		tests.Go(func() {
			equal(t, l.payIn("savers:cleo", 1000).Status, "booked")
			id := l.order("savers:cleo", fmt.Sprint(i))
			equal(t, must(l.SubmitPayout(ctx, id)).Status, "submitted")
			equal(t, must(l.SettlePayout(ctx, id)).Status, "settled")
			must(l.Advance(ctx, 40*day))
			equal(t, must(l.ReturnPayout(ctx, id, "")).Status, "returned")
		})
	}
	tests.Wait()
	l.expectBank("", 11000)
}

func TestTheBankSaysWhyItRefuses(t *testing.T) {
	s, ctx := newSite(t), t.Context()
	l := s.newLedger("shop", "UTC")
	l.open("bank", "ann", "EUR")
	refused(t, errorOf(l.Deposit(ctx, client.Deposit{Amount: 1})), "no_bank_account", "")
	refused(t, errorOf(l.BindBank(ctx, "nobody")), "account_not_found", "")
	refused(t, errorOf(l.BindBank(ctx, "ann")), "cannot_bind", "asset")

	const iban = "DE89370400440532013000"
	s.operate("/payments/bind", admin.Bind{Tenant: "shop", Bank: "Shop;" + iban + ";COBADEFF", Accounts: []string{"bank"}, DailyLimits: []string{"EUR:1000"}}, &admin.Bound{})
	equal(t, must(l.BindBank(ctx, "bank")), iban)
	refused(t, errorOf(l.Deposit(ctx, client.Deposit{Amount: -1})), "invalid_request", "amount")
	refused(t, errorOf(l.Deposit(ctx, client.Deposit{Amount: 1, Text: "two\nlines"})), "invalid_request", "text")
	l.payIn("ann", 5000)
	within, above := l.order("ann", "1"), l.order("ann", "2")
	refused(t, errorOf(l.SettlePayout(ctx, above)), "invalid_state_transition", "is requested")
	refused(t, errorOf(l.RejectPayout(ctx, within, "closed")), "invalid_request", "reason")
	must(l.ChangeAccount(ctx, "ann", client.AccountChange{Status: "frozen"}))
	refused(t, errorOf(l.SettlePayout(ctx, within)), "test_bank_refuses", "on hold")
	l.expectBank("", 5000)

	equal(t, os.RemoveAll(filepath.Join(s.config.DataDir, "test-banks")), nil) // as after a restore
	refused(t, errorOf(l.Deposit(ctx, client.Deposit{Amount: 1})), "test_bank_refuses", "statements")
	must(l.Advance(ctx, day))
}
