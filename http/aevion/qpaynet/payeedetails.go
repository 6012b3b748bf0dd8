package qpaynet

import (
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/payee"
	"coffer/http/personal"
	"coffer/http/secret"
)

// payeeDetails is what a bank may need to know of a payee beside the number and the name.
type payeeDetails struct {
	PayeeAddress   *payee.Address `json:"payeeAddress,omitempty" doc:"Banks need it for most payouts abroad"`
	PayeeBIC       string         `json:"payeeBic,omitempty" mod:"trim" validate:"max=30" doc:"A national account number needs it, or payeeBankCode"`
	PayeeBankCode  string         `json:"payeeBankCode,omitempty" mod:"trim" validate:"omitempty,alphanum,max=11" doc:"The bank's code in its country"`
	PayeeReference string         `json:"payeeReference,omitempty" mod:"trim" validate:"max=140" doc:"For the payee to read; a QR-IBAN needs its QR reference here"`
}

// Check wants a BIC that a bank can read.
func (d *payeeDetails) Check() *api.Violation { return payee.CheckBIC("payeeBic", d.PayeeBIC) }

func (d *payeeDetails) account() payment.BankAccount {
	return payment.BankAccount{BIC: d.PayeeBIC, BankCode: d.PayeeBankCode, Note: d.PayeeReference, Address: d.PayeeAddress.Stored()}.Electronic()
}

// seal is empty if the request has given none of them, so that it needs no finalized upgrade.
func (d *payeeDetails) seal(key *secret.Key) string {
	if d.account() == (payment.BankAccount{}) {
		return ""
	}
	return personal.SealValue(key, d.account())
}
