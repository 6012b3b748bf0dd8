// Package qash has no code. The folder below it is the one domain that only the Qash API uses: currency exchange.
//
// The rest of Qash is made of shared domains. Its partners are in fsm/identity, their balances in fsm/payment/settlement, and its
// payouts in fsm/payment. Its routes are in http/qash.
package qash
