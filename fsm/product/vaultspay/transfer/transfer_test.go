package transfer_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/wallet"
	"coffer/store"
)

func TestATransferIsHeldThenPostedAndComesBackEvenToAClosedAccount(t *testing.T) {
	f := start(t)
	sent := f.send()
	settled := f.report(transfer.Settled, sent.UUID, "B1")
	f.has(890, 110, 100)
	f.decide(settled)
	f.has(890, 0, 100)
	f.Equal(f.state(payment.Receipt{External: "B1", Debit: true, Payout: string(sent.Payment)}).Repeated, true)

	fsmtest.Must(f.Machine, transfer.Send, transfer.Order{Sender: f.ann.Number, Receiver: f.Account(0, "AED").Number, Amount: 890})
	fsmtest.Must(f.Machine, account.UpdateAccount, account.Update{Account: f.ann.Number, Status: account.Closed})
	f.state(payment.Receipt{External: "B2", Reversal: true, Payout: string(sent.Payment)})
	f.has(110, 0, 890)
	f.Equal(f.entries(), []string{"B1 TRANSFER_SETTLED approved", "B2 TRANSFER_RETURNED approved"})
}

func TestAReturnMayBeStatedBeforeItsDebit(t *testing.T) {
	f := start(t)
	id := string(f.send().Payment)
	f.state(payment.Receipt{External: "B2", Reversal: true, Payout: id})
	f.Equal(f.state(payment.Receipt{External: "B1", Debit: true, Payout: id}).Repeated, true)
	f.has(1000, 0, 0)
}

func TestWhatIsSaidToBePaidStaysOutOfBatches(t *testing.T) {
	f := start(t)
	said, export := f.report(transfer.Settled, f.send().UUID, "B1"), payment.Export{Tenant: identity.VaultsPay}
	f.As(operator)
	fsmtest.Rejects(f.Machine, payment.ExportPayouts, export, payment.ErrNothingApproved)
	f.decide(transfer.Decision{Entry: said.Entry})
	f.Equal(fsmtest.Must(f.Machine, payment.ExportPayouts, export).Count, int64(1))
	f.has(890, 110, 100)
}

func TestACreditCountsOnceWhoeverSaysItFirst(t *testing.T) {
	f := start(t)
	line := func(id string) payment.Credit { return f.state(payment.Receipt{External: id, Account: f.ann.Digits}) }
	f.decide(f.report(transfer.Credit, "", "hand"))
	f.Equal(line("hand").Repeated, true)
	line("file")
	f.report(transfer.Credit, "", "file")
	f.report(transfer.Credit, "", "both")
	line("both")
	f.Equal(f.state(payment.Receipt{External: "stray"}).Reason, payment.NoAccount)
	f.decide(f.report(transfer.Credit, "", "stray"))
	f.Read(func(v *store.View) {
		u, _ := payment.FindUnmatched(v, identity.VaultsPay, payment.Bank, "stray")
		f.Equal(u.Waits(), false)
	})
	f.has(1400, 0, 0)
	f.Equal(f.entries(), []string{"hand CREDIT approved", "file CREDIT approved", "both CREDIT approved", "stray CREDIT approved"})

	other := newFixture(f.Bank, "Bob")
	fsmtest.Rejects(f.Machine, transfer.ReportEntry, other.says(transfer.Credit, "", "file"), wallet.ErrRefConflict)
	f.Equal(f.state(payment.Receipt{External: "hand", Account: other.ann.Digits}).Reason, payment.OtherFacts)
}

func TestACreditIsTakenBackOnceAlsoWhenItIsSpent(t *testing.T) {
	f := start(t)
	deposit := f.decide(f.report(transfer.Credit, "", "B1")).Report.Transaction
	fsmtest.Must(f.Machine, transfer.Send, f.order(1090))
	reversal := payment.Receipt{External: "B1", Debit: true, Reversal: true}
	f.Equal([]bool{f.state(reversal).Repeated, f.state(reversal).Repeated}, []bool{false, true})
	fsmtest.Rejects(f.Machine, transfer.ReportEntry, f.says(transfer.CreditReversed, deposit, "B2"), payment.ErrPayoutState)
	f.Equal(f.state(payment.Receipt{External: "B3", Reversal: true, Account: f.ann.Digits}).Reason, payment.NoPayout)
	f.has(-100, 1100, 1090)
}

func TestAnotherAppIsPaidOnlyByIBANAndWithinFunds(t *testing.T) {
	other := start(t)
	f := newFixture(other.Bank, "Bob")
	fsmtest.Rejects(f.Machine, transfer.Send, transfer.Order{Sender: f.ann.Number, Receiver: other.ann.Number, Amount: 1}, transfer.ErrNoReceiver)
	order := f.order(600)
	order.To.Ours = other.ann.Wallet
	f.Equal(fsmtest.Must(f.Machine, transfer.Send, order).State, account.Succeeded)
	fsmtest.Rejects(f.Machine, transfer.Send, order, ledger.ErrInsufficient)
	f.has(400, 0, 600)
	other.has(1600, 0, 0)
}

func TestContactsGoWithTheirUser(t *testing.T) {
	f := start(t)
	bob := f.Holder("Bob").Number
	his := bank.By(f.Bank, f.Server, transfer.AddContact, transfer.Contact{Holder: bob, IBAN: "hash"})
	fsmtest.Must(f.Machine, holder.Delete, holder.Deletion{Holder: bob})
	fsmtest.Rejects(f.Machine, transfer.RemoveContact, transfer.Removal{Contact: his.Number}, transfer.ErrNoContact)
	fsmtest.Must(f.Machine, transfer.RemoveContact, transfer.Removal{Contact: f.contact})
}
