package book_test

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// submit tries a command as a dry run first. That must be refused as the command itself then is.
func submit[In, Out any](t *trial, c fsm.Command[In, Out], in In) (Out, error) {
	t.Helper()
	trying := t.Caller()
	trying.From.DryRun = true
	_, tried := c.Submit(trying, t.Proposer(), in)
	out, err := c.Submit(t.Caller(), t.Proposer(), in)
	t.Equal(codeOf(tried), codeOf(err))
	return out, err
}

func codeOf(err error) string {
	if refusal, refused := fsm.AsRejection(err); refused {
		return refusal.Code
	}
	return fmt.Sprint(err)
}

func (t *trial) texts() book.Texts {
	return book.Texts{Sealed: fmt.Sprint("sealed ", t.random.Uint64()), Tags: t.tags()}
}

// annotate returns an annotation that now and then has read other texts, and whether the model takes it.
func (t *trial) annotate(of string, now book.Texts) (a book.Annotation, codes []string, changes bool) {
	a = book.Annotation{Of: of, Read: book.Stamp(now.Sealed), Texts: t.texts()}
	if t.oneIn(6) {
		a.Read = book.Stamp("other")
		return a, []string{"metadata_changed"}, false
	}
	return a, nil, !slices.Equal(a.Texts.Tags, now.Tags)
}

func (t *trial) annotateOne() {
	if len(t.bookings) == 0 || t.oneIn(3) {
		name := pick(t.random, names...)
		a, codes, changes := t.annotate(name, t.accounts[name].texts)
		_, err := submit(t, book.AnnotateAccount, a)
		if t.agree(err, codes) && changes {
			t.accounts[name].texts = a.Texts
			t.events = append(t.events, event{Type: book.AccountUpdated})
		}
		return
	}
	b := pick(t.random, t.bookings[:min(len(t.bookings), 10)]...) // Few, so that some change often.
	a, codes, changes := t.annotate(b.ID, book.Texts{Sealed: b.Texts, Tags: b.tags})
	_, err := submit(t, book.AnnotateTransaction, a)
	if t.agree(err, codes) && changes {
		b.Texts = a.Texts.Sealed
		b.tags = a.Texts.Tags
		t.events = append(t.events, event{Type: book.TransactionUpdated, Height: b.at.Height})
	}
}

func (t *trial) adjustOne() {
	h := t.recentHold()
	if h == nil {
		return
	}
	a := book.Adjustment{
		ID: h.id, Amount: pick(t.random, 0, h.taken, t.amount(), h.Posting.Amount+t.amount()),
		SetExpiry: t.oneIn(2), ExpiresAt: pick(t.random, 0, t.Clock.Add(-store.Second), t.Clock.Add(store.Day+store.Second/2)),
	}
	_, err := submit(t, book.AdjustHold, a)
	t.agree(err, t.adjust(h, a, t.Clock))
}

// noteEvents keeps the body of each new event, as a webhook would have it.
func (t *trial) noteEvents(v *store.View) {
	l, _ := book.Find(v, t.name)
	for e := range eventsAfter(v, l, t.lastEvent) {
		t.bodies = append(t.bodies, bodyOf(v, &e))
		t.lastEvent = e.At
	}
}

func bodyOf(v *store.View, e *book.Event) string {
	switch e.Type {
	case book.TransactionCreated, book.TransactionUpdated:
		return fmt.Sprint(e.Transaction(v))
	case book.AccountCreated, book.AccountUpdated:
		return fmt.Sprint(e.Account(v))
	}
	h := e.Hold(v).State
	return fmt.Sprint(h.Amount, h.Taken, h.Status, h.ExpiresAt, book.DescribeHold(v, h).Texts)
}

// paged collects a list one item at a time, each from the cursor of the one before.
func paged[T any](list func(after store.Cursor) func(func(store.Cursor, T) bool)) (all []T) {
	var after store.Cursor
	for more := true; more; {
		more = false
		for at, item := range list(after) {
			all = append(all, item)
			after = slices.Clone(at)
			more = true
			break
		}
	}
	return all
}

func reversed[T any](list []T) []T {
	list = slices.Clone(list)
	slices.Reverse(list)
	return list
}

func hasAll(tags, wanted []store.Bytes16) bool {
	return !slices.ContainsFunc(wanted, func(tag store.Bytes16) bool { return !slices.Contains(tags, tag) })
}

// compareLists wants accounts and holds by their tags, and in both orders.
func (t *trial) compareLists(v *store.View) {
	l, _ := book.Find(v, t.name)
	tags := t.tags()
	var accounts []string
	var holds []store.ID
	for _, name := range names {
		if hasAll(t.accounts[name].texts.Tags, tags) {
			accounts = append(accounts, name)
		}
	}
	for _, h := range t.holds {
		if hasAll(h.Texts.Tags, tags) {
			holds = append(holds, h.id)
		}
	}
	for _, order := range []store.Order{store.Ascending, store.Descending} {
		var gotAccounts []string
		var gotHolds []store.ID
		for _, a := range paged(func(after store.Cursor) func(func(store.Cursor, ledger.Account) bool) {
			if len(tags) == 0 {
				return ledger.AccountsIn(order, v, t.name, "", after)
			}
			return book.Tagged(order, v, t.name, tags, after)
		}) {
			if a.ID != "" {
				gotAccounts = append(gotAccounts, ledger.NameOf(v, a.ID))
			}
		}
		for _, h := range paged(func(after store.Cursor) func(func(store.Cursor, *ledger.Hold) bool) {
			return book.SearchHolds(v, book.HoldFilter{Ledger: l, Tags: tags, Order: order, After: after})
		}) {
			if h != nil {
				gotHolds = append(gotHolds, h.ID)
			}
		}
		same(t, "accounts", gotAccounts, accounts)
		same(t, "holds", gotHolds, holds)
		accounts = reversed(accounts)
		holds = reversed(holds)
	}
}

// compareBackward wants the lines and the transactions before a position, last first, and the balance-days of the same period.
func (t *trial) compareBackward(v *store.View, a *ledger.Account, name string, sorted []*booking) {
	before, _ := t.span()
	from := pick(t.random, 0, before.Day, max(before.Day-ledger.Day(t.random.IntN(70)), 0))
	span := book.Days(from, ledger.LastDay, store.Descending)
	if !t.oneIn(4) {
		span = span.Past(before)
	}
	tags := pick(t.random, nil, t.tags())
	var lines, gotLines []line
	var positions, gotPositions []ledger.Position
	var balance, balanceDays ledger.Amount
	for _, b := range sorted {
		net := netOf(b.Postings, name)
		balance += net
		balanceDays += t.accounts[name].sign * net * ledger.Amount(max(before.Day-max(b.Day, from)+1, 0))
		within := b.Day >= from && comparePositions(b.at, span.Before) < 0
		if within && net != 0 {
			lines = append(lines, line{b.at, b.ID, net, balance})
		}
		if within && hasAll(b.tags, tags) {
			positions = append(positions, b.at)
		}
	}
	for l := range span.Lines(v, a) {
		gotLines = append(gotLines, line{l.Position, l.Fact.TransactionID(), l.Net, l.Balance})
	}
	for at, f := range book.Search(v, book.Filter{Ledger: t.name, Tags: tags, Span: span}) {
		if f != nil {
			gotPositions = append(gotPositions, at)
		}
	}
	same(t, fmt.Sprintf("lines of %s in %+v", name, span), gotLines, reversed(lines))
	same(t, fmt.Sprintf("transactions in %+v", span), gotPositions, reversed(positions))
	got, err := a.BalanceDays(v, from, before.Day, ledger.Size(v))
	t.Equal([]any{got, err}, []any{balanceDays, nil})
}
