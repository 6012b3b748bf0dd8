package clearing

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// declineCleared declines on a new record. The earlier clearings stay on theirs, as forced ones.
func (a *attempt) declineCleared(d Decline) error {
	own := account.Begin(a.ctx, &a.account, a.Type)
	own.Reference, own.Card = a.Reference, a.Card
	own.Card.Forced, a.Reference = a.cleared.Number, a.cleared.Reference
	if err := a.takeOver(Unasked); err != nil {
		return err
	}
	a.Transaction = own
	return a.decline(a.ctx, d)
}

// takeOver books the record of earlier clearings anew, on the terms of their authorization.
// The partner is not asked about a payment that has happened.
func (a *attempt) takeOver(stage Stage) error {
	a.Counted, a.question, a.Card.ResponseCode = 0, Question{}, Approved
	if err := a.adopt(&payment{Transaction: a.cleared}, a.defaulted); err != nil {
		return err
	}
	before := a.posted()
	if stage == Held && a.Type != account.Withdrawal { // the hold may need what a lower price gives back
		if err := a.rebook(a.ctx, Unasked, &a.request.Message); err != nil {
			return err
		}
	}
	err := a.rebook(a.ctx, stage, &a.request.Message)
	a.tellReturn(a.ctx, before, a.posted())
	return err
}

// adopt gives the payment the postings and totals of early clearings, in its own currency. Those
// that have named another one keep their price, and those that have named none are priced anew.
func (p *payment) adopt(record *payment, d defaulted) error {
	c, first := &p.Card, &record.Card
	c.Captured, c.Refunded, c.Charged, c.Totals = first.Captured, first.Refunded, first.Charged, first.Totals
	if first.Original.Currency == c.Original.Currency {
		return nil
	}
	var errCaptured, errRefunded error
	c.Captured, errCaptured = p.worth(first.Captured.Billed)
	c.Refunded, errRefunded = p.worth(first.Refunded.Billed)
	atRate, errAtRate := record.atRate(first.Totals.AtRate - d.AtRate)
	named, errNamed := p.worth(atRate.Billed + first.Totals.Billed.Less(d.Billed).Billed)
	billed := named.Plus(d.Billed)
	c.Totals = account.Totals{Kept: true, AtRate: d.AtRate, Billed: billed, Partial: d.AtRate + billed.Original, Final: first.Totals.Final}
	return cmp.Or(errCaptured, errRefunded, errAtRate, errNamed)
}

// needs is by how much an approval lowers the available funds. What early clearings have paid
// is not needed again, and it is false if they leave nothing open.
func (a *attempt) needs() (ledger.Amount, bool) {
	withCharges := func(billed ledger.Amount) ledger.Amount {
		return billed + account.ChargesOf(a.ctx, a.Type, a.Card.Foreign, billed).Total()
	}
	if a.cleared.Number == 0 {
		return withCharges(a.Card.Asked.Billed), true
	}
	trial := a.payment
	trial.Card.Open = trial.Card.Asked
	errAdopt := trial.adopt(&payment{Transaction: a.cleared}, a.defaulted)
	due, open, err := trial.due(Unasked)
	if cmp.Or(errAdopt, err) != nil { // takeOver meets the same error
		return 0, false
	}
	paid := trial.posted()
	amount := withCharges(due.Plus(open).Billed) - paid.Billed - paid.charges
	if d, _ := byPayment.Get(a.ctx, store.Uint64(a.Number)); d.Status.favoursHolder() { // a lower price takes some of its credit back
		trial.Card.Captured = due
		amount += max(0, d.Amount-d.owed(&trial.Transaction))
	}
	return amount, open.Billed > 0
}
