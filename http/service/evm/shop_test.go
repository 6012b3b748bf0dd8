package evm

import (
	"bytes"
	"context"
	"log/slog"
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/api"
	"coffer/http/service/evm/gethtest"
	"coffer/store"
)

const (
	payee  = "0x1234567890abcdef1234567890abcdef12345678"
	plenty = 1e18 // wei
	ann    = "664f8f6b9aae7cd290a9d994"
)

// The commands of a desk let anybody do what a customer's people may.
var (
	openCommand   = fsm.Command[hotwallet.Opening, hotwallet.Wallet]{Name: "desk.open/1"}
	payCommand    = fsm.Command[hotwallet.Order, hotwallet.Transaction]{Name: "desk.pay/1"}
	sweepCommand  = fsm.Command[fsm.Nothing, hotwallet.Swept]{Name: "desk.sweep/1"}
	switchCommand = fsm.Command[hotwallet.Settings, hotwallet.Customer]{Name: "desk.configure/1"}

	desk = fsm.Module{Name: "desk", Commands: []fsm.Handler{
		fsm.Handle(payCommand, hotwallet.Pay),
		fsm.Handle(sweepCommand, func(ctx *fsm.Context, _ fsm.Nothing) (hotwallet.Swept, error) {
			return hotwallet.Sweep(ctx, customer, "")
		}),
		fsm.Handle(switchCommand, func(ctx *fsm.Context, s hotwallet.Settings) (hotwallet.Customer, error) {
			return hotwallet.Configure(ctx, customer, s)
		}),
		fsm.Handle(openCommand, func(ctx *fsm.Context, o hotwallet.Opening) (hotwallet.Wallet, error) {
			if _, err := hotwallet.Open(ctx, o); err != nil {
				return hotwallet.Wallet{}, err
			}
			return hotwallet.Provision(ctx, customer, ann, hotwallet.Key{Address: userAddress})
		}),
	}}
)

// shop is a customer with its worker and a chain in memory. Its hot wallet has 1,000 final tokens.
type shop struct {
	*bank.Bank
	chain  *gethtest.Model
	worker *worker
	log    bytes.Buffer
	alerts []string
}

// inShop runs a test on a clock that skips all waiting. The chain is as the manners leave it from the first contact on.
func inShop(t *testing.T, test func(s *shop), manners ...func(*gethtest.Model)) {
	ethereum := func(m *gethtest.Model) { m.ChainID = 1 } // Its 32 confirmations keep the tests short.
	inShopAt(t, fsm.NewestVersion, test, slices.Insert(manners, 0, ethereum)...)
}

// inShopAt is inShop for a ledger that begins at a version. Its chain is BNB Smart Chain, unless the manners choose another.
func inShopAt(t *testing.T, version uint32, test func(s *shop), manners ...func(*gethtest.Model)) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(timeOf(fsmtest.Start)))
		s := &shop{Bank: bank.New(t, fsmtest.Options{Version: version}, desk), chain: gethtest.NewModel()}
		for _, set := range manners {
			set(s.chain)
		}
		s.As(fsm.Actor{Kind: fsm.Node, ID: "node-1"})
		fsmtest.Must(s.Machine, openCommand, hotwallet.Opening{Customer: customer, Token: gethtest.ModelToken, Hot: hotwallet.Key{Address: hotAddress}})
		s.lead()
		s.chain.Fund(hotAddress, plenty)
		s.chain.Give(hotAddress, "1000")
		s.finalize()
		test(s)
	})
}

// lead starts a worker that remembers nothing, as a new leader does.
func (s *shop) lead() {
	rail := &Rail{must(NewKeys(oldKey)), api.Services{Logger: slog.New(slog.NewTextHandler(&s.log, nil))}}
	observer := Observer{Alert: func(text string, _ ...any) { s.alerts = append(s.alerts, text) }, Sent: func(string) {}}
	s.worker = newWorker(rail, leader{s.Proposer(), s.Bank}, observer, customer, &sources{})
	s.worker.node = must(dial("http://model.invalid", &http.Client{Transport: s.chain}))
	s.worker.node.source = s.worker.sources.at("http://model.invalid")
}

type leader struct {
	fsm.Proposer
	bank *bank.Bank
}

func (l leader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	l.bank.Read(func(v *store.View) { err = read(v) })
	return err
}

func (l leader) Caller(context.Context) fsm.Caller {
	l.bank.Clock = max(l.bank.Clock, store.TimeOf(time.Now()))
	return l.bank.Caller()
}

// work lets the worker make passes for some time, and at least one.
func (s *shop) work(span time.Duration) {
	for end := time.Now().Add(span); !time.Now().After(end); {
		time.Sleep(max(s.worker.pass(s.Context()), time.Millisecond))
	}
}

// finalize mines the pool and enough blocks for every rule of Ethereum, and has them read.
func (s *shop) finalize() {
	s.chain.Mine(32)
	s.chain.Finalized = s.chain.Head()
	s.work(0)
}

func (s *shop) pay(amount hotwallet.Tokens) store.ID {
	return fsmtest.Must(s.Machine, payCommand, hotwallet.Order{Customer: customer, User: ann, To: payee, Amount: amount}).ID
}

// deposit has ann's tokens mined and seen.
func (s *shop) deposit(amount string) store.ID {
	s.chain.Give(userAddress, amount)
	s.work(0)
	return s.all(hotwallet.Deposit)[0].ID
}

func (s *shop) customer() (c hotwallet.Customer) {
	s.Read(func(v *store.View) { c, _ = hotwallet.CustomerOf(v, customer) })
	return c
}

func (s *shop) get(id store.ID) (t hotwallet.Transaction) {
	s.Read(func(v *store.View) { t, _ = hotwallet.Get(v, id) })
	return t
}

// all lists a kind, newest first.
func (s *shop) all(kind hotwallet.Kind) (list []hotwallet.Transaction) {
	s.Read(func(v *store.View) { list, _ = hotwallet.List(v, hotwallet.Filter{All: true}, 0, 1000) })
	return slices.DeleteFunc(list, func(t hotwallet.Transaction) bool { return t.Kind != kind })
}

func (s *shop) shows(id store.ID, status hotwallet.Status, code hotwallet.Code) {
	s.Helper()
	s.Equal([]any{s.get(id).Status(), s.customer().FailureOf(s.get(id))}, []any{status, code})
}

// holds wants the books to agree with the chain on the hot wallet.
func (s *shop) holds(balance, held string) {
	s.Helper()
	var got hotwallet.Standing
	c := s.customer()
	s.Read(func(v *store.View) { got = c.Standing(v) })
	s.Equal([]string{got.Balance.Format(18), s.chain.Balance(hotAddress), got.Held.Format(18)}, []string{balance, balance, held})
}

// has wants exactly these problems.
func (s *shop) has(want ...hotwallet.Code) {
	s.Helper()
	var got []hotwallet.Code
	for _, p := range s.customer().Problems {
		got = append(got, p.Code)
	}
	s.Equal(got, want)
}
