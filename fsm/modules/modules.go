// Package modules is the one list of all domains.
package modules

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/audit/archive"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/audit/seal"
	"coffer/fsm/audit/staff"
	"coffer/fsm/clerk"
	"coffer/fsm/custody"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/identity/sso"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/product/aevion/governance"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/product/qash/exchange"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/fsm/regulatory"
	"coffer/fsm/screening"
	"coffer/fsm/serial"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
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
		regulatory.Module(),
		screening.Module(),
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
		risk.Module(),
		mask.Module(),
		clearing.Module(),
		escrow.Module(),
		exchange.Module(),
		transfer.Module(),
		seal.Module(),
		ticket.Module(),
		treasury.Module(),
		checkpoint.Module(),
		book.Module(),
		webhook.Module(),
		sso.Module(),
		archive.Module(),
		link.Module(),
		unclaimed.Module(),
		clerk.Module(),
		staff.Module(),
	}
}

// Retention is how long request ids are remembered, in microseconds.
func Retention(r store.Reader) int64 { return settings.RequestKeep.Of(r) }
