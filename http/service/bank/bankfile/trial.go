package bankfile

import (
	"coffer/fsm/payment"
	"coffer/store"
)

// NewTrial returns a batch without payouts, with the bank account and the ACH profile that a tenant has now.
func NewTrial(r store.Reader, tenant string, now store.Time) Batch {
	trial := Batch{Batch: payment.Batch{Tenant: tenant, At: now, Version: store.VersionOf(r)}}
	trial.Debtor, _ = payment.BankOf(r, tenant) // a format that needs it says so
	originator, _ := payment.OriginatorOf(r, tenant)
	trial.ACH.Profile = originator.Profile
	return trial
}
