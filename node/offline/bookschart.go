package offline

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/http/service/books"
	"coffer/store"
)

// unknownLedger holds the accounts that no entry connects with a ledger. No ledger can have this name.
const unknownLedger = "_unknown"

// maxDecimals is more than any currency has.
const maxDecimals = 18

// exportedAccount is what an export tells of an account.
type exportedAccount struct {
	books.Account
	ownCurrency bool
	ledger      string
	platform    string // the payment API whose entries have moved its money, if that API has partners
	// peer leads to the account that stands for all with which this one is connected by entries.
	peer *exportedAccount
	// forward is credits less debits of the erased entries.
	forward ledger.Amount
	lastDay ledger.Day // the latest value date of a named account
}

// platformsByModule has the payment APIs with partners, by the module that their entries name.
var platformsByModule = map[string]string{identity.Qash: identity.Qash, identity.VaultsPay: identity.VaultsPay, "hotwallet": identity.MyPayVerse}

// exportedChart holds the accounts of an export by id.
type exportedChart map[store.ID]*exportedAccount

// account returns that of an id. A new one has what its id tells, which for most wallets is no ledger.
func (c exportedChart) account(id store.ID, currency string) *exportedAccount {
	if a, known := c[id]; known {
		return a
	}
	a := &exportedAccount{
		Account:     books.Account{Name: ledger.BuiltInName(id), Kind: ledger.KindOf(id), Currency: currency, Decimals: money.Decimals(currency)},
		ownCurrency: money.IsToken(currency),
	}
	switch parts := strings.SplitN(string(id), ":", 3); {
	case len(parts) == 2 && !ledger.IsOwn(id), // Release 8e3049b had no other tenant.
		strings.HasPrefix(string(id), "wal_"): // The other APIs' wallets begin with acc_.
		a.ledger = identity.AEVION
	case len(parts) == 3:
		a.ledger = parts[1]
	}
	c[id] = a
	return a
}

func (a *exportedAccount) root() *exportedAccount {
	for a.peer != nil {
		a.peer = cmp.Or(a.peer.peer, a.peer)
		a = a.peer
	}
	return a
}

// learn takes the next entry. Money never crosses ledgers, so all accounts of an entry are in the same one.
func (c exportedChart) learn(f *ledger.Fact) error {
	if opened, decimals, ok := book.OpenedBy(f); ok {
		if c[opened.State.ID] != nil || decimals < 0 || decimals > maxDecimals {
			return fmt.Errorf("the export is not valid: entry %d opens an account that already exists, or one with an invalid number of decimal places", f.Entry.Index)
		}
		c[opened.State.ID] = &exportedAccount{
			Account:     books.Account{Name: opened.Name, Kind: opened.State.Kind, Currency: opened.State.Currency, Decimals: decimals},
			ownCurrency: money.Of(opened.State.Currency).Numeric == "", ledger: opened.State.Tenant,
		}
	}
	var first *exportedAccount
	for _, leg := range f.Legs {
		currency := cmp.Or(leg.Currency, f.Currency)
		a := c.account(leg.Account, currency)
		root := a.root()
		first = cmp.Or(first, root)
		if a.Currency != currency || root.ledger != "" && first.ledger != "" && root.ledger != first.ledger {
			return fmt.Errorf("the export is not valid: entry %d moves money between two ledgers or currencies", f.Entry.Index)
		}
		if root != first {
			root.peer, first.ledger = first, cmp.Or(first.ledger, root.ledger)
		}
		if ledger.IsOwn(leg.Account) {
			a.lastDay = max(a.lastDay, f.DayIn(ledger.Calendar{}))
		}
		a.platform = cmp.Or(a.platform, platformsByModule[f.Module])
		a.forward -= leg.Net
	}
	return nil
}

// sorted gives each account its ledger, and lists all in the order of a trial balance.
func (c exportedChart) sorted() []*exportedAccount {
	for _, a := range c {
		a.ledger = cmp.Or(a.root().ledger, unknownLedger)
	}
	return slices.SortedFunc(maps.Values(c), func(x, y *exportedAccount) int {
		if x.ledger != y.ledger {
			return cmp.Compare(x.ledger+":", y.ledger+":")
		}
		return cmp.Compare(x.Name, y.Name)
	})
}

func (a *exportedAccount) in(s books.Scope) bool { return s.Ledger == "" || s.Ledger == a.ledger }

func (a *exportedAccount) shown(s books.Scope) books.Account {
	return s.Shown(a.ledger, a.Account, a.ownCurrency)
}
