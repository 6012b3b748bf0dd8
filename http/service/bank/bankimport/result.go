package bankimport

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/store"
)

// Result is what an import has done with a file.
type Result struct {
	New     int64     `json:"new" doc:"Lines and outcomes that were booked"`
	Known   int64     `json:"known" doc:"Those that had been booked or dealt with before"`
	Waiting []Waiting `json:"waiting,omitempty" doc:"The first 5,000 lines that wait"`
	Totals  []Totals  `json:"totals,omitempty" doc:"Of the statements in the file, by currency"`
	Notes   []string  `json:"notes,omitempty" doc:"What an operator should know, such as a missing statement"`

	BankAccounts []string `json:"bankAccounts,omitempty" doc:"Those for which the file was imported, if the ledger has several"`
}

// Waiting is money that a person has to look at.
type Waiting struct {
	Reference string        `json:"reference" doc:"The bank's"`
	Amount    ledger.Amount `json:"amountMinor" doc:"Below 0 for a debit"`
	Currency  string        `json:"currency"`
	Reason    string        `json:"reason"`
	Payment   store.ID      `json:"payment,omitempty" doc:"That it seems to be for"`

	BankAccount string `json:"bankAccount,omitempty" doc:"If the ledger has several"`
}

// Totals account for every line of a file in one currency: File is the sum of the other three.
type Totals struct {
	Currency string `json:"currency"`
	File     Sum    `json:"file"`
	Booked   Sum    `json:"booked"`
	Waiting  Sum    `json:"waiting"`
	Known    Sum    `json:"known"`

	BankAccount string `json:"bankAccount,omitempty" doc:"If the ledger has several"`
}

// Sum counts lines, and adds their credits less their debits.
type Sum struct {
	Lines  int64         `json:"lines"`
	Amount ledger.Amount `json:"amountMinor"`
}

func (s *Sum) add(amount ledger.Amount) {
	s.Lines++
	s.Amount += amount
}

func (t Totals) String() string {
	in := func(s Sum) string { return fmt.Sprintf("%s (%d)", money.Format(s.Amount, t.Currency), s.Lines) }
	return fmt.Sprintf("%s: %s in the file = %s booked + %s waiting + %s known before", t.Currency+t.place(), in(t.File), in(t.Booked), in(t.Waiting), in(t.Known))
}

func (t Totals) place() string {
	if t.BankAccount == "" {
		return ""
	}
	return " at the bank account " + t.BankAccount
}

// Summary says in sentences what a dry run has found, with its first notes.
func (r *Result) Summary() string {
	const maxSummarized = 5
	sentences := slices.Clone(r.Notes[:min(len(r.Notes), maxSummarized)])
	if len(r.Notes) > maxSummarized {
		sentences = append(sentences, "The preview has more notes.")
	}
	for _, t := range r.Totals {
		in := func(s Sum) string { return money.Format(s.Amount, t.Currency) + " " + t.Currency }
		sentences = append(sentences, fmt.Sprintf("The import would book %s%s, leave %s unmatched, and skip %s that was imported before.", in(t.Booked), t.place(), in(t.Waiting), in(t.Known)))
	}
	return strings.Join(sentences, " ")
}

// The most lines that wait, and the most notes, that a result lists.
const (
	maxWaiting = payment.MaxBatch
	maxNotes   = 100
)

// count adds what has become of one line.
func (r *Result) count(amount ledger.Amount, currency string, c payment.Credit) {
	at := slices.IndexFunc(r.Totals, func(t Totals) bool { return t.Currency == currency })
	if at < 0 {
		at = len(r.Totals)
		r.Totals = append(r.Totals, Totals{Currency: currency})
	}
	t := &r.Totals[at]
	t.File.add(amount)
	if c.Cancels != "" {
		r.attached(&payment.Unmatched{External: c.Cancels, Currency: currency}, -amount)
	}
	switch {
	case c.Repeated, c.Ended:
		r.Known++
		t.Known.add(amount)
	case c.Reason == "":
		r.New++
		t.Booked.add(amount)
	default:
		if t.Waiting.add(amount); len(r.Waiting) < maxWaiting {
			r.Waiting = append(r.Waiting, Waiting{Reference: c.Line, Amount: amount, Currency: currency, Reason: c.Reason, Payment: c.Payment})
		} else {
			r.note("There are more unmatched lines than are listed here: see coffer payment waiting.")
		}
	}
}

// attached counts a credit as booked that this import has let wait, once returns of some amount are attached to it. A
// rest of it waits under another id, so it is told until that is attached too. For a debit, the sum is below zero.
func (r *Result) attached(u *payment.Unmatched, sum ledger.Amount) {
	isMeant := func(w Waiting) bool {
		return w.Reference == u.External || strings.HasPrefix(u.External, w.Reference+"#")
	}
	at := slices.IndexFunc(r.Waiting, isMeant)
	if at < 0 {
		return
	}
	t := &r.Totals[slices.IndexFunc(r.Totals, func(t Totals) bool { return t.Currency == u.Currency })]
	t.Waiting.Amount -= sum
	t.Booked.Amount += sum
	r.Waiting[at].Amount -= sum
	if r.Waiting[at].Amount == 0 {
		r.Waiting = slices.Delete(r.Waiting, at, at+1)
		r.New++
		t.Waiting.Lines--
		t.Booked.Lines++
	}
}

func (r *Result) note(format string, values ...any) {
	switch text := fmt.Sprintf(format, values...); {
	case slices.Contains(r.Notes, text):
	case len(r.Notes) < maxNotes:
		r.Notes = append(r.Notes, text)
	case len(r.Notes) == maxNotes:
		r.Notes = append(r.Notes, "There are more notes, which are not shown.")
	}
}

// DescribeGap says in one sentence which statement is missing.
func DescribeGap(g payment.Gap) string {
	name := func(s payment.Statement) string {
		if s.Sequence == "" {
			return "the statement"
		}
		return "statement " + s.Sequence
	}
	return fmt.Sprintf("A statement in %s is missing: %s closed on %s with %s, and %s opens on %s with %s.", g.Before.Currency,
		name(g.After), g.After.Closing.Day, money.Format(g.After.Closing.Amount, g.After.Currency),
		name(g.Before), g.Before.Opening.Day, money.Format(g.Before.Opening.Amount, g.Before.Currency))
}
