package bank

import (
	"coffer/fsm"
	"coffer/fsm/identity/kyc"
)

// Application uploads what a customer of VirtuOZ hands in for KYC, with the number of a document.
func (b *Bank) Application(who fsm.Actor, number string) kyc.Application {
	b.Helper()
	return kyc.Application{
		FullName: "sealed", Address: "sealed", Details: "sealed", Person: number,
		Documents: []kyc.Document{{Type: "front", File: b.Upload(who, kyc.Purpose)}},
	}
}
