package ledger

import (
	"slices"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/http/api"
)

// describedEvents documents the payload of each event type for the OpenAPI document. It must agree with showEvent.
var describedEvents = []api.Event{
	{Name: "Transaction", Summary: "A transaction was booked or has changed", Types: eventTypesOf("transaction"), Data: transactionView{}},
	{Name: "Account", Summary: "An account was opened or has changed", Types: eventTypesOf("account"), Data: accountView{}},
	{Name: "Hold", Summary: "A hold was placed, has changed or has ended", Types: eventTypesOf("hold"), Data: holdView{}},
	{Name: "Screening", Summary: "A party or a screening has another status", Types: eventTypesOf("party", "screening"), Data: statusView{}},
	{Name: "Line", Summary: "A line of the bank has arrived or has changed", Types: eventTypesOf("line"), Data: bankLineView{}},
	{Name: "Payout", Summary: "A payout was ordered or has changed", Types: eventTypesOf("payout"), Data: payoutView{}},
	{Name: "Restore", Summary: "A restore has taken events back", Types: eventTypesOf("ledger"), Data: restoreView{}},
}

var webhookHeaders = []api.Parameter{
	{Name: "Webhook-Id", Doc: "The id of the event. Drop an event that you have seen before."},
	{Name: "Webhook-Timestamp", Doc: "The time of this attempt, in Unix seconds."},
	{Name: "Webhook-Signature", Doc: "The signatures of Standard Webhooks, one for each valid secret, with spaces between them."},
}

// eventTypesOf returns the event types whose name begins with one of the subjects and a dot, such as "hold.created" for "hold".
func eventTypesOf(subjects ...string) (types []string) {
	for _, name := range book.EventNames {
		subject, _, _ := strings.Cut(name, ".")
		if slices.Contains(subjects, subject) {
			types = append(types, name)
		}
	}
	return types
}
