package mail

import (
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/history"
)

const (
	contract = "The escrow contract {{id}} for {{amount}} {{currency}} "
	signIn   = "Sign in to see more."
	notYou   = "If you did not expect this, reset your password and contact support."
)

// eventDrafts tell of events. They hold nothing that a customer has written.
var eventDrafts = map[history.Kind]draft{
	history.EscrowCreated:    {Subject: "You are party to a new escrow contract", Before: contract + "names you as a party.", After: signIn},
	history.EscrowFunded:     {Subject: "An escrow contract was funded", Before: contract + "was funded by the buyer.", After: signIn},
	history.EscrowReleased:   {Subject: "An escrow contract was released", Before: contract + "was released, so the money has been paid to you.", After: signIn},
	history.EscrowCancelled:  {Subject: "An escrow contract was cancelled", Before: contract + "was cancelled. No money has moved.", After: signIn},
	history.EscrowDisputed:   {Subject: "An escrow contract is disputed", Before: contract + "is disputed. You can add evidence.", After: signIn},
	history.DisputeRejected:  {Subject: "A dispute was rejected", Before: contract + "is no longer disputed, because the dispute was rejected. The money stays in escrow.", After: signIn},
	history.DisputeWithdrawn: {Subject: "A dispute was withdrawn", Before: contract + "is no longer disputed, because the dispute was withdrawn. The money stays in escrow.", After: signIn},
	history.EscrowResolved:   {Subject: "An escrow contract was resolved", Before: contract + "is closed: its dispute was decided, and the money was paid out of escrow accordingly.", After: signIn},
	history.PayoutUpdated:    {Subject: "News of your payout", Before: "Your payout {{id}} of {{amount}} {{currency}} has the status {{status}}.", After: signIn},
	history.DepositUpdated:   {Subject: "News of your deposit", Before: "Your deposit {{id}} of {{amount}} {{currency}} has the status {{status}}.", After: signIn},
	history.KYCUpdated:       {Subject: "Your identity check was decided", Before: "Your identity check has the status {{status}}.", After: signIn},
	history.AccountUpdated:   {Subject: "Your account was changed", Before: "{{change}} Your account is {{status}}.", After: notYou},
	history.SessionRevoked: {
		Subject: "One of your sessions was ended",
		Before:  "You were signed out of one session, because an old sign-in token of that session was used again. Somebody may have copied the token.", After: notYou,
	},
	history.WithdrawalUpdated: {Subject: "News of your withdrawal", Before: "Your withdrawal {{id}} of {{amount}} {{currency}} has the status {{status}}.", After: signIn},
	history.TicketUpdated:     {Subject: "Support has answered", Before: "Your ticket {{id}} has a reply from support. Its status is {{status}}.", After: signIn},
}

// changes say what has happened to an account.
var changes = map[string]string{
	"password": "Your password was changed.",
	"mfa":      "Your second factor was switched on or off.",
	"email":    "Your e-mail address was confirmed.",
	"role":     "The role of your account was changed.",
	"status":   "The status of your account was changed.",
}

// about fills in the variables of an event.
func (d draft) about(e history.Event) draft {
	d.Before = strings.NewReplacer(
		"{{id}}", string(e.Object), "{{status}}", e.Status, "{{change}}", changes[e.Fact("change").Text],
		"{{amount}}", asset.Format(ledger.Amount(e.Amount), e.Currency), "{{currency}}", e.Currency,
	).Replace(d.Before)
	return d
}
