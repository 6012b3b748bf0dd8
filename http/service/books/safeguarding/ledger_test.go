package safeguarding_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/service/books/safeguarding"
	"coffer/node/tools/testenv"
)

// shop is a ledger whose owner had 500 at the bank before the first statement. Ann pays in 1,000 on day 1.
func shop(t *testing.T) *desk {
	t.Helper()
	d := newDesk(bank.New(t, fsmtest.Options{}), "shop", "EUR")
	d.CreateLedger("shop")
	d.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	d.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "customers:ann", "customers:bob", "owner")
	binding := bank.Binding("shop")
	binding.Bank.Number = iban
	binding.Safeguard = []string{"customers:"}
	bank.By(d.Bank, bank.Root, book.Bind, binding)
	d.reference = fsmtest.Must(d.Machine, book.GiveReference, book.OfAccount{Name: "customers:ann"}).Reference
	d.post(0, "", bank.Move("cash", "owner", 500))
	d.unstated = 500
	d.books(1, 1000, payment.Receipt{External: "in", Reference: d.reference})
	d.state(1)
	return d
}

func (d *desk) post(day int, reference string, p book.Posting) string {
	d.Helper()
	return fsmtest.Must(d.Machine, book.Post, book.Draft{Postings: []book.Posting{p}, Day: d.day(day), Reference: book.Reference{Text: reference}}).ID
}

var firstDayOfShop = figures{1500, 1000, 500, 0, 0, 0}

func TestALedgerOwesWhatIsSafeguardedAndNoDebtLessensThat(t *testing.T) {
	d := shop(t)
	d.wants(firstDayOfShop)
	d.Equal([]any{d.item(1).API, *d.item(1).Books, len(d.report(1).NotCovered)}, []any{"shop", ledger.Amount(1500), 0})
	d.post(1, "", bank.Move("customers:bob", "customers:ann", 600))
	d.wants(figures{1500, 1600, -100, 0, 0, 0})
	d.Equal(*d.item(1).ShortfallNow, ledger.Amount(100))
}

func TestAMisspeltPrefixHidesNoShortfall(t *testing.T) {
	d := shop(t)
	binding := bank.Binding("shop")
	binding.Bank.Number = iban
	binding.Safeguard = []string{"owner", "custmers:"}
	bank.By(d.Bank, bank.Root, book.Bind, binding)
	d.post(1, "", bank.Move("customers:bob", "customers:ann", 600))
	d.wants(figures{1500, 2100, -600, 0, 0, 0})
	d.Equal(*d.item(1).ShortfallNow, ledger.Amount(600))
}

func TestATransactionIsInTransitUntilTheDayOfItsLine(t *testing.T) {
	d := shop(t)
	d.on(3)
	d.post(2, "invoice", bank.Move("cash", "customers:bob", 70))
	d.state(2)
	early := figures{1500, 1070, 500, 0, -70, 0}
	d.wants(firstDayOfShop, early)
	d.Equal(d.item(2).Between, []safeguarding.Entry{
		{Figure: safeguarding.InTransit, Kind: safeguarding.BooksOnly, Date: d.day(2).String(), Amount: -70, Reference: "invoice"},
	})
	d.books(3, 70, payment.Receipt{External: "late", Transactions: []string{"invoice"}})
	d.state(3)
	d.wants(firstDayOfShop, early, figures{1570, 1070, 500, 0, 0, 0})
}

func TestAReversedTransactionWaitsForNoLine(t *testing.T) {
	d := shop(t)
	fsmtest.Must(d.Machine, book.Reverse, book.Reversal{ID: d.post(1, "", bank.Move("cash", "owner", 70))})
	d.wants(firstDayOfShop)
	d.Equal(len(d.item(1).Between), 0)
}

func TestADismissedLineOfALedgerIsADifferenceUntilItsMoneyIsPosted(t *testing.T) {
	d := shop(t)
	d.books(1, -9, payment.Receipt{External: "fee"})
	d.state(1)
	d.wants(figures{1491, 1000, 500, -9, 0, 0})
	d.dismiss("fee")
	d.wants(figures{1491, 1000, 500, 0, 0, -9})
	d.post(1, "", bank.Move("owner", "cash", 9))
	d.wants(figures{1491, 1000, 491, 0, 0, 0})
}

func TestEveryDayOfARandomLedgerIsExplained(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	d := shop(t)
	const days = 12
	for day := 2; day <= days; day++ {
		d.on(day)
		for i := range 8 {
			d.doBusiness(random, day, fmt.Sprint(day, "-", i))
		}
		d.state(day)
		if random.IntN(3) == 0 {
			d.CloseThrough("shop", d.day(day-1))
		}
		for past := 1; past <= day; past++ {
			if i := d.item(past); i.Differs() || *i.Books != i.Owed+i.Own {
				t.Fatalf("on day %d, day %d differs by %d: %+v", day, past, *i.Difference, i)
			}
		}
	}
}

// doBusiness does one thing today, which the bank dates up to two days earlier or later.
func (d *desk) doBusiness(random *rand.Rand, today int, name string) {
	near := func() int { return max(today-2+random.IntN(5), 1) }
	amount := ledger.Amount(1 + random.IntN(12))
	switch kind := random.IntN(8); kind {
	case 0:
		d.books(near(), amount, payment.Receipt{External: name, Reference: d.reference})
	case 1, 2:
		d.post(today, name, bank.Move("cash", "customers:bob", amount))
		d.books(near(), amount+ledger.Amount(kind-1), payment.Receipt{External: name, Transactions: []string{name}})
	case 3:
		d.books(near(), -amount, payment.Receipt{External: name})
		d.state(today)
		fsmtest.Must(d.Machine, book.BookLine, book.LineBooking{Line: d.line(name), Postings: []book.Posting{bank.Move("owner", "cash", amount)}})
	default:
		p := d.PayOut(name, "customers:ann", amount)
		bank.By(d.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: "shop"})
		for i := range random.IntN(4) { // Debits and returns come in any order, and also twice.
			sign := ledger.Amount(1 - 2*random.IntN(2))
			d.books(near(), sign*amount, naming(p.ID, fmt.Sprint(name, "/", i), sign > 0))
		}
	}
}
