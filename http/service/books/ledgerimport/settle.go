package ledgerimport

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"unicode/utf8"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/service/bank/statement"
	"coffer/http/service/books"
)

// leg is the net effect of a transaction on an account. Debits are positive.
type leg struct {
	account int
	debit   ledger.Amount
}

// ways say how the dates and the amounts of a file are written.
type ways struct{ dates, amounts int }

// settle turns the entries into transactions, now that the whole file has shown how it is written.
func (r *reader) settle() {
	dates, errDates := r.dates.Way()
	amounts, errAmounts := r.amountsWay()
	if _ = errors.Join(r.note(errDates), r.note(errAmounts)); len(r.Problems) > 0 { // Both can only be faults of the file.
		return
	}
	for _, at := range slices.Sorted(maps.Keys(r.overdrafts)) {
		limit, err := r.value(r.overdrafts[at], amounts, r.Accounts[at].line, at)
		r.Accounts[at].Overdraft, _ = &limit, r.note(err)
	}
	for _, at := range slices.Sorted(maps.Keys(r.ceilings)) {
		limit, err := r.value(r.ceilings[at], amounts, r.Accounts[at].line, at)
		r.Accounts[at].Ceiling = &limit
		_ = r.note(err)
	}
	var balances []leg
	for i, e := range r.entries {
		t, legs, err := r.sum(e, ways{dates, amounts})
		switch r.entries[i] = nil; {
		case err != nil:
		case r.kind == Balances:
			balances = append(balances, legs...)
			r.throughEquity(t, legs)
		case r.isCopy && r.readPostings(&t, e, amounts):
			r.add(t)
		default:
			if balanced, ok := r.exchanged(e, legs); ok {
				err = r.book(t, balanced)
			}
		}
		_ = r.note(err)
	}
	if len(r.Problems) == 0 && len(balances) > 0 {
		_ = r.note(r.checkBalance(r.Accounts[0].line, balances, "the balances do not add up", balancesAdvice[r.debit]))
	}
	r.refusePurchases()
	r.checkReferences()
	r.checkTurnovers()
	r.markTwins()
	slices.SortStableFunc(r.Transactions, func(a, b Transaction) int { return cmp.Compare(a.Day, b.Day) })
	if r.isCopy && len(r.Problems) == 0 {
		r.linkReversals()
	}
	if r.isWhole && r.kind == Journal && len(r.Problems) == 0 {
		r.settleCopy(ways{dates, amounts})
	}
}

const addEquity = ". If the difference is the owners' capital, add a row for it with the type equity"

var balancesAdvice = map[string]string{
	"debit": addEquity, "closing": addEquity,
	"balance": addEquity + ". If credit balances are negative in this file, name the column closing",
}

func (r *reader) value(c statement.Cell, way, line, account int) (ledger.Amount, error) {
	amount, exact := c.In(way)
	code := r.Accounts[account].Currency
	if !exact && r.hledger != nil {
		return 0, faultAt(line, "the amount is too large, or has more than the %d decimals of %s: round it in the journal, or define a currency with more and name it with --currency", r.decimals[code], code)
	}
	if !exact {
		return 0, faultAt(line, "the amount is too large, or has more than the %d decimals of %s", r.decimals[code], code)
	}
	return ledger.Amount(amount), nil
}

// sum returns a transaction without postings, and its legs that are not zero.
func (r *reader) sum(e *entry, w ways) (t Transaction, legs []leg, err error) {
	t = Transaction{Reference: cmp.Or(e.reference, idPrefix+e.id), ID: e.id, Day: r.Options.Date, Description: e.description, Metadata: e.metadata, line: e.rows[0].line}
	if r.hledger != nil {
		t.Metadata = r.hledger.metadataOf(e.id, t.line)
	}
	if e.reverses != "" {
		t.Reverses = &Original{ID: e.reverses}
	}
	places := map[int]int{}
	for _, one := range e.rows {
		if date, _ := one.date.In(w.dates); date != 0 {
			day, err := dayOf(one.line, date)
			if err != nil {
				return t, nil, err
			}
			if t.Day = cmp.Or(t.Day, day); day != t.Day {
				return t, nil, faultAt(one.line, "the transaction has the date %s above, from line %d on: all its rows must have the same date", t.Day, t.line)
			}
		}
		debit, errDebit := r.value(one.debit, w.amounts, one.line, one.account)
		credit, errCredit := r.value(one.credit, w.amounts, one.line, one.account)
		if err := cmp.Or(errDebit, errCredit); err != nil {
			return t, nil, err
		}
		if r.debit == "balance" {
			debit = -(&ledger.Account{Kind: r.Accounts[one.account].kind()}).Signed(debit)
		}
		at, seen := places[one.account]
		if !seen {
			at, places[one.account], legs = len(legs), len(legs), append(legs, leg{account: one.account})
		}
		if legs[at].debit += debit - credit; max(legs[at].debit, -legs[at].debit) > ledger.MaxAmount {
			return t, nil, faultAt(one.line, "the amounts of %s in this transaction exceed 2^53-1 minor units", r.Accounts[one.account].Name)
		}
	}
	if t.Day == 0 {
		return t, nil, faultAt(t.line, "the date is missing")
	}
	return t, slices.DeleteFunc(legs, func(l leg) bool { return l.debit == 0 }), nil
}

// dayOf converts a date in the form yyyymmdd.
func dayOf(line int, date int64) (ledger.Day, error) {
	day, ok := ledger.ParseDay(fmt.Sprintf("%04d-%02d-%02d", date/10000, date/100%100, date%100))
	if !ok {
		return 0, faultAt(line, "the date must be in 1971 or later")
	}
	return day, nil
}

func (r *reader) checkBalance(line int, legs []leg, what, advice string) (err error) {
	sums := map[string]ledger.Amount{}
	for _, l := range legs {
		code := r.Accounts[l.account].Currency
		if sums[code], err = sums[code].Plus(l.debit); err != nil {
			return faultAt(line, "the amounts in %s add up to more than 2^63-1 minor units", code)
		}
	}
	for _, l := range legs {
		if code := r.Accounts[l.account].Currency; sums[code] != 0 {
			return faultAt(line, "%s: debits minus credits are %s %s instead of 0%s", what, books.Account{Decimals: r.decimals[code]}.Decimal(sums[code]), code, advice)
		}
	}
	return nil
}

// checkReferences refuses two transactions that a later run could not tell apart.
func (r *reader) checkReferences() {
	lines := make(map[string]int, len(r.Transactions))
	for i := range r.Transactions {
		t := &r.Transactions[i]
		key := plainNumber(cmp.Or(bareReference(t.Reference), t.Reference))
		if first, taken := lines[key]; taken {
			r.refuse(t.line, "the transaction of line %d has the reference %q too, and a reference is unique: change one, or clear both", first, t.Reference)
		} else if utf8.RuneCountInString(t.Reference) > maxReference {
			r.refuse(t.line, "the reference would be %q, which has more than %d characters: shorten it", t.Reference, maxReference)
		}
		lines[key] = t.line
	}
}

// checkTurnovers refuses a file whose debits or credits no account can hold. A dry run would miss that,
// because it tries each step by itself.
func (r *reader) checkTurnovers() {
	debits, credits := make([]ledger.Amount, len(r.Accounts)), make([]ledger.Amount, len(r.Accounts))
	for i := range r.Transactions {
		t := &r.Transactions[i]
		for _, p := range t.Postings {
			debit, credit := r.named[p.Debit], r.named[p.Credit]
			var errDebit, errCredit error
			debits[debit], errDebit = debits[debit].Plus(p.Amount)
			credits[credit], errCredit = credits[credit].Plus(p.Amount)
			if errDebit != nil || errCredit != nil {
				r.refuse(t.line, "the debits of %s or the credits of %s add up to more than 2^63-1 minor units", p.Debit, p.Credit)
				return
			}
		}
	}
}

// markTwins finds the accounts whose number the file also has in another spelling.
func (r *reader) markTwins() {
	counts := make(map[string]int, len(r.Accounts))
	for _, a := range r.Accounts {
		counts[plainNumber(a.Name)]++
	}
	for i := range r.Accounts {
		r.Accounts[i].Twin = counts[plainNumber(r.Accounts[i].Name)] > 1
	}
}

// openingReference is the same for every file and date, so that an account gets one opening balance.
func openingReference(account string) string {
	const prefix = "opening:"
	if len(prefix)+len(account) > book.MaxName {
		return fmt.Sprintf("%s%x", prefix, sha256.Sum256([]byte(account)))
	}
	return prefix + account
}
