// Package vaultspay has no code. The folders below it are the domains that only the VaultsPay API uses: partners' apps and
// credentials (client), card holders (holder), their numbered accounts (account) and bank transfers (transfer), the life of a card
// (issuing), and card payments with their disputes (clearing).
//
// Balances and holds belong in fsm/wallet, and the bank's statements and payout files in fsm/payment. Routes and the cryptography of
// cards are in http/vaultspay.
package vaultspay
