package dev_test

import (
	"context"
	"log/slog"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/http/api/clock/clocktest"
	"coffer/http/ledger/client"
	"coffer/node"
	"coffer/node/adminsocket"
)

const day = 24 * time.Hour

// must stops the tests at an error that none of them expects.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func errorOf[T any](_ T, err error) error { return err }

func equal[T comparable](t *testing.T, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}

func refused(t *testing.T, err error, code, words string) {
	t.Helper()
	if client.Code(err) != code || !strings.Contains(err.Error(), words) {
		t.Errorf("got %v, want %s with %q", err, code, words)
	}
}

// site is a node as coffer dev starts it.
type site struct {
	*node.Node
	t      *testing.T
	config node.Config
}

func newSite(t *testing.T) *site {
	t.Parallel()
	dir := must(os.MkdirTemp("", "dev")) // The path of a socket must be short.
	s := &site{t: t, config: node.Config{
		DataDir: dir, HTTPAddr: "127.0.0.1:0", Isolated: true, Strict: true, Testbed: true, Clock: clocktest.Now, FlushBytes: 1 << 30, LogBudget: 1 << 30,
		Logger: slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn})),
	}}
	equal(t, s.config.Complete(settings.Development, func(name string) (string, bool) {
		if name == settings.Surfaces.Name {
			return "ledger", true
		}
		return "", false
	}), nil)
	s.Node = must(node.Start(t.Context(), s.config))
	t.Cleanup(func() {
		equal(t, s.Stop(context.Background()), nil)
		equal(t, os.RemoveAll(dir), nil)
	})
	return s
}

func (s *site) operate(path string, in, out any) {
	s.t.Helper()
	equal(s.t, adminsocket.NewCaller(s.config.DataDir).Call(s.t.Context(), http.MethodPost, "/admin/v1"+path, in, out), nil)
}

// shop is a client of one ledger.
type shop struct {
	*client.Client
	client.Testbed
	t   *testing.T
	key string
}

var allScopes = []string{"read", "write", "bank", "payout"}

func (s *site) connect(key string) shop {
	c := must(client.New(client.Config{URLs: []string{s.URL()}, Key: key}))
	return shop{c, c.Test(), s.t, key}
}

func (s *site) withKey(name string, scopes ...string) shop {
	var made admin.LedgerKey
	s.operate("/ledgers/"+name+"/keys", admin.NewLedgerKey{Scopes: scopes}, &made)
	return s.connect(made.Key)
}

func (s *site) newLedger(name, zone string) shop {
	s.operate("/ledgers", admin.NewLedger{Name: name, Timezone: zone}, &admin.LedgerKey{})
	return s.withKey(name, allScopes...)
}

// newShop makes a ledger at the test bank, in which Ann has deposited 100.00 EUR.
func (s *site) newShop(name string) shop {
	l := s.newLedger(name, "UTC")
	l.open("bank", "ann", "EUR")
	must(l.BindBank(s.t.Context(), "bank"))
	l.payIn("ann", 10000)
	return l
}

func (l shop) open(asset, liability, currency string) {
	must(l.OpenAccount(l.t.Context(), client.NewAccount{Name: asset, Type: "asset", Currency: currency}))
	must(l.OpenAccount(l.t.Context(), client.NewAccount{Name: liability, Type: "liability", Currency: currency}))
}

func (l shop) account(name string) client.Account { return must(l.Account(l.t.Context(), name)) }

func (l shop) payIn(account string, amount int64, options ...client.Option) client.BankLine {
	reference := must(l.BankReference(l.t.Context(), account)).Reference
	return must(l.Deposit(l.t.Context(), client.Deposit{Amount: amount, Currency: l.account(account).Currency, Payer: "A & <B>", Text: reference}, options...))
}

// order orders a payout of 1,000 minor units.
func (l shop) order(account, reference string) string {
	payee := client.Payee{Name: "Ann", IBAN: "DE02120300000000202051", BIC: "BYLADEM1", Town: "Bonn", Country: "DE"}
	return must(l.OrderPayout(l.t.Context(), client.NewPayout{Reference: reference, Debit: account, Amount: 1000, Payee: payee})).ID
}

// expectBank checks that the bank states a balance in each currency, and that the books explain it.
func (l shop) expectBank(date string, balance int64) {
	l.t.Helper()
	items := must(l.Reconciliation(l.t.Context(), date)).Items
	equal(l.t, len(items) > 0, true)
	for _, item := range items {
		if item.Bank == nil || *item.Bank != balance || *item.Difference != 0 {
			l.t.Errorf("want %d at the bank, got %+v", balance, item)
		}
	}
}

func TestRepeatedCallsActOnceEvenAfterARestart(t *testing.T) {
	s, ctx := newSite(t), t.Context()
	l := s.newShop("shop")
	payout := l.order("ann", "1")
	key := client.WithKey("once")
	for range 2 {
		must(l.Advance(ctx, 30*day, key))
		must(l.SettlePayout(ctx, payout, key))
		must(l.RecallDeposit(ctx, l.payIn("ann", 500, key).ID, key))
		equal(t, s.Stop(ctx), nil)
		s.Node = must(node.Start(ctx, s.config))
		l = s.connect(l.key)
		equal(t, must(l.Now(ctx)).Sub(clocktest.Now()).Round(day), 30*day)
		equal(t, l.account("ann").Balance, 9500)
		l.expectBank("", 9000)
	}
	refused(t, errorOf(l.Advance(ctx, day, key)), "idempotency_key_reused", "")
	refused(t, errorOf(l.Deposit(ctx, client.Deposit{Amount: 1}, key)), "idempotency_key_reused", "")
}

func TestACallNeedsItsScopeAndItsOwnLedger(t *testing.T) {
	s, ctx := newSite(t), t.Context()
	l, other := s.newShop("shop"), s.newShop("other")
	payout, line := l.order("ann", "1"), l.payIn("ann", 1).ID
	refused(t, errorOf(other.SettlePayout(ctx, payout)), "payout_not_found", "")
	refused(t, errorOf(other.RecallDeposit(ctx, line)), "line_not_found", "")
	refused(t, errorOf(s.withKey("shop", "read").Advance(ctx, day)), "forbidden", "write")
	weak := s.withKey("shop", "read", "write", "payout")
	refused(t, errorOf(weak.BindBank(ctx, "bank")), "forbidden", "bank")
	refused(t, errorOf(weak.Deposit(ctx, client.Deposit{Amount: 1})), "forbidden", "bank")
	refused(t, errorOf(weak.RecallDeposit(ctx, line)), "forbidden", "bank")
	refused(t, errorOf(weak.SettlePayout(ctx, payout)), "forbidden", "bank")
}

func TestARepeatFinishesACallThatWasCutOff(t *testing.T) {
	l := newSite(t).newShop("shop")
	payout := l.order("ann", "1")
	key := client.WithKey("once")
	for patience := time.Millisecond; patience < 50*time.Millisecond; patience += patience / 3 {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		_, _ = l.SettlePayout(ctx, payout, key) // It may end at any point.
		cancel()
	}
	equal(t, must(l.SettlePayout(t.Context(), payout, key)).Status, "settled")
	l.expectBank("", 9000)
}
