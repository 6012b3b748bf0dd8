package console

import (
	"iter"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/store"
)

// LinePath returns the path of the page that shows a statement line of a ledger with a bank account.
func LinePath(l *payment.Line) string { return Path("ledgers", l.Ledger(), "lines", l.ID()) }

// LineTitle returns the title of a statement line: whether it is a debit or a credit, and the bank's reference.
func LineTitle(l *payment.Line) string { return Words(Side(l.Amount < 0)) + " " + l.External }

// PayoutPath returns the path of the page that shows a payout of a ledger with a bank account.
func PayoutPath(p *payment.Payment) string { return Path("ledgers", p.Ledger(), "payouts", p.ID) }

// inBoundLedgers searches the ledgers that have a bank account. It finds a bank account by its IBAN, an account by its
// permanent pay-in reference or its virtual account number, a statement line by its id or the bank's reference, and a payout
// by its id, its end-to-end id or its reference.
func (s *Search) inBoundLedgers() {
	standing, found := payment.FindStanding(s.View, s.Text)
	if found && payment.IsBound(s.View, standing.Tenant) {
		s.AddAccount(standing.Wallet)
	}
	s.addLedgerPayout(store.ID("po_" + strings.TrimPrefix(strings.ToLower(s.Text), "po_")))
	virtualNumber := strings.ToUpper(numberSeparators.Replace(s.Text))
	for _, name := range payment.BoundLedgers(s.View) {
		for _, tenant := range payment.TenantsOf(s.View, name) {
			s.atBankAccount(tenant)
		}
		if holder, isVirtual := book.VirtualAccountHolder(s.View, name, virtualNumber); isVirtual {
			s.AddAccount(holder)
		}
		s.addLedgerPayout(payment.PayoutID(s.View, name, s.Text))
		s.addLedgerLine(name, store.ID(s.Text))
		s.amongLedgerLines(name)
	}
}

var numberSeparators = strings.NewReplacer(" ", "", "-", "")

// atBankAccount finds one bank account of a ledger by its number, and its lines by the bank's reference.
func (s *Search) atBankAccount(tenant string) {
	name := payment.LedgerOf(tenant)
	number, _, _ := money.ReadAccount(s.Text) // If the text is not an account number, it matches no bank account.
	binding, _ := payment.BindingOf(s.View, tenant)
	if binding.Account.Number == number {
		title := "Bank account of " + name
		if payment.HasSeveralAccounts(s.View, tenant) {
			title = "Bank account " + payment.BankAccountOf(tenant) + " of " + name
		}
		s.addInBooks(name, Path("ledgers", name, "bank"), title, number)
	}
	line, stated := payment.LineOf(s.View, tenant, s.Text)
	if stated {
		s.addLedgerLine(name, line.ID())
	}
}

// amongLedgerLines finds the unmatched lines of a ledger by their amount. No entry has the amount of such a line yet.
func (s *Search) amongLedgerLines(name string) {
	if !s.IsAmountAlone() {
		return
	}
	want := s.Selection()
	waiting := func(after store.Cursor) iter.Seq2[store.Cursor, book.ListedLine] {
		return book.BankLines(store.Descending, s.View, name, payment.LineWaiting, after)
	}
	Scan(s, "lines-of-"+name, func(after string) iter.Seq2[string, book.ListedLine] { return Behind(after, waiting) }, func(l book.ListedLine) {
		if want.Admits(ValueOf(l.Amount, l.Currency)) {
			s.addLedgerLine(name, new(l.Stated(s.View)).ID())
			s.found.listed = true
		}
	})
}

func (s *Search) addLedgerPayout(id store.ID) {
	p, found := payment.LedgerPayout(s.View, id)
	if found {
		s.addInBooks(p.Ledger(), PayoutPath(&p), "Payout "+p.Out.Reference, Sum(p.Amount, p.Currency))
	}
}

func (s *Search) addLedgerLine(name string, id store.ID) {
	listed, err := book.FindLine(s.View, name, id)
	if err != nil {
		return
	}
	l := listed.Stated(s.View)
	s.addInBooks(name, LinePath(&l), LineTitle(&l)+AtBankAccount(s.View, l.Tenant), Sum(l.Amount, l.Currency))
}
