package book

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// OfAccount is the input of GiveReference.
type OfAccount struct {
	Name string `cbor:"1,keyasint"`
	// Reference, if set, is a reference that the account had before a restore lost it, and that is to be registered
	// again. If it is empty, the command returns the account's current reference.
	Reference string `cbor:"2,keyasint,omitempty" since:"5"`
}

// GiveReference returns the details that payers put on a bank transfer so that the money reaches an account. The first
// call for an account generates its reference.
var GiveReference = fsm.Command[OfAccount, payment.PayIn]{
	Name: "book.give_reference/1", Since: BankVersion, Rejects: fsm.Rejections{ErrReadOnly, ErrNoBank, ErrNoAccount, ErrInvalid, payment.ErrReferenceRefused},
	Words: fsm.Words{Title: "New deposit reference"},
}

func giveReference(ctx *fsm.Context, c OfAccount) (payment.PayIn, error) {
	b, err := writableBank(ctx)
	if err != nil {
		return payment.PayIn{}, err
	}
	a, err := writableAccount(ctx, c.Name)
	if err != nil {
		return payment.PayIn{}, err
	}
	if bound, _ := b.In(a.Currency); bound.ID == a.ID {
		return payment.PayIn{}, invalid("name", "must not be the account that is bound to the bank")
	}
	if c.Reference != "" {
		lost := payment.WalletReference{Reference: c.Reference, Tenant: b.Ledger, Wallet: a.ID}
		if err := lost.Enter(ctx); err != nil {
			return payment.PayIn{}, err
		}
	}
	to, err := payment.StandingPayIn(ctx, b.Ledger, a.ID, a.Currency)
	to.Reference = cmp.Or(c.Reference, to.Reference)
	return to, err
}

// onReferenceEntered rejects a reference for the account that is bound to the bank. A transfer that quoted it would be
// posted with that account as both debit and credit.
func onReferenceEntered(ctx *fsm.Context, s payment.WalletReference) error {
	b, _ := BankOf(ctx, s.Tenant) // The tenant of a payment API has no Bank, and so no bound accounts.
	a, _ := ledger.Get(ctx, s.Wallet)
	if bound, isBound := b.In(a.Currency); isBound && bound.ID == a.ID {
		return payment.ErrReferenceRefused.With(fsm.Text("reason", "the account is bound to the bank"))
	}
	return nil
}
