package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// WalletReference is the standing pay-in reference of a wallet. Unlike the reference of a checkout, it can be used for any
// number of bank transfers of any amount. At VirtuOZ, Wallet holds the id of a customer.
type WalletReference struct {
	Reference string   `cbor:"1,keyasint"`
	Tenant    string   `cbor:"2,keyasint"`
	Wallet    store.ID `cbor:"3,keyasint"`
	// Further is zero for a wallet's first reference, and numbers from 1 the additional ones that were added with Enter.
	Further uint64 `cbor:"4,keyasint,omitempty" since:"5"`
}

var (
	standings        = store.NewTable("payment.standing_references", func(s *WalletReference) store.Text { return store.Text(s.Reference) }).Since(2)
	standingOfWallet = store.AddUnique(standings, "wallet", func(s *WalletReference) (store.ID, bool) { return slotOf(s.Wallet, s.Further), true })
)

// PayIn is where a customer sends money, and what the transfer has to say.
type PayIn struct {
	Reference string `cbor:"1,keyasint"`
	Currency  string `cbor:"2,keyasint"`
	Name      string `cbor:"3,keyasint"` // of the bank account
	IBAN      string `cbor:"4,keyasint"`
	BIC       string `cbor:"5,keyasint,omitempty"`
	// BankAccount is the name of a ledger's bank account. It is empty for MainAccount.
	BankAccount string `cbor:"6,keyasint,omitempty" since:"6"`
}

// OfWallet is the input of GiveReference.
type OfWallet struct {
	Wallet store.ID `cbor:"1,keyasint"`
}

// GiveReference returns the standing reference of one of the acting user's wallets. The first call generates the reference.
var GiveReference = fsm.Command[OfWallet, PayIn]{
	Name: "payment.give_reference/1", Since: 2,
	Rejects: fsm.Rejections{identity.ErrAuthRequired, wallet.ErrNotFound, wallet.ErrInactive, wallet.ErrNoRail},
	Words:   fsm.Words{Title: "New deposit reference"},
}

func giveReference(ctx *fsm.Context, c OfWallet) (PayIn, error) {
	if ctx.Actor.Kind != fsm.User {
		return PayIn{}, identity.ErrAuthRequired
	}
	w, ok := wallet.Owned(ctx, store.ID(ctx.Actor.ID), c.Wallet)
	if !ok {
		return PayIn{}, wallet.ErrNotFound
	}
	if a, _ := ledger.Get(ctx, w.ID); a.Flags&ledger.Inactive != 0 {
		return PayIn{}, wallet.ErrInactive
	}
	return StandingPayIn(ctx, w.Tenant, w.ID, w.Currency)
}

// HasStandingReference reports whether a wallet or a ledger's account has been given a pay-in reference.
func HasStandingReference(r store.Reader, id store.ID) bool {
	_, found := standingOfWallet.Get(r, id)
	return found
}

// StandingReference returns the first standing reference of a wallet or of a ledger's account, or "" if it has none.
func StandingReference(r store.Reader, id store.ID) string {
	s, _ := standingOfWallet.Get(r, id)
	return s.Reference
}

// StandingPayIn returns the details with which a wallet or a ledger's account is paid at the tenant's bank account, and
// generates its standing reference if it has none. That reference is the same at all bank accounts of a ledger.
func StandingPayIn(ctx *fsm.Context, tenant string, id store.ID, currency string) (PayIn, error) {
	account, err := BankOf(ctx, tenant)
	if err != nil {
		return PayIn{}, err
	}
	s, drawn := standingOfWallet.Get(ctx, id)
	if !drawn {
		s = WalletReference{Reference: newReference(ctx), Tenant: LedgerOf(tenant), Wallet: id}
		standings.Put(ctx, s)
	}
	return PayIn{Reference: s.Reference, Currency: currency, Name: account.Name, IBAN: account.Number, BIC: account.BIC, BankAccount: furtherNameOf(tenant)}, nil
}

// match credits a receipt to the reference's wallet, or returns the reason why it cannot. No checkout has checked the
// customer's deposit limits in advance, so match checks them, and leaves a credit that exceeds them unmatched for a person
// to decide.
func (s *WalletReference) match(ctx *fsm.Context, r *Receipt) (Credit, error) {
	w, _ := wallet.Get(ctx, s.Tenant, s.Wallet)
	switch {
	case r.Reversal:
		return Credit{Reason: NoPayout}, nil
	case r.Currency != w.Currency:
		return Credit{Reason: OtherCurrency}, nil
	case w.Status == wallet.Closed:
		return Credit{Reason: WalletClosed}, nil
	}
	if _, err := wallet.MayDeposit(ctx, &w, r.Amount); err != nil {
		return Credit{Reason: wallet.ErrDepositCap.Code}, nil
	}
	p, err := deposit(ctx, w, r)
	if ledger.ErrTooLarge.Is(err) {
		return Credit{Reason: ledger.ErrTooLarge.Code}, nil
	}
	return Credit{Payment: p.ID, Transaction: p.Transaction}, err
}

// OwnersReference returns the reference that a transfer to the payout's owner would carry: the pay-in reference of the
// payout's partner, or the standing reference of its wallet. It returns "" if there is neither.
func OwnersReference(r store.Reader, p *Payment) string {
	partner, isPartner := identity.Partner(r, p.Platform, store.ID(p.Tenant))
	if isPartner && len(Currencies(p.Platform)) > 0 {
		return PayInReference(partner)
	}
	return StandingReference(r, p.Wallet)
}

// HolderOfReference returns the tenant's wallet, account or customer to which a standing reference belongs, or "" if there
// is none.
func HolderOfReference(r store.Reader, tenant, reference string) store.ID {
	s, _ := standings.Get(r, store.Text(reference))
	if s.Tenant != LedgerOf(tenant) {
		return ""
	}
	return s.Wallet
}
