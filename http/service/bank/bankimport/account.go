package bankimport

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"coffer/fsm/money"
	"coffer/http/service/bank/statement"
)

// keepOwn leaves out the statements of other accounts. A file that has nothing else is refused.
func (j *job) keepOwn() error {
	var refusal error
	j.file.Statements = slices.DeleteFunc(j.file.Statements, func(s statement.Statement) bool {
		needsNoAccount := s.Format == statement.CSV || s.Deletion
		isTakenAsOwn := len(s.Accounts) == 0 && needsNoAccount
		if isTakenAsOwn || slices.ContainsFunc(s.Accounts, j.isOwn) {
			return false
		}
		named := ""
		if len(s.Accounts) > 0 {
			named = s.Accounts[0]
		}
		refusal = cmp.Or(refusal, refuse(s.Place, "the statement is for account %q, but the bank account set up here is %q: "+
			"choose the right ledger with --ledger NAME", named, j.account))
		j.notes = append(j.notes, fmt.Sprintf("What the file says of account %q is not imported, because the bank account set up here is %q.", named, j.account))
		return true
	})
	for _, s := range j.file.Statements {
		if s.Fault != nil {
			return refuse(statement.Place{Member: s.Member, Line: s.Fault.Line}, "%s", s.Fault.Reason)
		}
	}
	if len(j.file.Statements)+len(j.file.Outcomes)+len(j.file.Reports)+len(j.file.ACH) > 0 {
		return nil
	}
	return refusal
}

// isOwn reports whether a file means the account that is set up. Where one of them is an IBAN, the
// other may be the national number in it, as MT940 often has it.
func (j *job) isOwn(named string) bool {
	sameNumber := plain(named) == plain(j.account) && plain(named) != ""
	return sameNumber || within(j.account, named) || within(named, j.account)
}

// plain is a number without its punctuation and its leading zeros.
func plain(number string) string {
	return strings.TrimLeft(strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToUpper(r)
		}
		return -1
	}, number), "0")
}

// within reports whether an IBAN ends with a national number, which is written alone or as "bank code/number".
func within(iban, national string) bool {
	const shortest, countryAndCheck = 7, 4 // a shorter number could be the end of any account
	if _, ok := money.ParseIBAN(iban); !ok {
		return false
	}
	code, number, coded := strings.Cut(national, "/")
	if !coded {
		return len(plain(national)) >= shortest && strings.HasSuffix(iban, plain(national))
	}
	rest, ok := strings.CutPrefix(iban[countryAndCheck:], code)
	return ok && code != "" && plain(rest) == plain(number)
}
