package payment_test

import (
	"cmp"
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

// giveBack refunds a deposit as an administrator; the actor stays who it was.
func giveBack(b *bank.Bank, transaction string, amount ledger.Amount) (wallet.Refunded, error) {
	before, admin := b.Actor, b.Admin()
	b.As(admin)
	defer b.As(before)
	done, err := wallet.IssueRefunds.Submit(b.Caller(), b.Proposer(), wallet.RefundOrders{
		Rows: []wallet.RefundOrder{{Transaction: transaction, Amount: amount}},
	})
	if err != nil {
		return wallet.Refunded{}, err
	}
	return done.Rows[0].Refunded, nil
}

// waiting are the refunds that the rail for cards has not answered.
func waiting(b *bank.Bank) (all []payment.Payment) {
	b.Read(func(v *store.View) {
		for refund := range payment.Returning(v) {
			all = append(all, refund)
		}
	})
	return all
}

func answer(b *bank.Bank, a payment.Answer) {
	b.Helper()
	b.AsNode(func() { fsmtest.Must(b.Machine, payment.CloseRefund, a) })
}

func TestARefundOfACardIsNotTakenTwice(t *testing.T) {
	b, w := customer(t)
	deposit := credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))[0]
	done, err := giveBack(b, deposit.Transaction, 300)
	if err != nil {
		t.Fatal(err)
	}
	open := waiting(b)
	b.Equal([]any{len(open), open[0].ID, open[0].Amount, open[0].Out.Of}, []any{1, store.ID(done.Transaction), ledger.Amount(300), deposit.Payment})
	b.Equal(takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Refunded: 300}).Repeated, true) // faster than the answer
	answer(b, payment.Answer{Refund: open[0].ID, External: "re_1"})
	answer(b, payment.Answer{Refund: open[0].ID, Refused: "late"}) // of an old leader
	b.Equal([]any{b.Balance(w), len(waiting(b))}, []any{ledger.Amount(700), 0})
	takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Refunded: 1000}) // the rest, at Stripe
	b.Equal(b.Balance(w), ledger.Amount(0))
}

func TestWhatTheRailRefusesComesBack(t *testing.T) {
	b, w := customer(t)
	deposit := credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))[0]
	for range 2 { // an administrator may try again
		if _, err := giveBack(b, deposit.Transaction, 0); err != nil {
			t.Fatal(err)
		}
		b.Equal(b.Balance(w), ledger.Amount(0))
		answer(b, payment.Answer{Refund: waiting(b)[0].ID, Refused: "charge_disputed"})
		b.Equal(b.Balance(w), ledger.Amount(1000))
	}
	b.Read(func(v *store.View) {
		for range wallet.RefundsOf(v, identity.AEVION, nil) {
			t.Error("it is listed as a refund")
		}
	})
}

// A card may refuse a refund days after Stripe has taken it. The money waits for a person
// then, but not what is back in the wallet already.
func TestARefundThatFailsLateWaitsForAPerson(t *testing.T) {
	b, w := customer(t)
	var late store.ID
	for i, refused := range []string{"", "charge_disputed"} {
		deposit := credit(b, payment.Stripe, paid(cards(b, w, 400), fmt.Sprint("pi_", i)))[0]
		late = cmp.Or(late, deposit.Payment)
		if _, err := giveBack(b, deposit.Transaction, 400); err != nil {
			t.Fatal(err)
		}
		refund := waiting(b)[0]
		failed := payment.Receipts{Tenant: identity.AEVION, Rail: payment.Stripe, Rows: []payment.Receipt{
			{External: "re failed" + refused, Checkout: refund.ID, Amount: 400, Currency: "KZT"},
		}}
		asRail(b, payment.Stripe, func() { fsmtest.Rejects(b.Machine, payment.CreditReceipts, failed, payment.ErrUnanswered) })
		answer(b, payment.Answer{Refund: refund.ID, External: "re" + refused, Refused: refused})
		b.Equal(credit(b, payment.Stripe, failed.Rows...)[0].Repeated, refused != "")
	}
	b.Equal(b.Balance(w), ledger.Amount(400))
	waits := unmatched(b)
	b.Equal([]any{len(waits), waits[0].Reason, waits[0].Payment}, []any{1, payment.RefundFailed, late})
}

func TestWhatTheRailHasTakenBackIsNotRefunded(t *testing.T) {
	b, w := customer(t)
	deposit := credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))[0]
	takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Refunded: 600})
	if _, err := giveBack(b, deposit.Transaction, 401); !wallet.ErrRefundExceeds.Is(err) {
		t.Errorf("more than is left is answered %v", err)
	}
	takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Refunded: 1000})
	if _, err := giveBack(b, deposit.Transaction, 0); !wallet.ErrRefunded.Is(err) {
		t.Errorf("a refund of nothing is answered %v", err)
	}
}

func TestABankTransferIsNotRefunded(t *testing.T) {
	b, w := customer(t)
	b.Set("QPAYNET_BANK_ACCOUNT", account)
	p := fsmtest.Must(b.Machine, payment.OpenCheckout, payment.Checkout{Prefix: "chk", Wallet: w, Amount: 900}).Payment
	deposit := credit(b, payment.Bank, paid(p, "line 1"))[0]
	if _, err := giveBack(b, deposit.Transaction, 0); !wallet.ErrNotRefundable.Is(err) {
		t.Errorf("it is answered %v", err)
	}
	b.Equal(b.Balance(w), ledger.Amount(900))
}

func TestTheSandboxRefundsAtOnce(t *testing.T) {
	b, w := customer(t)
	p := fsmtest.Must(b.Machine, payment.OpenCheckout, payment.Checkout{Prefix: "chk", Wallet: w, Amount: 900}).Payment
	p = fsmtest.Must(b.Machine, payment.SettleSandbox, payment.Settle{ID: p.ID})
	if _, err := giveBack(b, p.Transaction, 0); err != nil {
		t.Fatal(err)
	}
	b.Read(func(v *store.View) { p, _ = payment.Get(v, identity.AEVION, p.ID) })
	b.Equal([]any{p.Status, b.Balance(w), len(waiting(b))}, []any{payment.Reversed, ledger.Amount(0), 0})
}

// charge is a payment as Stripe has it.
type charge struct {
	external, transaction string
	amount, refunded      ledger.Amount
}

// TestRefundsHereAndAtStripeInAnyOrder refunds on both sides while events and answers
// come late, twice and in any order. Nobody gets back more than was paid, and in the
// end the wallet has what Stripe has left.
func TestRefundsHereAndAtStripeInAnyOrder(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 2))
	for range 8 {
		b, w := customer(t)
		charges := map[store.ID]*charge{}
		var ids []store.ID
		for i := range 3 {
			p, external := cards(b, w, ledger.Amount(1000+random.IntN(1000))), fmt.Sprint("pi_", i)
			ids = append(ids, p.ID)
			charges[p.ID] = &charge{external: external, transaction: credit(b, payment.Stripe, paid(p, external))[0].Transaction, amount: p.Amount}
		}
		var events []payment.Taken
		refund := func(c *charge, amount ledger.Amount) {
			c.refunded += amount
			events = append(events, payment.Taken{External: c.external, Currency: "KZT", Refunded: c.refunded})
		}
		perform := func(p payment.Payment) {
			a, c := payment.Answer{Refund: p.ID, External: "re_" + string(p.ID)}, charges[p.Out.Of]
			if c.refunded+p.Amount > c.amount {
				a = payment.Answer{Refund: p.ID, Refused: "charge_already_refunded"}
			} else {
				refund(c, p.Amount)
			}
			if random.IntN(2) == 0 && len(events) > 0 {
				takeBack(b, events[len(events)-1])
			}
			answer(b, a)
		}
		for range 40 {
			c := charges[ids[random.IntN(len(ids))]]
			switch random.IntN(4) {
			case 0:
				if _, err := giveBack(b, c.transaction, ledger.Amount(random.IntN(800))); err != nil {
					if _, refused := fsm.AsRejection(err); !refused {
						t.Fatal(err)
					}
				}
			case 1:
				if left := c.amount - c.refunded; left > 0 {
					refund(c, 1+ledger.Amount(random.IntN(int(left))))
				}
			case 2:
				if open := waiting(b); len(open) > 0 {
					perform(open[random.IntN(len(open))])
				}
			case 3:
				if len(events) > 0 {
					takeBack(b, events[random.IntN(len(events))])
				}
			}
			if b.Balance(w) < 0 {
				t.Fatalf("more went back than was paid: %d", b.Balance(w))
			}
		}
		for _, p := range waiting(b) {
			perform(p)
		}
		random.Shuffle(len(events), func(i, j int) { events[i], events[j] = events[j], events[i] })
		for _, e := range events {
			takeBack(b, e)
		}
		want := ledger.Amount(0)
		for _, c := range charges {
			want += c.amount - c.refunded
		}
		b.Equal(b.Balance(w), want)
		b.Read(func(v *store.View) {
			for _, books := range payment.BooksOf(v, identity.AEVION) {
				b.Equal(books.Actual(), books.Expected())
			}
			stated := payment.TotalOf(v, identity.AEVION, payment.Stripe, "KZT")
			b.Equal(stated.Left(), payment.FundedBy(v, identity.AEVION, payment.Stripe, "KZT"))
		})
	}
}

func TestARefusedRefundOfAnArchivedDepositNeedsNoFile(t *testing.T) {
	b, w := customer(t)
	deposit := credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))[0]
	if _, err := giveBack(b, deposit.Transaction, 300); err != nil {
		t.Fatal(err)
	}
	mount := b.ArchiveAway()
	answer(b, payment.Answer{Refund: waiting(b)[0].ID, Refused: "charge_disputed"})
	b.Equal(b.Balance(w), ledger.Amount(1000))
	mount()
	done, err := giveBack(b, deposit.Transaction, 0)
	b.Equal([]any{done.Amount, err}, []any{ledger.Amount(1000), nil})
}
