package book

import (
	"encoding/hex"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// Payout is a payout with the name of its account.
type Payout struct {
	State    payment.Payment `cbor:"1,keyasint"`
	Debit    string          `cbor:"2,keyasint"`
	Repeated bool            `cbor:"3,keyasint,omitempty"` // its reference was known
}

// DescribePayout adds the name of its account to a payout.
func DescribePayout(r store.Reader, p payment.Payment) Payout {
	return Payout{State: p, Debit: ledger.NameOf(r, p.Wallet)}
}

// Status is that of the payment, but "cancelled" where it was not the bank that has failed it.
func (p *Payout) Status() string {
	if p.State.Status == payment.Failed && p.State.Reason == payment.Cancelled {
		return payment.Cancelled
	}
	return string(p.State.Status)
}

// FindPayout returns a payout of a ledger.
func FindPayout(r store.Reader, name string, id store.ID) (Payout, error) {
	p, found := payment.LedgerPayout(r, id)
	if !found || p.Tenant != name {
		return Payout{}, payment.ErrNoPayout.With(field("id"))
	}
	return DescribePayout(r, p), nil
}

// PayoutOrder is the input of OrderPayout.
type PayoutOrder struct {
	Reference Reference     `cbor:"1,keyasint"`
	Debit     string        `cbor:"2,keyasint"`
	Amount    ledger.Amount `cbor:"3,keyasint"`
	Payee     string        `cbor:"4,keyasint"` // a payment.BankAccount under the appliance's key
	Offset    Offset        `cbor:"5,keyasint,omitempty"`
}

// OrderPayout holds money until the bank has paid it. A repetition returns the first payout as it is now.
var OrderPayout = fsm.Command[PayoutOrder, Payout]{Name: "book.order_payout/1", Since: BankVersion, Rejects: fsm.Rejections{
	ErrReadOnly, ErrNoBank, ErrReference, ErrNoAccount, ErrInvalid, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge,
}}

func orderPayout(ctx *fsm.Context, c PayoutOrder) (Payout, error) {
	b, err := banking(ctx)
	if err != nil {
		return Payout{}, err
	}
	binding, _ := payment.BindingOf(ctx, b.Ledger)
	p := payment.Payment{
		ID: binding.PayoutID(c.Reference.Text), Tenant: b.Ledger, Status: payment.Requested, Amount: c.Amount, Destination: c.Payee,
		Out: payment.Outgoing{Reference: c.Reference.Text, Facts: hex.EncodeToString(c.Reference.Facts)},
	}
	first, used := payment.LedgerPayout(ctx, p.ID)
	if used && first.Out.Facts != p.Out.Facts {
		return Payout{}, ErrReference.With(field("reference"), fsm.Text("payoutId", string(p.ID)))
	}
	if used {
		return Payout{State: first, Debit: c.Debit, Repeated: true}, nil
	}
	debit, err := (&clerk{ctx: ctx, ledger: b.Ledger}).account(c.Debit, "debit")
	if err != nil {
		return Payout{}, err
	}
	bound, hasCurrency := b.In(debit.Currency)
	if !hasCurrency {
		return Payout{}, ErrNoBank.With(field("debit"), fsm.Text("reason", "is in "+debit.Currency+", in which no account is bound to the bank"))
	}
	hold, err := placeHold(ctx, Placing{Posting: Posting{Debit: c.Debit, Credit: ledger.NameOf(ctx, bound.ID), Amount: c.Amount}})
	if err != nil {
		return Payout{}, err
	}
	holdDetails.Put(ctx, holdDetail{Hold: hold.State.ID, Payout: p.ID})
	p.Wallet = debit.ID
	p.Currency = debit.Currency
	p.Out.Hold = hold.State.ID
	if bound.useLimit(ctx, c.Offset.today(ctx), c.Amount) {
		p.Status = payment.Approved
	}
	p, err = payment.Enter(ctx, p)
	return Payout{State: p, Debit: c.Debit}, err
}

// approvedSum is what has been approved without a person on the latest day on which anything was.
type approvedSum struct {
	Account store.ID      `cbor:"1,keyasint"` // the bound one
	Day     ledger.Day    `cbor:"2,keyasint"`
	Sum     ledger.Amount `cbor:"3,keyasint"`
}

var approvedSums = store.NewTable("book.approved_sums", func(s *approvedSum) store.ID { return s.Account }).Since(BankVersion)

// useLimit counts an amount against the daily limit, unless it does not fit. A payout that fails gives nothing of it back.
func (a *BoundAccount) useLimit(ctx *fsm.Context, today ledger.Day, amount ledger.Amount) (fits bool) {
	used, _ := approvedSums.Get(ctx, a.ID)
	if used.Day < today {
		used = approvedSum{Account: a.ID, Day: today}
	}
	if amount > a.DailyLimit-used.Sum {
		return false
	}
	used.Sum += amount
	approvedSums.Put(ctx, used)
	return true
}

func payoutAdvanced(ctx *fsm.Context, a payment.Advance) error {
	e := Event{Ledger: a.Payout.Tenant, At: ctx.Tick(), Type: PayoutUpdated, Subject: a.Payout.ID, PayoutStatus: a.Payout.Status}
	if a.IsNew {
		e.Type = PayoutCreated
	}
	record(ctx, e)
	return nil
}

// Payout returns the payout of an event as that has left it.
func (e *Event) Payout(r store.Reader) Payout {
	p, _ := payment.LedgerPayout(r, e.Subject)
	if p.Status == e.PayoutStatus {
		return DescribePayout(r, p)
	}
	p.Status = e.PayoutStatus
	p.Reason = ""
	p.Out.ReturnTransaction = ""
	if p.Status != payment.Settled {
		p.Transaction = ""
	}
	return DescribePayout(r, p)
}
