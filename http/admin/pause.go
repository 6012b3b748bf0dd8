package admin

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/api"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// Pause describes a tenant's payouts after a restore. An operator needs it to work out which batches the bank has received.
type Pause struct {
	Restore     string       `json:"restore" doc:"When the last restore or recovery was, and of what"`
	Paused      bool         `json:"paused"`
	Resumed     bool         `json:"resumed"`
	LastBatch   uint64       `json:"lastBatch" doc:"The last one that the backup knows; 0 for none"`
	LastBatchAt api.Time     `json:"lastBatchAt,omitzero"`
	Unsent      []OpenPayout `json:"unsent" doc:"Payouts of the backup that count as not sent"`
}

// OpenPayout is a payout that counts as unsent in the backup, but may have gone to the bank after the backup was made.
type OpenPayout struct {
	ID       store.ID       `json:"id"`
	Status   payment.Status `json:"status"`
	Amount   ledger.Amount  `json:"amountMinor"`
	Currency string         `json:"currency"`
}

func (a *area) pause(c *api.Call, in tenantOf) (out Pause, err error) {
	err = c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		restore := payment.RestoreOf(v, in.Tenant)
		if restore.Epoch == 0 {
			return payment.ErrNoRestore
		}
		last := payment.LatestBatch(v, in.Tenant, func(b *payment.Batch) bool { return b.At < restore.Time })
		out = Pause{
			Restore: describeRestore(restore), Paused: payment.Paused(v, in.Tenant), Resumed: restore.Resumed,
			LastBatch: last.Number, LastBatchAt: api.Time(last.At), Unsent: unsentBefore(v, in.Tenant, restore.Time),
		}
		return nil
	})
	return out, err
}

// unsentBefore lists a tenant's payouts that were requested before the time at, and are not in any batch.
func unsentBefore(v *store.View, tenant string, at store.Time) []OpenPayout {
	list := []OpenPayout{}
	for _, status := range []payment.Status{payment.Approved, payment.Requested} {
		for _, p := range payment.ByStatus(v, tenant, payment.Out, status, nil) {
			if p.Unsent() && p.CreatedAt < at {
				list = append(list, OpenPayout{p.ID, p.Status, p.Amount, p.Currency})
			}
		}
	}
	if tenant != identity.VirtuOZ {
		return list
	}
	for _, t := range funds.Waiting(v, funds.PendingQueue, nil) {
		if t.Undecided() && t.CreatedAt < at {
			list = append(list, OpenPayout{t.ID, payment.Requested, t.Amount, t.Currency})
		}
	}
	return list
}

func describeRestore(r payment.Restore) string {
	return fmt.Sprintf("The cluster was restored or recovered at %s (epoch %d; each restore or recovery starts a new one): %s.", r.Time, r.Epoch, r.Reason)
}

// checkPause returns payment.ErrPaused while a tenant's exports are paused after a restore. The command would reject the
// request too, but this error also names the restore and says how to resume. It also covers the moment after the first start of
// a restored node, when the restore is not yet recorded in the log.
func checkPause(v *store.View, tenant string) error {
	restore := payment.RestoreOf(v, tenant)
	switch {
	case fsm.RestoredEpoch(v) > max(restore.Epoch, 1):
		return payment.ErrPaused.With(fsm.Text("reason", "the node is still recording the restore. Try again shortly."))
	case payment.Paused(v, tenant):
		return payment.ErrPaused.With(fsm.Text("reason", describeRestore(restore)+" To see which payouts may have been sent and how to resume, run coffer payment resume --ledger "+payment.LedgerOf(tenant)))
	}
	return nil
}

// restoreWarning returns a warning that the bank may have received payouts of a batch before a restore. It matters where
// a batch was made without a pause, as was possible before version 7. Until exports are resumed, the first batch after the
// restore gets the warning, and so does each later batch that has a payout from the backup.
func restoreWarning(v *store.View, tenant string, batch []bankfile.Payout) string {
	restore := payment.RestoreOf(v, tenant)
	if restore.Epoch == 0 || restore.Resumed {
		return ""
	}
	older := slices.DeleteFunc(slices.Clone(batch), func(p bankfile.Payout) bool {
		if t, ok := funds.Get(v, store.ID(p.ID)); ok {
			// Use the time of the VirtuOZ request, because its payment is created only when the request is approved.
			return t.CreatedAt > restore.Time
		}
		stored, _ := payment.Get(v, tenant, store.ID(p.ID))
		return stored.CreatedAt > restore.Time
	})
	if len(older) == 0 && restore.Exported {
		return ""
	}
	sentences := []string{
		describeRestore(restore),
		fmt.Sprintf("The bank may have received %d of these payouts before that restore or recovery.", len(older)),
		"Before you send this file, compare it with all files sent since the backup, and remove the payouts that are already in them.",
	}
	if legacyExportsAfterRestore(v) {
		sentences = append(sentences, "Once the upgrade is finalized with coffer cluster finalize-upgrade, exports pause after a restore instead.")
	}
	return strings.Join(sentences, " ")
}
