package audit

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// This file words a report for people. The terminal and the PDF both show these texts.

// The JSON has these notes and this gap, which people see in another form or not at all.
const (
	noteWithoutKey = "keyed check not done"
	noteWithoutPin = "none given: a rollback would not be seen"
	noteOfNewPin   = "none yet: set to "

	gapOfKey = "keyed hashes, which only the company can recompute"
)

// ShownCheck is a Check as people read it.
type ShownCheck struct{ Name, Result, Note, Explanation string }

// ShownChecks leaves out the two checks that nobody has asked for: the pin without --pin, and the keyed hashes without
// --salt-file. ShownGaps says what is open without a pin. The keyed hashes add nothing to what an auditor relies on.
func (r *Report) ShownChecks() (shown []ShownCheck) {
	for _, c := range r.Checks {
		if c.Skipped && (c.Note == noteWithoutKey || c.Note == noteWithoutPin) {
			continue
		}
		s := ShownCheck{Name: c.Name, Result: Verdict(c.OK, c.Skipped), Note: c.Note}
		if c.OK {
			s.Explanation = explanations[c.Name]
		}
		if c.Skipped && strings.HasPrefix(c.Note, noteOfNewPin) {
			s.Result = "new"
			s.Explanation = "There was no pin file, as on a first audit. It now records these entries, so keep it for your next audit."
		}
		shown = append(shown, s)
	}
	return shown
}

// ShownGaps returns what could be false although no check has failed. Each text continues the words "not covered:".
func (r *Report) ShownGaps() (gaps []string) {
	for _, gap := range r.NotCovered {
		if gap.What != gapOfKey {
			gaps = append(gaps, gap.What)
		}
	}
	return gaps
}

// Conclusion is the verdict on the whole report: verified, REFUSED or NOT JUDGED.
func (r *Report) Conclusion() string {
	switch {
	case r.ExitCode == ExitUsage || r.Finding != nil && r.Finding.mistaken:
		return "NOT JUDGED"
	case !r.OK:
		return "REFUSED"
	}
	return "verified"
}

// Facts returns the labelled facts that head the report on a snapshot. It is empty without a Summary.
func (r *Report) Facts() (facts [][2]string) {
	s := r.Snapshot
	if s == nil {
		return nil
	}
	facts = append(facts, [2]string{"Installation", s.Installation}, [2]string{"Exported", shownTime(s.ExportedAt)})
	if !s.VerifiedAt.IsZero() {
		facts = append(facts, [2]string{"Checked", shownTime(s.VerifiedAt)})
	}
	if !s.FirstEntryAt.IsZero() {
		facts = append(facts, [2]string{"Period", fmt.Sprintf("entries booked from %s to %s", shownTime(s.FirstEntryAt), shownTime(s.LastEntryAt))})
	}
	if r.OK {
		facts = append(facts, [2]string{"Entries", fmt.Sprintf("%d, with the root hash %s", r.Entries, r.Root)})
	}
	return facts
}

func shownTime(t time.Time) string { return t.Format("2006-01-02 15:04:05 UTC") }

// Rows returns a row that names the columns, and then one for each currency of the ledger.
func (l *LedgerTotals) Rows() [][]string {
	rows := [][]string{{"Currency", "Debits", "Credits", "Assets", "Liabilities"}}
	for _, t := range l.Totals {
		rows = append(rows, []string{t.Currency, t.Debits, t.Credits, t.Assets, t.Liabilities})
	}
	return rows
}

// Heading names the ledger, with its transactions and their period.
func (l *LedgerTotals) Heading() string {
	heading := "Ledger " + l.Name + ": "
	if l.Name == "" {
		heading = "Payment APIs, in minor units, because this export does not state their ledgers: "
	}
	switch l.Transactions {
	case 0:
		heading += "no transactions"
	case 1:
		heading += "1 transaction, with the value date " + l.FirstValueDate
	default:
		heading += strconv.FormatUint(l.Transactions, 10) + " transactions, with value dates from " + l.FirstValueDate + " to " + l.LastValueDate
	}
	if l.ClosedThrough != "" {
		heading += ", closed through " + l.ClosedThrough
	}
	return heading
}

// TotalsNote explains the totals of the ledgers.
func (r *Report) TotalsNote() string {
	note := "Debits and credits add up all postings. Assets and liabilities are the balances at the time of the export, and differ by equity and the result. " +
		"Ledgers without accounts, and transactions that change no balance, are left out."
	if r.Erased > 0 {
		note += " Erased entries count in these balances, but not in the transactions, debits and credits."
	}
	return note
}
