package funds_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
)

func TestAPayoutWhoseApprovalARestoreHasLostIsNotDecidedAgainOnceTheBankHasIt(t *testing.T) {
	f := start(t)
	id := f.payout(100)
	f.AsNode(func() { fsmtest.Must(f.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2}) })
	sent := []payment.Sent{{Number: 1, Payouts: []string{strings.TrimPrefix(string(id), "pay_")}}}
	f.Equal(bank.By(f.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: identity.VirtuOZ, Epoch: 2, Sent: sent}), int64(1))
	f.cannot(id, funds.Approve)
	f.cannot(id, funds.Decline)
	f.As(bank.Root)
	_ = fsmtest.Rejects(f.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.VirtuOZ}, payment.ErrNothingApproved)
	fsmtest.Must(f.Machine, payment.ImportOutcomes, payment.Outcomes{Tenant: identity.VirtuOZ, Rows: []payment.Outcome{{Payout: id, External: "x"}}})
	f.has(900, 0)
}
