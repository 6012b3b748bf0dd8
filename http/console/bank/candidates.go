package bank

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/rail/bankexport"
	"coffer/store"
)

// Limits of the search for what a line may be matched with.
const (
	maxCompared = 300 // transactions, and payouts
	maxOffered  = 20
	nearDays    = 14
)

// namedByLine is the one reason that is more than an equal amount.
const namedByLine = "The line names it"

// candidate is a transaction, a payout or a batch without a line.
type candidate struct {
	id     string
	amount ledger.Amount // with the sign of a line
	reason string        // why it is suggested, if it is
	label  func() console.HTML
	height uint64 // of a transaction
}

// candidates puts the suggestions first, and ticks one that alone has the best reason. Nothing is booked on a suggestion, because a payer can write any reference.
func (f *lineForms) candidates() (ticks []console.Tick) {
	var all []candidate
	if len(f.others) == 0 {
		all = f.payouts()
	}
	_ = console.TryArchive(func() { all = append(all, f.transactions()...) }) // The form takes ids too.
	suggested := map[string]int{}
	for i := range all {
		if all[i].amount == f.sum() {
			all[i].reason = cmp.Or(all[i].reason, "It has this amount")
		}
		suggested[all[i].reason]++
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return cmp.Compare(b.reason, a.reason) })
	for _, c := range all {
		if len(ticks) == maxOffered || c.reason == "" && !f.browse {
			break
		}
		tick := console.Tick{Value: c.id, Label: c.label(), Amount: console.Change(c.amount, f.u.Currency), Units: int64(c.amount)}
		if c.reason != "" {
			tick.Label += console.Text(" <small>Suggested: %v</small>", c.reason)
			tick.On = c.reason == all[0].reason && suggested[c.reason] == 1 && !MayCountTwice(&f.u)
			tick.IsSure = tick.On && c.reason == namedByLine && c.amount == f.sum()
		}
		if f.searchFinds(&c, tick.Label) {
			ticks = append(ticks, tick)
		}
	}
	return ticks
}

func (f *lineForms) searchFinds(c *candidate, label console.HTML) bool {
	text := strings.ToLower(c.id + " " + string(label))
	if strings.Contains(text, strings.ToLower(string(console.Plain(f.search)))) {
		return true
	}
	if height, isReference := book.ByReference(f.v.View, f.u.Tenant, f.search); isReference {
		return height == c.height
	}
	amount, err := money.ReadAmount(f.search, f.u.Currency)
	return err == nil && ledger.Amount(amount) == max(c.amount, -c.amount)
}

// transactions are those of the days around the line that move a ledger's bank account.
func (f *lineForms) transactions() (found []candidate) {
	view := f.v.View
	terms, _ := book.BankOf(view, f.u.Tenant)
	bound, isBound := terms.In(f.u.Currency)
	stated, _ := payment.LineOf(view, f.u.Tenant, f.u.External)
	day, isDated := ledger.ParseDay(stated.Day.String())
	if !isBound || !isDated || !ledger.Listed(view) {
		return nil
	}
	a, _ := ledger.Get(view, bound.ID)
	reasons := f.namedTransactions()
	compared := 0
	for line := range a.Lines(view, ledger.Position{Day: day - nearDays}, ledger.LastDay) {
		if !line.Fact.Erased && book.IsUnstated(view, line.Height) {
			height, day := line.Height, line.Day
			label := func() console.HTML {
				return console.Text("%v, %v", f.v.EntryLine(new(ledger.FactAt(view, height-1))), day)
			}
			found = append(found, candidate{id: line.Fact.TransactionID(), amount: -line.Net, reason: reasons[height], label: label, height: height})
		}
		compared++
		if compared == maxCompared {
			break
		}
	}
	return found
}

// namedTransactions has namedByLine for the height of each transaction whose reference is a word of the line.
func (f *lineForms) namedTransactions() map[uint64]string {
	const maxWords = 50
	_, said := f.v.Stated(f.u)
	words := append([]string{said.EndToEnd, said.Text}, strings.Fields(said.Text)...)
	reasons := map[uint64]string{}
	for _, word := range words[:min(len(words), maxWords)] {
		if height, found := book.ByReference(f.v.View, f.u.Tenant, console.Key(strings.Trim(word, ".,;:()"))); found {
			reasons[height] = namedByLine
		}
	}
	return reasons
}

// payouts returns the one that the line names, or else for a debit those that are at the bank, and their batches.
func (f *lineForms) payouts() (found []candidate) {
	offer := func(p payment.Payment, reason string) {
		label := func() console.HTML {
			return console.Text("Payout %v to %v", cmp.Or(p.Out.Reference, string(p.ID)), bankexport.PayeeOf(f.v.View, f.v.People, &p).Owner)
		}
		found = append(found, candidate{id: string(p.ID), amount: p.Amount * ledger.Amount(cmp.Compare(f.sum(), 0)), reason: reason, label: label})
	}
	named, _ := payment.Get(f.v.View, f.u.Tenant, f.u.Payment)
	_, _, fits := f.u.AsPayout(f.v.View)
	if fits || named.OfLedger() {
		offer(named, namedByLine)
	}
	if len(found) > 0 || !f.u.Debit {
		return found
	}
	submitted, _ := store.Collect(payment.PayoutsIn(store.Ascending, f.v.View, f.u.Tenant, payment.Submitted, nil), maxCompared)
	sums, counts := map[uint64]ledger.Amount{}, map[uint64]int{}
	for _, p := range submitted {
		if p.Currency == f.u.Currency {
			offer(p, "")
			sums[p.Out.Batch] = sums[p.Out.Batch].PlusCapped(p.Amount)
			counts[p.Out.Batch]++
		}
	}
	for _, batch := range slices.Sorted(maps.Keys(sums)) {
		if counts[batch] > 1 && len(submitted) < maxCompared {
			label := func() console.HTML { return console.Text("The %v payouts of batch %v", counts[batch], batch) }
			found = slices.Insert(found, 0, candidate{id: fmt.Sprint(batchPrefix, batch), amount: -sums[batch], label: label})
		}
	}
	return found
}
