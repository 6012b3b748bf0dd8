package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// debitVersion is the state-machine version since which a line can be cleared AsDebit.
const debitVersion = 3

// VersionNeeded keeps AsDebit, AsPayout and AsSplit out of the log until every node knows them.
func (c Clear) VersionNeeded() uint32 {
	return map[ClearAs]uint32{AsDebit: debitVersion, AsPayout: payoutVersion, AsSplit: payoutVersion}[c.As]
}

// Taking is the argument of DebitTaken: an unmatched debit that staff charge to a customer whose wallet belongs to another
// domain.
type Taking struct {
	Line  Unmatched
	From  store.ID // see Clear.To
	Owner store.ID // of the wallet; the listener fills it in
}

// DebitTaken asks the domain of the line's tenant to move the amount from the customer to the ledger.Payout account of the
// bank rail, even if the customer's balance does not cover it. The listener may reject with ErrNoPayee or
// ledger.ErrCurrency.
var DebitTaken = fsm.NewHook[*Taking]("payment.debit_taken")

// MayBeTaken reports whether the line is a debit that can be charged to a customer. A debit that names an open payout
// cannot, because the payout has already taken the customer's money.
func (u *Unmatched) MayBeTaken(r store.Reader) bool {
	p, named := payments.Get(r, u.Payment)
	namesOpenPayout := named && p.open()
	return u.Debit && !namesOpenPayout
}

// takeFrom charges a debit to a customer or a partner. The money has already left the bank, so neither a limit nor a lack of
// funds prevents the booking. Only a partner's debit is stored as a payment. For a customer, the result has only Tenant and
// Owner set.
func (u *Unmatched) takeFrom(ctx *fsm.Context, c *Clear) (Payment, error) {
	from := c.To
	line := Payment{Tenant: u.Tenant, Rail: Bank}
	if line.taken(ctx, u.External) {
		return Payment{}, wallet.ErrRefConflict
	}
	if err := c.checkNotPayout(ctx, u); err != nil {
		return Payment{}, err
	}
	defer u.traceToPostingAfter(ctx, ledger.Size(ctx))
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

// takeFromWallet charges a debit to a wallet of AEVION. While settings.FourEyes is on, it rejects a wallet of the requester
// or the approver.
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

// IsDebitBorne reports whether the debit with the given bank id has already been charged to a customer or matched with a
// payout.
func IsDebitBorne(r store.Reader, tenant, external string) bool {
	external = bookingID(r, tenant, external, true)
	_, isDebit, isBooked := booked(r, externalOf(tenant, Bank, external))
	u, _ := FindUnmatched(r, tenant, Bank, external)
	return isBooked && isDebit || u.Debit && (u.Cleared == AsDebit || u.Cleared == AsSplit)
}
