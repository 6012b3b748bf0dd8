package admin

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/rail/bankfile"
	"coffer/store"
)

// mostNamed is how many unfit payouts a refusal names.
const mostNamed = 20

// noneFit is the refusal of an export that has left all payouts out.
func noneFit(unfit []bankfile.Unfit) error {
	var causes []string
	for _, u := range unfit[:min(len(unfit), mostNamed)] {
		causes = append(causes, u.String())
	}
	return errFormat.With(fsm.Text("reason", fmt.Sprintf("none of %d payouts is fit: %s", len(unfit), strings.Join(causes, "; "))))
}

// omissionsAfter returns what is left out once an export has judged some payouts and found some of them
// unfit. Those that it has not judged stay listed. It is nil if nothing changes, and before version 3.
func omissionsAfter(v *store.View, tenant string, judged []payment.Payment, unfit []bankfile.Unfit) *payment.Omissions {
	if store.VersionOf(v) < payment.LeaveOut.Since {
		return nil
	}
	isJudged := map[store.ID]bool{}
	for _, p := range judged {
		isJudged[p.ID] = true
	}
	before := payment.LeftOut(v, tenant)
	after := slices.DeleteFunc(slices.Clone(before), func(o payment.Omission) bool { return isJudged[o.Payout] })
	for _, u := range unfit {
		after = append(after, payment.Omission{Payout: store.ID(u.Payout), Cause: u.Reason})
	}
	after = after[:min(len(after), payment.MaxBatch)]
	if slices.Equal(before, after) {
		return nil
	}
	return &payment.Omissions{Tenant: tenant, Payouts: after}
}

// LeftOutPayout is an approved payout that an export could not write.
type LeftOutPayout struct {
	ID       store.ID      `json:"id"`
	Amount   ledger.Amount `json:"amount"`
	Currency string        `json:"currency"`
	Cause    string        `json:"cause,omitempty"`
}

// LeftOut lists such payouts of one bank account.
type LeftOut struct {
	Payouts []LeftOutPayout `json:"payouts"`
}

func (a *area) leftOut(c *api.Call, in tenantOf) (LeftOut, error) {
	out := LeftOut{Payouts: []LeftOutPayout{}}
	err := c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		for _, o := range payment.LeftOut(v, in.Tenant) {
			p, _ := payment.Get(v, in.Tenant, o.Payout) // LeftOut has found it
			out.Payouts = append(out.Payouts, LeftOutPayout{p.ID, p.Amount, p.Currency, o.Cause})
		}
		return nil
	})
	return out, err
}

type failRequest struct {
	tenantOf
	ID store.ID `json:"id" validate:"required,max=100"`
}

func (a *area) failLeftOut(c *api.Call, in failRequest) (LeftOutPayout, error) {
	err := c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		return checkPause(v, in.Tenant)
	})
	if err != nil {
		return LeftOutPayout{}, err
	}
	p, err := payment.FailLeftOut.Submit(c, a.Proposer, payment.Omitted{Tenant: in.Tenant, Payout: in.ID})
	return LeftOutPayout{ID: p.ID, Amount: p.Amount, Currency: p.Currency}, err
}
