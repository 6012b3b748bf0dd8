package admin

import (
	"slices"

	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// keyedTerms are the terms of a file's payouts as its command carries them.
func (f *SentFile) keyedTerms(hashes *secret.Tokens) (keyed []payment.Terms) {
	for _, terms := range f.Terms {
		keyed = append(keyed, terms.Keyed(hashes.Name))
	}
	return keyed
}

// withOtherTerms finds the payouts that a ledger's program has ordered since the restore, under the reference of
// a lost one that has paid something else.
func (in *Resume) withOtherTerms(v *store.View, people *personal.Reader) (ids []store.ID) {
	for _, file := range in.Files {
		for i, sent := range file.Terms {
			p, known := payment.PayoutByDigits(v, in.Tenant, file.Payouts[i])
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
