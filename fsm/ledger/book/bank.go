package book

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// BankVersion is the first state-machine version in which a ledger can have a bank account.
const BankVersion = 3

// Bank links a ledger's accounts to its bank account. Package payment stores the bank account itself.
type Bank struct {
	Ledger   string         `cbor:"1,keyasint"`
	Accounts []BoundAccount `cbor:"2,keyasint"`
	// Safeguard lists the name prefixes of the liability accounts that the bank account must cover. If it is empty, the
	// bank account must cover all liabilities.
	Safeguard []string   `cbor:"3,keyasint,omitempty"`
	BoundAt   store.Time `cbor:"4,keyasint"` // when the ledger was first bound
}

// BoundAccount is the asset account that mirrors the bank account in one currency.
type BoundAccount struct {
	Currency   string        `cbor:"1,keyasint"`
	ID         store.ID      `cbor:"2,keyasint"`
	DailyLimit ledger.Amount `cbor:"3,keyasint,omitempty"` // caps the daily sum of automatically approved payouts
}

var banks = store.NewTable("book.banks", func(b *Bank) store.Text { return store.Text(b.Ledger) }).Since(BankVersion).Popular()

// ErrNoBank means that the ledger has no bank account, or no bound account in the currency that the request needs.
var ErrNoBank = fsm.Reject(fsm.Conflict, "no_bank_account")

// BankOf returns the Bank of a ledger, or ErrNoBank if the ledger is not bound to a bank account.
func BankOf(r store.Reader, name string) (Bank, error) {
	b, bound := banks.Get(r, store.Text(name))
	if !bound {
		return Bank{}, ErrNoBank
	}
	return b, nil
}

// writableBank is like writableLedger, for commands that need a bank account. It returns the ledger's Bank.
func writableBank(ctx *fsm.Context) (Bank, error) {
	name, err := writableLedger(ctx)
	if err != nil {
		return Bank{}, err
	}
	return BankOf(ctx, name)
}

// In returns the bound account of a currency.
func (b *Bank) In(currency string) (BoundAccount, bool) {
	at := b.indexOf(currency)
	if at < 0 {
		return BoundAccount{}, false
	}
	return b.Accounts[at], true
}

func (b *Bank) indexOf(currency string) int {
	return slices.IndexFunc(b.Accounts, func(a BoundAccount) bool { return a.Currency == currency })
}

// Safeguards reports whether the bank account must cover the liability account with the given name.
func (b *Bank) Safeguards(name string) bool {
	return len(b.Safeguard) == 0 || slices.ContainsFunc(b.Safeguard, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

// Binding is the input of Bind.
type Binding struct {
	Ledger    string           `cbor:"1,keyasint"`
	Bank      settings.Account `cbor:"2,keyasint"`
	Accounts  []string         `cbor:"3,keyasint"`
	Safeguard []string         `cbor:"4,keyasint,omitempty"`
	Limits    []DailyLimit     `cbor:"5,keyasint,omitempty"`
	Offset    Offset           `cbor:"6,keyasint,omitempty"`
}

// DailyLimit is the daily payout limit of one of the accounts in a Binding.
type DailyLimit struct {
	Currency string        `cbor:"1,keyasint"`
	Amount   ledger.Amount `cbor:"2,keyasint,omitempty"`
}

// Bind gives a ledger a bank account, or changes the terms of an existing binding. Each account in the input gets the
// daily limit given for its currency, or zero if none is given. Bound accounts in other currencies stay unchanged. The
// address and the safeguarded prefixes also stay unchanged unless the input has new ones.
var Bind = fsm.Command[Binding, Bank]{
	Name: "book.bind/1", Since: BankVersion, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoLedger, ErrReadOnly, payment.ErrUnbindable},
	Words: fsm.Words{
		RequestTitle: "Bank account of a ledger",
		Act:          "give the ledger {ledger:Ledger} the bank account {Bank.Number}{dailyLimits:Limits}",
		Group:        "books",
	},
	Guard: fsm.Guard[Binding]{Operators: fsm.Always[Binding]},
}

func bind(ctx *fsm.Context, c Binding) (Bank, error) {
	if err := checkOperatorMayWrite(ctx, c.Ledger); err != nil {
		return Bank{}, err
	}
	account := payment.Binding{Tenant: c.Ledger, Account: c.Bank, Offset: int64(c.Offset)}
	if c.Bank.Address == (money.Address{}) {
		before, _ := payment.BindingOf(ctx, c.Ledger)
		account.Account.Address = before.Account.Address
	}
	if err := account.Check(ctx); err != nil {
		return Bank{}, err
	}
	b, err := c.buildBank(ctx)
	if err != nil {
		return Bank{}, err
	}
	account.Save(ctx)
	b.dropIndexOfReplaced(ctx)
	banks.Put(ctx, b)
	return b, nil
}

func unbindableError(reason string) error {
	return payment.ErrUnbindable.With(fsm.Text("reason", reason))
}

// buildBank returns the row that results from the binding. It stores nothing.
func (c *Binding) buildBank(ctx *fsm.Context) (Bank, error) {
	b := Bank{Ledger: c.Ledger, Safeguard: c.Safeguard, BoundAt: ctx.Now}
	for _, name := range c.Accounts {
		if err := b.add(ctx, name); err != nil {
			return Bank{}, err
		}
	}
	for _, limit := range c.Limits {
		at := b.indexOf(limit.Currency)
		if at < 0 {
			return Bank{}, unbindableError("a daily limit is in " + limit.Currency + ", and none of the named accounts is")
		}
		b.Accounts[at].DailyLimit = limit.Amount
	}
	before, bound := banks.Get(ctx, store.Text(c.Ledger))
	if !bound {
		return b, nil
	}
	b.BoundAt = before.BoundAt
	if len(b.Safeguard) == 0 {
		b.Safeguard = before.Safeguard
	}
	for _, old := range before.Accounts {
		now, named := b.In(old.Currency)
		if !named {
			b.Accounts = append(b.Accounts, old)
		} else if now.ID != old.ID && payment.HasUsedBank(ctx, c.Ledger) {
			return Bank{}, unbindableError(old.Currency + " is bound to " + ledger.NameOf(ctx, old.ID) + ", which cannot change after the first statement or payout")
		}
	}
	return b, nil
}

func (b *Bank) add(r store.Reader, name string) error {
	a, found := ledger.Named(r, b.Ledger, name)
	switch {
	case !found:
		return unbindableError("the ledger has no account " + name)
	case a.Kind != ledger.Asset:
		return unbindableError(name + " has the type " + KindNames[a.Kind] + ", and money at a bank is an asset")
	case a.Flags&ledger.Closed != 0:
		return unbindableError(name + " is closed")
	case money.Of(a.Currency).Numeric == "":
		return unbindableError(name + " is in " + a.Currency + ", which is no currency of ISO 4217")
	case b.indexOf(a.Currency) >= 0:
		return unbindableError("two of the accounts are in " + a.Currency)
	}
	b.Accounts = append(b.Accounts, BoundAccount{Currency: a.Currency, ID: a.ID})
	return nil
}

// VersionNeeded requires version 5 if the bank is identified by a US routing number instead of a BIC. That keeps such a
// binding out of the log until every node can write a routing number into its files for the bank.
func (c Binding) VersionNeeded() uint32 {
	if money.IsRoutingNumber(c.Bank.BIC) {
		return 5
	}
	return 0
}

// Show returns what an approver sees of the binding: the daily limits and the safeguarded prefixes.
func (b *Bank) Show() fsm.Object {
	var limits []string
	for _, a := range b.Accounts {
		limits = append(limits, money.Text(a.DailyLimit, a.Currency))
	}
	return fsm.Object{Kind: "ledger", ID: b.Ledger, Fields: []fsm.Field{
		{Name: "daily limits", Value: strings.Join(limits, ", ")},
		{Name: "safeguards only", Value: strings.Join(b.Safeguard, ", ")},
	}}
}
