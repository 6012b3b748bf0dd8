package modules_test

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// screenings turns screening on, which is why it comes late. It leaves a blocked customer, a cleared one, and a credit under review.
func screenings(b *bank.Bank) {
	defer b.As(b.Actor)
	first := b.NextVersion("own", screening.Stop)
	first.Version.Bundle = screening.Bundle{Hash: "hash", Chunks: 1}
	bank.By(b, bank.Root, screening.AddChunk, screening.Chunk{Hash: "hash", Sealed: []byte("sealed")})
	bank.By(b, bank.Root, screening.Switch, first)

	officer := b.Register("officer@example.org")
	bank.By(b, bank.Root, identity.GrantRole, identity.RoleChange{
		Subject: identity.Subject{Tenant: officer.Tenant, User: store.ID(officer.ID)}, Role: identity.ScreeningOfficer,
	})
	namesake, listed := bank.CustomerRef(b.Register("namesake@example.org")), bank.CustomerRef(b.Register("listed@example.org"))
	bank.By(b, officer, screening.Decide, bank.Decision(b.Stop(namesake), screening.FalseAlarm))
	b.Stop(listed)
	blocked := b.Decide(listed.ID, screening.Block)
	bank.By(b, officer, screening.FileReport, screening.Filing{Case: blocked.ID, Reference: "sealed"})
	screenedLine(b, "listed payer")
	delisted := screenedLine(b, "delisted payer")
	b.Decide(delisted, screening.Block)
	b.Decide(delisted, screening.Release)
	screenedLedger(b)
	b.PassChecks()
	b.AsNode(func() {
		fsmtest.Must(b.Machine, screening.RecordChecks, screening.Checks{Basis: b.Basis(), Step: &screening.Step{Checked: 3}})
	})
	monitoring(b, namesake)
}

// screenedLine imports a credit with a hit, and returns its id.
func screenedLine(b *bank.Bank, payer string) store.ID {
	var intake payment.Intake
	b.Read(func(v *store.View) { intake = payment.IntakeOf(v, identity.AEVION) })
	bank.By(b, bank.Root, payment.RecordLines, payment.Step{Tenant: identity.AEVION, After: intake.Steps, Basis: b.Basis(), Lines: []payment.Stated{{
		Line:    payment.Line{Number: intake.Lines + 1, Day: 20260303, Amount: 600, Currency: "KZT", Details: "sealed", Occurrence: 1},
		Receipt: payment.Receipt{External: payer},
		Check:   &screening.Check{Findings: []screening.Finding{bank.Hit(payer)}, WayBack: "sealed"},
	}}})
	var newest []payment.Unmatched
	b.Read(func(v *store.View) { newest, _ = store.Collect(payment.AllUnmatched(v, identity.AEVION, true, nil), 1) })
	return newest[0].ID
}

func screenedLedger(b *bank.Bank) {
	b.CreateLedger("screened")
	b.OpenAccounts(ledger.Liability, "EUR", 0, "ann")
	who := book.Who{Sealed: "sealed", Facts: "hash"}
	fsmtest.Must(b.Machine, book.PutParty, book.Naming{Name: "ann", Who: who, Accounts: []string{"ann"}})
	fsmtest.Must(b.Machine, book.AskScreening, book.Screening{Reference: "pay-17", Who: who})
}

func monitoring(b *bank.Bank, customer screening.Ref) {
	large := screening.Rule{Name: "large", Currency: "KZT", Amount: 1000}
	rules := bank.By(b, bank.Root, screening.SetRules, screening.Rules{Rules: []screening.Rule{large}})
	b.AsNode(func() {
		fsmtest.Must(b.Machine, screening.RecordAlerts, screening.Alerts{
			From: rules.From, To: rules.From, Raised: []screening.Raised{{Rule: large, Version: rules.Version, Customer: customer, Transactions: []string{"tx_1"}}},
		})
	})
}
