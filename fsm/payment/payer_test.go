package payment_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// payer is a customer of one API with an approved payout of 400, from before the first list.
type payer struct {
	*bank.Bank
	holder string // of the bank account
	payout payment.Payment
	// byHand has what people can do to end the payout: mark it paid, and give its money back.
	byHand []func() error
}

func tryAs[In, Out any](b *bank.Bank, who fsm.Actor, c fsm.Command[In, Out], in In) func() error {
	return func() error {
		b.As(who)
		return bank.Submit(b, c, in)
	}
}

var payers = map[string]func(*bank.Bank) (store.ID, []func() error){
	identity.AEVION: func(b *bank.Bank) (store.ID, []func() error) {
		c := open(b, true)
		review := payment.Review{ID: c.approved(400), External: "by hand"}
		return review.ID, []func() error{tryAs(b, c.admin, payment.SettlePayout, review), tryAs(b, c.admin, payment.RejectPayout, review)}
	},
	identity.Qash: func(b *bank.Bank) (store.ID, []func() error) {
		id := ordered(b.NewPartner()).ID
		return id, []func() error{
			tryAs(b, bank.Ana, payment.BookByHand, payment.Manual{Kind: payment.PayoutSettled, Payout: id, External: "by hand"}),
			tryAs(b, bank.Ana, payment.BookByHand, payment.Manual{Kind: payment.PayoutReturned, Payout: id, External: "by hand"}),
		}
	},
	identity.VaultsPay: payerOfVaultsPay,
	identity.VirtuOZ:   payerOfVirtuOZ,
}

func payerOfVaultsPay(b *bank.Bank) (store.ID, []func() error) {
	app := b.NewApp()
	from := app.Account(b.VerifiedHolder("Ann").Number, "AED")
	app.Fund(from.Number, 1000)
	b.Set("COFFER_SANDBOX", "0")
	b.Set("VAULTSPAY_BANK_ACCOUNT", "Issuer;0012345678;TESTAEAD")
	b.Set("VAULTSPAY_CHARGES", `[{"transactionType":"TRANSFER","fixed":10}]`)
	contact := fsmtest.Must(b.Machine, transfer.AddContact, transfer.Contact{IBAN: "hash"}).Number
	sent := fsmtest.Must(b.Machine, transfer.Send, transfer.Order{Sender: from.Number, Amount: 400, To: transfer.Destination{Contact: contact, Sealed: "sealed"}})
	reports := func(kind transfer.Type) func() error {
		return tryAs(b, app.Server, transfer.ReportEntry, transfer.Report{Type: kind, Transaction: sent.UUID, Amount: 400, Currency: "AED", Reference: "by hand"})
	}
	return sent.Payment, []func() error{reports(transfer.Settled), reports(transfer.Returned)}
}

func payerOfVirtuOZ(b *bank.Bank) (store.ID, []func() error) {
	operator, officer, ann := b.Staff("otto", rbac.Operator), b.Staff("cora", rbac.Compliance), b.Customer("ann")
	b.Set("COFFER_SANDBOX", "0")
	b.Set("VIRTUOZ_BANK_ACCOUNT", "VirtuOZ;0012345678;TESTUS33")
	bank.By(b, ann, compliance.SubmitKYC, b.Application(ann, "passport"))
	bank.By(b, officer, compliance.DecideKYC, compliance.Decision{User: store.ID(ann.ID), Status: kyc.Verified})
	id := bank.By(b, ann, funds.RequestPayout, funds.Payout{Amount: 400, Currency: "USD", Destination: "sealed"}).ID
	bank.By(b, officer, funds.Resolve, funds.Decision{ID: id, Outcome: funds.Approve})
	return id, []func() error{
		tryAs(b, operator, funds.Reconcile, funds.StatementLine{ID: id, External: "by hand", Amount: 400, Currency: "USD"}),
		tryAs(b, officer, funds.Resolve, funds.Decision{ID: id, Outcome: funds.Decline}),
	}
}

// withEveryPayer runs a test on each API that pays through a bank. At its end the customer must know nothing of screening.
func withEveryPayer(t *testing.T, test func(*payer)) {
	for _, holder := range bankHolders {
		t.Run(holder, func(t *testing.T) {
			p := &payer{Bank: bank.New(t, fsmtest.Options{}), holder: holder}
			p.payout.ID, p.byHand = payers[holder](p.Bank)
			p.payout = p.now()
			test(p)
			p.CheckUntold(p.payout.Tenant, p.payout.Owner)
		})
	}
}

func (p *payer) now() (found payment.Payment) {
	p.Read(func(v *store.View) { found, _ = payment.Get(v, p.holder, p.payout.ID) })
	return found
}

// exported reports whether the next file for the bank takes the payout.
func (p *payer) exported() bool {
	p.Helper()
	err := tryAs(p.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: p.holder})()
	if err != nil && !payment.ErrNothingApproved.Is(err) {
		p.Fatal(err)
	}
	return p.now().Status == payment.Submitted
}

func (p *payer) bankSays(o payment.Outcome) {
	p.Helper()
	o.Payout = p.payout.ID
	bank.By(p.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: p.holder, Rows: []payment.Outcome{o}})
}

func (p *payer) available() ledger.Amount {
	var a ledger.Account
	p.Read(func(v *store.View) { a, _ = ledger.Get(v, p.payout.Wallet) })
	return a.Available()
}

// stands wants the payout's status, what is blocked, and books without a fault.
func (p *payer) stands(status payment.Status, blocked ledger.Amount) {
	p.Helper()
	p.Equal([]any{p.now().Status, p.Balance(ledger.System(p.payout.Tenant, ledger.Blocked, p.payout.Currency))}, []any{status, blocked})
	p.Read(func(v *store.View) { p.Equal(payment.Faults(v, p.payout.Tenant), []string(nil)) })
	p.CheckInvariants()
}

// isHeld wants that neither a file nor people end the payout.
func (p *payer) isHeld() {
	p.Helper()
	p.Equal(p.exported(), false)
	for i, ends := range p.byHand {
		if _, refused := fsm.AsRejection(ends()); !refused {
			p.Fatalf("way %d ends a payout that is held", i)
		}
	}
}
