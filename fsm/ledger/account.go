package ledger

import (
	"iter"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// Kind says on which side of the balance sheet an account stands.
type Kind uint8

// The kinds of account. Assets and expenses grow by debits, the others by credits.
const (
	Asset     Kind = 1
	Liability Kind = 2 // what the operator owes a customer
	Revenue   Kind = 3
	Expense   Kind = 4
	Equity    Kind = 5
)

// Account is one account of the books. Its row is small on purpose: busy
// accounts are rewritten with every flush.
type Account struct {
	ID       store.ID `cbor:"1,keyasint"`
	Code     string   `cbor:"2,keyasint"` // in the chart of accounts, such as "customer"
	Currency string   `cbor:"3,keyasint"`
	Kind     Kind     `cbor:"4,keyasint"`
	Owner    store.ID `cbor:"5,keyasint,omitempty"` // user, empty for the operator's own
	Debits   Amount   `cbor:"6,keyasint,omitempty"` // posted
	Credits  Amount   `cbor:"7,keyasint,omitempty"` // posted
	Pending  Amount   `cbor:"8,keyasint,omitempty"` // reserved by holds, to be debited
	Flags    Flags    `cbor:"9,keyasint,omitempty"`
	Last     uint64   `cbor:"10,keyasint,omitempty"` // height of the latest entry on it
	Tenant   string   `cbor:"11,keyasint,omitempty"` // whose books it is in
	// CreditLimit is how far an account with NoOverdraft may go below zero.
	CreditLimit Amount `cbor:"12,keyasint,omitempty"`
	// Newest is the stretch of lines that is still open.
	Newest Stretch `cbor:"13,keyasint,omitempty" since:"2"`
	// Closings is how many periods its tenant had closed when it was opened. Those do not cover it.
	Closings uint64 `cbor:"14,keyasint,omitempty" since:"2"`
	// Ceiling is the highest balance of an account that is Capped, on the side on which it grows.
	Ceiling Amount `cbor:"15,keyasint,omitempty" since:"3"`
	// Recalled is what the bank has taken back of its credits, and nobody has booked yet. See Withheld.
	Recalled Amount `cbor:"16,keyasint,omitempty" since:"5"`
}

// Flags restrict an account.
type Flags uint8

const (
	// NoOverdraft refuses debits beyond credits less what holds have reserved.
	NoOverdraft Flags = 1
	// Inactive marks a customer's account that takes no part in movements. The
	// ledger itself posts on it: what is owed is owed.
	Inactive Flags = 2
	// Overdrawn marks an account that a forced transaction took below zero, until it is
	// above again. Only a lowered credit limit does so too.
	Overdrawn Flags = 4
	// Frozen marks a named account on which nothing lowers what is available, unless it is forced.
	Frozen Flags = 8
	// Closed marks a named account on which nothing moves.
	Closed Flags = 16
	// Capped marks a named account that nothing raises above its Ceiling, unless it is forced.
	Capped Flags = 32
	// Stopped marks a named account of a party that screening stops. It is like Frozen, and nothing forces it.
	Stopped Flags = 64
	// FrozenByStaff is like Frozen, and stands beside it. A ledger's API key cannot end it.
	FrozenByStaff Flags = 128

	// Freezes are both kinds of freeze.
	Freezes = Frozen | FrozenByStaff
)

// Balance is credits less debits. It is negative on accounts of assets and expenses.
func (a *Account) Balance() Amount { return a.Credits - a.Debits }

// Available is what may be debited from an account without overdraft.
func (a *Account) Available() Amount { return a.Balance() - a.Pending }

// short tells that more was taken from an account than it may be short of.
func (a *Account) short() bool { return a.Flags&NoOverdraft != 0 && a.Free() < -a.CreditLimit }

// save stores an account whose holds or credit limit have changed.
func (a *Account) save(ctx *fsm.Context) {
	if a.short() != (a.Flags&Overdrawn != 0) {
		a.Flags ^= Overdrawn
		a.owes(ctx)
	}
	accounts.Put(ctx, *a)
}

// owner is where the history of a user goes on: of all accounts, and of what
// the user did besides.
type owner struct {
	ID   store.ID `cbor:"1,keyasint"`
	Last uint64   `cbor:"2,keyasint"` // height
}

var (
	accounts = store.NewTable("ledger.accounts", func(a *Account) store.ID { return a.ID }).Scattered(store.ByKey)
	owners   = store.NewTable("ledger.owners", func(o *owner) store.ID { return o.ID }).Scattered(store.ByKey)
	// debtors has a row of its own: an index would cost every movement.
	debtors = store.NewTable("ledger.debtors", (*debtor).key)
)

// Get returns an account.
func Get(r store.Reader, id store.ID) (Account, bool) { return accounts.Get(r, id) }

// AllAccounts iterates over the accounts of all tenants by id.
func AllAccounts(r store.Reader) iter.Seq2[store.Cursor, Account] {
	return accounts.Scan(r, store.All{}, nil)
}

// debtor is an account that is overdrawn.
type debtor struct {
	Tenant  string   `cbor:"1,keyasint"`
	Account store.ID `cbor:"2,keyasint"`
}

func (d *debtor) key() store.Pair[store.Text, store.ID] {
	return store.PairOf(store.Text(d.Tenant), d.Account)
}

// owes keeps the list of debtors as short as it can be: it is read all the time.
func (a *Account) owes(ctx *fsm.Context) {
	d := debtor{Tenant: a.Tenant, Account: a.ID}
	if a.Flags&Overdrawn != 0 {
		debtors.Put(ctx, d)
	} else {
		debtors.Delete(ctx, d.key())
	}
}

// Negative counts the accounts of a tenant's customers whose balance is below zero.
func Negative(r store.Reader, tenant string) (count int64) {
	for _, d := range debtors.Scan(r, store.Text(tenant), nil) {
		if a, _ := accounts.Get(r, d.Account); a.Balance() < 0 {
			count++
		}
	}
	return count
}

// Rejections of the ledger.
var (
	ErrInsufficient = fsm.Reject(fsm.Conflict, "insufficient_balance")
	ErrCurrency     = fsm.Reject(fsm.Invalid, "currency_mismatch")
	ErrTooLarge     = fsm.Reject(fsm.Conflict, "amount_overflow")
)

// Open creates an account. The id must be new.
func Open(ctx *fsm.Context, a Account) {
	if accounts.Has(ctx, a.ID) {
		panic("ledger: account " + string(a.ID) + " exists")
	}
	a.Closings = LockOf(ctx, a.Tenant).Closings
	accounts.Put(ctx, a)
}

// SystemBalance is the balance of one of a tenant's own accounts.
func SystemBalance(r store.Reader, tenant, code, currency string) Amount {
	a, _ := accounts.Get(r, System(tenant, code, currency))
	return a.Balance()
}

// SetInactive marks an account as inactive, or as active again.
func SetInactive(ctx *fsm.Context, id store.ID, inactive bool) {
	a, _ := accounts.Get(ctx, id)
	if inactive == (a.Flags&Inactive != 0) {
		return
	}
	a.Flags ^= Inactive
	accounts.Put(ctx, a)
}

// SetCreditLimit says how far an account may go below zero from now on.
func SetCreditLimit(ctx *fsm.Context, id store.ID, limit Amount) {
	a, _ := accounts.Get(ctx, id)
	a.CreditLimit = limit
	a.save(ctx)
}

// The chart of accounts.
const (
	Customer   = "customer"   // a wallet
	Fees       = "fees"       // what the operator earned
	Funding    = "funding"    // money that came from outside
	Payout     = "payout"     // money that left
	Leaving    = "leaving"    // on its way out, and owed until it has arrived
	Treasury   = "treasury"   // given to a campaign, and held for it
	Matching   = "matching"   // given to a pool, which adds to what others give
	Waiting    = "waiting"    // paid to somebody who has no wallet yet, one part for each
	Settlement = "settlement" // paid in by a partner, and not yet given to its users
	Exchange   = "exchange"   // what the operator has bought of a currency, less what it has sold
	Escrow     = "escrow"     // paid by buyers, and owed to whom their contracts say
	Suspense   = "suspense"   // came for nobody who can take it, one part for each transaction
	Receivable = "receivable" // taken back from customers who had spent it: it lessens what is owed, as an overdraft does
)

// The accounts for money at the bank that is no customer's, since version 2. Bank is the other side
// of every posting on the others.
const (
	Bank           = "bank"
	BankCharges    = "bank-charges"
	InterestPaid   = "interest-paid"
	InterestEarned = "interest-earned"
	Returning      = "returning" // owed to payers whose transfers go back
)

// Capital is what the company has paid into the bank account, less what it has drawn, since version 5. Bank is its other side.
const Capital = "capital"

// The accounts that follow the balance at a card provider, since version 2. That balance is Provider
// together with the provider's part of Funding.
const (
	Provider      = "provider"
	ProviderFees  = "provider-fees"
	ProviderOther = "provider-other" // has to do with no top-up
	InTransit     = "in-transit"     // paid out to the bank, and on no statement yet
	Converted     = "converted"      // given in one currency for another
)

// BetweenApps is what the other apps of VaultsPay owe one, since version 2. They share a bank account, so
// a transfer between two of them moves nothing there. Over all apps it is zero.
const BetweenApps = "between-apps"

// Blocked has the money of payments that sanctions forbid to pay or to give back, since version 3. It is owed.
// Its part BlockedCredits has what came to the bank account, and has Bank as its other side.
const (
	Blocked        = "blocked"
	BlockedCredits = "credits"
)

// System returns the id of one of a tenant's own accounts; it is opened at its
// first posting.
func System(tenant, code, currency string) store.ID {
	return store.ID(code + ":" + tenant + ":" + currency)
}

// Clearing returns the id of the part of such an account that one rail has, so that
// its statement can be held against it. Without a rail it is the account itself.
func Clearing(tenant, code, currency, rail string) store.ID {
	id := System(tenant, code, currency)
	if rail != "" {
		id += store.ID(":" + rail)
	}
	return id
}

// RailOf returns the rail whose part of a tenant's own account this is, or nothing.
func RailOf(id store.ID) string {
	if parts := strings.SplitN(string(id), ":", 4); len(parts) == 4 {
		return parts[3]
	}
	return ""
}

// IsSystem tells an account of a tenant's own by its id.
func IsSystem(id store.ID) bool { return strings.IndexByte(string(id), ':') >= 0 }

// systemKinds says on which side these accounts stand, and what restricts them.
var systemKinds = []struct {
	code  string
	kind  Kind
	flags Flags
}{
	{Fees, Revenue, 0}, {Funding, Asset, 0}, {Payout, Asset, 0}, {Leaving, Liability, 0},
	{Treasury, Liability, NoOverdraft}, {Matching, Liability, NoOverdraft}, {Waiting, Liability, NoOverdraft},
	{Settlement, Liability, 0}, {Exchange, Revenue, 0},
	{Escrow, Liability, NoOverdraft}, {Suspense, Liability, NoOverdraft}, {Receivable, Liability, 0},
	{Bank, Asset, 0}, {BankCharges, Expense, 0}, {InterestPaid, Expense, 0}, {InterestEarned, Revenue, 0}, {Returning, Liability, 0},
	{Provider, Asset, 0}, {ProviderFees, Expense, 0}, {ProviderOther, Asset, 0}, {InTransit, Asset, 0}, {Converted, Asset, 0},
	{BetweenApps, Asset, 0}, {Blocked, Liability, NoOverdraft}, {Capital, Equity, 0},
}

// KindOf returns the type of a built-in account by its id, for whoever has the chain and no accounts.
func KindOf(id store.ID) Kind {
	code, _, _ := strings.Cut(string(id), ":")
	for _, s := range systemKinds {
		if s.code == code {
			return s.kind
		}
	}
	return Liability
}

// systemAccount returns a new account for a system id in the books of a tenant.
func systemAccount(id store.ID, tenant, currency string) (Account, bool) {
	for _, s := range systemKinds {
		if whole := System(tenant, s.code, currency); id == whole || strings.HasPrefix(string(id), string(whole)+":") {
			return Account{ID: id, Code: s.code, Currency: currency, Kind: s.kind, Tenant: tenant, Flags: s.flags}, true
		}
	}
	return Account{}, false
}

// Parts iterates over a tenant's own accounts of one code, with their parts and in all currencies.
func Parts(r store.Reader, tenant, code string) iter.Seq[Account] {
	prefix := string(System(tenant, code, ""))
	return func(yield func(Account) bool) {
		for _, a := range accounts.Scan(r, store.All{}, store.Cursor(prefix)) {
			if !strings.HasPrefix(string(a.ID), prefix) || !yield(a) {
				return
			}
		}
	}
}

// OwedTo is the user whose money an account holds: its owner, or the user for whose wallet it waits. It may be empty.
func (a *Account) OwedTo() store.ID {
	if a.Code == Waiting {
		return store.ID(RailOf(a.ID))
	}
	return a.Owner
}
