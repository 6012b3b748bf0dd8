package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/rbac"
)

// escrows leaves contracts created, cancelled, released, split, and in dispute with evidence.
func escrows(b *bank.Bank) {
	defer b.As(b.Actor)
	judge := b.Staff("judge", rbac.Compliance)
	b.Customer("seller")
	buyer := b.Customer("buyer")
	draw := func(steps ...fsm.Command[escrow.Subject, escrow.Shown]) escrow.Contract {
		terms := escrow.Terms{Title: "sealed", Description: "sealed", Reference: "sealed", Amount: 8000, Currency: "USD"}
		c := fsmtest.Must(b.Machine, escrow.Create, escrow.Draft{Terms: terms, Counterparty: "seller"}).Contract
		for _, step := range steps {
			fsmtest.Must(b.Machine, step, escrow.Subject{ID: c.ID})
		}
		return c
	}
	draw()
	draw(escrow.Cancel)
	draw(escrow.Fund, escrow.Release)
	bank.By(b, judge, escrow.Resolve, escrow.Decision{ID: draw(escrow.Fund).ID, Outcome: escrow.Split, Buyer: 3000, Seller: 5000, Note: "sealed"})

	complaint := escrow.Complaint{ID: draw(escrow.Fund).ID, Reason: "other", Description: "sealed"}
	add := func() escrow.Evidence {
		return fsmtest.Must(b.Machine, escrow.AddEvidence, escrow.Exhibit{ID: complaint.ID, File: b.Upload(buyer, escrow.Purpose), Digest: "hash"})
	}
	fsmtest.Must(b.Machine, escrow.OpenDispute, complaint)
	fsmtest.Must(b.Machine, escrow.DeleteEvidence, escrow.Removal{ID: complaint.ID, File: add().File})
	bank.By(b, judge, escrow.RejectDispute, escrow.Dismissal{ID: complaint.ID, Note: "sealed"})
	fsmtest.Must(b.Machine, escrow.OpenDispute, complaint)
	add()
	b.AsNode(func() { fsmtest.Must(b.Machine, escrow.Expire, fsm.Nothing{}) })
}
