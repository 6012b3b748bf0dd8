package bank

import (
	"time"

	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/store"
)

// task is the order for a ledger's line. Its transaction gets no description, so the customer's statement has the
// bank's text and never the note of staff.
func (o *order) task(v *store.View, now time.Time) (clerk.Task, error) {
	if o.As == payment.AsDismissed {
		return clerk.TaskOf(o.Tenant, payment.EndUnmatched, payment.Ending{ID: o.ID, Reason: o.Note}), nil
	}
	l, _ := book.Find(v, o.line.Ledger())
	offset, err := books.OffsetAt(l.Zone, now)
	if err != nil {
		return clerk.Task{}, err
	}
	stated, _ := payment.LineOf(v, o.Tenant, o.line.External)
	booking := book.LineBooking{Line: stated.ID(), Offset: offset, NoPayout: o.NoPayout, Payer: o.Payer, Payouts: o.Payouts}
	rest := o.line.Amount - o.moved
	for _, id := range o.in.Others {
		other, _ := payment.GetUnmatched(v, o.Tenant, id)
		stated, _ = payment.LineOf(v, o.Tenant, other.External)
		booking.OtherLines = append(booking.OtherLines, stated.ID())
		rest += other.Amount
	}
	if o.in.As == asMatch && o.in.Account != "" {
		if err := o.addDifference(v, rest); err != nil {
			return clerk.Task{}, err
		}
	}
	for _, portion := range o.Portions {
		booking.Postings = append(booking.Postings, o.posting(v, portion))
		rest -= portion.Amount
	}
	switch {
	case o.Payer != "", len(o.Payouts) > 0, rest == 0 && len(o.transactions) == 0:
	case rest == 0 && len(o.transactions) == 1 && len(o.Portions) == 0:
		booking.Transaction = o.transactions[0]
	case len(o.in.Others) > 0 && len(o.transactions) > 1:
		return clerk.Task{}, api.Invalid("ids", "and the ticked items name several transactions, but several statement lines can be matched with only one transaction")
	case rest < 0, rest >= o.line.Amount, len(o.in.Others) > 0:
		return clerk.Task{}, api.Invalid("ids", "must, together with the ticked items, add up to the statement line’s amount; the difference is "+console.Sum(rest, o.line.Currency))
	default:
		booking.Cut = true
		booking.Transactions = o.transactions
	}
	return clerk.TaskOf(o.Tenant, book.BookLine, booking), nil
}

// addDifference gives an account what the matched transactions or payouts leave of the line.
func (o *order) addDifference(v *store.View, rest ledger.Amount) error {
	account, err := o.find(v, "account", o.in.Account)
	var ofPayouts []payment.Portion
	for _, share := range o.Payouts {
		p, _ := payment.LedgerPayout(v, share.Payout)
		ofPayouts = append(ofPayouts, payment.Portion{Account: p.Wallet, Amount: p.Amount})
		rest -= p.Amount
	}
	if len(ofPayouts) >= payment.MaxPieces {
		return api.Invalid("account", "must be empty when you match this many payouts; the difference becomes a separate unmatched line, which you can book afterwards")
	}
	if -rest > payment.MaxCharges(o.line.Amount) {
		return api.Invalid("account", "cannot take a difference of "+console.Sum(-rest, o.line.Currency)+", which is more than half of the statement line’s amount; check the ticked items")
	}
	if rest != 0 {
		o.Portions = append(ofPayouts, payment.Portion{Account: account, Amount: rest})
	}
	return err
}

// posting moves a portion in the direction of the line, or for an amount below zero against it.
func (o *order) posting(v *store.View, p payment.Portion) book.Posting {
	bank, other := ledger.NameOf(v, o.bound(v)), ledger.NameOf(v, p.Account)
	amount := o.side() * p.Amount
	if amount < 0 {
		return book.Posting{Debit: other, Credit: bank, Amount: -amount}
	}
	return book.Posting{Debit: bank, Credit: other, Amount: amount}
}
