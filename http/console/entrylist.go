package console

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"strconv"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/ledgerchain"
	"coffer/store"
)

// These are the statuses that the list shows for an entry. An entry never changes, so its status describes what has since
// happened to its payment or transaction.
const (
	entryCompleted = "completed"
	entryPending   = "pending"
	entryFailed    = "failed"
	entryRefunded  = "refunded"
	entryReversed  = "reversed"
)

var paymentStatuses = map[payment.Status]string{
	payment.Requested: entryPending, payment.Approved: entryPending, payment.Submitted: entryPending,
	payment.Failed: entryFailed, payment.Returned: entryReversed, payment.Reversed: entryReversed,
}

func entryStatus(r store.Reader, f *ledger.Fact) string {
	if OfCreatedLedger(f) {
		if book.Summary(r, f).ReversedBy != "" {
			return entryReversed
		}
		return entryCompleted
	}
	if wallet.RefundedOf(r, &ledger.Movement{Height: f.Entry.Index + 1}) > 0 {
		return entryRefunded
	}
	p, _ := payment.OfEntry(r, f)
	if p.In.TakenBack > 0 {
		return entryReversed
	}
	return cmp.Or(paymentStatuses[p.Status], entryCompleted)
}

// entryList returns the transaction List of the main console, whose rows are the entries that have moved money.
func entryList(v *Visit) List[*ledger.Fact] {
	asked, scale := cmp.Or(v.Param("api"), allAPIs), v.scales()
	l := List[*ledger.Fact]{Cursor: "below", Rows: v.entriesBelow, Page: v.entriesPage}
	for _, status := range []string{entryCompleted, entryPending, entryFailed, entryRefunded, entryReversed} {
		l.Statuses = append(l.Statuses, Choice{status, Words(status)})
	}
	l.Fits = func(s *Selection, f *ledger.Fact) bool {
		if len(f.Legs) == 0 || s.Priced() && !s.Admits(scale.shown(f)...) {
			return false
		}
		tenant := EntryTenant(v.View, f)
		if asked != allAPIs && asked != identity.PlatformOf(v.View, tenant) || !v.SeesBooks(tenant) {
			return false
		}
		// Read the status even if the filter does not ask for one. If the entry's details are in an unreadable archive file,
		// the list then ends here, before that entry.
		status := entryStatus(v.View, f)
		return s.Status == "" || s.Status == status
	}
	l.Record = func(f *ledger.Fact) Record {
		tenant := EntryTenant(v.View, f)
		return Record{
			Path: entryPath(f), ID: cmp.Or(f.Transaction(), f.TransactionID()), At: store.Time(f.Entry.Time), API: identity.PlatformOf(v.View, tenant), Ledger: tenant,
			Type: entryKind(f), Status: entryStatus(v.View, f), Values: scale.shown(f), Reference: book.ReferenceOf(f), Description: v.entryStory(f),
		}
	}
	return l
}

// entriesBelow iterates over the entries of the hash chain in the selection's period, newest first. The cursor of an entry is
// its height, and the iteration starts below the cursor after.
func (v *Visit) entriesBelow(s *Selection, after string) iter.Seq2[string, *ledger.Fact] {
	return func(yield func(string, *ledger.Fact) bool) {
		below, err := strconv.ParseUint(after, 10, 64)
		if err != nil {
			below = math.MaxUint64
		}
		if s.Until != 0 {
			below = min(below, ledger.HeightAfter(v.View, s.Until))
		}
		for f := range ledger.Entries(v.View, max(below, 1), func(*ledgerchain.Entry) bool { return true }) {
			if store.Time(f.Entry.Time) < s.Since || !yield(strconv.FormatUint(f.Entry.Index+1, 10), f) {
				return
			}
		}
	}
}

func (v *Visit) entriesPage(s *Selection, rows []*ledger.Fact, older string) Content {
	content, empty := Content{Headline: "The latest transactions", Lead: "Newest first. Use the search to find a transaction by its id, hash or reference."}, "No money has moved in this part of the ledger."
	if s.Priced() || s.Status != "" {
		content.Headline, empty = "Transactions that match the filter", "No transaction in this part of the ledger matches the filter."
	} else if v.Param("below") != "" || s.Until != 0 && s.Until < v.Now() {
		content.Headline = "Earlier transactions"
	}
	entries := make([]ledger.Fact, len(rows))
	for i, f := range rows {
		entries[i] = *f
	}
	table := v.entryTable(entries, empty)
	table.Older = older
	content.Blocks = []Block{table}
	return content
}

// scales converts the amounts of entries from minor units to Values. A created ledger may define the decimals of its
// currencies, so scales caches them by ledger and currency code.
type scales struct {
	v        *Visit
	decimals map[[2]string]int
}

func (v *Visit) scales() scales { return scales{v, map[[2]string]int{}} }

func (s scales) value(f *ledger.Fact, units ledger.Amount, currency string) Value {
	if !OfCreatedLedger(f) {
		return ValueOf(units, currency)
	}
	key := [2]string{EntryTenant(s.v.View, f), currency}
	if _, known := s.decimals[key]; !known {
		s.decimals[key], _ = book.Decimals(s.v.View, key[0], currency)
	}
	return Value{money.FormatDecimal(int64(max(units, -units)), s.decimals[key]), currency}
}

// shown returns the amounts that a table shows for an entry. An entry of the ledger API has one for each currency.
func (s scales) shown(f *ledger.Fact) (values []Value) {
	if !OfCreatedLedger(f) {
		return []Value{ValueOf(f.Amount, f.Currency)}
	}
	for _, credit := range credits(f) {
		values = append(values, s.value(f, credit.Net, credit.Currency))
	}
	return values
}

// credits adds up what an entry has credited, and returns one leg for each currency. The Account of that leg is the entry's
// first account in the currency.
func credits(f *ledger.Fact) (sums []ledger.Leg) {
	for _, leg := range f.Legs {
		currency := cmp.Or(leg.Currency, f.Currency)
		i := slices.IndexFunc(sums, func(sum ledger.Leg) bool { return sum.Currency == currency })
		if i < 0 {
			i, sums = len(sums), append(sums, ledger.Leg{Account: leg.Account, Currency: currency})
		}
		sums[i].Net += max(leg.Net, 0)
	}
	return sums
}
