package book

import (
	"cmp"
	"encoding/hex"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// Payout is a payout with the name of its account.
type Payout struct {
	State    payment.Payment `cbor:"1,keyasint"`
	Debit    string          `cbor:"2,keyasint"`
	Repeated bool            `cbor:"3,keyasint,omitempty"` // the request repeated an earlier one with the same reference
}

// DescribePayout returns a payout together with the name of its account.
func DescribePayout(r store.Reader, p payment.Payment) Payout {
	return Payout{State: p, Debit: ledger.NameOf(r, p.Wallet)}
}

// Status is the status that the ledger API shows.
func (p *Payout) Status() string { return p.State.LedgerStatus() }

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
	Payee     string        `cbor:"4,keyasint"` // a payment.BankAccount, encrypted with the appliance's key
	Offset    Offset        `cbor:"5,keyasint,omitempty"`
	Speed     payment.Speed `cbor:"6,keyasint,omitempty" since:"5"`
}

// OrderPayout creates a payout, and holds its money until the bank has paid it. A repeated request returns the original
// payout in its current state.
var OrderPayout = fsm.Command[PayoutOrder, Payout]{
	Name: "book.order_payout/1", Since: BankVersion, Rejects: fsm.Rejections{
		ErrReadOnly, ErrNoBank, ErrReference, ErrNoAccount, ErrInvalid, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge,
	},
	Words: fsm.Words{Title: "Payout request"},
}

func orderPayout(ctx *fsm.Context, c PayoutOrder) (Payout, error) {
	b, err := writableBank(ctx)
	if err != nil {
		return Payout{}, err
	}
	binding, _ := payment.BindingOf(ctx, b.Ledger)
	p := payment.Payment{
		ID: binding.PayoutID(c.Reference.Text), Tenant: b.Ledger, Status: payment.Requested, Amount: c.Amount, Destination: c.Payee,
		Out: payment.Outgoing{Reference: c.Reference.Text, Facts: hex.EncodeToString(c.Reference.Facts), Speed: c.Speed},
	}
	first, used := payment.LedgerPayout(ctx, p.ID)
	if used && first.Out.Facts != p.Out.Facts {
		return Payout{}, ErrReference.With(field("reference"), fsm.Text("payoutId", string(p.ID)))
	}
	if used {
		return Payout{State: first, Debit: c.Debit, Repeated: true}, nil
	}
	debit, err := (&postingContext{ctx: ctx, ledger: b.Ledger}).account(c.Debit, "debit")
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
	needsApproval := settings.OwnMoneyCoversPayouts.On(ctx) && Uncovered(ctx, &p) > 0
	if !needsApproval && bound.useLimit(ctx, c.Offset.today(ctx), c.Amount) {
		p.Status = payment.Approved
	}
	p, err = payment.Enter(ctx, p)
	return Payout{State: p, Debit: c.Debit}, err
}

// Uncovered returns how much of a payout is not covered by the balance of its account, if that is a revenue or equity
// account. The payout's money must be on hold. The uncovered part would be paid from other money at the bank, which may
// belong to customers. For any other kind of account the result is zero.
func Uncovered(r store.Reader, p *payment.Payment) ledger.Amount {
	a, _ := ledger.Get(r, p.Wallet)
	if a.Kind != ledger.Revenue && a.Kind != ledger.Equity {
		return 0
	}
	return min(max(-a.Free(), 0), p.Amount)
}

// approvedSum is the sum of the automatically approved payouts on the latest day that had any.
type approvedSum struct {
	Account store.ID      `cbor:"1,keyasint"` // the bound account
	Day     ledger.Day    `cbor:"2,keyasint"`
	Sum     ledger.Amount `cbor:"3,keyasint"`
}

var approvedSums = store.NewTable("book.approved_sums", func(s *approvedSum) store.ID { return s.Account }).Since(BankVersion)

// useLimit reports whether an amount fits within the daily limit, and if so adds it to the day's sum. A payout that
// later fails still counts against the limit.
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

func onPayoutAdvanced(ctx *fsm.Context, a payment.Advance) error {
	e := Event{Ledger: a.Payout.Tenant, At: ctx.Tick(), Type: PayoutUpdated, Subject: a.Payout.ID, PayoutStatus: a.Payout.Status}
	if state := a.Payout.BankState(); state != (payment.BankState{}) {
		e.BankState = &state
	}
	if a.IsNew {
		e.Type = PayoutCreated
	}
	record(ctx, e)
	return nil
}

// Payout returns the event's payout as it was right after the event.
func (e *Event) Payout(r store.Reader) Payout {
	p, _ := payment.LedgerPayout(r, e.Subject)
	p.RewindTo(*cmp.Or(e.BankState, &payment.BankState{}))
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
