package ledger

import (
	"fmt"
	"iter"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/serial"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

// Own is the Code of every named account, which is an account that its tenant has opened under a name of its choice. All
// other accounts are built in, and their names are derived from their ids.
const Own = "book"

// IsOwn reports whether id is the id of a named account.
func IsOwn(id store.ID) bool { return strings.HasPrefix(string(id), Own+":") }

// Title links a named account to its name. Chain entries refer to an account by its short id instead of its name, so that
// 256 accounts fit into one entry.
type Title struct {
	Tenant    string     `cbor:"1,keyasint"`
	Name      string     `cbor:"2,keyasint"`
	Account   store.ID   `cbor:"3,keyasint"`
	CreatedAt store.Time `cbor:"4,keyasint"`
}

type textPair = store.Pair[store.Text, store.Text]

func pairOf(first, second string) textPair {
	return store.PairOf(store.Text(first), store.Text(second))
}

var (
	chart   = store.NewTable("ledger.chart", func(t *Title) textPair { return pairOf(t.Tenant, t.Name) }).Since(2)
	titles  = store.AddUnique(chart, "account", func(t *Title) (store.ID, bool) { return t.Account, true })
	builtIn = store.AddIndex(accounts, "name", (*Account).nameKey).Since(2)
)

// nameKey returns the index key that orders a tenant's built-in accounts by name. The key holds the name in two parts:
// the first segment with its colon, and the rest. For a customer's account the rest of the name is the account id. It is
// left empty here, because every index appends the id to its keys. A posting causes no allocation in this function.
func (a *Account) nameKey() (store.Pair[store.Text, textPair], bool) {
	first, rest := customers, ""
	if code, tail, system := strings.Cut(string(a.ID), ":"); system && a.Code != Own {
		first = string(a.ID[:len(code)+1])
		_, rest, system = strings.Cut(tail, ":")
		if !system {
			rest = tail + legacySuffix
		}
	}
	return store.PairOf(store.Text(a.Tenant), pairOf(first, rest)), a.Code != Own
}

const accountNumbers serial.Kind = "ledger.account"

const (
	customers    = "customers:"
	legacySuffix = ":legacy"
)

// NamedID returns the id of a named account by its number. The accounts of all ledgers are numbered together, from 1.
func NamedID(number uint64) store.ID { return store.ID(Own + ":" + strconv.FormatUint(number, 36)) }

// OpenNamed creates a named account, and returns it with its new id. The caller must have checked that the tenant has no
// account with that name.
func OpenNamed(ctx *fsm.Context, name string, a Account) Account {
	a.ID = NamedID(accountNumbers.Next(ctx))
	a.Code = Own
	Open(ctx, a)
	chart.Put(ctx, Title{Tenant: a.Tenant, Name: name, Account: a.ID, CreatedAt: ctx.Now})
	return a
}

// TitleOf returns the Title of an account. For a built-in account only Account and Name are set, so CreatedAt is zero.
func TitleOf(r store.Reader, id store.ID) Title {
	if IsOwn(id) {
		t, _ := titles.Get(r, id)
		return t
	}
	return Title{Account: id, Name: BuiltInName(id)}
}

// BuiltInName returns the name of an account that its tenant has not named.
func BuiltInName(id store.ID) string { return rules.BuiltInName(string(id)) }

// NameOf returns the name of an account, whether it is named or built in.
func NameOf(r store.Reader, id store.ID) string { return TitleOf(r, id).Name }

// OwnID returns the id of an account that a tenant has named.
func OwnID(r store.Reader, tenant, name string) (store.ID, bool) {
	t, ok := chart.Get(r, pairOf(tenant, name))
	return t.Account, ok
}

// Named looks up an account of a tenant by its name. It finds both named and built-in accounts.
func Named(r store.Reader, tenant, name string) (Account, bool) {
	id, own := OwnID(r, tenant, name)
	switch code, rest, _ := strings.Cut(name, ":"); {
	case own:
	case code+":" == customers:
		id = store.ID(rest)
	case strings.HasSuffix(name, legacySuffix):
		id = store.ID(strings.TrimSuffix(name, legacySuffix))
	default:
		id = store.ID(code + ":" + tenant + ":" + rest)
	}
	a, ok := accounts.Get(r, id)
	inTenant := ok && a.Tenant == tenant
	if inTenant && (own || NameOf(r, id) == name) {
		return a, true
	}
	return Account{}, false
}

// namesAccounts reports whether a tenant has named accounts. Such a tenant has no built-in accounts.
func namesAccounts(r store.Reader, tenant string) bool {
	for range chart.Scan(r, store.Text(tenant), nil) {
		return true
	}
	return false
}

// NameAfter returns the smallest text that sorts after name. Pass it to Chart to continue with the next account.
func NameAfter(name string) string { return name + "\x01" }

// Chart iterates over the accounts of a tenant in name order, starting with the first name that is not less than first.
// It requires Listed.
func Chart(r store.Reader, tenant, first string) iter.Seq2[string, Account] {
	return chartIn(store.Ascending, r, tenant, first)
}

// chartIn is like Chart, in either order. In descending order it visits the names that are less than first.
func chartIn(order store.Order, r store.Reader, tenant, first string) iter.Seq2[string, Account] {
	return func(yield func(string, Account) bool) {
		// A scan starts after its cursor, but does not skip the name first: every key ends with a zero byte, so no key
		// equals the bare name.
		for _, t := range chart.ScanIn(order, r, store.Text(tenant), store.Cursor(first)) {
			if a, _ := accounts.Get(r, t.Account); !yield(t.Name, a) {
				return
			}
		}
		before := store.Cursor(first)
		if segment, rest, deeper := strings.Cut(first, ":"); segment+":" == customers && deeper {
			before = append(store.CursorBefore(pairOf(customers, "")), rest...)
		} else if deeper {
			before = append(append(store.Cursor(segment), ':', 0), rest...)
		}
		for _, a := range builtIn.ScanIn(order, r, store.Text(tenant), before) {
			if !yield(BuiltInName(a.ID), a) {
				return
			}
		}
	}
}

// Accounts is like Chart, for paginated lists. It visits only the accounts whose names have the given prefix, and yields
// each with the cursor from which the next page continues.
func Accounts(r store.Reader, tenant, prefix string, after store.Cursor) iter.Seq2[store.Cursor, Account] {
	return func(yield func(store.Cursor, Account) bool) {
		for name, a := range Chart(r, tenant, max(prefix, string(after))) {
			if !strings.HasPrefix(name, prefix) || !yield(store.Cursor(NameAfter(name)), a) {
				return
			}
		}
	}
}

// AccountsIn is like Accounts, in either order.
func AccountsIn(order store.Order, r store.Reader, tenant, prefix string, after store.Cursor) iter.Seq2[store.Cursor, Account] {
	if order == store.Ascending {
		return Accounts(r, tenant, prefix, after)
	}
	end := prefix + "\xff" // No name contains this byte, so end sorts after all names with the prefix.
	if len(after) > 0 {
		end = min(end, string(after))
	}
	return func(yield func(store.Cursor, Account) bool) {
		for name, a := range chartIn(order, r, tenant, end) {
			if !strings.HasPrefix(name, prefix) || !yield(store.Cursor(name), a) {
				return
			}
		}
	}
}

// AccountsUnder is like AccountsIn, for the account with the given name and the accounts below it, whose names continue with a
// colon.
func AccountsUnder(order store.Order, r store.Reader, tenant, name string, after store.Cursor) iter.Seq2[store.Cursor, Account] {
	itself := func(yield func(store.Cursor, Account) bool) bool {
		a, exists := Named(r, tenant, name)
		if order == store.Ascending {
			return !exists || string(after) > name || yield(store.Cursor(NameAfter(name)), a)
		}
		isPast := len(after) > 0 && string(after) <= name
		return !exists || isPast || yield(store.Cursor(name), a)
	}
	return func(yield func(store.Cursor, Account) bool) {
		if order == store.Ascending && !itself(yield) {
			return
		}
		for at, a := range AccountsIn(order, r, tenant, name+":", after) {
			if !yield(at, a) {
				return
			}
		}
		if order != store.Ascending {
			itself(yield)
		}
	}
}

// chartIsWhole checks that every account with the code Own has a name in the chart of its own tenant, and that the chart
// names no other account.
func chartIsWhole(v *store.View) error {
	unnamed := map[store.ID]string{}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if a.Code == Own {
			unnamed[a.ID] = a.Tenant
		}
	}
	for _, t := range chart.Scan(v, store.All{}, nil) {
		if tenant, isOwn := unnamed[t.Account]; !isOwn || tenant != t.Tenant || !IsOwn(t.Account) {
			return fmt.Errorf("%s of %s names %s, which is no account of that ledger", t.Name, t.Tenant, t.Account)
		}
		delete(unnamed, t.Account)
	}
	if len(unnamed) != 0 {
		return fmt.Errorf("%d accounts have no name", len(unnamed))
	}
	return nil
}
