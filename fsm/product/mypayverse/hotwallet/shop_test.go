package hotwallet_test

import (
	"cmp"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

const (
	customer = "66586574d5d79f82c4bc5e9a"
	finality = 3
)

var (
	token, hot, nextHot, anns, payee, stranger, bobs = address(1), address(2), address(3), address(4), address(5), address(6), address(7)

	testChain = hotwallet.Chain{ID: 56, Genesis: "0x01", TokenKnown: true, Decimals: 18}
	desk      = fsm.Module{Name: "desk"}

	open      = command("open", hotwallet.Open)
	pay       = command("pay", hotwallet.Pay)
	decide    = command("decide", hotwallet.Decide)
	cancel    = command("cancel", hotwallet.Cancel)
	speedUp   = command("speed_up", hotwallet.SpeedUp)
	configure = ofCustomer("configure", hotwallet.Configure)
	pause     = ofCustomer("pause", hotwallet.SetPaused)
	sweep     = ofCustomer("sweep", hotwallet.Sweep)
	provision = command("provision", func(ctx *fsm.Context, k hotwallet.Key) (hotwallet.Wallet, error) {
		return hotwallet.Provision(ctx, customer, cmp.Or(map[string]string{bobs: "bob"}[k.Address], "ann"), k)
	})
	rotate = command("rotate", func(ctx *fsm.Context, name string) (hotwallet.Customer, error) {
		return hotwallet.Rotate(ctx, customer, name, hotwallet.Key{Address: nextHot})
	})
)

// command lets anybody call a function of the domain.
func command[In, Out any](name string, run func(*fsm.Context, In) (Out, error)) fsm.Command[In, Out] {
	c := fsm.Command[In, Out]{Name: "desk." + name + "/1", Rejects: slices.Concat(hotwallet.PayRejects, hotwallet.DecideRejects, fsm.Rejections{
		hotwallet.ErrCompleted, hotwallet.ErrTokenFixed, hotwallet.ErrUnread, hotwallet.ErrNoGas, hotwallet.ErrNotStuck, hotwallet.ErrStale,
	})}
	desk.Commands = append(desk.Commands, fsm.Handle(c, run))
	return c
}

func ofCustomer[In, Out any](name string, run func(*fsm.Context, string, In) (Out, error)) fsm.Command[In, Out] {
	return command(name, func(ctx *fsm.Context, in In) (Out, error) { return run(ctx, customer, in) })
}

// shop is a customer with its chain. Tests play its people and the rail.
type shop struct {
	*bank.Bank
	chain
}

func openShop(b *bank.Bank, builtIn bool, token string) *shop {
	s := &shop{Bank: b}
	s.Set("COFFER_CHAIN_CONFIRMATIONS", "56:3")
	s.As(fsm.Actor{Kind: fsm.Node, ID: "node-1"})
	s.mine()
	must(s, open, hotwallet.Opening{Customer: customer, BuiltIn: builtIn, Token: token, Hot: hotwallet.Key{Address: hot}})
	must(s, provision, hotwallet.Key{Address: anns})
	return s
}

// newShop has 1,000 tokens in its hot wallet.
func newShop(t *testing.T) *shop { return fundedShop(t, fsmtest.Options{}) }

func fundedShop(t *testing.T, o fsmtest.Options) *shop {
	s := openShop(bank.New(t, o, desk), false, token)
	must(s, hotwallet.Pin, hotwallet.Contact{Customer: customer, Chain: testChain, Start: s.head()})
	s.settle(s.transfer(stranger, hot, tokens("1000")))
	return s
}

func must[In, Out any](s *shop, c fsm.Command[In, Out], in In) Out {
	s.Helper()
	return fsmtest.Must(s.Machine, c, in)
}

func refused[In, Out any](s *shop, c fsm.Command[In, Out], in In, want *fsm.Rejection) {
	s.Helper()
	fsmtest.Rejects(s.Machine, c, in, want)
}

func order(amount hotwallet.Tokens) hotwallet.Order {
	return hotwallet.Order{Customer: customer, User: "ann", To: payee, Amount: amount}
}

func (s *shop) pay(amount hotwallet.Tokens) store.ID {
	s.Helper()
	return must(s, pay, order(amount)).ID
}

func (s *shop) configure(edit func(*hotwallet.Settings)) {
	settings := s.customer().Settings
	edit(&settings)
	must(s, configure, settings)
}

func (s *shop) customer() (c hotwallet.Customer) {
	s.Read(func(v *store.View) { c, _ = hotwallet.CustomerOf(v, customer) })
	return c
}

func (s *shop) get(id store.ID) (t hotwallet.Transaction) {
	s.Read(func(v *store.View) { t, _ = hotwallet.Get(v, id) })
	return t
}

func (s *shop) shows(id store.ID, status hotwallet.Status, code hotwallet.Code) {
	s.Helper()
	s.Equal([]any{s.get(id).Status(), s.customer().FailureOf(s.get(id))}, []any{status, code})
}

func (s *shop) holds(balance, held string) {
	s.Helper()
	var got hotwallet.Standing
	c := s.customer()
	s.Read(func(v *store.View) { got = c.Standing(v) })
	s.Equal([]string{got.Balance.Format(18), got.Held.Format(18)}, []string{balance, held})
}

func (s *shop) totals() (t hotwallet.Totals) {
	c := s.customer()
	s.Read(func(v *store.View) { t = c.TotalsOf(v, "ann") })
	return t
}

// all lists a kind, newest first.
func (s *shop) all(kind hotwallet.Kind) (list []hotwallet.Transaction) {
	s.Read(func(v *store.View) { list, _ = hotwallet.List(v, hotwallet.Filter{All: true}, 0, 1000) })
	return slices.DeleteFunc(list, func(t hotwallet.Transaction) bool { return t.Kind != kind })
}

func (s *shop) posted() (supply int) {
	currency := s.customer().Currency()
	s.Read(func(v *store.View) { supply = int(ledger.SupplyOf(v, customer, currency)) })
	return supply
}

func (s *shop) told() (list []string) {
	s.Read(func(v *store.View) {
		for i := range outbox.Length(v) {
			switch e := outbox.At(v, i); e.Kind {
			case hotwallet.TransactionEvent:
				list = append(list, e.Text("type")+" "+string(hotwallet.TransactionIn(v, &e).Status()))
			case hotwallet.ProblemEvent:
				list = append(list, string(hotwallet.ProblemIn(&e).Code))
			}
		}
	})
	return list
}
