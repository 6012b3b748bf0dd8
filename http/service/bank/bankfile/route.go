package bankfile

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
)

// eeaCountries are the members of the European Economic Area, and those parts of them that have
// a code of their own in a BIC and belong to it.
var eeaCountries = strings.Fields(`AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK
	AX GF GP MF MQ RE YT`)

// route is the way that a payout takes from the account holder's bank to the payee's. It decides
// what a file has to say of the payout.
type route struct {
	from, to string // the countries of the two banks, or empty where nothing tells
	sepa     bool
	// abroad says that the payout crosses a border, or goes through a correspondent because
	// its currency is foreign to a bank in the SEPA area.
	abroad bool
}

// routeFrom takes a card or a phone number, and a number of which no country is known, to be in
// the account holder's country.
func (p *Payout) routeFrom(debtor settings.Account) route {
	from := cmp.Or(bankCountry(debtor.Number, debtor.BIC), debtor.Address.Country)
	if money.IsRoutingNumber(debtor.BIC) {
		from = unitedStates
	}
	if !p.isToAccount() {
		return route{from: from, to: from}
	}
	payee := p.To.Electronic()
	r := route{from: from, to: cmp.Or(bankCountry(payee.Number, payee.BIC), payee.Country, payee.Address.Country, from)}
	r.sepa = p.isSEPA(debtor) && !isQRIBAN(payee.Number)
	holder, isIBAN := money.ParseIBAN(debtor.Number)
	foreignCurrency := isIBAN && holder.InSEPA() && !r.clears(p.Currency)
	crossesBorder := r.from != r.to && !r.withinSwitzerland()
	r.abroad = foreignCurrency || crossesBorder
	return r
}

// isToAccount tells a transfer to a bank account from one to a card or a phone number.
func (p *Payout) isToAccount() bool {
	_, isIBAN, _ := money.ReadAccount(p.To.Number)
	return isIBAN || p.Method == payment.ToAccount || p.Method == "bank_transfer"
}

// bankCountry is the country that an IBAN names, or else a BIC. It is empty if neither is one.
func bankCountry(number, bic string) string {
	iban, isIBAN, _ := money.ReadAccount(number)
	bic = bicOf(bic)
	switch {
	case isIBAN:
		return iban[:2]
	case bic != "":
		return bic[4:6]
	}
	return ""
}

// clears reports whether banks of the account holder's country, which is in the SEPA area, pay each
// other in a currency. The code of a national currency begins with that of its country.
func (r route) clears(currency string) bool {
	isDomesticFranc := currency == "CHF" && isSwiss(r.from)
	return currency == "EUR" || strings.HasPrefix(currency, r.from) || isDomesticFranc
}

func (r route) withinEEA() bool {
	return slices.Contains(eeaCountries, r.from) && slices.Contains(eeaCountries, r.to)
}

func (r route) withinSwitzerland() bool { return isSwiss(r.from) && isSwiss(r.to) }

// needsHolderAddress is true of all that goes abroad, except by SEPA within the EEA.
func (r route) needsHolderAddress() bool {
	isSEPAWithinEEA := r.sepa && r.withinEEA()
	return r.abroad && !isSEPAWithinEEA
}

// needsPayeeAddress is also true of all that a Swiss bank pays.
func (r route) needsPayeeAddress() bool { return r.needsHolderAddress() || isSwiss(r.from) }

// chargeBearer shares the charges within the EEA, where the law wants that in every currency.
// Elsewhere the account holder bears them, so that the payee gets the whole amount.
func (r route) chargeBearer() string {
	if r.withinEEA() {
		return "SHAR"
	}
	return "DEBT"
}

// spell writes a text in the characters that all banks on the route take. Those of SEPA are
// also those of SWIFT.
func (r route) spell(text string) string {
	switch {
	case r.sepa, r.abroad:
		return sepaText(text)
	case isSwiss(r.from):
		return swissText(text)
	}
	return oneLine(text)
}

// fit spells a text and cuts it to a number of characters.
func (r route) fit(text string, longest int) string {
	return strings.TrimSpace(clip(r.spell(text), longest))
}

// name is that of a party as the route carries it.
func (r route) name(name string) string {
	longest := longestText
	if r.sepa || isSwiss(r.from) {
		longest = sepaLongestName
	}
	return cmp.Or(r.fit(name, longest), notProvided)
}
