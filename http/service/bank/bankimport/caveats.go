package bankimport

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// caveats say what a statement's reader has left out, and what nobody could check. Chain has the
// balances of all statements, stored or in this file.
func (s *source) caveats(chain []payment.Statement, today payment.Day) []string {
	notes := append(slices.Clone(s.Caveats), s.caveatsOfDates(today)...)
	notes = append(notes, s.caveatsOfTexts()...)
	if s.Correction {
		notes = append(notes, "The file corrects an earlier one. Its new or changed lines are left unmatched: compare the two files, and see coffer payment waiting.")
	}
	if s.Failed > len(s.Cancelled) {
		notes = append(notes, fmt.Sprintf("Rows that the file marks as failed, and that could not be compared with earlier files: %d. Check that no earlier import has booked them.", s.Failed-len(s.Cancelled)))
	}
	if len(s.Accounts) == 0 {
		notes = append(notes, "The file names no account, so Coffer could not check that it belongs to this bank account.")
	}
	switch {
	case len(s.Caveats) > 0 && s.Format != statement.CSV: // the reader has said what has become of the balances
	case s.SharedBalances:
		notes = append(notes, "The file has one page of a longer statement, with the balances of the whole statement, so the page's entries could not be checked against them. Import all pages of that statement.")
		notes = append(notes, s.missingPages(chain)...)
	case s.Closing == nil:
		notes = append(notes, fmt.Sprintf("The %s has no closing balance that goes with its entries, so Coffer could not check that they are complete, and the safeguarding report gets no bank balance from it.", s.kind()))
	case s.Opening == nil:
		notes = append(notes, fmt.Sprintf("The %s has no opening balance, so its entries could not be checked against its closing balance.", s.kind()))
	}
	if s.Closing != nil && s.Closing.Day == 0 {
		notes = append(notes, fmt.Sprintf("The closing balance of the %s has no valid date, so that balance is not stored.", s.kind()))
	}
	return notes
}

// caveatsOfDates count the entries whose day cannot be right. A CSV file may have no dates at all.
func (s *source) caveatsOfDates(today payment.Day) (notes []string) {
	undated, postdated := 0, 0
	latest := today.Plus(payment.NearDays)
	for i := range s.items {
		switch it := &s.items[i]; {
		case it.part != nil:
		case it.day == 0 && s.Format != statement.CSV:
			undated++
		case it.day > latest:
			postdated++
		}
	}
	if undated > 0 {
		notes = append(notes, fmt.Sprintf("Entries without a valid date are treated as today's: %d.", undated))
	}
	if postdated > 0 {
		notes = append(notes, fmt.Sprintf("Entries that are dated more than %d days from now take effect at once: %d. Ask the bank about its dates.", payment.NearDays, postdated))
	}
	return notes
}

// caveatsOfTexts counts the credits whose text fills all that is kept of one.
func (s *source) caveatsOfTexts() []string {
	full := 0
	for i := range s.items {
		it := &s.items[i]
		if it.amount() > 0 && utf8.RuneCountInString(it.detail().Text) >= statement.MaxText {
			full++
		}
	}
	if full == 0 {
		return nil
	}
	return []string{fmt.Sprintf("Credits whose text has %d characters or more: %d. "+
		"The rest of such a text is neither screened nor searched for a reference. Read the full text at the bank.",
		statement.MaxText, full)}
}

// dropPostdatedBalances takes the balances from a statement that closes well after today. Kept, they would stand
// in for the account's latest balance until that day, and hide every real one.
func dropPostdatedBalances(s *statement.Statement, today payment.Day) {
	if s.Closing == nil || payment.Day(s.Closing.Day) <= today.Plus(payment.NearDays) {
		return
	}
	s.Caveats = append(s.Caveats, fmt.Sprintf("The statement closes on %s, more than %d days from now, so its balances are not kept. Ask the bank about its dates.",
		payment.Day(s.Closing.Day), payment.NearDays))
	s.Opening = nil
	s.Closing = nil
}

func (s *source) kind() string {
	switch s.Format {
	case statement.CSV:
		return "CSV file"
	case statement.BAI2, statement.BAI2SameDay:
		return "BAI2 file"
	}
	return string(s.Format)
}

// missingPages names the first page before this one that no import has brought. The pages of one
// statement are those with its number and its closing day.
func (s *source) missingPages(chain []payment.Statement) []string {
	number, _, _ := strings.Cut(s.Sequence, "/")
	day := payment.Day(s.Closing.Day)
	present := map[string]bool{}
	for i := range chain {
		if chain[i].Format == string(s.Format) && chain[i].Closing.Day == day {
			present[chain[i].Sequence] = true
		}
	}
	for page := uint64(1); page < s.page; page++ {
		if !present[number+"/"+strconv.FormatUint(page, 10)] {
			return []string{fmt.Sprintf("Page %d of the statement that closes on %s is missing. Get that page from the bank, and import it.", page, day)}
		}
	}
	return nil
}
