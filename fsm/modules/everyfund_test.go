package modules_test

import (
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// customerFunds enters, reconciles and flags a credit, some of which is to be paid out. It also books interest out of suspense.
func customerFunds(b *bank.Bank) {
	defer b.As(b.Actor)
	operator, officer, customer := b.Staff("Otto", rbac.Operator), b.Staff("Olga", rbac.Compliance), b.Customer("Fay")
	user := store.ID(customer.ID)
	credit := bank.By(b, operator, funds.Enter, funds.Entry{User: user, Amount: 700, Currency: "EUR", External: "line", Description: "sealed"})
	bank.By(b, officer, funds.Resolve, funds.Decision{ID: credit.ID, Outcome: funds.Approve, Note: "sealed"})
	bank.By(b, operator, funds.Reconcile, funds.StatementLine{ID: credit.ID, External: "line", Amount: 700, Currency: "EUR", ValueDate: "2026-01-05"})

	bank.By(b, customer, compliance.SubmitKYC, b.Application(customer, "Fay"))
	bank.By(b, officer, compliance.DecideKYC, compliance.Decision{User: user, Status: kyc.Verified})
	bank.By(b, customer, funds.RequestPayout, funds.Payout{Amount: 300, Currency: "EUR", Destination: "sealed", Description: "sealed"})
	bank.By(b, officer, funds.Flag, funds.Doubt{ID: credit.ID, Reason: "fraud", Note: "sealed", Hold: true})

	interest := payment.Receipt{External: "interest", Amount: 4, Currency: "EUR"}
	bank.By(b, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: identity.VirtuOZ, Rail: payment.Bank, Rows: []payment.Receipt{interest}})
	var deposit funds.Transaction
	b.Read(func(v *store.View) {
		p, _ := payment.Find(v, identity.VirtuOZ, payment.Bank, interest.External)
		deposit, _ = funds.OfPayment(v, &p)
	})
	own := bank.By(b, operator, funds.EnterOwn, funds.OwnEntry{Source: deposit.ID, Type: funds.Interest, Description: "sealed"})
	bank.By(b, officer, funds.Resolve, funds.Decision{ID: own.ID, Outcome: funds.Approve, Note: "sealed"})
}
