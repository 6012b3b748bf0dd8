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

// Own is the code of every account that its tenant has named. All others are built in, and
// their names follow from their ids.
const Own = "book"

// IsOwn tells such an account by its id.
func IsOwn(id store.ID) bool { return strings.HasPrefix(string(id), Own+":") }

// Title gives an account its name. Entries hold the short id, so that 256 accounts fit into one.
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

// nameKey orders the built-in accounts of a tenant by name: the first segment with its colon, and the rest.
// For a customer's account the rest is the id, which follows in every index. It allocates nothing for a posting.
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

// OpenNamed creates an account under a name that its tenant does not have yet, and returns it with its id.
func OpenNamed(ctx *fsm.Context, name string, a Account) Account {
	a.ID = store.ID(Own + ":" + strconv.FormatUint(accountNumbers.Next(ctx), 36))
	a.Code = Own
	Open(ctx, a)
	chart.Put(ctx, Title{Tenant: a.Tenant, Name: name, Account: a.ID, CreatedAt: ctx.Now})
	return a
}

// TitleOf returns the name of an account. That of a built-in one has no time.
func TitleOf(r store.Reader, id store.ID) Title {
	if IsOwn(id) {
		t, _ := titles.Get(r, id)
		return t
	}
	return Title{Account: id, Name: BuiltInName(id)}
}

// BuiltInName returns the name of an account that its tenant has not named.
func BuiltInName(id store.ID) string { return rules.BuiltInName(string(id)) }

// NameOf is the name of TitleOf.
func NameOf(r store.Reader, id store.ID) string { return TitleOf(r, id).Name }

// OwnID returns the id of an account that a tenant has named.
func OwnID(r store.Reader, tenant, name string) (store.ID, bool) {
	t, ok := chart.Get(r, pairOf(tenant, name))
	return t.Account, ok
}

// Named returns the account of a tenant that has a name, built in or not.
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

// namesAccounts tells a tenant with named accounts. It has no others.
func namesAccounts(r store.Reader, tenant string) bool {
	for range chart.Scan(r, store.Text(tenant), nil) {
		return true
	}
	return false
}

// NameAfter returns the least text above a name, from which Chart goes on.
func NameAfter(name string) string { return name + "\x01" }

// Chart iterates over the accounts of a tenant by name, from a name on. They must be Listed.
func Chart(r store.Reader, tenant, first string) iter.Seq2[string, Account] {
	return chartIn(store.Ascending, r, tenant, first)
}

// chartIn is Chart in either order. Descending, it visits the names below the one that is given.
func chartIn(order store.Order, r store.Reader, tenant, first string) iter.Seq2[string, Account] {
	return func(yield func(string, Account) bool) {
		for _, t := range chart.ScanIn(order, r, store.Text(tenant), store.Cursor(first)) { // No key is a bare name, because each ends with a mark.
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

// Accounts is Chart for the pages of a list, with the names that have a prefix.
func Accounts(r store.Reader, tenant, prefix string, after store.Cursor) iter.Seq2[store.Cursor, Account] {
	return func(yield func(store.Cursor, Account) bool) {
		for name, a := range Chart(r, tenant, max(prefix, string(after))) {
			if !strings.HasPrefix(name, prefix) || !yield(store.Cursor(NameAfter(name)), a) {
				return
			}
		}
	}
}

// AccountsIn is Accounts in either order.
func AccountsIn(order store.Order, r store.Reader, tenant, prefix string, after store.Cursor) iter.Seq2[store.Cursor, Account] {
	if order == store.Ascending {
		return Accounts(r, tenant, prefix, after)
	}
	end := prefix + "\xff" // No name has this byte.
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

// chartIsWhole wants exactly the accounts with the code Own to have a name, in their own tenant.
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
