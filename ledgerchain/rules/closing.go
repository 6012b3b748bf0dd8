package rules

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"coffer/ledgerchain"
)

// ClosingKey lets a verifier recompute the root of a closing. It is as confidential as the balances.
type ClosingKey struct {
	Ledger  string `json:"ledger"`
	Through string `json:"through"`
	Key     string `json:"key"`
}

// Closing is an entry that closes a period of one ledger.
type Closing struct {
	Index    uint64
	Ledger   string
	Through  int64
	Accounts uint64
	Root     ledgerchain.Hash
	HasKey   bool
	// IsDerived says that the entries give its root. That takes its key, and the legs of all entries that may be its ledger's.
	IsDerived bool
	Blocks    []Block // if it is derived
}

// Block is the subtree over up to BlockLeaves closing balances.
type Block struct {
	First string // the name of its first account
	Root  ledgerchain.Hash
}

// period is a closing that is yet to come.
type period struct {
	ClosingKey
	through int64
	moved   map[*Account]int64 // on its days, as long as an earlier closing is expected
}

func (b *Books) expect(key ClosingKey) {
	l := b.bookOf(key.Ledger)
	l.expected = append(l.expected, &period{key, parseDay(key.Through), map[*Account]int64{}})
}

// countForClosing cannot overflow, because all debits and all credits of the account fit.
func (a *Account) countForClosing(day, net int64) {
	if a.book == nil {
		return
	}
	expected := a.book.expected
	switch at := sort.Search(len(expected), func(i int) bool { return expected[i].through >= day }); at {
	case len(expected):
	case 0:
		a.closed += net
	default:
		expected[at].moved[a] += net
	}
}

// close takes the entry of a closing.
func (b *Books) close(e *Entry) *Fault {
	accounts, hasAccounts := e.privateNumber("accounts")
	root, err := ledgerchain.ParseHash(string(e.privateText("root")))
	c := Closing{Index: e.Index, Ledger: string(e.privateText("ledger")), Through: parseDay(string(e.privateText("through"))), Accounts: uint64(accounts), Root: root}
	l := b.bookOf(c.Ledger)
	if err != nil || !hasAccounts || c.Through <= l.closedThrough {
		return broken("malformed_closing", "the closing of a period that ends after "+formatDay(l.closedThrough), "something else")
	}
	l.closedThrough = c.Through
	l.closings++
	isBuiltIn := slices.ContainsFunc(l.accounts, func(a *Account) bool { return !a.IsNamed() })
	if isBuiltIn {
		if wrong := b.closeCalendar(e, c.Through); wrong != nil {
			return wrong
		}
	}
	c.HasKey = len(l.expected) > 0 && l.expected[0].through == c.Through
	c.IsDerived = c.HasKey && b.given.From == 0 && (b.IsComplete() || !isBuiltIn)
	if c.IsDerived {
		if wrong := b.compareClosing(&c, l); wrong != nil {
			return wrong
		}
	}
	if c.HasKey {
		l.beginNextPeriod()
	}
	b.Closings = append(b.Closings, c)
	return nil
}

func (l *book) beginNextPeriod() {
	l.expected = l.expected[1:]
	if len(l.expected) == 0 {
		return
	}
	for a, net := range l.expected[0].moved {
		a.closed += net
	}
	l.expected[0].moved = nil
}

type closedAccount struct {
	*Account
	name string
}

// closedAccounts returns the accounts of a closing by name. Its entry comes some time after the period was locked, so it
// leaves out the accounts that were opened meanwhile.
func (l *book) closedAccounts(c *Closing) (all []closedAccount, wrong *Fault) {
	for i, a := range l.accounts {
		isIncluded := uint64(i) < c.Accounts
		if a.isListed {
			isIncluded = a.Closings < l.closings
		}
		if isIncluded {
			all = append(all, closedAccount{a, a.name()})
		} else if a.closed != 0 {
			return nil, broken("closing_mismatch", "a closing with every balance of its period", "no balance for "+a.describe())
		}
	}
	slices.SortFunc(all, func(x, y closedAccount) int { return cmp.Compare(x.name, y.name) })
	return all, nil
}

func (b *Books) compareClosing(c *Closing, l *book) *Fault {
	accounts, wrong := l.closedAccounts(c)
	if wrong != nil {
		return wrong
	}
	key := l.expected[0].ClosingKey
	roots := blockRoots(b.given.Cores, len(accounts), func(from, to int) ledgerchain.Hash {
		var tree ledgerchain.Tree
		saltOf := ledgerchain.ClosingSalts(key.Key)
		for _, a := range accounts[from:to] {
			leaf := ledgerchain.ClosingBalance{Ledger: key.Ledger, Through: key.Through, Account: a.name, Currency: a.Currency, Decimals: a.Decimals, Balance: a.Signed(a.closed)}
			tree.Append(leaf.Leaf(saltOf(a.name)))
		}
		return tree.Root()
	})
	if root := ledgerchain.RootOf(roots); root != c.Root || uint64(len(accounts)) != c.Accounts {
		derived := fmt.Sprintf("the balances computed from the postings of ledger %s through %s, %s", key.Ledger, key.Through, describeTree(uint64(len(accounts)), root))
		return broken("closing_mismatch", derived, describeTree(c.Accounts, c.Root))
	}
	for i, root := range roots {
		c.Blocks = append(c.Blocks, Block{accounts[i*BlockLeaves].name, root})
	}
	return nil
}
