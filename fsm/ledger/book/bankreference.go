package book

import (
	"coffer/fsm"
	"coffer/fsm/payment"
)

// OfAccount is the input of GiveReference.
type OfAccount struct {
	Name string `cbor:"1,keyasint"`
}

// GiveReference answers what payers write on a transfer so that an account gets it. The first call draws the reference.
var GiveReference = fsm.Command[OfAccount, payment.PayIn]{
	Name: "book.give_reference/1", Since: BankVersion, Rejects: fsm.Rejections{ErrReadOnly, ErrNoBank, ErrNoAccount, ErrInvalid},
}

func giveReference(ctx *fsm.Context, c OfAccount) (payment.PayIn, error) {
	b, err := banking(ctx)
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
	return payment.StandingPayIn(ctx, b.Ledger, a.ID, a.Currency)
}
