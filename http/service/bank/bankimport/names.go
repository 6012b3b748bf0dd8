package bankimport

import (
	"cmp"
	"regexp"
	"strings"

	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/http/api/secret"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// named is whom a payment is for, as far as its texts say. It may enter the log in the clear.
type named struct {
	reference string   // as payment.FindReference has found it
	account   string   // the number of an account of ours
	payout    string   // the digits of a payout that exists
	owner     store.ID // of that payout
	several   bool     // its texts have a second reference, so the first decides nothing
}

// nameOf reads a payment's texts. Structured fields go before free text, whose lines a bank may
// break anywhere.
func nameOf(v *store.View, tenant string, d *statement.Detail, debit bool) (n named) {
	free := []string{d.Text}
	if strings.Contains(d.Text, "\n") {
		free = append(free, strings.ReplaceAll(d.Text, "\n", ""))
	}
	for _, text := range []string{d.Structured, d.Text, d.EndToEnd} {
		if n.reference == "" && text != "" {
			n.reference, _ = payment.FindReference(text)
		}
	}
	if n.reference != "" && !payment.HasAccountNumbers(tenant) {
		n.several = hasOtherReference(n.reference, d.Structured, d.Text, d.EndToEnd)
	}
	for _, text := range append([]string{d.EndToEnd}, free...) {
		if n.payout == "" {
			n.payout, n.owner = payoutByDigits(v, tenant, text)
		}
	}
	if n.payout == "" {
		n.payout, n.owner = payoutByPrefix(v, tenant, d.EndToEnd+" "+d.Text)
	}
	if payment.HasAccountNumbers(tenant) && !debit {
		n.account = cmp.Or(onlyAccount(v, d.Credited), onlyAccount(v, append(free, d.Structured)...))
	}
	return n
}

// payoutByDigits returns the first 32 digits of a text that are those of a payout, and its owner. A lost payout has none. The
// payout may be at another bank account of the tenant's ledger.
func payoutByDigits(v *store.View, tenant, text string) (string, store.ID) {
	for digits := range statement.Payouts(text) {
		p, found := payment.PayoutInLedger(v, payment.LedgerOf(tenant), digits)
		if found {
			return digits, p.Owner
		}
		if payment.IsBound(v, tenant) && payment.IsLost(v, digits) {
			return digits, ""
		}
	}
	return "", ""
}

// cutID is the id of a payout as a field of 16 characters or more has left it.
var cutID = regexp.MustCompile(`\b[0-9a-fA-F]{16,31}\b`)

// payoutByPrefix returns all 32 digits and the owner of the payout whose id a bank has cut short.
func payoutByPrefix(v *store.View, tenant, text string) (digits string, owner store.ID) {
	for _, word := range cutID.FindAllString(text, -1) {
		for _, holder := range payment.TenantsOf(v, payment.LedgerOf(tenant)) {
			p, found := payment.PayoutByPrefix(v, holder, strings.ToLower(word))
			if found {
				return statement.FindPayout(string(p.ID)), p.Owner
			}
		}
	}
	return "", ""
}

// ShareOf names a payout for book.BookLine as an import would name its line.
func ShareOf(hashes *secret.Tokens, payout store.ID) payment.Share {
	return payment.Share{Payout: payout, Names: hasher{hashes}.of(statement.FindPayout(string(payout)))}
}

func hasOtherReference(first string, texts ...string) bool {
	for _, text := range texts {
		for reference := range payment.References(text) {
			if reference != first {
				return true
			}
		}
	}
	return false
}

// hasSeveralPayees reports whether an item is a credit which only a person can share out.
func (it *item) hasSeveralPayees() bool {
	return it.named != nil && it.named.several && it.amount() > 0 && !it.reversal() && !it.split()
}

// key is the one name by which the payment is matched, or empty.
func (n *named) key(tenant string) string {
	if payment.HasAccountNumbers(tenant) {
		return cmp.Or(n.payout, n.account)
	}
	return cmp.Or(n.payout, n.reference)
}

var accountForm = regexp.MustCompile(`(?i)\b(AE(?: ?\d){21}|\d{14})\b`)

// onlyAccount returns the number of the one account of ours that texts name by its IBAN or its
// number. Between two a person has to choose.
func onlyAccount(v *store.View, texts ...string) (digits string) {
	for _, text := range texts {
		for _, number := range accountForm.FindAllString(strings.ReplaceAll(text, "\n", " "), -1) {
			a, ok := account.ByIBAN(v, statement.Compact(number))
			if !ok {
				a, ok = account.ByDigits(v, number)
			}
			if ok && digits != "" && digits != a.Digits {
				return ""
			}
			digits = cmp.Or(digits, a.Digits)
		}
	}
	return digits
}
