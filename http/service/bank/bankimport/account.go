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

// keepOwn leaves out the statements of other accounts. A file that has nothing else is refused. It adds no note
// about the accounts with the numbers imported, for which other jobs take the file.
func (j *job) keepOwn(imported []string) error {
	var refusal error
	j.file.Statements = slices.DeleteFunc(j.file.Statements, func(s statement.Statement) bool {
		isOf := func(number string) bool {
			return slices.ContainsFunc(s.Accounts, func(named string) bool { return isSameAccount(number, named) })
		}
		if namesNoAccount(s) || isOf(j.account) {
			return false
		}
		if slices.ContainsFunc(imported, isOf) {
			return true
		}
		named := ""
		if len(s.Accounts) > 0 {
			named = s.Accounts[0]
		}
		refusal = cmp.Or(refusal, refuse(s.Place, "the statement is for account %q, but the bank account set up here is %q: "+
			"%s", named, j.account, j.adviceForOtherAccount()))
		note := fmt.Sprintf("What the file says of account %q is not imported, because the bank account set up here is %q.", named, j.account)
		if j.hasSiblings && j.Reach == OneAccount {
			note = fmt.Sprintf("What the file says of account %q needs an import of its own, because this one is only for %q.", named, j.account)
		}
		j.notes = append(j.notes, note)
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

func (j *job) adviceForOtherAccount() string {
	if j.hasSiblings {
		return "choose the right ledger with --ledger NAME, and leave out --bank-account"
	}
	return "choose the right ledger with --ledger NAME"
}

// isSameAccount reports whether a file means an account that is set up. Where one of them is an IBAN, the
// other may be the national number in it, as MT940 often has it.
func isSameAccount(number, named string) bool {
	sameNumber := plain(named) == plain(number) && plain(named) != ""
	return sameNumber || within(number, named) || within(named, number)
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
