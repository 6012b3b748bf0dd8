package transfer_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/wallet"
	"coffer/store"
)

func (f *fixture) suspend(suspended bool) {
	f.Helper()
	f.Suspend(fsm.Actor{Tenant: f.ann.Tenant, ID: string(f.ann.Owner)}, suspended)
}

func (f *fixture) export() error {
	defer f.As(f.Actor)
	f.As(operator)
	return bank.Submit(f.Bank, payment.ExportPayouts, payment.Export{Tenant: identity.VaultsPay})
}

// comesBackToClosed pays 100 out, sends the rest to the app, closes the account, and returns a
// function with which the bank gives the 100 back.
func (f *fixture) comesBackToClosed() (back func()) {
	sent := f.send()
	f.state(payment.Receipt{External: "B1", Debit: true, Payout: string(sent.Payment)})
	fsmtest.Must(f.Machine, transfer.Send, transfer.Order{Sender: f.ann.Number, Receiver: f.Account(0, "AED").Number, Amount: 890})
	fsmtest.Must(f.Machine, account.UpdateAccount, account.Update{Account: f.ann.Number, Status: account.Closed})
	return func() { f.state(payment.Receipt{External: "B2", Reversal: true, Payout: string(sent.Payment)}) }
}

func TestASuspendedHolderSendsNothingAnywhere(t *testing.T) {
	f := start(t)
	inside := transfer.Order{Sender: f.ann.Number, Receiver: f.Account(0, "AED").Number, Amount: 1}
	otherApp := f.order(1)
	otherApp.To.Ours = f.NewApp().Account(0, "AED").Wallet
	f.As(f.Server)
	f.suspend(true)
	for _, o := range []transfer.Order{f.order(1), inside, otherApp} {
		f.Equal(bank.Submit(f.Bank, transfer.Send, o), error(account.ErrInactive))
	}
	f.has(1000, 0, 0)
}

func TestATransferThatHasNotLeftWaitsWhileItsSenderIsStopped(t *testing.T) {
	for name, stop := range map[string]func(*fixture, bool){
		"suspended": (*fixture).suspend,
		"account blocked": func(f *fixture, on bool) {
			fsmtest.Must(f.Machine, account.UpdateAccount, account.Update{Account: f.ann.Number, Status: map[bool]account.Status{true: account.Blocked, false: account.Active}[on]})
		},
		"holder blocked": func(f *fixture, on bool) {
			fsmtest.Must(f.Machine, holder.Update, holder.Change{Holder: f.ann.Holder, Status: map[bool]holder.Status{true: holder.Blocked, false: holder.Active}[on]})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := start(t)
			f.send()
			stop(f, true)
			f.Equal(f.export(), error(payment.ErrNothingApproved))
			stop(f, false)
			f.Equal(f.export(), nil)
		})
	}
}

func TestWhatTheBankHasIsBookedForASuspendedHolder(t *testing.T) {
	f := start(t)
	id := string(f.send().Payment)
	f.suspend(true)
	f.state(payment.Receipt{External: "B1", Debit: true, Payout: id})
	f.has(890, 0, 100)
	f.state(payment.Receipt{External: "B2", Reversal: true, Payout: id})
	f.has(1000, 0, 0)
}

func TestAReturnToAClosedAccountGoesToTheHoldersOpenOne(t *testing.T) {
	f := start(t)
	back, dollars, open := f.comesBackToClosed(), f.Account(f.ann.Holder, "USD"), f.Account(f.ann.Holder, "AED")
	back()
	f.Equal([]account.Funds{f.Funds(f.ann.Number), f.Funds(dollars.Number), f.Funds(open.Number)}, []account.Funds{{}, {}, {Available: 110}})
}

func TestTheTreasuryOfAnAppTakesOverWhatComesBackToADeletedHolder(t *testing.T) {
	f := start(t)
	back := f.comesBackToClosed()
	fsmtest.Must(f.Machine, holder.Delete, holder.Deletion{Holder: f.ann.Holder})
	back()
	listed := func() (count int) {
		f.Read(func(v *store.View) {
			all, _ := store.Collect(wallet.AllUnclaimed(v, identity.VaultsPay, nil), 10)
			count = len(all)
		})
		return count
	}
	f.Equal(listed(), 1)

	own := f.Account(0, "AED").Number
	order := transfer.Order{Sender: f.ann.Number, Receiver: f.Account(f.VerifiedHolder("Bob").Number, "AED").Number, Amount: 110}
	f.Equal(bank.Submit(f.Bank, transfer.Send, order), error(holder.ErrNotActive))
	order.Receiver = own
	weak := fsmtest.Must(f.Machine, client.CreateCredential, identity.NewKey{Hash: "proof", Scopes: client.Scopes[:1]})
	f.As(weak.Key.Actor())
	f.Equal(bank.Submit(f.Bank, transfer.Send, order), error(holder.ErrNotActive))
	bank.By(f.Bank, f.Server, transfer.Send, order)
	f.Equal([]any{f.Funds(own).Available, listed()}, []any{ledger.Amount(110), 0})
}

func TestAnEntryIsStaleOnceTheBankHasAnsweredOnItsPayout(t *testing.T) {
	f := start(t)
	sent := f.send()
	bank.By(f.Bank, operator, payment.ExportPayouts, payment.Export{Tenant: identity.VaultsPay})
	entry := bank.By(f.Bank, f.Server, transfer.ReportEntry, f.says(transfer.Returned, sent.UUID, "letter"))
	paid := payment.Verdict{Payout: entry.Payment, Finding: payment.Paid}
	bank.By(f.Bank, operator, payment.RecordVerdicts, payment.Verdicts{Tenant: identity.VaultsPay, Rows: []payment.Verdict{paid}})

	f.As(f.Second)
	_ = fsmtest.Rejects(f.Machine, transfer.DecideEntry, transfer.Decision{Entry: entry.Number, Approve: true}, approval.ErrDecided)
	f.Equal(f.Funds(f.ann.Number).Available, ledger.Amount(890))
	f.Equal(f.decide(transfer.Decision{Entry: entry.Number}).Status, approval.Rejected)
}

func TestACreditWithATypedReferenceIsStaleOnceAStatementBringsAsMuch(t *testing.T) {
	f := start(t)
	enter := func(reference string) transfer.Decision {
		report := f.says(transfer.Credit, "", reference)
		report.Account = f.ann.Number
		return transfer.Decision{Entry: bank.By(f.Bank, f.Server, transfer.ReportEntry, report).Number, Approve: true}
	}
	first, second, mistyped := enter("one"), enter("two"), enter("B-1")
	f.Equal(f.decide(first).Status, approval.Approved)
	f.Equal(f.decide(second).Status, approval.Approved)
	f.Equal(f.state(payment.Receipt{External: "B1", Account: f.ann.Digits}).Reason, "")

	f.As(f.Second)
	_ = fsmtest.Rejects(f.Machine, transfer.DecideEntry, mistyped, approval.ErrDecided)
}
