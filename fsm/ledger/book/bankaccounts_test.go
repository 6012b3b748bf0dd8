package book_test

import (
	"iter"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

const savingsTenant = "shop@savings"

// withSavings gives a bound shop the further bank account savings, which the asset account of that name mirrors.
func (s *shop) withSavings() *shop {
	s.Helper()
	s.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "savings")
	bank.By(s.Bank, bank.Root, book.Bind, bank.FurtherBinding("shop", "savings"))
	return s
}

// change returns a binding that leaves a bank account's asset accounts and limits as they are.
func change(bankAccount string) book.Binding {
	c := bank.Binding("shop")
	if bankAccount != payment.MainAccount {
		c = bank.FurtherBinding("shop", bankAccount)
	}
	c.Accounts = nil
	c.Limits = nil
	return c
}

func (s *shop) makeDefault(bankAccount string) {
	s.Helper()
	c := change(bankAccount)
	c.Default = true
	bank.By(s.Bank, bank.Root, book.Bind, c)
}

func (s *shop) retire(bankAccount string) {
	s.Helper()
	bank.By(s.Bank, bank.Root, book.Retire, book.Retirement{Ledger: "shop", BankAccount: bankAccount})
}

func (s *shop) lineAt(bankAccount string, amount ledger.Amount, r payment.Receipt) store.ID {
	s.Helper()
	return s.ImportLineAt(bankAccount, payment.Line{Day: payment.DayOf(s.Clock), Amount: amount, Currency: "EUR", Reversal: r.Reversal}, r)
}

func orderFrom(bankAccount, reference string, amount ledger.Amount) book.PayoutOrder {
	order := bank.PayoutOrder(reference, "ann", amount)
	order.BankAccount = bankAccount
	return order
}

func (s *shop) payOutFrom(bankAccount, reference string, amount ledger.Amount) book.OfPayout {
	s.Helper()
	return book.OfPayout{ID: fsmtest.Must(s.Machine, book.OrderPayout, orderFrom(bankAccount, reference, amount)).State.ID}
}

// where is the status of a payout with its bank account.
func (s *shop) where(of book.OfPayout) string {
	p := s.payout(of)
	return p.Status() + " at " + payment.BankAccountOf(p.State.Tenant)
}

func (s *shop) exportAt(tenant string) payment.Batch {
	s.Helper()
	return bank.By(s.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: tenant})
}

// refusedToOperator returns the reason of the rejection that an operator gets.
func refusedToOperator[In, Out any](s *shop, command fsm.Command[In, Out], in In, wanted *fsm.Rejection) string {
	s.Helper()
	defer s.As(s.Actor)
	s.As(bank.Root)
	reason, _ := fsmtest.Rejects(s.Machine, command, in, wanted).Detail("reason")
	return reason.Text
}

func (s *shop) contains(text, words string) {
	s.Helper()
	if !strings.Contains(text, words) {
		s.Errorf("%q lacks %q", text, words)
	}
}

func (s *shop) defaultFor(currency string) (name string) {
	s.Read(func(v *store.View) {
		b, _ := book.DefaultBank(v, "shop", currency)
		name = b.Name()
	})
	return name
}

func TestAFurtherBankAccountIsRefusedWithItsCause(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	refused := func(words string, edit func(*book.Binding)) {
		t.Helper()
		c := bank.FurtherBinding("shop", "till")
		edit(&c)
		s.contains(refusedToOperator(s, book.Bind, c, payment.ErrUnbindable), words)
	}
	refused("always named main", func(*book.Binding) {})
	s.bound()
	refused("lower-case letters", func(c *book.Binding) { c.BankAccount = "Till" })
	refused("lower-case letters", func(c *book.Binding) { c.BankAccount = "../till" })
	refused("cash already mirrors the bank account main", func(c *book.Binding) { c.Accounts = []string{"cash"} })
	refused("that of shop", func(c *book.Binding) { c.Bank = bank.Binding("shop").Bank })
	refused("needs an asset account", func(c *book.Binding) { c.Accounts = nil })
	fsmtest.Must(s.Machine, book.SetVirtualAccount, book.Numbering{Name: "ann", Number: "GB29NWBK60161331926819"})
	refused("virtual account number of ann", func(c *book.Binding) { c.Bank.Number = "GB29NWBK60161331926819" })
}

func TestMainKeepsItsNumberOnceAnyBankAccountHasAPayout(t *testing.T) {
	s := boundShop(t).withSavings()
	s.payOutFrom("savings", "p", 1)
	c := bank.Binding("shop")
	c.Bank.Number = "GB29NWBK60161331926819"
	s.contains(refusedToOperator(s, book.Bind, c, payment.ErrUnbindable), "can have no other")
}

func TestAFurtherBankAccountNeedsAFinalizedUpgrade(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 5}), "shop").bound()
	refusedToOperator(s, book.Bind, bank.FurtherBinding("shop", "till"), fsm.ErrNotFinalized)
}

func TestTheDefaultIsTheFirstAccountInACurrencyUntilItIsChanged(t *testing.T) {
	s := boundShop(t).withSavings()
	s.OpenAccounts(ledger.Asset, "USD", book.Unlimited, "cash-usd", "savings-usd")
	further, main := change("savings"), change("main")
	further.Accounts = []string{"savings-usd"}
	main.Accounts = []string{"cash-usd"}
	bank.By(s.Bank, bank.Root, book.Bind, further)
	bank.By(s.Bank, bank.Root, book.Bind, main)
	bank.By(s.Bank, bank.Root, book.Bind, further)
	s.Equal([]string{s.defaultFor("EUR"), s.defaultFor("USD")}, []string{"main", "savings"})

	s.makeDefault("savings")
	main.Default = true // It names only the account in dollars.
	bank.By(s.Bank, bank.Root, book.Bind, main)
	s.Equal([]string{s.defaultFor("EUR"), s.defaultFor("USD")}, []string{"savings", "main"})
	s.Equal(s.where(s.PayOut("p", "ann", 100)), "approved at savings") // The daily limit has outlasted all these changes.
}

func TestEachBankAccountPaysItsOwnPayoutsWithinItsOwnLimit(t *testing.T) {
	s := boundShop(t).withSavings()
	first, second, third := s.PayOut("1", "ann", 100), s.payOutFrom("savings", "2", 100), s.payOutFrom("savings", "3", 1)
	s.Equal([]string{s.where(first), s.where(second), s.where(third)}, []string{"approved at main", "approved at savings", "requested at savings"})
	s.Equal(s.exportAt(savingsTenant).Count, int64(1))
	s.Equal(s.where(first), "approved at main")

	s.Equal(s.fate(s.lineAt("savings", -100, bank.Naming(second, false))), "booked")
	s.has("savings", -100, 0)
	s.has("cash", 1000, 0)
	s.Equal(s.fate(s.lineAt("savings", 100, bank.Naming(second, true))), "booked")
	s.Equal(s.where(second), "returned at savings")
	s.has("savings", 0, 0)
}

func TestAReferenceIsOnePayoutAtAllBankAccounts(t *testing.T) {
	alone := boundShop(t).PayOut("p", "ann", 5)
	s := boundShop(t).withSavings()
	p := s.payOutFrom("savings", "p", 5)
	s.Equal([]book.OfPayout{p, s.PayOut("p", "ann", 5)}, []book.OfPayout{alone, alone})
	s.exportsNothing()
	s.has("ann", 1000, 305)
}

func TestADebitAtAnotherBankKeepsAPayoutFromBeingPaidTwice(t *testing.T) {
	s := boundShop(t).withSavings()
	unsent := s.PayOut("unsent", "ann", 5)
	s.Equal(s.fate(s.lineAt("savings", -5, bank.Naming(unsent, false))), "booked")
	s.Equal(s.where(unsent), "settled at savings")
	s.has("savings", -5, 0)
	s.exportsNothing()

	sent := s.submitted("ann", 7)
	twice := s.lineAt("savings", -7, bank.Naming(sent, false))
	s.Equal([]string{s.fate(twice), s.where(sent)}, []string{"waiting other_bank_account", "submitted at main"})
	s.Read(func(v *store.View) { s.Equal(len(slices.Collect(payment.PaidTwice(v, savingsTenant))), 1) })
	_ = fsmtest.Rejects(s.Machine, book.BookLine, paying(twice, sent), book.ErrLineMismatch)
	_ = fsmtest.Rejects(s.Machine, book.BookLine, posting(twice, move("ann", "savings", 7)), payment.ErrMayBePayout)
}

func TestADepositReferenceWorksAtEveryBankAccount(t *testing.T) {
	s := boundShop(t).withSavings()
	s.Equal(s.fate(s.lineAt("savings", 40, s.payIn("bob"))), "booked")
	s.has("bob", 40, 0)
	s.has("savings", 40, 0)

	details := func(bankAccount string) string {
		to := fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: "bob", BankAccount: bankAccount})
		s.Equal(to.Reference, s.payIn("bob").Reference)
		return to.IBAN[:2]
	}
	s.Equal([]string{details(""), details("savings")}, []string{"NL", "DE"})
	s.makeDefault("savings")
	s.Equal(details(""), "DE")
	own := change("savings")
	own.Holds = book.OwnMoney
	bank.By(s.Bank, bank.Root, book.Bind, own)
	s.Equal(details(""), "NL") // Customers are not sent to an account that would not cover their money.
}

func TestAVirtualNumberIsReplacedOnlyAtItsOwnBankAccount(t *testing.T) {
	s := boundShop(t).withSavings()
	for _, n := range []book.Numbering{{Number: "TYPO"}, {Number: "OLD"}, {Number: "NEW", BankAccount: "savings"}} {
		n.Name = "ann"
		fsmtest.Must(s.Machine, book.SetVirtualAccount, n)
	}
	fsmtest.Must(s.Machine, book.SetVirtualAccount, book.Numbering{Name: "bob", Number: "TYPO"})
	_ = fsmtest.Rejects(s.Machine, book.SetVirtualAccount, book.Numbering{Name: "bob", Number: "OLD", BankAccount: "savings"}, book.ErrNumberTaken)
	_ = fsmtest.Rejects(s.Machine, book.SetVirtualAccount, book.Numbering{Name: "bob", Number: change("savings").Bank.Number}, book.ErrInvalid)
	s.Read(func(v *store.View) {
		ann, _ := ledger.Named(v, "shop", "ann")
		s.Equal(book.VirtualAccountsOf(v, &ann), []book.VirtualAccount{{Tenant: "shop", Number: "OLD", Account: ann.ID}, {Tenant: savingsTenant, Number: "NEW", Account: ann.ID}})
		s.Equal(payment.HasStandingReference(v, ann.ID), true)
	})
}

func TestABankAccountIsRetiredOnlyOnceNothingDependsOnIt(t *testing.T) {
	s := boundShop(t).withSavings()
	refused := func(words string) {
		t.Helper()
		s.contains(refusedToOperator(s, book.Retire, book.Retirement{Ledger: "shop", BankAccount: "main"}, payment.ErrStillInUse), words)
	}
	p := s.PayOut("p", "ann", 101)
	refused("main is the default for payouts in EUR")
	s.makeDefault("savings")
	refused("which is requested")
	bank.By(s.Bank, bank.Root, book.ApprovePayout, p)
	refused("which is approved")
	s.export()
	refused("which is submitted")
	s.StateLine(-101, bank.Naming(p, false))
	s.retire("main")
	s.retire("main")

	_ = fsmtest.Rejects(s.Machine, book.OrderPayout, orderFrom("main", "q", 1), payment.ErrRetired)
	s.Equal(s.where(s.payOutFrom("main", "p", 101)), "settled at main") // A repeated request still gets its answer.
	s.Equal([]string{s.fate(s.StateLine(101, bank.Naming(p, true))), s.fate(s.StateLine(9, s.payIn("bob")))}, []string{"booked", "booked"})

	own := change("main")
	own.Holds = book.OwnMoney
	bank.By(s.Bank, bank.Root, book.Bind, own)
	_ = fsmtest.Rejects(s.Machine, book.OrderPayout, orderFrom("main", "q", 1), payment.ErrRetired)
	s.bound()
	s.Equal(s.where(s.payOutFrom("main", "q", 1)), "approved at main")
}

func TestScreeningKnowsAFurtherBankAccountByItsLedger(t *testing.T) {
	s := boundShop(t).withSavings()
	s.listed()
	p := s.payOutFrom("savings", "p", 5)
	line := s.lineAt("savings", 50, s.payIn("bob"))
	s.Equal([]string{s.Subject(p.ID).Ref.Tenant, s.Subject(line).Ref.Tenant, s.fate(line)}, []string{"shop", "shop", "waiting screening"})
	refusedToOperator(s, payment.ExportPayouts, payment.Export{Tenant: savingsTenant}, payment.ErrNothingApproved)
	for _, id := range []store.ID{p.ID, line} {
		subject := s.Subject(id)
		s.RecordChecks(screening.Check{Ref: subject.Ref, Asked: subject.Asked})
	}
	s.Equal([]any{s.fate(line), s.exportAt(savingsTenant).Count}, []any{"booked", int64(1)})
}

// pages reads a list in pages of two rows.
func pages[T any](list func(after store.Cursor) iter.Seq2[store.Cursor, T]) (all []T) {
	var after store.Cursor
	for {
		page, next := store.Collect(list(after), 2)
		all = append(all, page...)
		if next == nil {
			return all
		}
		after = next
	}
}

func TestTheListsOfALedgerMergeItsBankAccounts(t *testing.T) {
	s := boundShop(t)
	s.StateLine(1, payment.Receipt{})
	var early store.Cursor
	s.Read(func(v *store.View) {
		for at := range book.BankLines(store.Ascending, v, "shop", payment.LineWaiting, nil) {
			early = slices.Clone(at)
		}
	})
	s.withSavings().PayOut("1", "ann", 1)
	for i, bankAccount := range []string{"savings", "savings", "main", "savings", "main", "main"} {
		s.Advance(store.Second)
		s.lineAt(bankAccount, ledger.Amount(i+2), payment.Receipt{})
		s.payOutFrom(bankAccount, strconv.Itoa(i+2), ledger.Amount(i+2))
	}
	s.Read(func(v *store.View) {
		for _, order := range []store.Order{store.Ascending, store.Descending} {
			want := []ledger.Amount{1, 2, 3, 4, 5, 6, 7}
			if order == store.Descending {
				slices.Reverse(want)
			}
			for _, status := range []payment.LineStatus{"", payment.LineWaiting} {
				var got []ledger.Amount
				for _, l := range pages(func(after store.Cursor) iter.Seq2[store.Cursor, book.ListedLine] {
					return book.BankLines(order, v, "shop", status, after)
				}) {
					got = append(got, l.Amount)
				}
				s.Equal(got, want)
			}
			for _, status := range []payment.Status{"", payment.Approved} {
				var got []ledger.Amount
				for _, p := range pages(func(after store.Cursor) iter.Seq2[store.Cursor, payment.Payment] {
					return payment.LedgerPayoutsIn(order, v, "shop", status, after)
				}) {
					got = append(got, p.Amount)
				}
				s.Equal(got, want)
			}
		}
		rest, _ := store.Collect(book.BankLines(store.Ascending, v, "shop", payment.LineWaiting, early), 100)
		s.Equal(len(rest), 6)
	})
}

func TestACorrectionOfAPayeeCountsAtEveryBankAccount(t *testing.T) {
	s := boundShop(t).withSavings()
	p := s.payOutFrom("savings", "p", 5)
	s.exportAt(savingsTenant)
	change := payment.ACHAnswer{Payout: p.ID, Code: "C01", Old: 7, New: 8}
	bank.By(s.Bank, bank.Root, payment.RecordACHAnswers, payment.ACHAnswers{Tenant: savingsTenant, Rows: []payment.ACHAnswer{change}})
	s.Read(func(v *store.View) {
		by, _ := payment.CorrectedBy(v, "shop", 7)
		s.Equal([]any{by, payment.HasCorrections(v, "shop")}, []any{p.ID, true})
	})
}

func TestARecallAtOneBankHoldsBackPayoutsAtAnother(t *testing.T) {
	s := boundShop(t).withSavings()
	deposit := s.payIn("bob")
	s.ImportLine(payment.Line{Day: payment.DayOf(s.Clock), Amount: 50, Currency: "EUR", References: []string{"A"}}, deposit)
	order := orderFrom("savings", "p", 50)
	order.Debit = "bob"
	fsmtest.Must(s.Machine, book.OrderPayout, order)
	deposit.Reversal = true
	s.ImportLine(payment.Line{Day: payment.DayOf(s.Clock), Amount: -50, Currency: "EUR", References: []string{"A"}, Reversal: true}, deposit)
	refusedToOperator(s, payment.ExportPayouts, payment.Export{Tenant: savingsTenant}, payment.ErrNothingApproved)
}

func TestABankAccountIsRemovedOnlyWhileItIsUnused(t *testing.T) {
	s := boundShop(t).withSavings()
	removal := book.Retirement{Ledger: "shop", BankAccount: "savings"}
	fsmtest.Must(s.Machine, book.SetVirtualAccount, book.Numbering{Name: "ann", Number: "V1", BankAccount: "savings"})
	s.Book(move("savings", "cash", 5))
	s.makeDefault("savings")
	s.contains(refusedToOperator(s, book.Unbind, removal, payment.ErrStillInUse), "savings is the default")
	s.makeDefault("main")
	bank.By(s.Bank, bank.Root, book.Unbind, removal)
	s.Read(func(v *store.View) {
		s.Equal([]any{payment.TenantsOf(v, "shop"), book.HasVirtualAccounts(v, "shop")}, []any{[]string{"shop"}, false})
	})

	renamed := bank.FurtherBinding("shop", "savings")
	renamed.BankAccount = "reserve"
	bank.By(s.Bank, bank.Root, book.Bind, renamed)
	s.lineAt("reserve", 5, payment.Receipt{})
	removal.BankAccount = "reserve"
	s.contains(refusedToOperator(s, book.Unbind, removal, payment.ErrStillInUse), "it has statements or payouts")
}

func TestACursorOfLinesOutlastsTheRemovalOfABankAccount(t *testing.T) {
	s := boundShop(t).withSavings()
	s.StateLine(1, payment.Receipt{})
	second := s.StateLine(2, payment.Receipt{})
	var after store.Cursor
	s.Read(func(v *store.View) { _, after = store.Collect(book.BankLines(store.Ascending, v, "shop", "", nil), 1) })
	bank.By(s.Bank, bank.Root, book.Unbind, book.Retirement{Ledger: "shop", BankAccount: "savings"})
	var rest []book.ListedLine
	s.Read(func(v *store.View) {
		rest, _ = store.Collect(book.BankLines(store.Ascending, v, "shop", "", after), 10)
	})
	s.Equal(rest, []book.ListedLine{s.line(second)})
}
