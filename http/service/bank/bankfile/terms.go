package bankfile

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"regexp"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
)

// Terms is a short hash of how much a payout pays to which account. It is not keyed, so it must not be stored.
type Terms string

// TermsOf returns the Terms that SentTerms finds in the file of such a payout.
func TermsOf(amount ledger.Amount, currency, account string) Terms {
	return hashTerms(currency, money.Format(amount, currency), oneLine(account))
}

// SpellingsOf returns all Terms that the file of a payout may have, since a NACHA file spells the account in its own way.
func SpellingsOf(amount ledger.Amount, currency, account string) []Terms {
	return []Terms{TermsOf(amount, currency, account), TermsOf(amount, currency, ACHAccount(account))}
}

// Keyed returns the terms as the state may keep them, under a keyed hash.
func (t Terms) Keyed(hash func(text string) [16]byte) payment.Terms {
	if t == "" {
		return 0
	}
	sum := hash("terms of a payout " + string(t))
	return payment.Terms(binary.BigEndian.Uint64(sum[:]))
}

func hashTerms(parts ...string) Terms {
	sum := sha256.Sum256([]byte(strings.Join(parts, " ")))
	return Terms(hex.EncodeToString(sum[:8]))
}

var sentTerms = regexp.MustCompile(`(?s)Amt Ccy="(\w+)">([\d.]+)<.*?<CdtrAcct>\s*<Id>\s*(?:<IBAN>|<Othr>\s*<Id>)([^<]+)<`)

// SentTerms returns the Terms of the payouts that ReadSent finds in XML or NACHA, in their order. There are none for CSV.
func SentTerms(file []byte) (all []Terms) {
	if IsNACHA(file) {
		return sentNACHATerms(file)
	}
	if !sentMessage.Match(file) {
		return nil
	}
	for _, payout := range sentPayout.Split(string(file), -1)[1:] {
		var terms Terms
		found := sentTerms.FindStringSubmatch(payout)
		if found != nil {
			terms = hashTerms(found[1:]...)
		}
		all = append(all, terms)
	}
	return all
}
