package book

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// OfAccount is the input of GiveReference.
type OfAccount struct {
	Name string `cbor:"1,keyasint"`
	// Reference, if set, is a reference that the account had before a restore lost it, and that is to be registered
	// again. If it is empty, the command returns the account's current reference.
	Reference string `cbor:"2,keyasint,omitempty" since:"5"`
	// BankAccount names the bank account whose details the command returns. It is empty for the one that DepositBank chooses.
	BankAccount string `cbor:"3,keyasint,omitempty" since:"6"`
}

// GiveReference returns the details that payers put on a bank transfer so that the money reaches an account. The first
// call for an account generates its reference.
var GiveReference = fsm.Command[OfAccount, payment.PayIn]{
	Name: "book.give_reference/1", Since: bankVersion, Rejects: fsm.Rejections{ErrReadOnly, ErrNoBank, ErrUnknownBank, ErrNoAccount, ErrInvalid, payment.ErrReferenceRefused, payment.ErrRetired},
	Words: fsm.Words{Title: "New deposit reference"},
}

func giveReference(ctx *fsm.Context, c OfAccount) (payment.PayIn, error) {
	a, b, err := depositTarget(ctx, c.Name, c.BankAccount)
	if err != nil {
		return payment.PayIn{}, err
	}
	if c.BankAccount != "" && payment.IsRetired(ctx, b.Tenant) { // Its bank may close the account at any time.
		return payment.PayIn{}, payment.ErrRetired.With(field("bankAccount"), fsm.Text("bankAccount", c.BankAccount))
	}
	if c.Reference != "" {
		lost := payment.WalletReference{Reference: c.Reference, Tenant: b.Ledger(), Wallet: a.ID}
		if err := lost.Enter(ctx); err != nil {
			return payment.PayIn{}, err
		}
	}
	to, err := payment.StandingPayIn(ctx, b.Tenant, a.ID, a.Currency)
	to.Reference = cmp.Or(c.Reference, to.Reference)
	return to, err
}

// depositTarget returns an account of the acting key's ledger that may receive deposits, and its DepositBank.
func depositTarget(ctx *fsm.Context, account, bankAccount string) (ledger.Account, Bank, error) {
	name, err := writableBankLedger(ctx)
	if err != nil {
		return ledger.Account{}, Bank{}, err
	}
	a, err := writableAccount(ctx, account)
	if err != nil {
		return ledger.Account{}, Bank{}, err
	}
	if MirrorsBank(ctx, name, a.ID) {
		return ledger.Account{}, Bank{}, invalid("name", "must not be the account that is bound to the bank")
	}
	b, err := DepositBank(ctx, name, bankAccount, a.Currency)
	return a, b, err
}

// DepositBank returns the bank account to which payers should send a currency. Unless bankAccount names one, that is the
// currency's DefaultBank. If the default holds the firm's own money, the oldest bank account that is in use for customers'
// money takes its place. For a currency that no bank account has, the result is the main account.
func DepositBank(r store.Reader, name, bankAccount, currency string) (Bank, error) {
	if bankAccount != "" {
		return bankWithCurrency(r, name, bankAccount, currency)
	}
	chosen, hasDefault := DefaultBank(r, name, currency)
	if !hasDefault {
		return BankOf(r, name)
	}
	if !chosen.Own {
		return chosen, nil
	}
	for _, b := range BanksOf(r, name) {
		if _, hasCurrency := b.In(currency); hasCurrency && !b.Own && !payment.IsRetired(r, b.Tenant) {
			return b, nil
		}
	}
	return chosen, nil
}

// bankWithCurrency is like NamedBank, but also refuses a bank account that lacks the currency.
func bankWithCurrency(r store.Reader, name, bankAccount, currency string) (Bank, error) {
	b, err := NamedBank(r, name, bankAccount)
	if err != nil {
		return Bank{}, err
	}
	if _, hasCurrency := b.In(currency); !hasCurrency {
		return Bank{}, ErrNoBank.With(field("bankAccount"), fsm.Text("reason", "names "+bankAccount+", to which no account in "+currency+" is bound"))
	}
	return b, nil
}

// onReferenceEntered rejects a reference for an account that is bound to a bank. A transfer that quoted it could be posted
// with that account as both debit and credit.
func onReferenceEntered(ctx *fsm.Context, s payment.WalletReference) error {
	if MirrorsBank(ctx, s.Tenant, s.Wallet) { // The tenant of a payment API has no Bank, and so no bound accounts.
		return payment.ErrReferenceRefused.With(fsm.Text("reason", "the account is bound to the bank"))
	}
	return nil
}
