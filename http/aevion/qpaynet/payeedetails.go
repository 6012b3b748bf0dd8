package qpaynet

import (
	"cmp"

	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/payee"
)

// payeeDetails is what a bank or screening may need to know of a payee beside the number and the name, and how fast to pay.
type payeeDetails struct {
	PayeeAddress     *payee.Address `json:"payeeAddress,omitempty" doc:"Banks need it for most payouts abroad"`
	PayeeBIC         string         `json:"payeeBic,omitempty" mod:"trim" validate:"max=30" doc:"A national account number needs it, or payeeBankCode"`
	PayeeBankCode    string         `json:"payeeBankCode,omitempty" mod:"trim" validate:"omitempty,alphanum,max=11" doc:"The bank's code in its country"`
	PayeeReference   string         `json:"payeeReference,omitempty" mod:"trim" validate:"max=140" doc:"For the payee to read; a QR-IBAN needs its QR reference here"`
	PayeeBirth       string         `json:"payeeBirthDate,omitempty" mod:"trim" validate:"max=10" doc:"A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it"`
	PayeeAccountType string         `json:"payeeAccountType,omitempty" validate:"omitempty,oneof=checking savings" doc:"For ACH. The default is checking"`
	PayeeHolderType  string         `json:"payeeHolderType,omitempty" validate:"omitempty,oneof=person business" doc:"For ACH. The default is person"`
	Speed            string         `json:"speed,omitempty" validate:"omitempty,oneof=standard instant same_day" doc:"The default is standard. instant is for euros within SEPA, and same_day for dollars by ACH"`
}

// Check wants a BIC that a bank can read, and a birth that screening can.
func (d *payeeDetails) Check() *api.Violation {
	return cmp.Or(payee.CheckBIC("payeeBic", d.PayeeBIC), payee.CheckBirth("payeeBirthDate", d.PayeeBirth))
}

func (d *payeeDetails) account() payment.BankAccount {
	to := payment.BankAccount{BIC: d.PayeeBIC, BankCode: d.PayeeBankCode, Note: d.PayeeReference, Address: d.PayeeAddress.Stored(), Birth: d.PayeeBirth}
	return payee.WithTypes(to.Electronic(), d.PayeeAccountType, d.PayeeHolderType)
}

// seal is empty if the request has given none of them.
func (d *payeeDetails) seal(key *secret.Key) string {
	if d.account() == (payment.BankAccount{}) {
		return ""
	}
	return personal.SealValue(key, d.account())
}
