package book

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// Binding is the input of Bind.
type Binding struct {
	Ledger    string           `cbor:"1,keyasint"`
	Bank      settings.Account `cbor:"2,keyasint"`
	Accounts  []string         `cbor:"3,keyasint"`
	Safeguard []string         `cbor:"4,keyasint,omitempty"`
	Limits    []DailyLimit     `cbor:"5,keyasint,omitempty"`
	Offset    Offset           `cbor:"6,keyasint,omitempty"`

	// BankAccount is the name of the bank account. It is empty for the main account.
	BankAccount string `cbor:"7,keyasint,omitempty" since:"6"`
	// Default makes the bank account the default for the currencies of Accounts, or for all of its currencies if Accounts
	// is empty.
	Default bool `cbor:"8,keyasint,omitempty" since:"6"`
	// Holds says whose money the bank account holds. If it is empty, that stays as it was.
	Holds Ownership `cbor:"9,keyasint,omitempty" since:"6"`
}

// Ownership says whose money a bank account holds.
type Ownership string

// A new bank account holds CustomersMoney, unless its Binding says otherwise.
const (
	CustomersMoney Ownership = "customers"
	OwnMoney       Ownership = "own"
)

// DailyLimit is the daily payout limit of one of the accounts in a Binding.
type DailyLimit struct {
	Currency string        `cbor:"1,keyasint"`
	Amount   ledger.Amount `cbor:"2,keyasint,omitempty"`
}

// Bind gives a ledger a bank account, or changes the terms of one that it has. Each account in the input gets the daily
// limit given for its currency, or zero if none is given. Bound accounts in other currencies stay unchanged. The address
// and the safeguarded prefixes also stay unchanged unless the input has new ones. A retired bank account is put back in use
// if the input names accounts or makes it a default.
var Bind = fsm.Command[Binding, Bank]{
	Name: "book.bind/1", Since: bankVersion, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoLedger, ErrReadOnly, payment.ErrUnbindable},
	Words: fsm.Words{
		RequestTitle: "Bank account of a ledger",
		Act:          "give the ledger {ledger:Ledger} the bank account {Bank.Number}{dailyLimits:Limits}{bankAccountTerms:BankAccount}",
		Group:        "books",
		Variant:      fsm.VariantOf(func(in Binding) string { return in.way() }),
		Variants:     map[string]fsm.Words{"use": {Act: "designate {bankAccountUse:BankAccount}"}},
	},
	Guard: fsm.Guard[Binding]{Operators: fsm.Always[Binding]},
}

// bankAccountKind is the Kind of the fsm.Object by which a command tells its approver what no row shows.
const bankAccountKind = "bank account"

func bind(ctx *fsm.Context, c Binding) (Bank, error) {
	if err := checkOperatorMayWrite(ctx, c.Ledger); err != nil {
		return Bank{}, err
	}
	if err := c.checkName(ctx); err != nil {
		return Bank{}, err
	}
	account := c.buildAccount(ctx)
	if err := account.Check(ctx); err != nil {
		return Bank{}, err
	}
	if holder, isVirtual := VirtualAccountHolder(ctx, c.Ledger, c.Bank.Number); isVirtual {
		return Bank{}, unbindableError("the number is the virtual account number of " + ledger.NameOf(ctx, holder))
	}
	b, err := c.buildBank(ctx)
	if err != nil {
		return Bank{}, err
	}
	c.noteChanges(ctx, &b, &account)
	account.Save(ctx)
	b.dropIndexOfReplaced(ctx)
	banks.Put(ctx, b)
	c.updateOthers(ctx, &b)
	return b, nil
}

func unbindableError(reason string) error {
	return payment.ErrUnbindable.With(fsm.Text("reason", reason))
}

// way is "use" for a binding that names no accounts, and says what an existing bank account is used for.
func (c *Binding) way() string {
	if len(c.Accounts) == 0 && (c.Default || c.Holds != "") {
		return "use"
	}
	return ""
}

func (c *Binding) tenant() string { return payment.TenantOf(c.Ledger, c.BankAccount) }

func (c *Binding) checkName(r store.Reader) error {
	switch {
	case c.tenant() == c.Ledger:
		return nil
	case !payment.IsBankAccountName(c.BankAccount):
		return unbindableError("the name of a bank account must have " + payment.BankAccountNameRule)
	case !payment.IsBound(r, c.Ledger):
		return unbindableError("the ledger has no bank account yet, and the first one is always named " + payment.MainAccount + "; leave out --bank-account")
	case len(c.Accounts) == 0 && !payment.IsBound(r, c.tenant()):
		return unbindableError("a new bank account needs an asset account that mirrors it; name one with --account")
	}
	return nil
}

// buildAccount returns the row of package payment that results from the binding. It stores nothing.
func (c *Binding) buildAccount(r store.Reader) payment.Binding {
	account, _ := payment.BindingOf(r, c.tenant())
	address := cmp.Or(c.Bank.Address, account.Account.Address)
	account.Tenant = c.tenant()
	account.Account = c.Bank
	account.Account.Address = address
	account.Offset = int64(c.Offset)
	if len(c.Accounts) > 0 || c.Default {
		account.RetiredAt = 0
	}
	return account
}

// buildBank returns the row that results from the binding. It stores nothing.
func (c *Binding) buildBank(ctx *fsm.Context) (Bank, error) {
	b := Bank{Tenant: c.tenant(), Safeguard: c.Safeguard, BoundAt: ctx.Now}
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
	if len(b.Safeguard) == 0 {
		main, _ := banks.Get(ctx, store.Text(c.Ledger))
		b.Safeguard = main.Safeguard
	}
	if err := b.keepTerms(ctx); err != nil {
		return Bank{}, err
	}
	if c.Holds != "" && b.Own != (c.Holds == OwnMoney) {
		b.Own = !b.Own
		if payment.HasUsedBank(ctx, b.Tenant) {
			b.OwnChanges = append(slices.Clip(b.OwnChanges), c.Offset.today(ctx))
		}
	}
	for i := range b.Accounts {
		before, hasDefault := DefaultBank(ctx, c.Ledger, b.Accounts[i].Currency)
		isDefault := !hasDefault || before.Tenant == b.Tenant || c.makesDefault(i)
		b.Accounts[i].TakesDefault = isDefault && b.Tenant != c.Ledger
	}
	return b, nil
}

// makesDefault reports whether the binding asks for the default in the currency of the Bank's account at an index. The
// accounts that the binding names come first there.
func (c *Binding) makesDefault(index int) bool {
	return c.Default && (len(c.Accounts) == 0 || index < len(c.Accounts))
}

// keepTerms adds to a new row what the stored row of the bank account has, and the binding does not change.
func (b *Bank) keepTerms(r store.Reader) error {
	before, isBound := banks.Get(r, store.Text(b.Tenant))
	if !isBound {
		return nil
	}
	b.BoundAt = before.BoundAt
	b.Own = before.Own
	b.OwnChanges = before.OwnChanges
	for _, old := range before.Accounts {
		now, named := b.In(old.Currency)
		if !named {
			b.Accounts = append(b.Accounts, old)
		} else if now.ID != old.ID && payment.HasUsedBank(r, b.Tenant) {
			return unbindableError(old.Currency + " is bound to " + ledger.NameOf(r, old.ID) + ", which cannot change after the first statement or payout")
		}
	}
	return nil
}

func (b *Bank) add(r store.Reader, name string) error {
	a, found := ledger.Named(r, b.Ledger(), name)
	other, mirrors := MirroredBank(r, b.Ledger(), a.ID)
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
	case mirrors && other.Tenant != b.Tenant:
		return unbindableError(name + " already mirrors the bank account " + other.Name() + "; open another asset account for this one")
	}
	b.Accounts = append(b.Accounts, BoundAccount{Currency: a.Currency, ID: a.ID})
	return nil
}

// updateOthers gives the ledger's other bank accounts the safeguarded prefixes of b, and takes from them the defaults that
// the binding gives to b.
func (c *Binding) updateOthers(ctx *fsm.Context, b *Bank) {
	for _, other := range BanksOf(ctx, c.Ledger) {
		if other.Tenant == b.Tenant {
			continue
		}
		other.Safeguard = b.Safeguard
		other.Accounts = slices.Clone(other.Accounts) // The stored row may share the slice.
		for i, bound := range b.Accounts {
			if at := other.indexOf(bound.Currency); at >= 0 && c.makesDefault(i) {
				other.Accounts[at].TakesDefault = false
			}
		}
		banks.Put(ctx, other)
	}
}

// noteChanges tells an approver about the terms that the rows do not show. Call it before they are stored.
func (c *Binding) noteChanges(ctx *fsm.Context, b *Bank, account *payment.Binding) {
	var currencies []string
	for i, bound := range b.Accounts {
		before, _ := DefaultBank(ctx, c.Ledger, bound.Currency)
		if before.Tenant != b.Tenant && (bound.TakesDefault || c.makesDefault(i)) {
			currencies = append(currencies, bound.Currency)
		}
	}
	if len(currencies) > 0 {
		ctx.NoteChange(bankAccountKind, b.Name(), "default for payouts in", strings.Join(currencies, ", "))
	}
	if c.Holds == OwnMoney {
		ctx.NoteChange(bankAccountKind, b.Name(), "holds", "the firm’s own money, which covers no customer")
	}
	if c.Holds == CustomersMoney {
		ctx.NoteChange(bankAccountKind, b.Name(), "holds", "customers’ money")
	}
	if account.RetiredAt == 0 && payment.IsRetired(ctx, b.Tenant) {
		ctx.NoteChange(bankAccountKind, b.Name(), "status", "in use again")
	}
}

// VersionNeeded requires version 5 if the bank is identified by a US routing number instead of a BIC. That keeps such a
// binding out of the log until every node can write a routing number into its files for the bank.
func (c Binding) VersionNeeded() uint32 {
	if money.IsRoutingNumber(c.Bank.BIC) {
		return 5
	}
	return 0
}
