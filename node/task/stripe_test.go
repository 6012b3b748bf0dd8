package task

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/stripe"
	"coffer/http/service/stripe/double"
	"coffer/store"
)

// unheard is a customer whose payments no event tells of.
type unheard struct {
	*bank.Bank
	account *double.Account
	cards   *stripe.Rail
	wallet  store.ID
}

// newUnheard lets Stripe's clock show the time of the bank, which is in the past.
func newUnheard(t *testing.T, options fsmtest.Options) *unheard {
	u := &unheard{Bank: bank.New(t, options), account: &double.Account{Key: "sk_test_1"}}
	server := httptest.NewServer(u.account)
	t.Cleanup(server.Close)
	u.cards = stripe.New(stripe.Options{Key: u.account.Key, Base: server.URL, Tag: "checkout", Client: server.Client()})
	u.Register("ann@example.org")
	u.wallet = u.Open("KZT", "", 0)
	u.do(fmt.Sprint("/clock?amount=", u.Clock.Std().Unix()-time.Now().Unix()))
	return u
}

func (u *unheard) do(path string) {
	answer := httptest.NewRecorder()
	u.account.ServeHTTP(answer, httptest.NewRequestWithContext(u.Context(), http.MethodPost, path, nil))
	u.Equal(answer.Code, http.StatusOK)
}

func (u *unheard) open(amount ledger.Amount) (id store.ID, page string) {
	p := fsmtest.Must(u.Machine, payment.OpenCheckout, payment.Checkout{Prefix: "chk", Wallet: u.wallet, Amount: amount, Cards: true, Booking: bank.Deposits}).Payment
	page, err := u.cards.Page(u.Context(), &p, "Top-up", "", "")
	if err != nil {
		u.Fatal(err)
	}
	return p.ID, page
}

func TestAPaidCheckoutIsCreditedInsteadOfExpiring(t *testing.T) {
	u := newUnheard(t, fsmtest.Options{})
	paid, page := u.open(5000)
	left, _ := u.open(700)
	u.do(page)
	u.Advance(store.Day + store.Minute)
	passOnce(u.Bank, Checkouts(u.cards))
	u.Read(func(v *store.View) {
		first, _ := payment.Get(v, identity.AEVION, paid)
		second, _ := payment.Get(v, identity.AEVION, left)
		u.Equal([]payment.Status{first.Status, second.Status}, []payment.Status{payment.Credited, payment.Expired})
	})
	u.Equal(u.Balance(u.wallet), ledger.Amount(5000))
}

func TestAnotherLeaderGoesOnAtTheStoredCursor(t *testing.T) {
	u := newUnheard(t, fsmtest.Options{})
	alerts := 0
	pass := func() (check payment.ProviderCheck) {
		passOnce(u.Bank, Reconciliation(u.cards, func(string, ...any) { alerts++ }))
		u.Read(func(v *store.View) { check = payment.ProviderCheckOf(v, identity.AEVION) })
		return check
	}
	u.Equal(pass(), payment.ProviderCheck{}) // nobody has paid by card yet
	_, page := u.open(5000)
	u.do(page)
	for range 110 {
		u.do("/fee?amount=1&currency=kzt")
	}
	first := pass()
	u.Equal([]any{first.Entries, first.Cursor.After, first.CheckedAt, u.Balance(u.wallet)}, []any{int64(100), "txn_12", store.Time(0), ledger.Amount(0)})
	for range 2 {
		last := pass()
		u.Equal([]any{last.Entries, last.Recovered, last.CheckedAt != 0, alerts, u.Balance(u.wallet)}, []any{int64(111), int64(1), true, 1, ledger.Amount(5000)})
	}
	u.Read(func(v *store.View) {
		u.Equal(payment.ProviderBooksOf(v, identity.AEVION), []payment.ProviderBooks{{Currency: "KZT", Balance: ledger.Amount(u.account.Balance("kzt")), Fees: 255}})
	})
}

// reconcile reads one page, and returns the state after it with the number of alerts.
func (u *unheard) reconcile() (check payment.ProviderCheck, alerts int) {
	passOnce(u.Bank, Reconciliation(u.cards, func(string, ...any) { alerts++ }))
	u.Read(func(v *store.View) { check = payment.ProviderCheckOf(v, identity.AEVION) })
	return check, alerts
}

func TestAnUpgradedLedgerReconcilesThePastOnlyOnRequest(t *testing.T) {
	u := newUnheard(t, fsmtest.Options{Version: 1})
	_, page := u.open(5000)
	u.do(page)
	bank.By(u.Bank, fsm.Actor{Kind: fsm.Operator, ID: "root"}, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	for range 2 {
		check, _ := u.reconcile()
		u.Equal([]any{check.Entries, check.CheckedAt != 0, u.Balance(u.wallet)}, []any{int64(0), true, ledger.Amount(0)})
	}
	u.Set("QPAYNET_STRIPE_RECONCILE_FROM", u.Clock.Add(-store.Day).Std().UTC().Format(time.DateOnly))
	check, _ := u.reconcile()
	u.Equal([]any{check.Entries, u.Balance(u.wallet)}, []any{int64(1), ledger.Amount(5000)})
	u.do("/fee?amount=1&currency=kzt") // in the past, which is not read again
	check, _ = u.reconcile()
	u.Equal(check.Entries, int64(1))
}

func TestADisputeThatTheLedgerRefusesStopsNoRound(t *testing.T) {
	u := newUnheard(t, fsmtest.Options{})
	_, page := u.open(5000)
	u.do(page)
	u.AsNode(func() {
		for i := range 100 {
			won := payment.Taken{Rail: payment.Stripe, External: "pi_2", Currency: "KZT", Dispute: payment.Dispute{ID: fmt.Sprint("won_", i), Amount: 1, Reinstated: true}}
			lead := leadOver{b: u.Bank}
			_, _, err := asStripe(u.Context(), lead).Record(lead, stripe.Event{Taken: &won})
			u.Equal(err, nil)
		}
	})
	u.do("/dispute/pi_2?amount=1000")
	check, alerts := u.reconcile()
	u.Equal([]any{check.Entries, check.CheckedAt != 0, alerts, u.Balance(u.wallet)}, []any{int64(2), true, 2, ledger.Amount(5000)})
}
