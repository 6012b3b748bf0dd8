package task

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyMayHaveManualCorrections reports whether people may have corrected Stripe's payments by hand. That is so in a ledger
// that began before version 2, which had no reconciliation.
func legacyMayHaveManualCorrections(r store.Reader) bool { return fsm.BeganAt(r) < 2 }

// legacyCursor lets the reconciliation of such a ledger go back only as far as the operator asks.
func legacyCursor(r store.Reader, stored payment.ProviderCursor, now store.Time) payment.ProviderCursor {
	from := min(cmp.Or(settings.StripeReconcileFrom.Of(r), now), now)
	if stored.Since == 0 || from < stored.From {
		return payment.ProviderCursor{Since: from, From: from}
	}
	return stored
}
