// Package aevion has no code. The folders below it are the domains that only the AEVION API uses: virtual cards (mask), the scoring
// of their charges (risk), charity campaigns (donation), and proposals with their votes (governance).
//
// AEVION's wallets, payouts and reputation scores do not belong here, because shared code builds on them: see fsm/wallet,
// fsm/payment and fsm/identity/reputation. Its routes are in http/aevion.
package aevion
