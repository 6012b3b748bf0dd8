package admin

import (
	"fmt"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

// Confirmed is the response to approving the payouts that a restore has revived. It counts those that may now go to the bank.
type Confirmed struct {
	Count     int64 `json:"count"`
	Remaining int64 `json:"remaining,omitzero" doc:"Revived payouts that still wait, because one call takes at most 5,000"`
}

type revivedOf struct {
	Tenant string `json:"tenant" validate:"required,max=100"`
}

var revivalCodes = api.Codes{
	payment.ErrPaused.Code:      {Message: "The payout was restored from a backup, and the bank may already have received it."},
	payment.ErrPayoutState.Code: {Message: "No payout from a restored backup is ready for this decision. To see the payouts that need one, run coffer payment waiting."},
}

func (a *area) confirmAllRevived(c *api.Call, in revivedOf) (out Confirmed, err error) {
	var revival payment.Revival
	err = c.Read(func(v *store.View) error {
		revival = payment.AllRevived(v, in.Tenant, payment.MaxBatch)
		out.Remaining = int64(max(countRevived(v, in.Tenant)-payment.MaxBatch, 0))
		return nil
	})
	if err == nil {
		out.Count, err = payment.DecideRevived.Submit(c, a.Proposer, revival)
	}
	return out, err
}

func countRevived(r store.Reader, tenant string) (count int) {
	for range payment.RevivedPayouts(r, tenant) {
		count++
	}
	return count
}

// decideIfRevived approves or cancels a payout of any tenant, if a restore has revived it. For any other payout it does
// nothing, and returns the zero value.
func (a *area) decideIfRevived(c *api.Call, id store.ID, cancels bool) (out DecidedPayout, err error) {
	var revival payment.Revival
	err = c.Read(func(v *store.View) error {
		if p, tenant, isRevived := payment.RevivedPayout(v, id); isRevived {
			revival = payment.Revival{Tenant: tenant, Epoch: payment.RestoreOf(v, tenant).Epoch, Payout: id, Cancel: cancels}
			out = DecidedPayout{ID: id, Status: string(payment.Approved), Amount: p.Amount, Currency: p.Currency}
		}
		return nil
	})
	if err != nil || out.ID == "" {
		return out, err
	}
	if cancels {
		out.Status = payment.Cancelled
	}
	_, err = payment.DecideRevived.Submit(c, a.Proposer, revival)
	return out, err
}

// describeRevival describes revived payouts, with their totals, for the second operator who is asked to let them go to the
// bank.
func describeRevival(v *store.View, c payment.Revival) string {
	payouts := c.Payouts(v)
	sums := map[string]ledger.Amount{}
	for _, p := range payouts {
		sums[p.Currency] = sums[p.Currency].PlusCapped(p.Amount)
	}
	words := fmt.Sprintf("send all payouts of %s that were restored from a backup and may have been paid already (%d)", describeTenant(c.Tenant), len(payouts))
	switch {
	case c.Payout != "":
		words = fmt.Sprintf("send payout %s of %s, which was restored from a backup and may have been paid already", c.Payout, describeTenant(c.Tenant))
	case countRevived(v, c.Tenant) > len(payouts):
		words = fmt.Sprintf("send the newest payouts of %s that were restored from a backup and may have been paid already (%d; older ones stay pending approval)", describeTenant(c.Tenant), len(payouts))
	}
	for _, currency := range slices.Sorted(maps.Keys(sums)) {
		words += fmt.Sprintf(", %s %s", money.Format(sums[currency], currency), currency)
	}
	return words
}
