// Package notice has the words in which users are told of things. They are made when
// somebody reads them, so no row holds a text.
package notice

import (
	"strings"

	"coffer/fsm/money"
	"coffer/fsm/outbox"
)

// words are what a kind of notices says. Every kind that is sent stands here.
var words = []struct{ kind, title, body string }{
	{"deposit_received", "Money has arrived", "{amount} is in your wallet."},
	{"payment_received", "Payment received", "You received {amount}."},
	{"wallet_charged", "Payment made", "A merchant charged you {amount}."},
	{"refund_issued", "Refund", "{amount} was refunded."},
	{"payout_approved", "Payout approved", "{amount} is on its way."},
	{"payout_paid", "Payout paid", "{amount} has been paid out."},
	{"payout_rejected", "Payout returned", "{amount} and its fee are back in your wallet."},
	{"wallet_frozen", "Wallet frozen", "No money goes in or out. Please contact support."},
	{"wallet_unfrozen", "Wallet active again", "You can use it as before."},
	{"kyc_verified", "Identity verified", "Your limits have been raised."},
	{"kyc_rejected", "Identity not verified", "See the reason, and submit your data again."},
	{"charge_flagged", "Unusual payment", "A payment of {amount} looked risky. If it was not you, revoke the card."},
	{"donation_received", "Donation received", "Your campaign received {amount}."},
	{"rank_promoted", "New rank", "You have reached the rank {ref}."},
}

// Kinds lists all kinds, which users can mute.
func Kinds() []string {
	kinds := make([]string, len(words))
	for i, w := range words {
		kinds[i] = w.kind
	}
	return kinds
}

// Text is what a notice says.
func Text(n *outbox.Notice) (title, body string) {
	for _, w := range words {
		if w.kind == n.Kind {
			amount := money.Format(n.Amount, n.Currency) + " " + n.Currency
			return w.title, strings.NewReplacer("{amount}", amount, "{ref}", n.Ref).Replace(w.body)
		}
	}
	return n.Kind, ""
}
