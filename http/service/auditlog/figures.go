package auditlog

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// sums adds amounts up by currency.
type sums map[string]ledger.Amount

func (all sums) add(amount ledger.Amount, currency string) {
	if amount > 0 {
		all[currency] = all[currency].PlusCapped(amount)
	}
}

// named returns the sums behind some words, or nothing if there are none.
func (all sums) named(words string) []string {
	var texts []string
	for _, currency := range slices.Sorted(maps.Keys(all)) {
		texts = append(texts, money.Text(all[currency], currency))
	}
	if len(texts) == 0 {
		return nil
	}
	return []string{words + " " + strings.Join(texts, " and ")}
}

// aside writes figures in parentheses, if there are any.
func (s *sentence) aside(figures ...[]string) {
	if all := slices.Concat(figures...); len(all) > 0 {
		s.plain(" (" + strings.Join(all, ", ") + ")")
	}
}

func writeFileSums(s *sentence, path string) {
	stated, _ := s.in.value(path).([]payment.FileSum)
	credits, debits := sums{}, sums{}
	for _, f := range stated {
		credits.add(f.Credits, f.Currency)
		debits.add(f.Debits, f.Currency)
	}
	s.aside(credits.named("credits of"), debits.named("debits of"))
}

// writeLineSums adds up the lines of one step of an import. A batch counts by its parts.
func writeLineSums(s *sentence, path string) {
	credits, debits := sums{}, sums{}
	lines, _ := s.in.value(path).([]payment.Stated)
	for i := range lines {
		if l := &lines[i].Line; l.Parts == 0 {
			credits.add(l.Amount, l.Currency)
			debits.add(-l.Amount, l.Currency)
		}
	}
	receipts, _ := s.in.value(path).([]payment.Receipt)
	for i := range receipts {
		if r := &receipts[i]; r.Debit {
			debits.add(r.Amount, r.Currency)
		} else {
			credits.add(r.Amount, r.Currency)
		}
	}
	s.aside(credits.named("credits of"), debits.named("debits of"))
}

// writeReturns adds up the payouts that outcomes or a status report call paid, or not paid.
func writeReturns(s *sentence, path string) {
	paid, unpaid := sums{}, sums{}
	count := func(id store.ID, in sums) {
		p, _ := payment.Get(s.View, s.in.text("Tenant"), id)
		in.add(p.Amount, p.Currency)
	}
	outcomes, _ := s.in.value(path).([]payment.Outcome)
	for _, o := range outcomes {
		if o.Returned {
			count(o.Payout, unpaid)
		} else {
			count(o.Payout, paid)
		}
	}
	verdicts, _ := s.in.value(path).([]payment.Verdict)
	for _, v := range verdicts {
		if v.Finding.Fails() {
			count(v.Payout, unpaid)
		}
	}
	s.aside(paid.named("paid"), unpaid.named("returned or rejected"))
}

func writeDailyLimits(s *sentence, path string) {
	limits, _ := s.in.value(path).([]book.DailyLimit)
	all := sums{}
	for _, l := range limits {
		all.add(l.Amount, l.Currency)
	}
	s.aside(all.named("daily limit"))
}

// writeBankAccountTerms adds what a binding says about one of a ledger's several bank accounts.
func writeBankAccountTerms(s *sentence, path string) {
	if name := s.in.text(path); name != "" {
		s.plain(" under the name " + name)
	}
	if isDefault, _ := s.in.value("Default").(bool); isDefault {
		s.plain(", as the default for payouts")
	}
	switch book.Ownership(s.in.text("Holds")) {
	case book.OwnMoney:
		s.plain(", for the firm’s own money")
	case book.CustomersMoney:
		s.plain(", for customers’ money")
	}
}

func writeLosses(s *sentence, path string) {
	v, _ := s.in.value(path).(screening.Version)
	counted := func(what string, count int64) []string {
		if count == 0 {
			return nil
		}
		return []string{fmt.Sprint(what, " ", count)}
	}
	s.aside(counted("entries removed:", v.Removed), counted("entries weakened:", v.Weakened+v.Narrowed),
		counted("aliases lost:", v.LostAliases), counted("crypto addresses lost:", v.LostAddresses))
}
