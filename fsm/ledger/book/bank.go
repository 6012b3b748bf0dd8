package book

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/store"
)

// bankVersion is the first state-machine version in which a ledger can have a bank account.
const bankVersion = 3

// Bank links a ledger's accounts to one of its bank accounts. Package payment stores the bank account itself.
type Bank struct {
	Tenant   string         `cbor:"1,keyasint"` // see payment.TenantOf
	Accounts []BoundAccount `cbor:"2,keyasint"`
	// Safeguard lists the name prefixes of the liability accounts that the ledger's bank accounts must cover. If it is
	// empty, they must cover all liabilities. All bank accounts of a ledger have the same list.
	Safeguard []string   `cbor:"3,keyasint,omitempty"`
	BoundAt   store.Time `cbor:"4,keyasint"` // when the bank account was first bound
	// Own says that the bank account holds the firm's own money, so that it covers no liability. Use OwnOn for a past day.
	Own bool `cbor:"5,keyasint,omitempty" since:"6"`
	// OwnChanges lists the days on which Own has changed after the first statement or payout.
	OwnChanges []ledger.Day `cbor:"6,keyasint,omitempty" since:"6"`
}

// BoundAccount is the asset account that mirrors a bank account in one currency.
type BoundAccount struct {
	Currency   string        `cbor:"1,keyasint"`
	ID         store.ID      `cbor:"2,keyasint"`
	DailyLimit ledger.Amount `cbor:"3,keyasint,omitempty"` // caps the daily sum of automatically approved payouts
	// TakesDefault makes a further bank account the default for the currency. Without it, the main account is. Use
	// DefaultBank to read it.
	TakesDefault bool `cbor:"4,keyasint,omitempty" since:"6"`
}

var banks = store.NewTable("book.banks", func(b *Bank) store.Text { return store.Text(b.Tenant) }).Since(bankVersion).Popular()

// ErrNoBank means that the ledger has no bank account, or no bound account in the currency that the request needs.
var ErrNoBank = fsm.Reject(fsm.Conflict, "no_bank_account")

// ErrUnknownBank means that the ledger has no bank account of the given name. Its detail "reason" lists those that it has.
var ErrUnknownBank = fsm.Reject(fsm.NotFound, "bank_account_not_found")

// BankOf returns the Bank of a tenant, or ErrNoBank if there is none. The name of a ledger gives its main account.
func BankOf(r store.Reader, tenant string) (Bank, error) {
	b, bound := banks.Get(r, store.Text(tenant))
	if !bound {
		return Bank{}, ErrNoBank
	}
	return b, nil
}

// BanksOf returns all bank accounts of a ledger, in the order in which they were added.
func BanksOf(r store.Reader, name string) []Bank {
	main, isBound := banks.Get(r, store.Text(name))
	if !isBound {
		return nil
	}
	all := []Bank{main}
	for _, tenant := range payment.TenantsOf(r, name)[1:] {
		further, _ := banks.Get(r, store.Text(tenant))
		all = append(all, further)
	}
	return all
}

// NamedBank returns the bank account of a ledger that has the given name.
func NamedBank(r store.Reader, name, bankAccount string) (Bank, error) {
	all := BanksOf(r, name)
	var names []string
	for _, b := range all {
		if b.Name() == bankAccount {
			return b, nil
		}
		names = append(names, b.Name())
	}
	if len(all) == 0 {
		return Bank{}, ErrNoBank
	}
	return Bank{}, ErrUnknownBank.With(field("bankAccount"), fsm.Text("reason", "must be one of the ledger's bank accounts: "+strings.Join(names, ", ")))
}

// DefaultBank returns the bank account from which a ledger's payouts in a currency leave unless they name another. It
// reports false if no bank account is bound in the currency.
func DefaultBank(r store.Reader, name, currency string) (Bank, bool) {
	for _, b := range slices.Backward(BanksOf(r, name)) { // The main account comes last.
		bound, hasCurrency := b.In(currency)
		if hasCurrency && (bound.TakesDefault || b.Tenant == name) {
			return b, true
		}
	}
	return Bank{}, false
}

// DefaultFor lists the currencies for which the bank account is its ledger's DefaultBank.
func (b *Bank) DefaultFor(r store.Reader) (currencies []string) {
	for _, bound := range b.Accounts {
		if chosen, _ := DefaultBank(r, b.Ledger(), bound.Currency); chosen.Tenant == b.Tenant {
			currencies = append(currencies, bound.Currency)
		}
	}
	return currencies
}

// MirroredBank returns the bank account that an account of a ledger mirrors, if it mirrors one.
func MirroredBank(r store.Reader, name string, account store.ID) (Bank, bool) {
	for _, b := range BanksOf(r, name) {
		if slices.ContainsFunc(b.Accounts, func(a BoundAccount) bool { return a.ID == account }) {
			return b, true
		}
	}
	return Bank{}, false
}

// MirrorsBank reports whether an account of a ledger mirrors one of its bank accounts.
func MirrorsBank(r store.Reader, name string, account store.ID) bool {
	_, mirrors := MirroredBank(r, name, account)
	return mirrors
}

// writableBankLedger is like writableLedger, for commands that need a bank account.
func writableBankLedger(ctx *fsm.Context) (string, error) {
	name, err := writableLedger(ctx)
	if err != nil {
		return "", err
	}
	_, err = BankOf(ctx, name)
	return name, err
}

// Ledger returns the name of the ledger that has the bank account.
func (b *Bank) Ledger() string { return payment.LedgerOf(b.Tenant) }

// Name returns the name of the bank account in its ledger.
func (b *Bank) Name() string { return payment.BankAccountOf(b.Tenant) }

// OwnOn reports whether the bank account held the firm's own money at the end of a day. So marking an account does not change
// the safeguarding reports of earlier days.
func (b *Bank) OwnOn(day ledger.Day) bool {
	own := b.Own
	for _, changed := range b.OwnChanges {
		if changed > day {
			own = !own
		}
	}
	return own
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

// Safeguards reports whether the ledger's bank accounts must cover the liability account with the given name.
func (b *Bank) Safeguards(name string) bool {
	return len(b.Safeguard) == 0 || slices.ContainsFunc(b.Safeguard, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

// UnusedPrefixes returns the prefixes of Safeguard with which the name of no liability begins. They may be misspelt.
func (b *Bank) UnusedPrefixes(r store.Reader) []string {
	return slices.DeleteFunc(slices.Clone(b.Safeguard), func(prefix string) bool {
		for _, account := range ledger.Accounts(r, b.Ledger(), prefix, nil) {
			if account.Kind == ledger.Liability {
				return true
			}
		}
		return false
	})
}

// Show returns what an approver sees of the binding: the daily limits and the safeguarded prefixes.
func (b *Bank) Show() fsm.Object {
	var limits []string
	for _, a := range b.Accounts {
		limits = append(limits, money.Text(a.DailyLimit, a.Currency))
	}
	return fsm.Object{Kind: "ledger", ID: b.Tenant, Fields: []fsm.Field{
		{Name: "daily limits", Value: strings.Join(limits, ", ")},
		{Name: "safeguards only", Value: strings.Join(b.Safeguard, ", ")},
	}}
}
