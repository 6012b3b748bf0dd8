package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// DebitVersion is the state-machine version since which a line can be cleared AsDebit.
const DebitVersion = 3

// VersionNeeded keeps AsDebit, AsPayout and AsSplit out of the log until every node knows them.
func (c Clear) VersionNeeded() uint32 {
	return map[ClearAs]uint32{AsDebit: DebitVersion, AsPayout: PayoutVersion, AsSplit: PayoutVersion}[c.As]
}

// Taking is a waiting debit that staff take from a customer whose wallet another domain keeps.
type Taking struct {
	Line  Unmatched
	From  store.ID // see Clear.To
	Owner store.ID // of the wallet; the listener fills it in
}

// DebitTaken asks the domain of the line's tenant to post a debit from the customer to the bank's part of
// ledger.Payout, whatever the customer has. The listener refuses with ErrNoPayee or ledger.ErrCurrency.
var DebitTaken = fsm.NewHook[*Taking]("payment.debit_taken")

// MayBeTaken reports whether a line is a debit which a customer can be made to bear. The debit of an open
// payout is not, because that payout has taken the customer's money already.
func (u *Unmatched) MayBeTaken(r store.Reader) bool {
	p, named := payments.Get(r, u.Payment)
	namesOpenPayout := named && p.open()
	return u.Debit && !namesOpenPayout
}

// takeFrom takes a debit from a customer or a partner. The money has left the bank, so neither a limit nor
// a lack of funds refuses it. Only a partner's debit is a payment; of another, the result has just the owner.
func (u *Unmatched) takeFrom(ctx *fsm.Context, c *Clear) (Payment, error) {
	from := c.To
	line := Payment{Tenant: u.Tenant, Rail: Bank}
	if line.taken(ctx, u.External) {
		return Payment{}, wallet.ErrRefConflict
	}
	if err := c.checkNotPayout(ctx, u); err != nil {
		return Payment{}, err
	}
	if platformOf(u.Tenant).payee == aWallet {
		return u.takeFromWallet(ctx, from)
	}
	defer asImport(ctx)()
	if len(Currencies(u.Tenant)) > 0 {
		return u.takeFromPartner(ctx, from)
	}
	taking := Taking{Line: *u, From: from}
	err := DebitTaken.Fire(ctx, &taking)
	return Payment{Tenant: u.Tenant, Owner: taking.Owner}, err
}

// takeFromWallet refuses the wallet of somebody who asks or approves. Clear.book calls it only since DebitVersion.
func (u *Unmatched) takeFromWallet(ctx *fsm.Context, id store.ID) (Payment, error) {
	w, found := wallet.Get(ctx, u.Tenant, id)
	if !found {
		return Payment{}, ErrNoPayee
	}
	if err := kyc.Unconcerned(ctx, w.Owner); err != nil {
		return Payment{}, err
	}
	switch {
	case w.Status == wallet.Closed:
		return Payment{}, wallet.ErrInactive
	case w.Currency != u.Currency:
		return Payment{}, ledger.ErrCurrency.With(fsm.Text("currency", u.Currency), fsm.Text("walletCurrency", w.Currency))
	}
	op := wallet.Operation{
		Kind: "withdrawal", Action: "bank_debit", Event: "wallet.withdrawal", Uncounted: true, Overdraft: true,
		Payer:   wallet.Side{Missing: ErrNoPayee, Fact: true, Unstoppable: true},
		Payee:   wallet.Side{System: ledger.Payout, Rail: Bank},
		Public:  []ledger.Member{ledger.Text("provider", Bank)},
		Private: []ledger.Member{ledger.Text(unmatchedID, string(u.ID))},
	}
	_, err := wallet.Move(ctx, &op, &wallet.Transfer{From: w.ID, Amount: u.Amount, Booking: depositBooking})
	return Payment{Tenant: w.Tenant, Owner: w.Owner}, err
}

// takeFromPartner books a debit as funding that the bank has reversed.
func (u *Unmatched) takeFromPartner(ctx *fsm.Context, id store.ID) (Payment, error) {
	debit, err := u.matchTo(ctx, id, &Receipt{External: u.External, Amount: u.Amount, Currency: u.Currency, Debit: true})
	if err != nil {
		return Payment{}, err
	}
	if debit.Reason != "" {
		return Payment{}, refusalFor(debit.Reason)
	}
	p, _ := payments.Get(ctx, debit.Payment)
	return p, nil
}

// IsDebitBorne reports whether a customer or a payout bears the bank's debit of an id already.
func IsDebitBorne(r store.Reader, tenant, external string) bool {
	external = bookingID(r, tenant, external, true)
	_, isDebit, isBooked := booked(r, externalOf(tenant, Bank, external))
	u, _ := FindUnmatched(r, tenant, Bank, external)
	return isBooked && isDebit || u.Debit && (u.Cleared == AsDebit || u.Cleared == AsSplit)
}
