package bankimport

import (
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// ledgerNumbers reads the account numbers in a line of a ledger: those of its other bank accounts, and the virtual account
// numbers of its accounts. The zero value finds nothing.
type ledgerNumbers struct {
	view       *store.View
	ledger     string
	others     []payment.Binding
	hasVirtual bool
}

func ledgerNumbersOf(v *store.View, tenant string) ledgerNumbers {
	n := ledgerNumbers{view: v, ledger: payment.LedgerOf(tenant)}
	n.hasVirtual = book.HasVirtualAccounts(v, n.ledger)
	for _, other := range payment.TenantsOf(v, n.ledger) {
		if b, _ := payment.BindingOf(v, other); other != tenant {
			n.others = append(n.others, b)
		}
	}
	return n
}

// counterpart returns the tenant of the ledger's other bank account that the bank names as a line's other party, or "". It
// does not read the text, in which a payer could claim to be the firm.
func (n *ledgerNumbers) counterpart(d *statement.Detail) string {
	_, isIBAN := money.ParseIBAN(d.Account)
	for _, other := range n.others {
		// A stranger's IBAN may end in the same digits as one of our national numbers.
		isEqual := plain(d.Account) != "" && plain(d.Account) == plain(other.Account.Number)
		if isEqual || !isIBAN && strings.Contains(d.Account, "/") && within(other.Account.Number, d.Account) {
			return other.Tenant
		}
	}
	return ""
}

// longNumber finds what may be a virtual account number in a text. A shorter number could as well be that of an invoice.
var longNumber = regexp.MustCompile(`\b[0-9A-Za-z]{10,34}\b`)

// holders returns the accounts whose virtual numbers a credit has. Only camt has a field for the account that the payer has
// sent the money to. In the other formats, banks write that number into the text.
func (n *ledgerNumbers) holders(d *statement.Detail) (accounts []store.ID) {
	if !n.hasVirtual {
		return nil
	}
	if holder, found := book.VirtualAccountHolder(n.view, n.ledger, statement.Compact(d.Credited)); found {
		return []store.ID{holder}
	}
	text := strings.Join([]string{d.EndToEnd, d.Text, strings.ReplaceAll(d.Text, "\n", "")}, " ") // Banks break lines anywhere.
	for _, number := range longNumber.FindAllString(text, -1) {
		holder, found := book.VirtualAccountHolder(n.view, n.ledger, strings.ToUpper(number))
		if found && !slices.Contains(accounts, holder) {
			accounts = append(accounts, holder)
		}
	}
	return accounts
}

// addVirtual lets a credit to a virtual account number name the deposit reference of that number's account. If the credit has
// another reference too, it names several payees, and so stays unmatched.
func (n *ledgerNumbers) addVirtual(names *named, d *statement.Detail) {
	for _, holder := range n.holders(d) {
		if names.reference == "" {
			names.reference = payment.StandingReference(n.view, holder)
		}
		if payment.HolderOfReference(n.view, n.ledger, names.reference) != holder {
			names.several = true
		}
	}
}
