// Package virtuoz has no code. The folders below it are the domains that only the VirtuOZ API uses: its users (member) and their
// permissions (rbac), their money (funds) and its currencies (asset), escrow, compliance, published texts (content), the helpdesk
// (ticket), the events of all these (history), and what its operators change at run time (platform).
//
// VirtuOZ's crypto deposits and withdrawals are in fsm/custody, whose states MyPayVerse shares. Bank transfers belong in
// fsm/payment, and routes in http/virtuoz.
package virtuoz
