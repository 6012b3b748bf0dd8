package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

// paidByStandingReference records a statement whose one entry names a wallet of the acting user.
func paidByStandingReference(b *bank.Bank, into store.ID) {
	to := fsmtest.Must(b.Machine, payment.GiveReference, payment.OfWallet{Wallet: into})
	bank.By(b, fsm.Actor{Kind: fsm.Operator, ID: "root"}, payment.RecordLines, payment.Step{
		Tenant: identity.AEVION, Columns: "date=Day,amount=Sum",
		Lines: []payment.Stated{{
			Line: payment.Line{
				Number: 1, Account: to.IBAN, Day: 20260302, Amount: 800, Currency: to.Currency, Details: "sealed", Occurrence: 1,
				References: []string{"standing 1"}, UETR: 7, Names: 8, Mentions: []payment.Mention{{Format: "camt.053", Source: 9, Text: 10, Day: 20260302}},
			},
			Receipt: payment.Receipt{External: "standing 1", Reference: to.Reference},
		}},
		Statements: []payment.Statement{{
			Account: to.IBAN, Currency: to.Currency, Source: 9, Format: "camt.053", Sequence: "41", Entries: 1,
			Opening: payment.Balance{Day: 20260302}, Closing: payment.Balance{Day: 20260302, Amount: 800},
		}},
	})
}
