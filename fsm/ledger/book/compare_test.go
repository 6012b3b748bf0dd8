package book_test

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// compareBalances runs after every step, so a refusal that changes anything is found at once.
func (t *trial) compareBalances(v *store.View) {
	t.Equal(ledger.Size(v), *t.height)
	for name, want := range t.accounts {
		a, _ := ledger.Named(v, t.name, name)
		got := [...]ledger.Amount{a.Signed(a.Balance()), a.Free(), book.OverdraftOf(&a), ledger.Amount(a.Flags & (ledger.Frozen | ledger.Closed)), book.CeilingOf(&a)}
		if want := [...]ledger.Amount{t.balance(name), t.balance(name) - t.held(name), want.overdraft, ledger.Amount(want.status), want.ceiling}; got != want {
			t.Fatalf("%s of %s has balance, available, overdraft, status and ceiling %v, the model %v", name, t.name, got, want)
		}
	}
}

func comparePositions(a, b ledger.Position) int {
	return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.Height, b.Height))
}

// same is Equal for long lists.
func same[T comparable](t *trial, what string, got, want []T) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Logf("%s", what)
		t.Equal(got, want)
	}
}

// compareBalancesAsBooked wants the balance right before and right after a tenth of the bookings.
func (t *trial) compareBalancesAsBooked(v *store.View, a *ledger.Account, name string) {
	var want ledger.Amount
	for _, b := range t.bookings {
		before := want
		want += t.accounts[name].sign * netOf(b.Postings, name)
		if t.oneIn(10) {
			at := store.Time(ledger.FactAt(v, b.at.Height-1).Entry.Time)
			gotBefore, errBefore := book.BalanceAsBooked(v, a, at-1)
			got, err := book.BalanceAsBooked(v, a, at)
			t.Equal([]any{name, gotBefore, got, cmp.Or(errBefore, err)}, []any{name, before, want, nil})
		}
	}
}

func (t *trial) compareHoldsPaying(v *store.View, a *ledger.Account, name string) {
	l, _ := book.Find(v, t.name)
	for _, status := range []ledger.HoldStatus{"", ledger.Held} {
		var got, want []store.ID
		for _, h := range t.holds {
			if h.Posting.Credit == name && (status == "" || h.status == status) {
				want = append(want, h.id)
			}
		}
		for _, h := range book.SearchHolds(v, book.HoldFilter{Ledger: l, Credit: a.ID, Status: status}) {
			got = append(got, h.ID) // The hold is never nil, because no other hold is read.
		}
		same(t, "holds that pay to "+name, got, want)
	}
}

func (t *trial) compareHistory(v *store.View) {
	sorted := slices.SortedFunc(slices.Values(t.bookings), func(a, b *booking) int { return comparePositions(a.at, b.at) })
	for _, name := range names {
		a, _ := ledger.Named(v, t.name, name)
		t.compareLines(v, &a, name, sorted, ledger.Position{}, ledger.LastDay)
		for range 6 {
			after, through := t.span()
			t.compareLines(v, &a, name, sorted, after, through)
			t.compareSearch(v, name, sorted, book.Filter{Ledger: t.name, Account: pick(t.random, &a, nil), Span: book.Days(0, through, store.Ascending).Past(after)})
			t.compareBackward(v, &a, name, sorted)
		}
		t.compareBalancesAsBooked(v, &a, name)
		t.compareHoldsPaying(v, &a, name)
	}
	for _, b := range t.bookings {
		f, err := book.FindEntry(v, t.name, b.ID)
		t.Equal(err, nil)
		want := b.Transaction
		want.Entry, want.At = f.ID, store.Time(f.Entry.Time)
		if got := book.TransactionOf(v, &f); fmt.Sprint(got) != fmt.Sprint(want) {
			t.Equal(got, want)
		}
	}
	var holds, wanted []string
	for _, h := range ledger.Holds(v, t.name, "", nil) {
		holds = append(holds, fmt.Sprint(h.ID, h.Amount, h.Taken, h.Status))
	}
	for _, h := range t.holds {
		wanted = append(wanted, fmt.Sprint(h.id, h.Posting.Amount, h.taken, h.status))
	}
	same(t, "holds", holds, wanted)
	t.compareEvents(v)
	for range 4 {
		t.compareLists(v)
	}
}

// span begins at a booking, beside one, or at the start of a day.
func (t *trial) span() (after ledger.Position, through ledger.Day) {
	after = ledger.Position{Day: t.day()}
	if len(t.bookings) > 0 && !t.oneIn(4) {
		after = pick(t.random, t.bookings...).at
		after.Height -= uint64(t.random.IntN(2))
	}
	return after, pick(t.random, after.Day, after.Day+ledger.Day(t.random.IntN(70)), t.day(), ledger.LastDay)
}

type line struct {
	At           ledger.Position
	ID           string
	Net, Balance ledger.Amount
}

func (t *trial) compareLines(v *store.View, a *ledger.Account, name string, sorted []*booking, after ledger.Position, through ledger.Day) {
	var got, want []line
	var balance, opening, debits, credits ledger.Amount
	for _, b := range sorted {
		net := netOf(b.Postings, name)
		if balance += net; b.Day <= through {
			debits, credits = debits+max(-net, 0), credits+max(net, 0)
		}
		if comparePositions(b.at, after) <= 0 {
			opening = balance
		} else if net != 0 && b.Day <= through {
			want = append(want, line{b.at, b.ID, net, balance})
		}
	}
	for l := range a.Lines(v, after, through) {
		got = append(got, line{l.Position, l.Fact.TransactionID(), l.Net, l.Balance})
	}
	what := fmt.Sprintf("%s after %v through %d", name, after, through)
	same(t, "lines of "+what, got, want)
	gotDebits, gotCredits := a.Through(v, through)
	same(t, "sums of "+what, []ledger.Amount{a.BalanceAt(v, after), gotDebits, gotCredits}, []ledger.Amount{opening, debits, credits})
}

func (t *trial) compareSearch(v *store.View, name string, sorted []*booking, filter book.Filter) {
	if filter.Tags = pick(t.random, nil, t.tags()); len(sorted) > 0 && t.oneIn(3) {
		filter.Reference = pick(t.random, sorted...).Reference
	}
	var journal, found, want []ledger.Position
	after, through := filter.Span.After, filter.Span.Before.Day-1
	for _, b := range sorted {
		if comparePositions(b.at, after) <= 0 || b.Day > through {
			continue
		}
		lacks := func(tag store.Bytes16) bool { return !slices.Contains(b.tags, tag) }
		if journal = append(journal, b.at); (filter.Account == nil || netOf(b.Postings, name) != 0) &&
			(filter.Reference == "" || filter.Reference == b.Reference) && !slices.ContainsFunc(filter.Tags, lacks) {
			want = append(want, b.at)
		}
	}
	for at, f := range book.Search(v, filter) {
		if f != nil {
			found = append(found, at)
		}
	}
	same(t, "journal", slices.Collect(ledger.Journal(v, t.name, after, through)), journal)
	same(t, fmt.Sprintf("search for %+v", filter), found, want)
}

func (t *trial) compareEvents(v *store.View) {
	l, _ := book.Find(v, t.name)
	read := func(after store.Time) (events []event, times []store.Time) {
		for e := range eventsAfter(v, l, after) {
			events, times = append(events, event{e.Type, e.Height, e.Taken, e.Status}), append(times, e.At)
		}
		return events, times
	}
	all, times := read(0)
	same(t, "events", all, t.events)
	var bodies []string
	for e := range eventsAfter(v, l, 0) {
		bodies = append(bodies, bodyOf(v, &e))
	}
	same(t, "bodies of events", bodies, t.bodies)
	seen := t.random.IntN(len(all))
	rest, _ := read(times[seen])
	same(t, "later events", rest, t.events[seen+1:])
}
