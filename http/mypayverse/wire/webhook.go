package wire

import "coffer/http/api"

// Webhooks is how this surface writes and signs events (contract, section 8).
var Webhooks = api.TimestampedWebhooks("X-MyPayVerse-Signature", []string{
	"deposit.pending", "deposit.completed", "deposit.cancelled",
	"withdraw.waiting", "withdraw.completed", "withdraw.rejected", "withdraw.cancelled", "customer.problem",
})
