package book

import (
	"cmp"
	"encoding/hex"
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// Payout is a payout with the name of its account.
type Payout struct {
	State    payment.Payment `cbor:"1,keyasint"`
	Debit    string          `cbor:"2,keyasint"`
	Repeated bool            `cbor:"3,keyasint,omitempty"`           // the request repeated an earlier one with the same reference
	Texts    string          `cbor:"4,keyasint,omitempty" since:"6"` // its metadata, sealed
	Fee      *PayoutFee      `cbor:"5,keyasint,omitempty" since:"6"`
	// HasTexts replaces Texts in the result of a command. See HoldTexts.
	HasTexts bool `cbor:"6,keyasint,omitempty" since:"7"`
}

// DescribePayout returns a payout together with the name of its account, its metadata and its fee.
func DescribePayout(r store.Reader, p payment.Payment) Payout {
	detail, hold, hasFee := feeOfPayout(r, &p)
	described := Payout{State: p, Debit: ledger.NameOf(r, p.Wallet), Texts: detail.Texts.Sealed}
	if hasFee {
		described.Fee = &PayoutFee{Terms: Fee{Credit: ledger.NameOf(r, hold.Credit), Amount: hold.Amount}, Record: detail.Fee}
	}
	return described
}

// TaggedPayouts iterates over the payouts whose metadata has all the given tags, in the order in which they were made. A
// payout keeps its metadata with its hold, so it yields a zero payout for each other hold that has the first tag.
func TaggedPayouts(order store.Order, r store.Reader, l Ledger, tags []store.Bytes16, after store.Cursor) iter.Seq2[store.Cursor, payment.Payment] {
	return func(yield func(store.Cursor, payment.Payment) bool) {
		for at, hold := range SearchHolds(r, HoldFilter{Ledger: l, Tags: tags, Order: order, After: after}) {
			var p payment.Payment
			if hold != nil {
				detail, _ := holdDetails.Get(r, hold.ID)
				p, _ = payment.LedgerPayout(r, detail.Payout)
			}
			if !yield(at, p) {
				return
			}
		}
	}
}

// Status is the status that the ledger API shows.
func (p *Payout) Status() string { return p.State.LedgerStatus() }

// FindPayout returns a payout of a ledger.
func FindPayout(r store.Reader, name string, id store.ID) (Payout, error) {
	p, found := payment.LedgerPayout(r, id)
	if !found || p.Ledger() != name {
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
	Texts     Texts         `cbor:"7,keyasint,omitempty" since:"6"` // become those of the payout's hold
	Fee       *Fee          `cbor:"8,keyasint,omitempty" since:"6"`
	// BankAccount names the bank account that is to pay. It is empty for the default of the currency. See PayingBank.
	BankAccount string `cbor:"9,keyasint,omitempty" since:"6"`
}

// OrderPayout creates a payout, and holds its money until the bank has paid it. A repeated request returns the original
// payout in its current state.
var OrderPayout = fsm.Command[PayoutOrder, Payout]{
	Name: "book.order_payout/1", Since: bankVersion, Rejects: fsm.Rejections{
		ErrReadOnly, ErrNoBank, ErrReference, ErrNoAccount, ErrInvalid, ledger.ErrFunds, ledger.ErrFrozen, ledger.ErrClosed, ledger.ErrTooLarge,
		ledger.ErrCurrency, identity.ErrScopeMissing, ErrUnknownBank, payment.ErrRetired,
	},
	Words: fsm.Words{Title: "Payout request"},
}

func orderPayout(ctx *fsm.Context, c PayoutOrder) (Payout, error) {
	name, err := writableBankLedger(ctx)
	if err != nil {
		return Payout{}, err
	}
	p := payment.Payment{
		ID: payment.PayoutID(ctx, name, c.Reference.Text), Status: payment.Requested, Amount: c.Amount, Destination: c.Payee,
		Out: payment.Outgoing{Reference: c.Reference.Text, Facts: hex.EncodeToString(c.Reference.Facts), Speed: c.Speed, NamedBank: c.BankAccount},
	}
	if err := checkNotInherited(ctx, name, PastPayout, c.Reference.Text); err != nil {
		return Payout{}, err
	}
	first, used := payment.LedgerPayout(ctx, p.ID)
	if used && (first.Out.Facts != p.Out.Facts || c.namesOtherBankThan(&first)) {
		return Payout{}, ErrReference.With(field("reference"), fsm.Text("payoutId", string(p.ID)))
	}
	if used {
		repeated := DescribePayout(ctx, first)
		repeated.Repeated = true
		return repeated, nil
	}
	debit, err := (&postingContext{ctx: ctx, ledger: name}).account(c.Debit, "debit")
	if err != nil {
		return Payout{}, err
	}
	b, err := PayingBank(ctx, name, c.BankAccount, debit.Currency, p.ID)
	if err != nil {
		return Payout{}, err
	}
	bound, _ := b.In(debit.Currency)
	p.Tenant = b.Tenant
	p.Out.Hold, err = c.placeHolds(ctx, p.ID, ledger.NameOf(ctx, bound.ID))
	if err != nil {
		return Payout{}, err
	}
	p.Wallet = debit.ID
	p.Currency = debit.Currency
	needsApproval := !legacyApprovesUncoveredPayouts(ctx) && Uncovered(ctx, &p) > 0
	if !needsApproval && bound.useLimit(ctx, c.Offset.today(ctx), c.Amount) {
		p.Status = payment.Approved
	}
	p, err = payment.Enter(ctx, p)
	return DescribePayout(ctx, p), err
}

// placeHolds reserves the amount of a new payout for the bound account, and its fee. It returns the hold of the amount.
func (c *PayoutOrder) placeHolds(ctx *fsm.Context, payout store.ID, bound string) (store.ID, error) {
	hold, err := placeHold(ctx, Placing{Posting: Posting{Debit: c.Debit, Credit: bound, Amount: c.Amount}, Texts: c.Texts})
	if err != nil {
		return "", err
	}
	detail := holdDetail{Hold: hold.State.ID, Texts: c.Texts, Payout: payout}
	if c.Fee != nil {
		detail.Fee.Hold, err = c.holdFee(ctx, payout)
	}
	holdDetails.Put(ctx, detail)
	return hold.State.ID, err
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

var approvedSums = store.NewTable("book.approved_sums", func(s *approvedSum) store.ID { return s.Account }).Since(bankVersion)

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
	e := Event{Ledger: a.Payout.Ledger(), At: ctx.Tick(), Type: PayoutUpdated, Subject: a.Payout.ID, PayoutStatus: a.Payout.Status}
	e.BankAccount = payment.BankAccountOf(a.Payout.Tenant)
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
	described := DescribePayout(r, p)
	if fee := described.Fee; fee != nil {
		fee.Record.ReturnTransaction = ""
		if p.Status != payment.Settled {
			fee.Record.Transaction = ""
		}
	}
	return described
}
