package admin

import (
	"slices"

	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// keyedTerms returns the terms of the file's payouts, each a hash of amount and payee, as the keyed hashes that the command
// carries.
func (f *SentFile) keyedTerms(hashes *secret.Tokens) (keyed []payment.Terms) {
	for _, terms := range f.Terms {
		keyed = append(keyed, terms.Keyed(hashes.Name))
	}
	return keyed
}

// withOtherTerms returns the ledger payouts whose amount or payee differs from what a sent file has under the same id. That
// happens if a restore has lost a payout, and the ledger's client has since ordered a different one under the same reference.
func (in *Resume) withOtherTerms(v *store.View, people *personal.Reader) (ids []store.ID) {
	for _, file := range in.Files {
		for i, sent := range file.Terms {
			p, known := payment.PayoutInLedger(v, payment.LedgerOf(in.Tenant), file.Payouts[i])
			if !known || !p.OfLedger() || sent == "" {
				continue
			}
			to := personal.Value[payment.BankAccount](people, p.Destination)
			if !slices.Contains(bankfile.SpellingsOf(p.Amount, p.Currency, to.Number), sent) {
				ids = append(ids, p.ID)
			}
		}
	}
	return ids
}
