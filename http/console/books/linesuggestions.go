package books

import (
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/store"
)

// Limits of the suggestions for one line.
const (
	maxSuggestions = 3   // of each kind
	maxCompared    = 300 // transactions, and payouts
	nearDays       = 7
)

// suggestion is what may explain a line. Nothing is booked on it, because a payer can write any reference.
type suggestion struct {
	field, value string // as the forms of lineActs take it
	words        console.HTML
}

// firstOf returns the value of the only suggestion for a field. Where there are several, a person has to choose.
func firstOf(suggestions []suggestion, field string) string {
	fitting := slices.DeleteFunc(slices.Clone(suggestions), func(s suggestion) bool { return s.field != field })
	if len(fitting) != 1 {
		return ""
	}
	return fitting[0].value
}

func suggestionFacts(suggestions []suggestion) (facts console.Facts) {
	for _, s := range suggestions {
		facts = append(facts, console.F("Suggested", s.words))
	}
	return facts
}

// suggest has nothing for a line that may be a second mention of booked money.
func suggest(v *console.Visit, u *payment.Unmatched) []suggestion {
	if bank.MayCountTwice(u) {
		return nil
	}
	stated, said := v.Stated(*u)
	var transactions []suggestion
	_ = console.TryArchive(func() { transactions = suggestTransactions(v, &stated) }) // The forms work without suggestions.
	return slices.Concat(suggestAccounts(v, u, said), transactions, suggestPayouts(v, u))
}

// suggestAccounts looks for the standing reference of an account, with at most one typing error.
func suggestAccounts(v *console.Visit, u *payment.Unmatched, said payment.Details) (found []suggestion) {
	if u.Debit {
		return suggestRecalled(v, u)
	}
	for _, reference := range bank.NearReferences(strings.Join([]string{u.Reference, said.Text, said.EndToEnd}, "\n")) {
		standing, _ := payment.FindStanding(v.View, reference)
		a, exists := ledger.Get(v.View, standing.Wallet)
		if exists && standing.Tenant == u.Tenant && a.Currency == u.Currency && len(found) < maxSuggestions {
			words := console.Text("%v, because the text resembles its reference %v", statementLink(v, a.ID), console.Mono(reference))
			found = append(found, suggestion{"account", ledger.NameOf(v.View, a.ID), words})
		}
	}
	return found
}

func suggestRecalled(v *console.Visit, u *payment.Unmatched) (found []suggestion) {
	for _, portion := range u.Withheld(v.View) {
		words := console.Text("%v, because the bank takes its credit back", statementLink(v, portion.Account))
		found = append(found, suggestion{"account", ledger.NameOf(v.View, portion.Account), words})
	}
	return found
}

// suggestTransactions looks for transactions of the days around a line that move the bank account by its amount, and have no line.
func suggestTransactions(v *console.Visit, l *payment.Line) (found []suggestion) {
	terms, _ := book.BankOf(v.View, l.Tenant)
	bound, isBound := terms.In(l.Currency)
	day, isDated := ledger.ParseDay(l.Day.String())
	if !isBound || !isDated || !ledger.Listed(v.View) {
		return nil
	}
	a, _ := ledger.Get(v.View, bound.ID)
	compared := 0
	for line := range a.Lines(v.View, ledger.Position{Day: day - nearDays}, day+nearDays) {
		if line.Net == -l.Amount && !line.Fact.Erased && book.IsUnstated(v.View, line.Height) {
			words := console.Text("%v of %v, which has this amount and no line", v.EntryLine(line.Fact), line.Day)
			found = append(found, suggestion{"transaction", line.Fact.TransactionID(), words})
		}
		compared++
		if compared == maxCompared || len(found) == maxSuggestions {
			break
		}
	}
	return found
}

// suggestPayouts returns the payout that a line names, or else those of its amount, alone or as a batch, that await a debit.
func suggestPayouts(v *console.Visit, u *payment.Unmatched) (found []suggestion) {
	named, isNamed := payment.LedgerPayout(v.View, u.Payment)
	if isNamed {
		return []suggestion{{"payouts", string(named.ID), console.Text("Payout %v, which the line names", payoutLink(v, named.ID))}}
	}
	if !u.Debit {
		return nil
	}
	submitted, _ := store.Collect(payment.PayoutsIn(store.Ascending, v.View, u.Tenant, payment.Submitted, nil), maxCompared)
	for _, p := range submitted {
		if p.Amount == u.Amount && p.Currency == u.Currency && len(found) < maxSuggestions {
			found = append(found, suggestion{"payouts", string(p.ID), console.Text("Payout %v, which has this amount and awaits its debit", payoutLink(v, p.ID))})
		}
	}
	return append(found, suggestBatch(submitted, u)...)
}

// suggestBatch returns the first batch of several payouts that add up to a debit.
func suggestBatch(submitted []payment.Payment, u *payment.Unmatched) []suggestion {
	sums, ids := map[uint64]ledger.Amount{}, map[uint64][]string{}
	for _, p := range submitted {
		if p.Currency == u.Currency {
			sums[p.Out.Batch] = sums[p.Out.Batch].PlusCapped(p.Amount)
			ids[p.Out.Batch] = append(ids[p.Out.Batch], string(p.ID))
		}
	}
	for _, p := range submitted {
		if batch := p.Out.Batch; sums[batch] == u.Amount && len(ids[batch]) > 1 {
			return []suggestion{{"payouts", strings.Join(ids[batch], ", "), console.Text("The %v payouts of batch %v, which add up to this amount", len(ids[batch]), batch)}}
		}
	}
	return nil
}
