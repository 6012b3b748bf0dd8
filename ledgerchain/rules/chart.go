package rules

import (
	"fmt"
	"slices"
	"strings"

	"coffer/ledgerchain"
)

// Title is what never changes about an account.
type Title struct {
	ID       string `json:"account"`
	Ledger   string `json:"ledger"`
	Name     string `json:"-"` // of a named account; that of a built-in one follows from its id
	Type     string `json:"type"`
	Currency string `json:"currency"`
	Decimals int    `json:"decimals"`
	Owner    string `json:"owner,omitempty"`
	// Closings is how many periods its ledger had closed when it was opened. Those do not have it.
	Closings uint64 `json:"closings,omitzero"`
}

// Account is an account with what the entries so far have moved on it.
type Account struct {
	Title
	Stated          int64 // the balance that is claimed for the end of the chain
	Debits, Credits int64
	Number          int // its place in Books.Accounts

	closed   int64 // its balance through the last day of its ledger's next closing
	book     *book // nil while its ledger is unknown
	isListed bool  // its title was stated
	isOpened bool  // an entry has opened it
	isSealed bool  // a seal that was compared has its owner
}

// HasUnsealedOwner reports whether the account has money, and an owner to whom no seal commits.
func (a *Account) HasUnsealedOwner() bool { return a.Owner != "" && a.Stated != 0 && !a.isSealed }

// Types are the types of accounts.
var Types = [...]string{"asset", "liability", "revenue", "expense", "equity"}

// Signed turns credits less debits into an amount on the side on which the account grows.
func (t *Title) Signed(net int64) int64 {
	if t.Type == "asset" || t.Type == "expense" {
		return -net
	}
	return net
}

const namedPrefix = "book:"

// IsNamed reports whether the account's ledger has named it. All other accounts are built in.
func (t *Title) IsNamed() bool { return strings.HasPrefix(t.ID, namedPrefix) }

// BuiltInName returns the name of an account that its ledger has not named.
func BuiltInName(id string) string {
	switch parts := strings.SplitN(id, ":", 3); len(parts) {
	case 2:
		return id + ":legacy"
	case 3:
		return parts[0] + ":" + parts[2]
	}
	return "customers:" + id
}

func (t *Title) name() string {
	if t.IsNamed() {
		return t.Name
	}
	return BuiltInName(t.ID)
}

func (t *Title) describe() string {
	return fmt.Sprintf("%s as %q of the ledger %q (%s, %s)", t.ID, t.name(), t.Ledger, t.Type, t.Currency)
}

// book is what is known of one ledger.
type book struct {
	accounts      []*Account // the named ones in the order of their opening, unless they were listed
	closedThrough int64
	closings      uint64
	activity      activity
	expected      []*period // the closings that were stated and have not come yet, oldest first
}

func (b *Books) bookOf(ledger string) *book {
	if b.books[ledger] == nil {
		b.books[ledger] = new(book)
	}
	return b.books[ledger]
}

func (b *Books) place(a *Account) {
	a.book = b.bookOf(a.Ledger)
	a.book.accounts = append(a.book.accounts, a)
}

// list takes an account whose title is stated.
func (b *Books) list(a *Account) *Fault {
	isRepeated := b.byID[a.ID] != nil
	a.isListed = true
	b.insert(a.ID, a)
	b.place(a)
	parts := strings.SplitN(a.ID, ":", 3)
	isMisplaced := len(parts) == 3 && parts[1] != a.Ledger
	isOddWallet := len(parts) == 1 && a.Type != "liability"
	if isRepeated || isMisplaced || isOddWallet || !slices.Contains(Types[:], a.Type) {
		return broken("chart_mismatch", "each account listed once, with a ledger and type that match its id", a.describe())
	}
	return nil
}

func (b *Books) insert(key string, a *Account) {
	a.Number = len(b.Accounts)
	b.Accounts = append(b.Accounts, a)
	b.byID[key] = a
}

// Find returns the account with an id, or nil.
func (b *Books) Find(id string) *Account { return b.byID[id] }

// account returns the account with an id and a currency, which it adds if it is new.
// The same id in another currency is another account, which has no title.
func (b *Books) account(id, currency []byte) *Account {
	first := b.byID[string(id)]
	if first != nil && first.Currency == string(currency) {
		return first
	}
	key := string(id)
	if first != nil {
		key += "\xff" + string(currency) // No text has this byte.
	}
	if b.byID[key] == nil {
		b.insert(key, &Account{Title: Title{ID: key[:len(id)], Currency: string(currency)}})
	}
	return b.byID[key]
}

// maxDecimals is more than any currency has.
const maxDecimals = 18

// open takes an entry that opens a named account.
func (b *Books) open(e *Entry) *Fault {
	a := b.account(e.privateText("account"), e.currency)
	decimals, hasDecimals := e.privateNumber("decimals")
	opened := Title{
		ID: a.ID, Currency: a.Currency, Decimals: a.Decimals, Closings: a.Closings,
		Ledger: string(e.privateText("ledger")), Name: string(e.privateText("name")), Type: string(e.privateText("type")),
	}
	isValid := a.IsNamed() && slices.Contains(Types[:], opened.Type) && hasDecimals && decimals >= 0 && decimals <= maxDecimals
	switch first := b.byID[a.ID]; {
	case !isValid || first.isOpened:
		return broken("malformed_account", "the opening of a new, valid account", opened.describe())
	case first != a || a.isListed && a.Title != opened:
		return broken("chart_mismatch", opened.describe(), first.describe())
	case !a.isListed:
		a.Title = opened
		b.place(a)
	}
	a.Decimals = int(decimals)
	a.isOpened = true
	return nil
}

// isKnown reports whether money may stand on an account.
func (b *Books) isKnown(a *Account) bool {
	if a.IsNamed() {
		return a.isOpened || a.isListed && b.given.From > 0
	}
	return a.isListed || !b.given.ListsAccounts
}

func unknownAccount(a *Account) *Fault {
	return broken("unknown_account", "an account that was opened", a.ID+" in "+a.Currency)
}

// checkChart wants every account to be known, and no name twice in a ledger.
func (b *Books) checkChart() *Fault {
	type nameIn struct {
		book *book
		name string
	}
	taken := map[nameIn]bool{}
	for _, a := range b.Accounts {
		if !b.isKnown(a) {
			return unknownAccount(a)
		}
		if a.isListed || !a.IsNamed() {
			continue // A state has its names as keys, and a built-in name follows from the id.
		}
		if taken[nameIn{a.book, a.Name}] {
			return broken("chart_mismatch", "account names that are unique in their ledger", a.describe())
		}
		taken[nameIn{a.book, a.Name}] = true
	}
	return nil
}

func (t *Title) appendOwner(line []byte) []byte {
	for _, text := range [...]string{t.ID, t.Ledger, t.Name, t.Type, t.Owner} {
		line = ledgerchain.AppendString(line, text)
	}
	return append(line, '\n')
}
