package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// creditTo credits an unmatched line to the payee that staff have chosen, as if the line had named that payee. The payment
// gets the line's id, so that a later recall by the bank finds it.
func (u *Unmatched) creditTo(ctx *fsm.Context, to store.ID) (Payment, error) {
	r := Receipt{External: u.External, Amount: u.Amount, Currency: u.Currency}
	if platformOf(u.Tenant).payee == aWallet {
		w, ok := wallet.Get(ctx, u.Tenant, to)
		if !ok {
			return Payment{}, ErrNoPayee
		}
		if err := kyc.Unconcerned(ctx, w.Owner); err != nil {
			return Payment{}, err
		}
		return deposit(ctx, w, &r)
	}
	if line := (Payment{Tenant: u.Tenant, Rail: Bank}); line.taken(ctx, u.External) {
		return Payment{}, wallet.ErrRefConflict
	}
	defer asImport(ctx)()
	credit, err := u.matchTo(ctx, to, &r)
	if err != nil {
		return Payment{}, err
	}
	if credit.Reason != "" {
		return Payment{}, refusalFor(credit.Reason)
	}
	p, _ := payments.Get(ctx, credit.Payment)
	return p, nil
}

func (u *Unmatched) matchTo(ctx *fsm.Context, to store.ID, r *Receipt) (Credit, error) {
	if to == "" {
		return Credit{Reason: NoAccount}, nil
	}
	if len(Currencies(u.Tenant)) == 0 {
		return (&Arrival{Holder: u.Tenant, Receipt: *r, To: to}).book(ctx)
	}
	partner, ok := identity.Partner(ctx, u.Tenant, to)
	if !ok {
		return Credit{Reason: NoPartner}, nil
	}
	return matchFunding(ctx, partner, r)
}

// refusalFor converts the reason for which an import would leave a line unmatched into the rejection that staff get when
// they book the line by hand.
func refusalFor(reason string) *fsm.Rejection {
	switch reason {
	case OtherCurrency:
		return ledger.ErrCurrency
	case OtherFacts:
		return wallet.ErrRefConflict
	case ledger.ErrTooLarge.Code:
		return ledger.ErrTooLarge
	}
	return ErrNoPayee
}
