package bankimport_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// shop is a ledger with a bank account in pesos. PAYIN in its files stands for Ann's reference.
type shop struct{ *books }

func newShop(t *testing.T) shop { return newShopWith(t, fsmtest.Options{}) }

func newShopWith(t *testing.T, o fsmtest.Options) shop {
	t.Helper()
	s := shop{newBooks(t, o)}
	s.Set("QASH_BANK_ACCOUNT", "Qash SAS;GB29NWBK60161331926819;NWBKGB2L")
	s.CreateLedger("shop")
	s.OpenAccounts(ledger.Asset, "COP", book.Unlimited, "cash")
	s.OpenAccounts(ledger.Liability, "COP", book.Unlimited, "ann", "bob")
	binding := bank.Binding("shop")
	binding.Bank.Number = iban
	binding.Limits = []book.DailyLimit{{Currency: "COP", Amount: 1000}}
	bank.By(s.Bank, bank.Root, book.Bind, binding)
	s.payIn = fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: "ann"}).Reference
	return s
}

// post books a transaction so many days ago.
func (s shop) post(daysAgo ledger.Day, reference string, p book.Posting) {
	fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{p}, Day: ledger.DayOf(s.Clock) - daysAgo, Reference: book.Reference{Text: reference}})
}

// state imports a file, and returns why each of its lines waits.
func (s shop) state(file string) (reasons []string) {
	s.Helper()
	done, err := s.importer.Import(s.Context(), bankimport.Request{
		Origin: fsm.Origin{Actor: operator}, Tenant: "shop", File: strings.NewReader(strings.ReplaceAll(file, "PAYIN", s.payIn)),
	})
	s.must(err)
	for _, w := range done.Waiting {
		reasons = append(reasons, w.Reason)
	}
	return reasons
}

func (s shop) has(name string, want ledger.Amount) {
	s.Helper()
	s.Read(func(v *store.View) {
		a, _ := ledger.Named(v, "shop", name)
		s.Equal(a.Balance(), want)
	})
}

func withID(e entry, endToEnd string) entry {
	e.endToEnd = endToEnd
	return e
}

func TestAPayersIDDoesNotGiveTheirCreditToAnotherCustomer(t *testing.T) {
	s := newShop(t)
	s.post(0, "1001", bank.Move("cash", "bob", 100))
	bobs := entry{day: 2, amount: 100, ref: "B", endToEnd: "1001", text: "Bob"}
	s.Equal(s.state(statementOf(1, 0, withID(topUp(2, 100, "A"), "1001"), bobs)), []string{payment.Conflicting})
	s.has("bob", 100)
	s.has("ann", 0)
}

func TestAPayersIDMatchesNoTransactionFromBeforeTheFirstStatement(t *testing.T) {
	s := newShop(t)
	s.post(300, "1001", bank.Move("cash", "ann", 100))
	s.post(300, "BANK-7", bank.Move("cash", "bob", 70))
	file := statementOf(1, 100, withID(topUp(2, 100, "A"), "1001"), entry{day: 2, amount: 70, ref: "BANK-7"})
	s.Equal(s.state(file), []string{payment.Doubtful})
}

func TestWithoutTheArchiveOnlyTheLineWaitsThatNamesAnArchivedTransaction(t *testing.T) {
	s := newShop(t)
	s.post(0, "1001", bank.Move("ann", "bob", 7))
	mount := s.ArchiveAway()
	s.Equal(s.state(notice("N1", withID(topUp(2, 5, "A"), "1001"), topUp(2, 9, "B"))), []string{payment.Doubtful})
	mount()
	s.Equal(s.state(notice("N2", withID(topUp(3, 20, "C"), "1001"))), []string(nil))
	s.has("ann", 22)
}

func TestALedgersWaitingLineIsNotCreditedAgainWhenItsTextComes(t *testing.T) {
	s := newShop(t)
	s.state(notice("N", entry{day: 2, amount: 500, ref: "B-1"}))
	s.post(0, "portal", bank.Move("cash", "ann", 500))
	s.Equal(s.state(statementOf(1, 0, topUp(2, 500, "B-1"))), []string{payment.Doubtful})
	s.has("ann", 500)
}

func TestALaterListOfASumThatWasBookedWithItsPayoutsIsKnown(t *testing.T) {
	s := newShop(t)
	s.state(statementOf(1, 0, topUp(2, 500, "IN")))
	hashes, err := s.importer.Personal.Hashes(s.Context())
	s.must(err)
	var booking book.LineBooking
	sum := entry{day: 2, amount: -300, ref: "SUM", count: 2}
	listed := entry{day: 2, amount: -300, ref: "SUM"}
	for _, amount := range []ledger.Amount{100, 200} {
		id := s.PayOut(strings.Repeat("p", int(amount)), "ann", amount).ID
		booking.Payouts = append(booking.Payouts, bankimport.ShareOf(hashes, id))
		listed.parts = append(listed.parts, entry{amount: -int64(amount), endToEnd: string(id[len(id)-32:])})
	}
	bank.By(s.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: "shop"})
	s.Equal(s.state(statementOf(2, 500, sum)), []string{payment.BatchTotal})
	s.Read(func(v *store.View) {
		u, _ := payment.FindUnmatched(v, "shop", payment.Bank, "SUM")
		booking.Line = u.ID
	})
	fsmtest.Must(s.Machine, book.BookLine, booking)
	for _, file := range []string{statementOf(2, 500, sum), notice("N", listed)} {
		s.Equal(s.state(file), []string(nil))
	}
	s.has("ann", 200)
}
