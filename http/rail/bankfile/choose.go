package bankfile

import (
	"cmp"
	"regexp"
	"strings"
	"unicode/utf8"

	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
)

// longestCode is how many characters ISO 20022 allows a code or an id.
const longestCode = 35

// Unfit is a payout that pain.001 cannot carry. The reason repeats nothing of the payee.
type Unfit struct {
	Payout string `json:"payout"`
	Reason string `json:"reason"`
}

// String names the payout and the reason.
func (u Unfit) String() string { return "payout " + u.Payout + " " + u.Reason }

// Choose returns the payouts that share a pain.001 with the first one that is fit for it: those
// of its currency and its kind, up to payment.MaxBatch. Banks refuse a whole file for one payout,
// so the unfit ones are left out, and returned with their reasons.
func Choose(debtor settings.Account, payouts []Payout) (chosen []Payout, unfit []Unfit) {
	var first string
	for _, p := range payouts {
		if reason := p.fault(debtor); reason != "" {
			unfit = append(unfit, Unfit{p.ID, reason})
			continue
		}
		kind := p.Currency + " " + p.kind(debtor)
		if first = cmp.Or(first, kind); kind == first && len(chosen) < payment.MaxBatch {
			chosen = append(chosen, p)
		}
	}
	return chosen, unfit
}

// kind tells SEPA from other transfers to accounts, and those from each other method, such as a card.
func (p *Payout) kind(debtor settings.Account) string {
	_, isIBAN, _ := money.ReadAccount(p.To.Number)
	switch {
	case p.isSEPA(debtor):
		return "SEPA"
	case isIBAN, p.Method == "bank_transfer":
		return payment.ToAccount
	}
	return p.Method
}

var plainNumber = regexp.MustCompile(`^[A-Za-z0-9 +()./-]+$`)

// fault says why no pain.001 can carry a payout, or nothing.
func (p *Payout) fault(debtor settings.Account) string {
	number, _, err := money.ReadAccount(oneLine(p.To.Number))
	tooLong := func(code string) bool { return utf8.RuneCountInString(code) > longestCode }
	switch {
	case !isoCurrency.MatchString(p.Currency):
		return "is in " + p.Currency + ", which pain.001 does not know"
	case number == "":
		return "has a destination that is erased"
	case err != nil:
		return "has a destination that " + err.Error()
	case !plainNumber.MatchString(number), !strings.ContainsAny(number, "0123456789"), len(number) > money.MaxAccount:
		return "has a destination that is no number of at most 34 characters"
	case tooLong(p.To.BankCode), tooLong(p.To.DocumentNumber), tooLong(p.To.DocumentType), tooLong(p.To.Purpose):
		return "has a bank code, a document or a purpose of more than 35 characters"
	case p.isSEPA(debtor) && len(sepaText(p.To.Note)) > longestText:
		return "has a reference of more than 140 characters in the Latin letters of SEPA"
	}
	return ""
}
