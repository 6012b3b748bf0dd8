package bank

import (
	"fmt"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/rail/bankimport"
	"coffer/store"
)

func splitFields() []console.Field {
	return []console.Field{
		{Name: "payouts", Label: "Batches or payouts", List: true, Optional: true, Hint: "Their numbers or ids. A batch stands for its payouts that await a debit."},
		{Name: "amounts", Label: "Further amounts", Type: "textarea", Optional: true, Hint: "One on each line, such as that of a payout which a restore has lost."},
	}
}

// readParts turns what was typed into the payouts and the amounts of a split. What it does not know, the command refuses.
func (c clearer) readParts(call *api.Call, in clearRequest, order *payment.Clear) error {
	hashes, err := c.Personal.Hashes(call)
	if err != nil {
		return err
	}
	return call.Read(func(v *store.View) error {
		line, _ := payment.GetUnmatched(v, in.Tenant, in.ID)
		for typed := range strings.Lines(in.Amounts) {
			if strings.TrimSpace(typed) == "" {
				continue
			}
			amount, err := money.ReadAmount(strings.TrimSpace(typed), line.Currency)
			if err != nil {
				return api.Invalid("amounts", fmt.Sprintf("have %.40q, which %v", strings.TrimSpace(typed), err))
			}
			order.Amounts = append(order.Amounts, ledger.Amount(amount))
		}
		for _, typed := range in.Payouts {
			room := payment.MaxParts - len(order.Amounts) - len(order.Payouts)
			if room <= 0 {
				return api.Invalid("payouts", "and the amounts are more than 1,000")
			}
			ids := payoutsOf(v, &line, typed, room)
			if len(ids) == 0 {
				return api.Invalid("payouts", fmt.Sprintf("name the batch %.40q, in which no payout awaits a debit", typed))
			}
			for _, id := range ids {
				order.Payouts = append(order.Payouts, bankimport.ShareOf(hashes, id))
			}
		}
		return nil
	})
}

// payoutsOf returns the payout that an id or its 32 digits name, or up to so many of those that await their debit in a batch.
// A batch is named by its number or its MsgId.
func payoutsOf(v *store.View, line *payment.Unmatched, typed string, most int) (ids []store.ID) {
	if p, found := payment.PayoutByDigits(v, line.Tenant, typed); found {
		return []store.ID{p.ID}
	}
	number, isBatch := bankimport.BatchNumberOf(v, line.Tenant, typed)
	if !isBatch {
		return []store.ID{store.ID(typed)}
	}
	for _, p := range payment.InBatch(v, line.Tenant, number) {
		if len(ids) < most && p.Currency == line.Currency && p.AwaitsDebit(v) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// describeSplit shows the second person each part.
func describeSplit(v *console.Visit, u payment.Unmatched, order payment.Clear, c *console.Card) {
	payouts, rest, err := u.PartsOf(v.View, &order)
	if err != nil {
		c.Unusual = append(c.Unusual, "One of its payouts has ended otherwise since, so this can only be rejected")
		return
	}
	for _, p := range payouts {
		c.Facts = append(c.Facts, console.F("Settles", console.Text("%v of batch %v<br>%v", console.Sum(p.Amount, p.Currency), p.Out.Batch, console.Mono(p.ID))))
	}
	for _, amount := range append(order.Amounts, rest) {
		if amount > 0 {
			c.Facts = append(c.Facts, console.F("Waits on its own", console.Sum(amount, u.Currency)))
		}
	}
}
