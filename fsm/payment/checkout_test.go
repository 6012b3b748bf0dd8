package payment_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/node/tools/testenv"
	"coffer/store"
)

const account = "Example LLP;KZ86125KZT5004100100;KCJBKZKX"

// cards opens a checkout that is paid by card.
func cards(b *bank.Bank, into store.ID, amount ledger.Amount) payment.Payment {
	b.Helper()
	return fsmtest.Must(b.Machine, payment.OpenCheckout, payment.Checkout{
		Prefix: "chk", Wallet: into, Amount: amount, Cards: true, Booking: wallet.Booking{Module: "bank", Score: "payer", Weight: 2},
	}).Payment
}

// asRail lets a rail state facts.
func asRail(b *bank.Bank, rail string, work func()) {
	before := b.Actor
	b.As(fsm.Actor{Kind: fsm.Service, ID: rail, Tenant: identity.AEVION})
	if rail == payment.Bank { // an operator has its statement
		b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	}
	work()
	b.As(before)
}

// credit states that money has come over a rail.
func credit(b *bank.Bank, rail string, rows ...payment.Receipt) (done []payment.Credit) {
	b.Helper()
	asRail(b, rail, func() {
		done = fsmtest.Must(b.Machine, payment.CreditReceipts, payment.Receipts{Tenant: identity.AEVION, Rail: rail, Rows: rows}).Rows
	})
	return done
}

// takeBack states that a card payment was taken back.
func takeBack(b *bank.Bank, t payment.Taken) (done payment.Credit) {
	b.Helper()
	t.Tenant, t.Rail = identity.AEVION, payment.Stripe
	asRail(b, payment.Stripe, func() { done = fsmtest.Must(b.Machine, payment.TakeBack, t) })
	return done
}

func customer(t *testing.T) (*bank.Bank, store.ID) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	return b, b.Open("KZT", "", 0)
}

func paid(p payment.Payment, external string) payment.Receipt {
	return payment.Receipt{External: external, Checkout: p.ID, Amount: p.Amount, Currency: p.Currency}
}

func TestACheckoutIsCreditedOnceWhateverComesAgain(t *testing.T) {
	b, w := customer(t)
	p := cards(b, w, 5000)
	first := credit(b, payment.Stripe, paid(p, "pi_1"))[0]
	again := credit(b, payment.Stripe, paid(p, "pi_1"), paid(p, "pi_2"))
	b.Equal(again[0], payment.Credit{Payment: p.ID, Transaction: first.Transaction, Repeated: true})
	b.Equal(again[1], payment.Credit{Payment: p.ID, Reason: payment.PaidBefore})
	b.Equal(b.Balance(w), ledger.Amount(5000))
	b.Equal(b.Score(b.Actor.ID), int64(2))
	b.Read(func(v *store.View) {
		waiting := 0
		for _, u := range payment.AllUnmatched(v, identity.AEVION, true, nil) {
			waiting++
			b.Equal([]any{u.External, u.Reason, u.Payment}, []any{"pi_2", payment.PaidBefore, p.ID})
		}
		b.Equal(waiting, 1)
	})
}

func TestMoneyThatFitsNoCheckoutWaits(t *testing.T) {
	b, w := customer(t)
	p := cards(b, w, 5000)
	wrong := []payment.Receipt{paid(p, "a"), paid(p, "b"), paid(p, "c")}
	wrong[0].Amount, wrong[1].Currency, wrong[2].Checkout = 4999, "USD", "chk_0"
	for i, reason := range []string{payment.OtherAmount, payment.OtherCurrency, payment.NoCheckout} {
		b.Equal(credit(b, payment.Stripe, wrong[i])[0].Reason, reason)
	}
	b.Equal(credit(b, payment.Bank, paid(p, "a"))[0].Reason, payment.NoCheckout) // another rail
	b.Equal(b.Balance(w), ledger.Amount(0))
	b.Equal(credit(b, payment.Stripe, paid(p, "d"))[0].Reason, "")
}

// unmatched lists what waits for a person.
func unmatched(b *bank.Bank) (list []payment.Unmatched) {
	b.Read(func(v *store.View) {
		for _, u := range payment.AllUnmatched(v, identity.AEVION, true, nil) {
			list = append(list, u)
		}
	})
	return list
}

// Statements are read twice, and rails repeat their events. What a person has sent back
// is neither there again nor credited.
func TestMoneyThatAPersonHasEndedNeverWaitsAgain(t *testing.T) {
	b, w := customer(t)
	p, admin := cards(b, w, 5000), b.Admin()
	short := paid(p, "pi_1")
	short.Amount = 4999
	credit(b, payment.Stripe, short)
	waits := unmatched(b)
	b.As(admin)
	fsmtest.Must(b.Machine, payment.EndUnmatched, payment.Ending{ID: waits[0].ID, Reason: "sent back"})
	fsmtest.Rejects(b.Machine, payment.EndUnmatched, payment.Ending{ID: waits[0].ID, Reason: "again"}, payment.ErrNoUnmatched)
	for _, again := range []payment.Receipt{short, paid(p, "pi_1")} {
		b.Equal(credit(b, payment.Stripe, again)[0], payment.Credit{Payment: p.ID, Reason: payment.OtherAmount, Ended: true})
	}
	b.Equal([]any{len(unmatched(b)), b.Balance(w)}, []any{0, ledger.Amount(0)})
}

// Money that fits nothing comes and goes at the rail, and so does the wait for a person.
func TestAWaitFollowsWhatTheRailTakesBack(t *testing.T) {
	b, _ := customer(t)
	lost := payment.Receipt{External: "pi_1", Checkout: "chk_0", Amount: 700, Currency: "KZT"}
	credit(b, payment.Stripe, lost)
	d := payment.Dispute{ID: "dp_1", Amount: 700}
	for _, reinstated := range []bool{false, true} {
		d.Reinstated = reinstated
		takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Dispute: d})
		credit(b, payment.Stripe, lost)
		b.Equal(len(unmatched(b)) == 1, reinstated)
	}
}

func TestAFrozenWalletIsCreditedAndAClosedOneIsNot(t *testing.T) {
	b, w := customer(t)
	admin, ann := b.Admin(), b.Actor
	frozen, closed := cards(b, w, 700), cards(b, w, 800)
	b.As(admin)
	fsmtest.Must(b.Machine, wallet.FreezeWallet, wallet.Freeze{ID: w, Reason: "to be checked"})
	b.Equal(credit(b, payment.Stripe, paid(frozen, "pi_1"))[0].Reason, "")
	b.Equal(b.Balance(w), ledger.Amount(700))
	fsmtest.Must(b.Machine, wallet.UnfreezeWallet, wallet.Freeze{ID: w, Reason: "checked"})
	takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Refunded: 700})
	b.As(ann)
	fsmtest.Must(b.Machine, wallet.CloseWallet, wallet.Close{ID: w})
	b.Equal(credit(b, payment.Stripe, paid(closed, "pi_2"))[0].Reason, payment.WalletClosed)
	b.Equal(b.Balance(w), ledger.Amount(0))
}

// What a customer has spent and the rail takes back is owed.
func TestABalanceMayFallBelowZeroByForceOnly(t *testing.T) {
	b, w := customer(t)
	bob := b.Open("KZT", "another", 0)
	credit(b, payment.Stripe, paid(cards(b, w, 10_000), "pi_1"))
	fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{From: w, To: bob, Amount: 9000})
	b.Equal(takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Refunded: 10_000}).Reason, "")
	b.Equal(b.Balance(w), ledger.Amount(-9009))
	negative := func() (count int64) {
		b.Read(func(v *store.View) { count = ledger.Negative(v, identity.AEVION) })
		return count
	}
	b.Equal(negative(), int64(1))
	fsmtest.Rejects(b.Machine, wallet.TransferFunds, wallet.Transfer{From: w, To: bob, Amount: 1}, ledger.ErrInsufficient)
	credit(b, payment.Stripe, paid(cards(b, w, 9009), "pi_2"))
	b.Equal([]any{b.Balance(w), negative()}, []any{ledger.Amount(0), int64(0)})
}

func TestOpenCheckoutsCountForTheCapUntilTheyEnd(t *testing.T) {
	b, w := customer(t)
	b.Set("QPAYNET_DAILY_DEPOSIT_CAP", "100")
	p := cards(b, w, 6000)
	more := payment.Checkout{Prefix: "chk", Wallet: w, Amount: 4001, Cards: true}
	refused := fsmtest.Rejects(b.Machine, payment.OpenCheckout, more, wallet.ErrDepositCap)
	used, _ := refused.Detail("used")
	b.Equal(used.Number, int64(6000))
	fsmtest.Rejects(b.Machine, wallet.DepositFunds, wallet.Payment{Wallet: w, Amount: 4001}, wallet.ErrDepositCap)
	b.AsNode(func() { fsmtest.Must(b.Machine, payment.ExpireCheckouts, payment.Expiry{IDs: []store.ID{p.ID}}) })
	fsmtest.Rejects(b.Machine, payment.OpenCheckout, more, wallet.ErrDepositCap) // it is not due

	b.Advance(store.Day)
	b.AsNode(func() {
		fsmtest.Must(b.Machine, payment.ExpireCheckouts, payment.Expiry{IDs: []store.ID{p.ID, "chk_0"}})
	})
	b.Read(func(v *store.View) {
		p, _ = payment.Get(v, identity.AEVION, p.ID)
		b.Equal(p.Status, payment.Expired)
		for range payment.Expiring(v) {
			t.Error("it still expires")
		}
	})
	fsmtest.Must(b.Machine, payment.OpenCheckout, more)
	b.Equal(credit(b, payment.Stripe, paid(p, "pi_1"))[0].Reason, "") // late, but there
	b.Equal(b.Balance(w), ledger.Amount(6000))
}

func TestATransferIsFoundByItsReference(t *testing.T) {
	b, w := customer(t)
	b.Set("QPAYNET_BANK_ACCOUNT", account)
	open := func() payment.Payment {
		return fsmtest.Must(b.Machine, payment.OpenCheckout, payment.Checkout{Prefix: "chk", Wallet: w, Amount: 900}).Payment
	}
	p, other := open(), open()
	r := p.In.Reference
	written := fmt.Sprintf("for RF: %s %s-%s thank you", r[:4], r[4:8], r[8:])
	found, ok := payment.FindReference(written)
	b.Equal([]any{found, ok}, []any{r, true})
	b.Equal(r == other.In.Reference, false)
	for at := 2; at < len(r); at++ { // one digit typed wrong
		typo := []byte(r)
		typo[at] = '0' + (typo[at]-'0'+1)%10
		if found, ok := payment.FindReference(string(typo)); ok {
			t.Errorf("%s is taken for %s", typo, found)
		}
	}
	line := payment.Receipt{External: "line 1", Reference: found, Amount: 900, Currency: "KZT"}
	lost := payment.Receipt{External: "line 2", Amount: 900, Currency: "KZT"}
	for range 2 { // a statement may be read twice
		done := credit(b, payment.Bank, line, lost)
		b.Equal([]any{done[0].Payment, done[1].Reason}, []any{p.ID, payment.NoCheckout})
	}
	b.Equal(b.Balance(w), ledger.Amount(900))

	admin := b.Admin()
	b.As(admin)
	confirm := payment.Confirm{ID: other.ID, External: "line 2", Amount: 900}
	wrong := confirm
	wrong.Amount = 901
	fsmtest.Rejects(b.Machine, payment.ConfirmCheckout, wrong, wallet.ErrRefConflict) // the statement says otherwise
	fsmtest.Must(b.Machine, payment.ConfirmCheckout, confirm)
	b.Equal(b.Balance(w), ledger.Amount(1800))
	b.Read(func(v *store.View) {
		for range payment.AllUnmatched(v, identity.AEVION, true, nil) {
			t.Error("it still waits")
		}
	})
}

// Whatever order facts come in and however often, the wallet ends with what the rail
// has left of them.
func TestFactsInAnyOrderEndWithTheRightBalance(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 1))
	for range 12 {
		b, w := customer(t)
		var facts []func()
		want := ledger.Amount(0)
		for i := range 1 + random.IntN(4) {
			p := cards(b, w, ledger.Amount(1000+random.IntN(9000)))
			external, left := fmt.Sprint("pi_", i), p.Amount
			facts = append(facts, func() { credit(b, payment.Stripe, paid(p, external)) })
			refunded := ledger.Amount(0)
			for range random.IntN(3) {
				refunded += ledger.Amount(random.IntN(int(p.Amount-refunded) + 1))
				sum := refunded // a rail tells all that it has refunded so far
				facts = append(facts, func() { takeBack(b, payment.Taken{External: external, Currency: "KZT", Refunded: sum}) })
			}
			left -= refunded
			for n := range random.IntN(3) {
				d := payment.Dispute{ID: fmt.Sprint("dp_", n), Amount: ledger.Amount(1 + random.IntN(5000))}
				facts = append(facts, func() { takeBack(b, payment.Taken{External: external, Currency: "KZT", Dispute: d}) })
				left -= d.Amount
				if random.IntN(2) == 0 {
					won := d
					won.Reinstated = true
					facts = append(facts, func() { takeBack(b, payment.Taken{External: external, Currency: "KZT", Dispute: won}) })
					left += d.Amount
				}
			}
			want += left
		}
		for range random.IntN(len(facts)) {
			facts = append(facts, facts[random.IntN(len(facts))])
		}
		random.Shuffle(len(facts), func(i, j int) { facts[i], facts[j] = facts[j], facts[i] })
		for _, tell := range facts {
			tell()
		}
		b.Equal(b.Balance(w), want)
		b.Read(func(v *store.View) {
			for _, books := range payment.BooksOf(v, identity.AEVION) {
				b.Equal(books.Actual(), books.Expected())
				b.Equal(books.Actual(), want)
			}
		})
	}
}

// Both left the window's sum right and one row of the two: the invariants found it.
func TestTwoDepositsOfOneRequestCountBoth(t *testing.T) {
	b, w := customer(t)
	credit(b, payment.Stripe, paid(cards(b, w, 100), "pi_1"), paid(cards(b, w, 200), "pi_2"))
	b.Equal(b.Balance(w), ledger.Amount(300))
}
