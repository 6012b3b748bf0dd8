package banklink

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/api/personal"
	"coffer/store"
)

// instantShop is a ledger with a running link, whose bank works only on Sundays and has no cut-off.
type instantShop struct {
	*site
	sending *duty
}

func newInstantShop(t *testing.T, format string) *instantShop {
	t.Helper()
	s := &instantShop{site: newSite(t, Values{})}
	s.CreateLedger("shop")
	s.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	s.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "ann")
	order(s.site, book.Bind, bank.Binding("shop"))
	config, err := (&Values{Send: addressOf(s.in), Fetch: addressOf(s.out), Days: "sun", Format: format}).Config("shop", nil)
	s.must(err)
	l := order(s.site, link.Set, config)
	l = order(s.site, link.Start, link.Starting{Tenant: "shop", Revision: l.Revision})
	s.sending = s.engine.workerOf(&l).sending()
	s.look()
	return s
}

func (s *instantShop) look() { s.must(s.sending.step(s.Context())) }

func (s *instantShop) order(speed payment.Speed, amount ledger.Amount) store.ID {
	key, err := s.engine.Personal.Of(s.Context(), "")
	s.must(err)
	o := bank.PayoutOrder(rand.Text(), "ann", amount)
	o.Speed = speed
	o.Payee = personal.SealValue(key, payment.BankAccount{Number: paris, Owner: "Bob Example"})
	return fsmtest.Must(s.Machine, book.OrderPayout, o).State.ID
}

func TestAnInstantPayoutLeavesAtOnceAndAlone(t *testing.T) {
	s := newInstantShop(t, "")
	s.order(payment.Standard, 5)
	s.look()
	s.Equal(len(s.names(s.in)), 0)
	instant := s.order(payment.Instant, 7)
	s.look()
	file, err := os.ReadFile(filepath.Join(s.in, s.names(s.in)[0]))
	s.must(err)
	for _, want := range []string{string(instant[3:]), "<NbOfTxs>1<", "<Cd>INST<", "<Dt>" + payment.DayOf(s.Clock).String()} {
		s.Equal(strings.Contains(string(file), want), true)
	}
}

func TestAnInstantPayoutWaitsForEveryGuard(t *testing.T) {
	s := newInstantShop(t, "")
	aboveTheLimit := s.order(payment.Instant, 101)
	entries := len(s.History())
	s.look()
	s.Equal([]int{len(s.names(s.in)), len(s.History())}, []int{0, entries})

	order(s.site, book.ApprovePayout, book.OfPayout{ID: aboveTheLimit})
	freeze := func(status ledger.Flags) {
		fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{Name: "ann", SetStatus: true, Status: status})
	}
	freeze(ledger.Frozen)
	s.look()
	s.Equal(len(s.names(s.in)), 0)
	freeze(0)
	s.look()
	s.Equal(len(s.names(s.in)), 1)
}

func TestAnInstantPayoutThatTheFormatCannotCarryIsLeftOutOnce(t *testing.T) {
	s := newInstantShop(t, "pacs.008")
	id := s.order(payment.Instant, 7)
	s.look()
	s.Read(func(v *store.View) {
		s.Equal(payment.LeftOut(v, "shop")[0].Payout, id)
		s.Equal(s.sending.hasInstantWork(v), false)
	})
}

func TestALinkPlansNoInstantPayoutsTwiceForOneState(t *testing.T) {
	s := newInstantShop(t, "")
	s.order(payment.Instant, 101)
	s.look()
	s.Read(func(v *store.View) { s.Equal(s.sending.idleAt, v.Applied().Index) })

	s.order(payment.Instant, 7)
	s.Read(func(v *store.View) {
		s.Equal(s.sending.looksForInstant(v), true)
		s.sending.idleAt = v.Applied().Index
		s.Equal(s.sending.looksForInstant(v), false)
	})
}
