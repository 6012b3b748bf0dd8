package wire

import (
	"cmp"
	"strings"
	"unicode"

	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/bank/payee"
)

// Destination is a Colombian bank account with its owner.
type Destination struct {
	Number         string         `json:"accountNumber" validate:"required,number,min=4,max=20"`
	Type           string         `json:"accountType" validate:"required,oneof=H C" doc:"H savings, C checking"`
	BankNumber     string         `json:"bankNumber,omitempty" validate:"required_without=BankName,omitempty,number,min=3,max=4" doc:"Or bankName"`
	BankName       string         `json:"bankName,omitempty" mod:"trim" validate:"max=100"`
	Owner          string         `json:"ownerName" mod:"trim" validate:"required,max=120"`
	DocumentType   string         `json:"ownerDocumentType" validate:"required,oneof=CC CE NIT PA PPT"`
	DocumentNumber string         `json:"ownerDocumentNumber" validate:"required,alphanum,min=4,max=20"`
	BIC            string         `json:"bankBic,omitempty" mod:"trim" validate:"max=30" doc:"Needed where the operator's bank is outside Colombia"`
	Address        *payee.Address `json:"ownerAddress,omitempty" doc:"Likewise"`
	Birth          string         `json:"ownerBirthDate,omitempty" mod:"trim" validate:"max=10" doc:"A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it"`
}

// Check wants a name that a bank can write. Banks repeat a destination when money comes
// back, so it must not read as the reference of a transfer to the platform.
func (d *Destination) Check() *api.Violation {
	if _, found := payment.FindReference(d.Owner + d.BankName + d.DocumentNumber); found || !strings.ContainsFunc(d.Owner, unicode.IsLetter) {
		return &api.Violation{Field: "ownerName", Reason: "must be a name, without a payment reference"}
	}
	if _, found := payment.FindReference(d.Address.Stored().String()); found {
		return &api.Violation{Field: "ownerAddress", Reason: "must have no payment reference"}
	}
	return cmp.Or(payee.CheckBIC("bankBic", d.BIC), payee.CheckBirth("ownerBirthDate", d.Birth))
}

// Account is the destination as rails take it.
func (d Destination) Account() payment.BankAccount {
	return payment.BankAccount{
		Number: d.Number, Savings: d.Type == "H", BankCode: d.BankNumber, BankName: d.BankName,
		Owner: d.Owner, DocumentType: d.DocumentType, DocumentNumber: d.DocumentNumber, BIC: d.BIC, Address: d.Address.Stored(), Birth: d.Birth,
	}
}

// DestinationOf is the way back.
func DestinationOf(a payment.BankAccount) Destination {
	d := Destination{a.Number, "C", a.BankCode, a.BankName, a.Owner, a.DocumentType, a.DocumentNumber, a.BIC, payee.AddressOf(a.Address), a.Birth}
	if a.Savings {
		d.Type = "H"
	}
	return d
}
