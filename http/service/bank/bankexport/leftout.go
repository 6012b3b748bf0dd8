package bankexport

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// maxNamed is how many unfit payouts a refusal names.
const maxNamed = 20

// uncovered is the cause for which a payout is left out that is payment.Short.
const uncovered = "is not covered by its account's balance, because the bank has recalled a deposit or the account is overdrawn"

// noneFit is the refusal of an export that has left all payouts out, whether or not the format is to blame.
func noneFit(unfit []bankfile.Unfit, byFormat bool) error {
	if !byFormat {
		return payment.ErrNothingApproved.With(fsm.Text("reason", "Left out: "+Causes(unfit)))
	}
	return ErrFormat.With(fsm.Text("reason", fmt.Sprintf("none of the %d payouts can be written in this format: %s", len(unfit), Causes(unfit))))
}

// Causes names the first payouts with their causes.
func Causes(unfit []bankfile.Unfit) string {
	var causes []string
	for _, u := range unfit[:min(len(unfit), maxNamed)] {
		causes = append(causes, u.String())
	}
	return strings.Join(causes, "; ")
}

// omissionsAfter returns what is left out once an export has judged some payouts and found some of them
// unfit. Those that it has not judged stay listed. It is nil if nothing changes.
func omissionsAfter(v *store.View, tenant string, judged []payment.Payment, unfit []bankfile.Unfit) *payment.Omissions {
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
	if slices.Equal(before, after) && !slices.ContainsFunc(after, func(o payment.Omission) bool { return !o.IsMarked(v, tenant) }) {
		return nil
	}
	return &payment.Omissions{Tenant: tenant, Payouts: after}
}

func checksRoutingNumbers(v *store.View) bool { return settings.StrictRequests.Of(v) }

// dropUnroutable takes the payouts with a wrong routing number out of a trial batch, in every format, and returns them.
func dropUnroutable(v *store.View, trial *bankfile.Batch) (unfit []bankfile.Unfit) {
	if !checksRoutingNumbers(v) {
		return nil
	}
	trial.Payouts = slices.DeleteFunc(trial.Payouts, func(p bankfile.Payout) bool {
		isWrong := trial.HasWrongRoutingNumber(&p)
		if isWrong {
			unfit = append(unfit, bankfile.Unfit{Payout: p.ID, Reason: bankfile.WrongRoutingNumber})
		}
		return isWrong
	})
	return unfit
}
