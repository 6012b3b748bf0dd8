package admin

import (
	"slices"

	"coffer/fsm/payment"
	"coffer/store"
)

// Each bank account of a ledger numbers its own batches. So the numbers in a request that covers several accounts are checked for
// one account after the other.

// tenantOf returns the tenant that has sent one of the request's files.
func (in *Resume) tenantOf(file *SentFile) string {
	if !in.OfAll {
		return in.Tenant
	}
	return payment.TenantOf(in.Tenant, file.BankAccount)
}

// compareAccounts checks the batch numbers of each bank account in a command, and finds the approved payouts that no file has. It
// also returns the files that the command is to carry: those that were not refused, under numbers that are free.
func compareAccounts(v *store.View, command payment.Resume) (out Resumed, sent []payment.Sent) {
	isRefused := func(file payment.Sent) bool { return file.IsRefused(v, command.TenantOf(&file)) }
	all := slices.DeleteFunc(slices.Clone(command.Sent), isRefused)
	for _, tenant := range command.Tenants(v) {
		isOthers := func(file payment.Sent) bool { return command.TenantOf(&file) != tenant }
		own := payment.Resume{Tenant: tenant, Sent: slices.DeleteFunc(slices.Clone(command.Sent), isOthers)}
		numbers := BatchNumbers{BankAccount: payment.BankAccountOf(tenant), Gaps: gapsOf(v, own)}
		own.Sent = slices.DeleteFunc(own.Sent, isRefused)
		numbers.Reused = reusedNumbers(v, own)
		passed, revived := passedOver(v, own, all)
		out.PassedOver = append(out.PassedOver, passed...)
		out.Restored = append(out.Restored, revived...)
		renumber(v, &own)
		sent = append(sent, own.Sent...)
		if command.OfAll {
			out.Numbers = append(out.Numbers, numbers)
		} else {
			out.Gaps = numbers.Gaps
			out.Reused = numbers.Reused
		}
	}
	return out, sent
}

// stillToResume names the bank accounts of the command's ledger that will keep its exports paused after the command.
func stillToResume(v *store.View, command payment.Resume) (names []string) {
	covered := command.Tenants(v)
	for _, tenant := range payment.UnresumedTenants(v, payment.LedgerOf(command.Tenant)) {
		if !slices.Contains(covered, tenant) {
			names = append(names, payment.BankAccountOf(tenant))
		}
	}
	return names
}
