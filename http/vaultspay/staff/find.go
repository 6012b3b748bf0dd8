package staff

import (
	"cmp"
	"iter"
	"sort"
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/serial"
	"coffer/http/console"
	"coffer/store"
)

// Find adds to the search what apps name by numbers and references of their own, and their cards.
func Find(s *console.Search) {
	if a, ok := account.ByIBAN(s.View, strings.ToUpper(strings.ReplaceAll(s.Text, " ", ""))); ok {
		s.AddAccount(a.Wallet)
	}
	apps := s.Tenants(identity.VaultsPay)
	for _, tenant := range apps {
		if s.Number != 0 {
			findNumber(s, tenant)
		}
		findReference(s, tenant)
	}
	if s.LastFour != "" {
		findLastFour(s, apps)
	}
	if s.Date != 0 {
		findUnposted(s, apps)
	}
}

func findNumber(s *console.Search, tenant string) {
	if h, ok := holder.Get(s.View, tenant, s.Number); ok {
		s.AddCustomer(h.User)
	}
	if a, ok := account.Get(s.View, tenant, s.Number); ok {
		s.AddAccount(a.Wallet)
	}
	for _, find := range []func(store.Reader, string, uint64) (issuing.Card, bool){issuing.Get, issuing.ByToken} {
		if c, ok := find(s.View, tenant, s.Number); ok {
			addCard(s, &c)
		}
	}
	if d, ok := clearing.DisputeOf(s.View, tenant, s.Number); ok {
		s.AddIn(tenant, console.Path("apps", tenant, "disputes", d.Number), "Dispute of "+console.Sum(d.Amount, d.Currency), s.Name(tenant, d.User))
	}
	if t, ok := account.TransactionOf(s.View, tenant, s.Number); ok {
		addTransaction(s, &t)
	}
}

func findReference(s *console.Search, tenant string) {
	found := transfer.ByReference(s.View, tenant, s.Text)
	if t, ok := account.FindTransaction(s.View, tenant, s.Text); ok && strings.EqualFold(t.UUID(), s.Text) {
		found = append(found, t)
	}
	if answer, ok := clearing.Decided(s.View, tenant, s.Text); ok {
		if t, listed := account.TransactionOf(s.View, tenant, cmp.Or(answer.Posting.Record, answer.Authorization.Number)); listed {
			found = append(found, t)
		}
	}
	for i := range found {
		addTransaction(s, &found[i])
	}
}

func addCard(s *console.Search, c *issuing.Card) {
	s.AddIn(c.Tenant, console.Path("apps", c.Tenant, "cards", c.Number), cardName(c), s.Name(c.Tenant, c.User)+", "+cardStates[c.Status])
}

func addTransaction(s *console.Search, t *account.Transaction) {
	a, _ := account.Get(s.View, t.Tenant, t.Account)
	s.AddIn(t.Tenant, transactionPath(t), transactionName(t), s.Name(t.Tenant, a.Owner))
}

// downFrom iterates over the numbers of a list that stand below a place and below an end, the newest first.
func downFrom(s *console.Search, list serial.List, after string, end int) iter.Seq2[string, uint64] {
	return func(yield func(string, uint64) bool) {
		if below, err := strconv.Atoi(after); err == nil {
			end = min(end, max(below, 0))
		}
		for place := end - 1; place >= 0; place-- {
			if !yield(strconv.Itoa(place), list.At(s.View, place)) {
				return
			}
		}
	}
}

func findLastFour(s *console.Search, apps []string) {
	cards := func(tenant, after string) iter.Seq2[string, issuing.Card] {
		return func(yield func(string, issuing.Card) bool) {
			list := issuing.Cards.In(tenant)
			for place, number := range downFrom(s, list, after, list.Len(s.View)) {
				if c, _ := issuing.Get(s.View, tenant, number); !yield(place, c) {
					return
				}
			}
		}
	}
	console.Scan(s, "cards", console.Across(apps, cards), func(c issuing.Card) {
		if c.PAN.LastFour == s.LastFour {
			addCard(s, &c)
		}
	})
}

// findUnposted finds the amount where the ledger's entry of the day does not show it: in a payment
// that is on hold, was declined or was cleared later, and in the merchant's currency.
func findUnposted(s *console.Search, apps []string) {
	calendar, want := ledger.CalendarOf(s.View), s.Selection()
	ofDay := func(tenant, after string) iter.Seq2[string, account.Transaction] {
		return func(yield func(string, account.Transaction) bool) {
			list := account.Transactions(tenant)
			end := sort.Search(list.Len(s.View), func(place int) bool {
				t, _ := account.TransactionOf(s.View, tenant, list.At(s.View, place))
				return calendar.DayAt(t.At) > s.Date
			})
			for place, number := range downFrom(s, list, after, end) {
				if t, _ := account.TransactionOf(s.View, tenant, number); calendar.DayAt(t.At) < s.Date || !yield(place, t) {
					return
				}
			}
		}
	}
	console.Scan(s, "card-payments", console.Across(apps, ofDay), func(t account.Transaction) {
		last, posted := account.LineOf(s.View, t.Tenant, t.LastLine)
		original := t.Card.Original
		if want.Admits(console.ValueOf(t.Amount, t.Currency)) && (!posted || calendar.DayAt(last.At) != s.Date) ||
			original.Currency != "" && original.Currency != t.Currency && want.Admits(console.ValueOf(original.Amount, original.Currency)) {
			addTransaction(s, &t)
		}
	})
}
