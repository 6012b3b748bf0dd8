package bankimport_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

func TestAPostedDepositIsNotCreditedAgainByItsLine(t *testing.T) {
	deposits := func(s shop) string {
		return s.onDay(0, statementOf(1, 0, topUp(2, 500, "A"), topUp(2, 500, "B"), topUp(2, 70, "C")))
	}
	for name, c := range map[string]struct {
		before  func(shop)
		waiting []string
		ann     ledger.Amount
	}{
		"the program has posted one of two":     {func(s shop) { s.post(0, "portal", bank.Move("cash", "ann", 500)) }, []string{payment.Doubtful}, 1070},
		"it has posted that a week ago":         {func(s shop) { s.post(7, "portal", bank.Move("cash", "ann", 500)) }, []string{payment.Doubtful}, 1070},
		"it has posted another customer's":      {func(s shop) { s.post(0, "portal", bank.Move("cash", "bob", 500)) }, nil, 1070},
		"it has posted much less":               {func(s shop) { s.post(0, "portal", bank.Move("cash", "ann", 40)) }, nil, 1110},
		"the second line names the transaction": {func(s shop) { s.post(0, "B", bank.Move("cash", "ann", 500)) }, nil, 1070},
		"it has taken a fee off": {func(s shop) {
			s.Bank.Book(bank.Move("cash", "ann", 490), bank.Move("cash", "bob", 10))
		}, []string{payment.Doubtful}, 1060},
		"one transaction has several deposits": {func(s shop) {
			s.Bank.Book(bank.Move("cash", "ann", 500), bank.Move("cash", "bob", 20))
		}, []string{payment.Doubtful}, 1070},
		"the third line names a transaction of another amount": {func(s shop) { s.post(0, "C", bank.Move("cash", "ann", 71)) }, []string{payment.Doubtful}, 1071},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShop(t)
			c.before(s)
			for range 2 {
				s.Equal(s.state(deposits(s)), c.waiting)
				s.has("ann", c.ann)
			}
		})
	}
}

func TestADepositWaitsIfItWasPostedWithAnotherAmount(t *testing.T) {
	for name, c := range map[string]struct {
		posted, stated []ledger.Amount
		booked         ledger.Amount
	}{
		"the bank has taken charges off":   {[]ledger.Amount{1000}, []ledger.Amount{20, 980, 5000}, 5020},
		"the program has kept a fee":       {[]ledger.Amount{800}, []ledger.Amount{20, 1000, 5000}, 5020},
		"two lines are about as large":     {[]ledger.Amount{800}, []ledger.Amount{790, 810}, 0},
		"the payer has paid in two parts":  {[]ledger.Amount{1200}, []ledger.Amount{20, 500, 700, 5000}, 5020},
		"one payment is for three":         {[]ledger.Amount{300, 300, 400}, []ledger.Amount{20, 1000, 5000}, 5020},
		"the exact amount explains it all": {[]ledger.Amount{1000}, []ledger.Amount{20, 980, 1000}, 1000},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShop(t)
			want := c.booked
			for _, amount := range c.posted {
				s.Bank.Book(bank.Move("cash", "ann", amount))
				want += amount
			}
			var rows []string
			for i, amount := range c.stated {
				rows = append(rows, fmt.Sprintf("B%d,%d,COP,PAYIN", i, amount))
			}
			s.state(csv(rows...))
			s.has("ann", want)
		})
	}
}

func TestACustomersOpeningBalanceHoldsUpNoDeposit(t *testing.T) {
	s := newShop(t)
	s.post(1, "opening", bank.Move("cash", "ann", 1000))
	s.post(8, "history", bank.Move("cash", "ann", 500))
	s.Equal(s.state(s.onDay(0, statementOf(1, 1500, topUp(2, 500, "A"), topUp(2, 990, "B")))), []string(nil))
	s.Equal(s.state(s.onDay(1, statementOf(2, 2990, topUp(2, 70, "C")))), []string(nil))
	s.has("ann", 3060)
}

func TestADepositWaitsIfItWasPostedMonthsBeforeItsLine(t *testing.T) {
	s := newShop(t)
	s.state(s.onDay(-100, statementOf(1, 0, topUp(2, 10, "FIRST"))))
	s.post(90, "portal", bank.Move("cash", "ann", 500))
	s.Equal(s.state(csv("A,500,COP,PAYIN", "B,490,COP,PAYIN")), []string{payment.Doubtful})
	s.has("ann", 1000)
}

func TestAPostedDepositHoldsUpOnlyOneLineHoweverLongThatWaits(t *testing.T) {
	s := newShop(t)
	s.post(0, "portal", bank.Move("cash", "ann", 500))
	s.Equal(s.state(s.onDay(0, statementOf(1, 0, topUp(2, 500, "A")))), []string{payment.Doubtful})
	s.Equal(s.state(s.onDay(0, statementOf(2, 500, topUp(2, 500, "B")))), []string(nil))
	s.has("ann", 1000)
}

func TestAnUnmarkedRecallWithholdsACreditThatIsMatchedLater(t *testing.T) {
	s := newShop(t)
	posted := s.Bank.Book(bank.Move("cash", "ann", 500))
	s.state(csv("A,500,COP,PAYIN"))
	s.state(csv("B,-500,COP,Back PAYIN"))
	var credit payment.Unmatched
	s.Read(func(v *store.View) { credit, _ = payment.FindUnmatched(v, "shop", payment.Bank, "A") })
	fsmtest.Must(s.Machine, book.BookLine, book.LineBooking{Line: credit.ID, Transaction: posted.ID})
	s.Equal(s.recalled("ann"), ledger.Amount(500))
}

func TestWithoutTheArchiveAPostedDepositMayBeAnybodys(t *testing.T) {
	s := newShop(t)
	s.post(0, "portal", bank.Move("cash", "bob", 500))
	defer s.ArchiveAway()()
	s.Equal(s.state(notice("N", topUp(2, 500, "A"), topUp(2, 70, "B"))), []string{payment.Doubtful})
}

func TestATypedRowIsNotCreditedAgainByTheBanksOwnCSV(t *testing.T) {
	s := newShop(t)
	s.Equal(s.state(csv("TYPED-1,500,COP,PAYIN")), []string(nil))
	s.Equal(s.state(csv("TYPED-2,500,COP,PAYIN")), []string(nil))
	row := func(reference string) string {
		return reference + ",500,COP,Transfer PAYIN,2026-03-02\n"
	}
	dated := "reference,amount_minor,currency,details,date\n" + row("B-1") + row("B-2") + row("B-3")
	s.Equal(s.state(s.onDay(0, dated)), []string{payment.Doubtful, payment.Doubtful})
	s.has("ann", 1500)
}

// depositDesk is a payment API on which staff credit one customer by hand.
type depositDesk struct {
	*books
	tenant, currency string
	enter            func(reference string) error // credits 40.00 with two people
}

func (d depositDesk) reasonsOf(references ...string) (reasons []string) {
	var rows []string
	for _, reference := range references {
		rows = append(rows, fmt.Sprintf("%s,4000,%s,%s", reference, d.currency, d.payIn))
	}
	done, err := d.importer.Import(d.Context(), bankimport.Request{Origin: fsm.Origin{Actor: operator}, Tenant: d.tenant, File: strings.NewReader(csv(rows...))})
	d.must(err)
	for _, w := range done.Waiting {
		reasons = append(reasons, w.Reason)
	}
	return reasons
}

func virtuOZDesk(t *testing.T, o fsmtest.Options) depositDesk {
	d := depositDesk{books: newBooks(t, o), tenant: identity.VirtuOZ, currency: "EUR"}
	d.Set("VIRTUOZ_BANK_ACCOUNT", "Example AG;GB29NWBK60161331926819;NWBKGB2L")
	d.Set("AEVION_FOUR_EYES", "1")
	customer := store.ID(d.Customer("ann").ID)
	first, second := d.Staff("otto", rbac.Operator), d.Staff("olga", rbac.Operator)
	d.Read(func(v *store.View) { d.payIn = funds.PayInReference(v, customer) })
	d.enter = func(reference string) error {
		d.As(first)
		entered, err := funds.Enter.Submit(d.Caller(), d.Proposer(), funds.Entry{User: customer, Amount: 4000, Currency: "EUR", External: reference})
		if err == nil {
			bank.By(d.Bank, second, funds.Resolve, funds.Decision{ID: entered.ID, Outcome: funds.Approve})
		}
		return err
	}
	return d
}

func vaultsPayDesk(t *testing.T, o fsmtest.Options) depositDesk {
	d := depositDesk{books: newBooks(t, o), tenant: identity.VaultsPay, currency: "AED"}
	app := d.NewApp()
	d.Set("VAULTSPAY_BANK_ACCOUNT", "Issuer;0012345678;TESTAEAD")
	ann := app.Account(app.VerifiedHolder("Ann").Number, "AED")
	d.payIn = ann.Digits
	d.enter = func(reference string) error {
		d.As(app.Server)
		entered, err := transfer.ReportEntry.Submit(d.Caller(), d.Proposer(), transfer.Report{Type: transfer.Credit, Account: ann.Number, Amount: 4000, Currency: "AED", Reference: reference})
		if err == nil {
			bank.By(d.Bank, app.Second, transfer.DecideEntry, transfer.Decision{Entry: entered.Number, Approve: true})
		}
		return err
	}
	return d
}

var depositDesks = map[string]func(*testing.T, fsmtest.Options) depositDesk{"VirtuOZ": virtuOZDesk, "VaultsPay": vaultsPayDesk}

func TestAManualCreditIsNotCreditedAgainUnderAnotherReference(t *testing.T) {
	for name, open := range depositDesks {
		t.Run(name, func(t *testing.T) {
			d := open(t, fsmtest.Options{})
			d.must(d.enter("B-1"))
			d.must(d.enter("PORTAL-77"))
			d.Equal(d.reasonsOf("B-1", "B-2", "B-3"), []string{payment.Doubtful})
		})
	}
}

func TestALineThatIsBookedIsNotCreditedAgainByHand(t *testing.T) {
	for name, open := range depositDesks {
		t.Run(name, func(t *testing.T) {
			d := open(t, fsmtest.Options{})
			d.Equal(d.reasonsOf("B-1"), []string(nil))
			d.Equal(payment.ErrStatedBefore.Is(d.enter("PORTAL-77")), true)
		})
	}
}

func TestADebitWithTheReferenceAndAmountOfACreditWithholdsIt(t *testing.T) {
	for name, c := range map[string]struct {
		files    []string
		withheld ledger.Amount
	}{
		"a later CSV has it":                {[]string{csv("A,500,COP,PAYIN"), csv("B,-500,COP,Back PAYIN")}, 500},
		"one CSV has the newest row first":  {[]string{csv("B,-500,COP,Back PAYIN", "A,500,COP,PAYIN")}, 500},
		"its file is imported first":        {[]string{csv("B,-500,COP,Back PAYIN"), csv("A,500,COP,PAYIN")}, 500},
		"a camt.053 lacks the mark":         {[]string{statementOf(1, 0, topUp(2, 500, "A"), topUp(3, -500, "B"))}, 500},
		"it is a charge that quotes a text": {[]string{csv("A,500,COP,PAYIN", "B,-5,COP,Charge for PAYIN")}, 0},
		"it takes a part back":              {[]string{csv("A,500,COP,PAYIN"), csv("B,-300,COP,Back PAYIN")}, 300},
		"it has charges on top":             {[]string{csv("A,500,COP,PAYIN"), csv("B,-503,COP,Back PAYIN")}, 500},
		"it has no reference":               {[]string{csv("A,500,COP,PAYIN", "B,-500,COP,Rent")}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShop(t)
			for _, file := range c.files {
				s.state(file)
			}
			s.Equal(s.recalled("ann"), c.withheld)
			var debit payment.Unmatched
			s.Read(func(v *store.View) { debit, _ = payment.FindUnmatched(v, "shop", payment.Bank, "B") })
			bank.By(s.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: debit.ID})
			s.Equal(s.recalled("ann"), ledger.Amount(0))
		})
	}
}

func (s shop) recalled(name string) (amount ledger.Amount) {
	s.Read(func(v *store.View) {
		a, _ := ledger.Named(v, "shop", name)
		amount = a.Recalled
	})
	return amount
}
