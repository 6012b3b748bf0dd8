package bankfile

import (
	"cmp"
	"regexp"
	"strings"

	"coffer/fsm/money"
	"coffer/fsm/settings"
	"coffer/http/service/latin"
)

// Limits of a SEPA credit transfer.
const (
	sepaLongestName = 70
	sepaMaxCents    = 999_999_999_99
)

// isSEPA reports whether a payout is in euros, between two IBANs of the area, and within its limit.
func (p *Payout) isSEPA(debtor settings.Account) bool {
	from, fromIBAN := money.ParseIBAN(debtor.Number)
	to, toIBAN := money.ParseIBAN(p.To.Number)
	return p.Currency == "EUR" && p.Amount <= sepaMaxCents && fromIBAN && toIBAN && from.InSEPA() && to.InSEPA()
}

var (
	sepaSigns = strings.NewReplacer("&", "+", "_", "-", `"`, "'", "`", "'", ";", ",", "@", "(at)", "[", "(", "]", ")", "{", "(", "}", ")", `\`, "/")
	notSEPA   = regexp.MustCompile(`[^A-Za-z0-9/?:().,'+ -]`)
)

// sepaText writes a text in the characters that every SEPA bank has to take. A sign for which
// there is no near one becomes a full stop.
func sepaText(text string) string {
	return oneLine(notSEPA.ReplaceAllString(sepaSigns.Replace(spell(text)), "."))
}

// spell writes a text as one line of Latin letters.
func spell(text string) string { return latin.Spell(strings.ReplaceAll(oneLine(text), "€", "EUR")) }

func sepaName(name string) string {
	return cmp.Or(strings.TrimSpace(clip(sepaText(name), sepaLongestName)), notProvided)
}
