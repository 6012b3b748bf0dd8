package bankfile

import (
	"cmp"
	"strings"

	"coffer/fsm/money"
	"coffer/fsm/payment"
)

// postalAddress is a structured address of ISO 20022.
type postalAddress struct {
	Street   string `xml:"StrtNm,omitempty"`
	Building string `xml:"BldgNb,omitempty"`
	Postcode string `xml:"PstCd,omitempty"`
	Town     string `xml:"TwnNm,omitempty"`
	State    string `xml:"CtrySubDvsn,omitempty"`
	Country  string `xml:"Ctry"`
}

// address is nil for one that no bank would take. It is also nil where SEPA needs none, because
// a bank is told no more of a person than it has to know.
func (r route) address(a money.Address) *postalAddress {
	if a.Check() != nil || r.sepa && !r.needsPayeeAddress() {
		return nil
	}
	return &postalAddress{
		Street: r.fit(a.Street, money.MaxStreet), Building: r.fit(a.Building, money.MaxBuilding), Postcode: r.fit(a.Postcode, money.MaxPostcode),
		Town: cmp.Or(r.fit(a.Town, money.MaxTown), notProvided), State: r.fit(a.State, money.MaxState), Country: a.Country,
	}
}

// ultimateDebtor returns the payer of a payout, or nil if it has none.
func (p *Payout) ultimateDebtor(r route) *party {
	if p.To.Payer.Name == "" {
		return nil
	}
	return &party{Name: r.name(p.To.Payer.Name)}
}

// clearingSystems has ISO's code for the system in which the banks of a country have their numbers.
var clearingSystems = map[string]string{
	"AT": "ATBLZ", "AU": "AUBSB", "CA": "CACPA", "CH": "CHBCC", "CN": "CNAPS", "DE": "DEBLZ", "ES": "ESNCC", "GB": "GBDSC",
	"GR": "GRBIC", "HK": "HKNCC", "IE": "IENCC", "IN": "INFSC", "IT": "ITNCC", "JP": "JPZGN", "LI": "CHBCC", "NZ": "NZNCC",
	"PL": "PLKNR", "PT": "PTNCC", "RU": "RUCBC", "SE": "SESBA", "SG": "SGIBG", "TH": "THCBC", "TW": "TWNCC", "US": "USABA",
	"ZA": "ZANCC",
}

// codeSeparators removes what people type between the digits of a bank's code, as in 20-00-00.
var codeSeparators = strings.NewReplacer(" ", "", "-", "")

// memberOf names a bank by its code in a country. Where ISO has no code for the country's
// system, the code of the country stands for it.
func memberOf(country, code string) agent {
	system, listed := clearingSystems[country]
	switch {
	case codeSeparators.Replace(code) == "":
		return agent{}
	case listed:
		return agent{System: &system, Code: given(codeSeparators.Replace(code))}
	}
	return agent{OwnSystem: given(country), Code: &code}
}

// payeeBank is what a file says of the payee's bank. A Swiss bank takes nothing beside the BIC.
// The code within an IBAN is left out where it could be mistaken for that of a clearing system.
func (r route) payeeBank(payee payment.BankAccount) agent {
	_, isIBAN, _ := money.ReadAccount(payee.Number)
	_, listed := clearingSystems[r.to]
	if isIBAN && listed || isSwiss(r.from) {
		return agent{BIC: bicOf(payee.BIC)}
	}
	bank := memberOf(r.to, r.fit(payee.BankCode, maxCodeLength))
	if r.from != r.to && bank.System == nil { // only banks of that country can read its code
		return agent{BIC: bicOf(payee.BIC)}
	}
	bank.BIC = bicOf(payee.BIC)
	bank.Name = r.fit(payee.BankName, longestText)
	return bank
}

// holderBank is what a file says of the account holder's bank. The Swiss schema wants a code
// where there is no BIC, and the IBAN has one.
func (r route) holderBank(number, bic string) agent {
	iban, isIBAN := money.ParseIBAN(number)
	switch {
	case bicOf(bic) != "":
		return agent{BIC: bicOf(bic)}
	case isIBAN && isSwiss(r.from):
		return memberOf(r.from, iban.Bank())
	}
	return memberOf(r.from, r.fit(bic, maxCodeLength))
}
