package payee

import (
	"strings"
	"unicode"

	"coffer/fsm/payment"
	"coffer/http/api"
)

// Payer is the party on whose behalf a payout is made, as requests and responses have it.
type Payer struct {
	Name       string `json:"name" mod:"trim" validate:"required,max=70"`
	Birth      string `json:"birth,omitempty" mod:"trim" validate:"max=10" doc:"A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it"`
	HolderType string `json:"holderType,omitempty" validate:"omitempty,oneof=person business" doc:"For ACH. The default is person"`
}

// PayerOf returns the payer of a payout to an account for a response, or nil if it has none.
func PayerOf(to payment.BankAccount) *Payer {
	if to.Payer.Name == "" {
		return nil
	}
	_, holderType := TypesOf(payment.BankAccount{BankCode: to.BankCode, Business: to.Payer.Business})
	return &Payer{Name: to.Payer.Name, Birth: to.Payer.Birth, HolderType: holderType}
}

// Check refuses a name without a letter, and a birth that is no date.
func (p *Payer) Check() *api.Violation {
	if !strings.ContainsFunc(p.Name, unicode.IsLetter) {
		return &api.Violation{Field: "name", Reason: "must contain a letter"}
	}
	return CheckBirth("birth", p.Birth)
}

// Stored returns the payer as it is kept. That of nil is empty.
func (p *Payer) Stored() payment.Payer {
	if p == nil {
		return payment.Payer{}
	}
	return payment.Payer{Name: p.Name, Birth: p.Birth, Business: p.HolderType == business}
}
