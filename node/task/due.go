package task

import (
	"context"

	"coffer/fsm"
	"coffer/fsm/card/clearing"
	"coffer/fsm/card/issuing"
	"coffer/fsm/custody"
	"coffer/fsm/custody/hotwallet"
	"coffer/fsm/file"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/payment"
	"coffer/fsm/wallet/account"
	"coffer/store"
)

// Files removes the files that nobody keeps.
func Files() Task { return whenDue("files", file.NextSweep, file.Sweep) }

// Cases ends the identity checks for which no documents have come in time.
func Cases() Task { return whenDue("cases", kyc.NextExpiry, kyc.ExpireCases) }

// Issuing renews and expires payment cards.
func Issuing() Task { return whenDue("issuing", issuing.NextDue, issuing.AttendDue) }

// Unsigned ends the payouts of hot wallets that were not decided or signed in time.
func Unsigned() Task { return whenDue("unsigned", hotwallet.NextExpiry, hotwallet.Expire) }

// Settlements makes the days of card issuers final.
func Settlements() Task { return whenDue("settlements", account.NextClose, account.CloseDays) }

// Authorizations ends the holds of card payments, and the decisions that a failed node has left open.
func Authorizations() Task { return whenDue("authorizations", clearing.NextExpiry, clearing.Expire) }

// Withdrawals ends those that were not signed in time, and plays the signer on the sandbox.
func Withdrawals() Task { return whenDue("withdrawals", custody.NextDue, custody.AttendDue) }

// Sandbox plays the bank for payouts on the sandbox rail.
func Sandbox() Task { return whenDue("sandbox", payment.NextPlay, payment.PlaySandbox) }

// whenDue submits a command that finds by itself what is due.
func whenDue(name string, next func(store.Reader) (store.Time, bool), command fsm.Command[fsm.Nothing, fsm.Nothing]) Task {
	return Task{
		Name: name,
		Next: func(r store.Reader, _ store.Time) (store.Time, bool) { return next(r) },
		Pass: func(ctx context.Context, lead Lead) error {
			_, err := command.Submit(lead.Caller(ctx), lead, fsm.Nothing{})
			return err
		},
	}
}
