package safeguarding_test

import (
	"fmt"
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

// firm is the ledger shop with several bank accounts in euros. On day 1 Ann has paid 1,000 into main, and every bank has stated that day.
type firm struct {
	*desk
	main, second, own *branch
}

// branch plays the bank of one bank account. Its asset account is called like it.
type branch struct {
	firm         *firm
	name, number string
	lines        []branchLine
	opening      ledger.Amount
	next         int // the first day that no imported statement covers
}

type branchLine struct {
	day     int
	amount  ledger.Amount
	other   *branch // the counterparty, if the bank names it
	receipt payment.Receipt
}

// oneBankFirm has only the account main.
func oneBankFirm(t *testing.T) *firm {
	t.Helper()
	f := &firm{desk: newDesk(bank.New(t, fsmtest.Options{}), "shop", "EUR")}
	f.CreateLedger("shop")
	f.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "customers:ann", "owner")
	f.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "clearing")
	f.main = f.bind("main", iban, "")
	f.reference = fsmtest.Must(f.Machine, book.GiveReference, book.OfAccount{Name: "customers:ann"}).Reference
	f.main.deposit(1, 1000)
	f.main.state(1)
	return f
}

func newFirm(t *testing.T) *firm {
	t.Helper()
	f := oneBankFirm(t)
	f.second = f.bind("second", "NL91ABNA0417164300", "")
	f.own = f.bind("own", "FR7630006000011234567890189", book.OwnMoney)
	f.second.state(1)
	f.own.state(1)
	return f
}

func (f *firm) bind(name, number string, holds book.Ownership) *branch {
	f.Helper()
	f.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, name)
	binding := bank.Binding("shop")
	binding.BankAccount = name
	binding.Bank.Number = number
	binding.Accounts = []string{name}
	binding.Safeguard = []string{"customers:"}
	binding.Holds = holds
	bank.By(f.Bank, bank.Root, book.Bind, binding)
	return &branch{firm: f, name: name, number: number, next: int(ledger.DayOf(f.Clock)-f.first) + 1}
}

// retireMain makes second the default first.
func (f *firm) retireMain() {
	f.Helper()
	binding := book.Binding{Ledger: "shop", BankAccount: "second", Bank: bank.Binding("shop").Bank, Default: true}
	binding.Bank.Number = f.second.number
	bank.By(f.Bank, bank.Root, book.Bind, binding)
	bank.By(f.Bank, bank.Root, book.Retire, book.Retirement{Ledger: "shop", BankAccount: "main"})
}

func (b *branch) tenant() string { return payment.TenantOf("shop", b.name) }

// books lets the bank book a line, and returns the line's reference. The other account may be nil.
func (b *branch) books(day int, amount ledger.Amount, other *branch, quoted ...string) string {
	external := fmt.Sprint(b.name, "-", len(b.lines))
	b.lines = append(b.lines, branchLine{day, amount, other, payment.Receipt{External: external, Transactions: quoted}})
	return external
}

func (b *branch) deposit(day int, amount ledger.Amount) {
	b.books(day, amount, nil)
	b.lines[len(b.lines)-1].receipt.Reference = b.firm.reference
}

func (b *branch) balance(day int) ledger.Amount {
	balance := b.opening
	for _, line := range b.lines {
		if line.day <= day {
			balance += line.amount
		}
	}
	return balance
}

// state imports one statement for each day up to one.
func (b *branch) state(through int) {
	b.firm.Helper()
	if through < b.next {
		return
	}
	var intake payment.Intake
	b.firm.Bank.Read(func(v *store.View) { intake = payment.IntakeOf(v, b.tenant()) })
	step := payment.Step{Tenant: b.tenant(), After: intake.Steps}
	for ; b.next <= through; b.next++ {
		day := b.firm.bankDay(b.next)
		for _, line := range b.lines {
			if line.day != b.next {
				continue
			}
			l := payment.Line{
				Number: intake.Lines + uint64(len(step.Lines)+1), Account: b.number, Day: day, Amount: line.amount, Currency: "EUR",
				References: []string{line.receipt.External}, Reversal: line.receipt.Reversal,
			}
			if line.other != nil {
				l.Counterpart = line.other.tenant()
			}
			step.Lines = append(step.Lines, payment.Stated{Line: l, Receipt: line.receipt})
		}
		closing := payment.Balance{Day: day, Amount: b.balance(b.next)}
		step.Statements = append(step.Statements, payment.Statement{Account: b.number, Currency: "EUR", Source: uint64(b.next), Format: "camt.053", Closing: closing})
	}
	bank.By(b.firm.Bank, bank.Root, payment.RecordLines, step)
}

// bookAs resolves an unmatched line with a posting.
func (b *branch) bookAs(external string, p book.Posting) {
	b.firm.Helper()
	var u payment.Unmatched
	b.firm.Bank.Read(func(v *store.View) { u, _ = payment.FindUnmatched(v, b.tenant(), payment.Bank, external) })
	fsmtest.Must(b.firm.Machine, book.BookLine, book.LineBooking{Line: u.ID, Postings: []book.Posting{p}})
}

// postTransfer lets the application post a transfer, and returns the transaction's id.
func (f *firm) postTransfer(day int, reference string, from, to *branch, amount ledger.Amount) string {
	f.Helper()
	return f.post(day, reference, bank.Move(to.name, from.name, amount))
}

// total returns the ledger's item in euros, after it has checked the identities between its figures.
func (f *firm) total(day int) *safeguarding.Item {
	f.Helper()
	items := f.report(day).Items
	items = slices.DeleteFunc(items, func(i safeguarding.Item) bool { return i.Currency != "EUR" })
	if len(items) != 1 || items[0].API != "shop" {
		f.Fatalf("day %d: the report has the items %+v in euros, want one of shop", day, items)
	}
	i := &items[0]
	if *i.Books != i.Owed+i.Own || i.Bank != nil && *i.Bank != *i.Books+i.Unmatched+i.InTransit+*i.Difference {
		f.Fatalf("day %d: the figures do not add up: %+v", day, i)
	}
	for _, b := range i.BankAccounts {
		sums := map[safeguarding.Figure]ledger.Amount{}
		for _, e := range i.Between {
			if e.BankAccount == b.Name {
				sums[e.Figure] += e.Amount
			}
		}
		if sums[safeguarding.Unmatched] != b.Unmatched || sums[safeguarding.InTransit] != b.InTransit {
			f.Fatalf("day %d: the entries %+v do not add up to %+v", day, i.Between, b)
		}
	}
	return i
}

// alarms returns the subjects of the alarms.
func (f *firm) alarms() (subjects []string) {
	f.Helper()
	alarms, err := f.open().Alarms()
	f.must(err)
	for _, a := range alarms {
		subjects = append(subjects, a.Node)
	}
	return subjects
}

// wantsSurplus checks by how much the cover exceeds what is owed now, and that the alarms say nothing else.
func (f *firm) wantsSurplus(want ledger.Amount) {
	f.Helper()
	i := f.total(1)
	if i.WorkingsNow.Surplus() != want || *i.ShortfallNow != max(-want, 0) {
		f.Errorf("the surplus is %d and the shortfall %d, want a surplus of %d: %+v", i.WorkingsNow.Surplus(), *i.ShortfallNow, want, *i.WorkingsNow)
	}
	var alarms []string
	if want < 0 {
		alarms = []string{"shop/EUR"}
	}
	f.Equal(f.alarms(), alarms)
}
