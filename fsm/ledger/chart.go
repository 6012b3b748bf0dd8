package ledger

import (
	"fmt"
	"iter"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/serial"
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
	builtIn = store.AddIndex(accounts, "code", func(a *Account) (textPair, bool) { return pairOf(a.Tenant, a.Code), a.Code != Own }).Since(2)
)

const accountNumbers serial.Kind = "ledger.account"

const (
	customers    = "customers:"
	legacySuffix = ":legacy"
)

// OpenNamed creates an account under a name that its tenant does not have yet, and returns it with its id.
func OpenNamed(ctx *fsm.Context, name string, a Account) Account {
	a.ID, a.Code = store.ID(Own+":"+strconv.FormatUint(accountNumbers.Next(ctx), 36)), Own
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
	t := Title{Account: id, Name: customers + string(id)}
	switch parts := strings.SplitN(string(id), ":", 3); len(parts) {
	case 2:
		t.Name = string(id) + legacySuffix
	case 3:
		t.Name = parts[0] + ":" + parts[2]
	}
	return t
}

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
	if a, ok := accounts.Get(r, id); ok && a.Tenant == tenant && (own || NameOf(r, id) == name) {
		return a, true
	}
	return Account{}, false
}

// OwnAccounts visits by name the accounts that a tenant has named, if their names have a prefix.
func OwnAccounts(r store.Reader, tenant, prefix string, after store.Cursor) iter.Seq2[store.Cursor, Account] {
	if first := store.Cursor(prefix); string(after) < prefix {
		after = first // No key is the bare prefix, because each ends with a mark.
	}
	return func(yield func(store.Cursor, Account) bool) {
		for at, t := range chart.Scan(r, store.Text(tenant), after) {
			if a, _ := accounts.Get(r, t.Account); !strings.HasPrefix(t.Name, prefix) || !yield(at, a) {
				return
			}
		}
	}
}

// BuiltInAccounts visits the other accounts of a tenant, by code and id. A prefix of names with a
// whole first segment narrows them to that segment; the caller compares the rest. Lines must be Ready.
func BuiltInAccounts(r store.Reader, tenant, prefix string, after store.Cursor) iter.Seq2[store.Cursor, Account] {
	code, _, whole := strings.Cut(prefix, ":")
	if !whole {
		return builtIn.Scan(r, store.Text(tenant), after)
	}
	if code+":" == customers {
		code = Customer
	}
	return builtIn.Scan(r, pairOf(tenant, code), after)
}

// chartIsWhole wants exactly the accounts with the code Own to have a name, in their own tenant.
func chartIsWhole(v *store.View) error {
	unnamed := 0
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if a.Code == Own {
			unnamed++
		}
	}
	for _, t := range chart.Scan(v, store.All{}, nil) {
		if a, _ := accounts.Get(v, t.Account); a.Code != Own || a.Tenant != t.Tenant {
			return fmt.Errorf("%s of %s names %s, which is no account of that ledger", t.Name, t.Tenant, t.Account)
		}
		unnamed--
	}
	if unnamed != 0 {
		return fmt.Errorf("%d accounts have no name", unnamed)
	}
	return nil
}
