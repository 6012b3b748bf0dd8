package wire

import "coffer/http/api"

// Webhooks is how this surface writes and signs events (contract, section 7).
var Webhooks = api.TimestampedWebhooks("X-Qash-Signature", []string{
	"user.status_changed", "kyc.updated", "transaction.completed", "payout.completed", "payout.failed", "payout.updated", "settlement.funded",
})
