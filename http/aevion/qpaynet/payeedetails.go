package qpaynet

import (
	"cmp"

	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/payee"
	"coffer/http/personal"
	"coffer/http/secret"
)

// payeeDetails is what a bank or screening may need to know of a payee beside the number and the name.
type payeeDetails struct {
	PayeeAddress   *payee.Address `json:"payeeAddress,omitempty" doc:"Banks need it for most payouts abroad"`
	PayeeBIC       string         `json:"payeeBic,omitempty" mod:"trim" validate:"max=30" doc:"A national account number needs it, or payeeBankCode"`
	PayeeBankCode  string         `json:"payeeBankCode,omitempty" mod:"trim" validate:"omitempty,alphanum,max=11" doc:"The bank's code in its country"`
	PayeeReference string         `json:"payeeReference,omitempty" mod:"trim" validate:"max=140" doc:"For the payee to read; a QR-IBAN needs its QR reference here"`
	PayeeBirth     string         `json:"payeeBirthDate,omitempty" mod:"trim" validate:"max=10" doc:"A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it"`
}

// Check wants a BIC that a bank can read, and a birth that screening can.
func (d *payeeDetails) Check() *api.Violation {
	return cmp.Or(payee.CheckBIC("payeeBic", d.PayeeBIC), payee.CheckBirth("payeeBirthDate", d.PayeeBirth))
}

func (d *payeeDetails) account() payment.BankAccount {
	return payment.BankAccount{BIC: d.PayeeBIC, BankCode: d.PayeeBankCode, Note: d.PayeeReference, Address: d.PayeeAddress.Stored(), Birth: d.PayeeBirth}.Electronic()
}

// seal is empty if the request has given none of them, so that it needs no finalized upgrade.
func (d *payeeDetails) seal(key *secret.Key) string {
	if d.account() == (payment.BankAccount{}) {
		return ""
	}
	return personal.SealValue(key, d.account())
}
