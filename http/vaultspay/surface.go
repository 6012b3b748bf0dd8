// Package vaultspay is the VaultsPay surface: the servers of partners verify their users,
// open wallets, pay to IBANs and issue cards. Each partner is an app, and a tenant.
package vaultspay

import (
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/vaultspay/accounts"
	"coffer/http/vaultspay/webhooks"
	"coffer/http/vaultspay/webhooks/letter"
	"coffer/http/vaultspay/wire"
)

// areas stand in the order of the contract.
var areas = []func(api.Services) []api.Area{
	// Users, places and KYC.

	// Accounts and transactions.
	accounts.New,

	// Transfers.

	// Cards.

	// Rules, the card network and disputes.

	// Webhooks.
	webhooks.New,
}

// New makes the surface.
func New(s api.Services) api.Surface {
	surface := api.Surface{Name: wire.Surface, Title: "VaultsPay card issuing", Tenant: identity.VaultsPay, Webhooks: letter.Webhooks}

	surface.Off = "VAULTSPAY_CLIENT_ID is not set"
	return surface
}
