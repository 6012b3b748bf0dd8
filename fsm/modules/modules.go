// Package modules is the one list of all domains.
package modules

import (
	"coffer/fsm"
	"coffer/fsm/access"
	"coffer/fsm/account"
	"coffer/fsm/approval"
	"coffer/fsm/card"
	"coffer/fsm/checkpoint"
	"coffer/fsm/clearing"
	"coffer/fsm/client"
	"coffer/fsm/compliance"
	"coffer/fsm/content"
	"coffer/fsm/custody"
	"coffer/fsm/donation"
	"coffer/fsm/escrow"
	"coffer/fsm/exchange"
	"coffer/fsm/file"
	"coffer/fsm/funds"
	"coffer/fsm/governance"
	"coffer/fsm/history"
	"coffer/fsm/holder"
	"coffer/fsm/hotwallet"
	"coffer/fsm/identity"
	"coffer/fsm/issuing"
	"coffer/fsm/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/limits"
	"coffer/fsm/member"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/platform"
	"coffer/fsm/reputation"
	"coffer/fsm/seal"
	"coffer/fsm/serial"
	"coffer/fsm/settings"
	"coffer/fsm/settlement"
	"coffer/fsm/ticket"
	"coffer/fsm/transfer"
	"coffer/fsm/treasury"
	"coffer/fsm/wallet"
	"coffer/store"
)

// All lists every domain, core domains first, in the order in which hooks run.
func All() []fsm.Module {
	return []fsm.Module{
		settings.Module(),
		serial.Module(),
		identity.Module(),
		limits.Module(),
		outbox.Module(),
		history.Module(),
		file.Module(),
		kyc.Module(),
		reputation.Module(),
		ledger.Module(),
		wallet.Module(),
		approval.Module(),
		access.Module(),
		settlement.Module(),
		payment.Module(),
		member.Module(),
		funds.Module(),
		custody.Module(),
		hotwallet.Module(),
		holder.Module(),
		account.Module(),
		issuing.Module(),
		compliance.Module(),
		donation.Module(),
		governance.Module(),
		platform.Module(),
		content.Module(),
		client.Module(),
		card.Module(),
		clearing.Module(),
		escrow.Module(),
		exchange.Module(),
		transfer.Module(),
		seal.Module(),
		ticket.Module(),
		treasury.Module(),
		checkpoint.Module(),
	}
}

// Retention is how long request ids are remembered, in microseconds.
func Retention(r store.Reader) int64 { return settings.RequestKeep.Of(r) }
