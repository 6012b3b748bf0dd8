package book

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// The fee of a payout has a hold and transactions of its own. The payout's own transactions therefore move exactly what the
// bank's statement shows, and matching them needs to know nothing about fees.

// feeMember is the private field of an entry that names the payout whose fee the entry books or gives back.
const feeMember = "feeOf"

// Fee is what the account of a payout pays to another account of the ledger, in addition to the payout's amount.
type Fee struct {
	Credit string        `cbor:"1,keyasint"`
	Amount ledger.Amount `cbor:"2,keyasint"`
}

// FeeRecord says where the money of a payout's fee is. It is stored in the holdDetail of the payout's hold.
type FeeRecord struct {
	Hold              store.ID `cbor:"1,keyasint,omitempty"`
	Transaction       string   `cbor:"2,keyasint,omitempty"` // has booked the fee
	ReturnTransaction string   `cbor:"3,keyasint,omitempty"` // has given the fee back
}

// PayoutFee is the fee of a payout together with its record.
type PayoutFee struct {
	Terms  Fee       `cbor:"1,keyasint"`
	Record FeeRecord `cbor:"2,keyasint"`
}

// FeeOf returns the id of the payout whose fee an entry books or gives back, or an empty id.
func FeeOf(f *ledger.Fact) store.ID { return store.ID(f.PrivateText(feeMember)) }

// holdFee reserves the fee of a new payout, whose own amount is on hold already. It returns the id of the fee's hold.
func (c *PayoutOrder) holdFee(ctx *fsm.Context, payout store.ID) (store.ID, error) {
	// The daily limit and the approval cover only the payout's amount, so a fee needs the right to post.
	if key, _ := identity.FindKey(ctx, store.ID(ctx.Actor.ID)); !slices.Contains(key.Scopes, Write) {
		return "", identity.ErrScopeMissing.With(fsm.Text("required", Write), field("fee"))
	}
	if credit, _ := ledger.OwnID(ctx, ctx.Actor.Tenant, c.Fee.Credit); MirrorsBank(ctx, ctx.Actor.Tenant, credit) {
		return "", invalid("fee.credit", "must not be the account that mirrors the bank, because the bank does not receive the fee")
	}
	hold, err := placeHold(ctx, Placing{Posting: Posting{Debit: c.Debit, Credit: c.Fee.Credit, Amount: c.Fee.Amount}})
	if err != nil {
		return "", c.explainFee(err)
	}
	holdDetails.Put(ctx, holdDetail{Hold: hold.State.ID, Payout: payout})
	return hold.State.ID, nil
}

// explainFee turns the rejection of the fee's hold into one that fits the request: it names the field fee.credit, and
// reports what was available before the payout's own amount was held.
func (c *PayoutOrder) explainFee(err error) error {
	refusal, isRejection := fsm.AsRejection(err)
	if !isRejection {
		return err
	}
	explained := *refusal
	explained.Details = nil
	for _, detail := range refusal.Details {
		switch {
		case detail == field("credit"):
			detail = field("fee.credit")
		case detail.Name == "available":
			detail.Number += int64(c.Amount)
		}
		explained.Details = append(explained.Details, detail)
	}
	if ledger.ErrFunds.Is(err) {
		return explained.With(fsm.Number("required", int64(c.Amount+c.Fee.Amount)))
	}
	return &explained
}

// feeOfPayout returns the detail of a payout's hold, and the hold of its fee. It reports false if the payout has no fee.
func feeOfPayout(r store.Reader, p *payment.Payment) (holdDetail, ledger.Hold, bool) {
	detail, _ := holdDetails.Get(r, p.Out.Hold)
	if detail.Fee.Hold == "" {
		return detail, ledger.Hold{}, false
	}
	hold, _ := ledger.HoldOf(r, detail.Fee.Hold)
	return detail, hold, true
}

// releaseFee frees the fee of a payout that was cancelled or has failed.
func releaseFee(ctx *fsm.Context, p *payment.Payment) error {
	if _, hold, hasFee := feeOfPayout(ctx, p); hasFee {
		return releaseAndRecord(ctx, hold.ID)
	}
	return nil
}

// bookFee captures the fee of a payout that has just been settled on the given value date.
func bookFee(ctx *fsm.Context, p *payment.Payment, day ledger.Day) error {
	detail, hold, hasFee := feeOfPayout(ctx, p)
	if !hasFee {
		return nil
	}
	done, err := postFee(ctx, p, day, ledger.Posting{Debit: p.Wallet, Credit: hold.Credit, Amount: hold.Amount}, ledger.Text(holdMember, string(hold.ID)))
	if ledger.ErrTooLarge.Is(err) { // The bank has paid, so a fee that an account cannot count must not stop the settlement.
		return releaseAndRecord(ctx, hold.ID)
	}
	if err != nil {
		return err
	}
	hold, err = ledger.Take(ctx, hold, hold.Amount, true)
	if err != nil {
		return err
	}
	recordCapture(ctx, hold, done.ID)
	detail.Fee.Transaction = done.ID
	holdDetails.Put(ctx, detail)
	return nil
}

// checkFeeCanReturn refuses the return of a payout if the account that has received its fee is closed.
func checkFeeCanReturn(r store.Reader, p *payment.Payment) error {
	detail, hold, _ := feeOfPayout(r, p)
	if a, _ := ledger.Get(r, hold.Credit); detail.Fee.Transaction != "" && a.Flags&ledger.Closed != 0 {
		return ledger.ErrClosed.With(fsm.Text("account", ledger.NameOf(r, a.ID)))
	}
	return nil
}

// returnFee gives the fee of a payout that has just been returned to the given account.
func returnFee(ctx *fsm.Context, p *payment.Payment, to store.ID, day ledger.Day) error {
	detail, hold, _ := feeOfPayout(ctx, p)
	if detail.Fee.Transaction == "" || to == hold.Credit {
		return nil
	}
	done, err := postFee(ctx, p, day, ledger.Posting{Debit: hold.Credit, Credit: to, Amount: hold.Amount})
	if ledger.ErrTooLarge.Is(err) { // See bookFee. The payout then shows that its fee has not gone back.
		return nil
	}
	detail.Fee.ReturnTransaction = done.ID
	if err == nil {
		holdDetails.Put(ctx, detail)
	}
	return err
}

// postFee posts a fee or its return. That follows from what the bank has done, so it overrides limits, freezes and stops as
// the payout's settlement does. It is noted in the screening cases of the parties of both accounts.
func postFee(ctx *fsm.Context, p *payment.Payment, day ledger.Day, posting ledger.Posting, private ...ledger.Member) (Booked, error) {
	binding, _ := payment.BindingOf(ctx, p.Tenant)
	d := Draft{Day: day, Offset: Offset(binding.Offset)}
	d.Postings = []Posting{{Debit: ledger.NameOf(ctx, posting.Debit), Credit: ledger.NameOf(ctx, posting.Credit), Amount: posting.Amount}}
	t := ledger.Transaction{Overdraft: true, Private: append(private, ledger.Text(feeMember, string(p.ID)))}
	done, err := pastStops(ctx, posting, func() (Booked, error) { return postFor(ctx, &payment.Line{Tenant: p.Tenant}, &d, t) })
	if err == nil {
		noteInCases(ctx, p.Ledger(), posting, done.ID)
	}
	return done, err
}

// followFee books or gives back the fee of a payout that the postings of a line's booking have settled or returned. If the
// payout's account is closed, the fee goes where the first posting from the bank has put the returned money.
func (w *waitingLine) followFee(ctx *fsm.Context, p *payment.Payment, postings []Posting, day ledger.Day) error {
	if w.row.Debit {
		return bookFee(ctx, p, day)
	}
	if err := checkFeeCanReturn(ctx, p); err != nil {
		return err
	}
	to, _ := ledger.Get(ctx, p.Wallet)
	if to.Flags&ledger.Closed != 0 {
		bound, _ := w.bank.In(w.line.Currency)
		fromBank := slices.IndexFunc(postings, func(posting Posting) bool { return posting.Debit == ledger.NameOf(ctx, bound.ID) })
		to, _ = ledger.Named(ctx, p.Ledger(), postings[fromBank].Credit)
	}
	return returnFee(ctx, p, to.ID, day)
}

func checkPayoutFee(r store.Reader, p *payment.Payment, status ledger.HoldStatus) error {
	detail, hold, hasFee := feeOfPayout(r, p)
	if !hasFee {
		return nil
	}
	isBooked := detail.Fee.Transaction != ""
	wasTooLarge := status == ledger.Captured && hold.Status == ledger.Released
	follows := hold.Status == status || wasTooLarge
	isBackEarly := detail.Fee.ReturnTransaction != "" && p.Status != payment.Returned
	if !follows || isBooked != (hold.Status == ledger.Captured) || isBackEarly || hold.Account != p.Wallet {
		return fmt.Errorf("payout %s is %s, and the hold of its fee is %s with the record %+v", p.ID, p.Status, hold.Status, detail.Fee)
	}
	return nil
}
