package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// VirtualAccount is a number that a bank has issued for one account of a ledger. Money that payers send to it arrives on the
// ledger's bank account. An account has at most one number for each bank account, so that its old number stays valid while
// the ledger changes its bank.
//
// An import reads the number as the account's deposit reference, so all rules for such references apply to it.
type VirtualAccount struct {
	Tenant  string   `cbor:"1,keyasint"` // of the bank account
	Number  string   `cbor:"2,keyasint"` // only capital letters and digits
	Account store.ID `cbor:"3,keyasint"`
}

type virtualSlot = store.Pair[store.ID, store.Text]

func (a *VirtualAccount) key() nameKey { return nameIn(payment.LedgerOf(a.Tenant), a.Number) }

var (
	virtualAccounts = store.NewTable("book.virtual_accounts", (*VirtualAccount).key).Since(payment.BankAccountsVersion)
	virtualSlots    = store.AddUnique(virtualAccounts, "account", func(a *VirtualAccount) (virtualSlot, bool) {
		return store.PairOf(a.Account, store.Text(a.Tenant)), true
	})
)

// Rejections of virtual accounts.
var (
	// ErrNumberTaken refuses a number that another account has. Its detail "account" names that account.
	ErrNumberTaken = fsm.Reject(fsm.Conflict, "virtual_account_taken")
	ErrNoVirtual   = fsm.Reject(fsm.NotFound, "virtual_account_not_found")
)

// VirtualAccountHolder returns the account of a ledger that has a virtual account number.
func VirtualAccountHolder(r store.Reader, name, number string) (store.ID, bool) {
	virtual, found := virtualAccounts.Get(r, nameIn(name, number))
	return virtual.Account, found
}

// HasVirtualAccounts reports whether any account of a ledger has a virtual account number.
func HasVirtualAccounts(r store.Reader, name string) bool {
	for range virtualAccounts.Scan(r, store.Text(name), nil) {
		return true
	}
	return false
}

// VirtualAccountsOf returns the virtual account numbers of an account, in the order of the ledger's bank accounts.
func VirtualAccountsOf(r store.Reader, a *ledger.Account) (all []VirtualAccount) {
	for _, tenant := range payment.TenantsOf(r, a.Tenant) {
		if virtual, found := virtualSlots.Get(r, store.PairOf(a.ID, store.Text(tenant))); found {
			all = append(all, virtual)
		}
	}
	return all
}

// FindVirtualAccount returns the virtual account number of an account at a bank account. An empty name stands for the one
// that DepositBank chooses.
func FindVirtualAccount(r store.Reader, a *ledger.Account, bankAccount string) (VirtualAccount, error) {
	b, err := DepositBank(r, a.Tenant, bankAccount, a.Currency)
	if err != nil {
		return VirtualAccount{}, err
	}
	virtual, found := virtualSlots.Get(r, store.PairOf(a.ID, store.Text(b.Tenant)))
	if !found {
		return VirtualAccount{}, ErrNoVirtual.With(field("name"), fsm.Text("bankAccount", b.Name()))
	}
	return virtual, nil
}

// Numbering is the input of SetVirtualAccount and RemoveVirtualAccount. The latter ignores Number.
type Numbering struct {
	Name        string `cbor:"1,keyasint"`
	Number      string `cbor:"2,keyasint,omitempty"`
	BankAccount string `cbor:"3,keyasint,omitempty"` // empty for the one that DepositBank chooses
}

// SetVirtualAccount gives an account a virtual account number, which replaces the one that it had at the same bank account.
var SetVirtualAccount = fsm.Command[Numbering, VirtualAccount]{
	Name: "book.set_virtual_account/1", Since: payment.BankAccountsVersion,
	Rejects: fsm.Rejections{ErrReadOnly, ErrNoBank, ErrUnknownBank, ErrNoAccount, ErrInvalid, ErrNumberTaken},
	Words:   fsm.Words{Title: "Virtual account number"},
}

func setVirtualAccount(ctx *fsm.Context, c Numbering) (VirtualAccount, error) {
	a, b, err := depositTarget(ctx, c.Name, c.BankAccount)
	if err != nil {
		return VirtualAccount{}, err
	}
	if _, hasCurrency := b.In(a.Currency); !hasCurrency {
		return VirtualAccount{}, ErrNoBank.With(field("name"), fsm.Text("reason", "is in "+a.Currency+", in which no account is bound to the bank"))
	}
	if err := checkVirtualNumber(ctx, &a, c.Number); err != nil {
		return VirtualAccount{}, err
	}
	if _, err := payment.StandingPayIn(ctx, b.Tenant, a.ID, a.Currency); err != nil {
		return VirtualAccount{}, err
	}
	if old, found := virtualSlots.Get(ctx, store.PairOf(a.ID, store.Text(b.Tenant))); found {
		virtualAccounts.Delete(ctx, old.key())
	}
	virtual := VirtualAccount{Tenant: b.Tenant, Number: c.Number, Account: a.ID}
	virtualAccounts.Put(ctx, virtual)
	return virtual, nil
}

func checkVirtualNumber(r store.Reader, a *ledger.Account, number string) error {
	isRealAccount := func(tenant string) bool {
		real, _ := payment.BindingOf(r, tenant)
		return real.Account.Number == number
	}
	holder, isTaken := VirtualAccountHolder(r, a.Tenant, number)
	switch {
	case number == "":
		return invalid("number", "is required")
	case isTaken && holder != a.ID:
		return ErrNumberTaken.With(field("number"), fsm.Text("account", ledger.NameOf(r, holder)))
	case slices.ContainsFunc(payment.TenantsOf(r, a.Tenant), isRealAccount):
		return invalid("number", "must not be the number of one of the ledger's bank accounts, because every credit there would go to this account")
	}
	return nil
}

// RemoveVirtualAccount takes a virtual account number from its account, and returns it. Later credits to the number stay
// unmatched, unless they have a deposit reference.
var RemoveVirtualAccount = fsm.Command[Numbering, VirtualAccount]{
	Name: "book.remove_virtual_account/1", Since: payment.BankAccountsVersion,
	Rejects: fsm.Rejections{ErrReadOnly, ErrNoBank, ErrUnknownBank, ErrNoAccount, ErrNoVirtual},
	Words:   fsm.Words{Title: "Removal of a virtual account number"},
}

func removeVirtualAccount(ctx *fsm.Context, c Numbering) (VirtualAccount, error) {
	a, err := writableAccount(ctx, c.Name)
	if err != nil {
		return VirtualAccount{}, err
	}
	virtual, err := FindVirtualAccount(ctx, &a, c.BankAccount)
	if err != nil {
		return VirtualAccount{}, err
	}
	virtualAccounts.Delete(ctx, virtual.key())
	return virtual, nil
}
