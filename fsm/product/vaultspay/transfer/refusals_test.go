package transfer_test

import (
	"slices"
	"strconv"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/wallet"
)

// spoilers each turn a good input, or the state around it, into one that is refused.
type spoilers[In any] map[*fsm.Rejection]func(*fixture, *In)

func refusals[In, Out any](c fsm.Command[In, Out], good func(*fixture) In, cases spoilers[In]) (list []bank.Refusal) {
	for want, spoil := range cases {
		list = append(list, bank.On(c.Name, want.Code, func(b *bank.Bank) error {
			f := newFixture(b, "Ann")
			in := good(f)
			spoil(f, &in)
			return bank.Submit(b, c, in)
		}))
	}
	return list
}

func TestEveryRejectionIsReached(t *testing.T) {
	bank.CheckRefusals(t, "transfer.", slices.Concat(ofContacts, ofRemovals, ofOrders, ofReports, ofDecisions, ofFundings, inProduction))
}

var inProduction = []bank.Refusal{
	bank.OfFirstCredential(transfer.Send),
	bank.OfSeenKey(transfer.Send, func(b *bank.Bank) transfer.Order {
		f := newFixture(b, "Ann")
		f.As(f.Second)
		return f.order(100)
	}),
	bank.AwaitingStaff(transfer.DecideEntry, func(app *bank.App) transfer.Decision {
		app.Set("VAULTSPAY_BANK_ACCOUNT", "Example LLC;0012345678;TESTUS33")
		credit := transfer.Report{Type: transfer.Credit, Account: app.Account(app.Own, "AED").Number, Amount: 1, Currency: "AED", Reference: "in"}
		return transfer.Decision{Entry: fsmtest.Must(app.Machine, transfer.ReportEntry, credit).Number, Approve: true}
	}),
}

var ofContacts = refusals(transfer.AddContact, func(f *fixture) transfer.Contact { return transfer.Contact{Holder: f.ann.Holder, IBAN: "hash"} }, spoilers[transfer.Contact]{
	holder.ErrNoHolder:        func(f *fixture, _ *transfer.Contact) { f.NewApp() },
	transfer.ErrContactExists: func(_ *fixture, c *transfer.Contact) { c.Holder = 0 },
	transfer.ErrManyContacts: func(f *fixture, c *transfer.Contact) {
		for i := range transfer.MaxContacts {
			fsmtest.Must(f.Machine, transfer.AddContact, transfer.Contact{Holder: c.Holder, IBAN: strconv.Itoa(i)})
		}
	},
})

var ofRemovals = refusals(transfer.RemoveContact, func(f *fixture) transfer.Removal { return transfer.Removal{Contact: f.contact} }, spoilers[transfer.Removal]{
	transfer.ErrNoContact: func(f *fixture, _ *transfer.Removal) { f.NewApp() },
})

var ofOrders = refusals(transfer.Send, func(f *fixture) transfer.Order { return f.order(100) }, spoilers[transfer.Order]{
	account.ErrNotFound:    func(f *fixture, _ *transfer.Order) { f.NewApp() },
	transfer.ErrNoReceiver: func(_ *fixture, o *transfer.Order) { o.To.Contact, o.Receiver = 0, 99 },
	wallet.ErrSameWallet:   func(f *fixture, o *transfer.Order) { o.To.Ours = f.ann.Wallet },
	holder.ErrUnverified:   func(f *fixture, o *transfer.Order) { o.Sender = f.Account(f.Holder("Bob").Number, "AED").Number },
	account.ErrCurrency:    func(f *fixture, o *transfer.Order) { o.To.Ours = f.Account(f.ann.Holder, "USD").Wallet },
	wallet.ErrNoRail:       func(f *fixture, _ *transfer.Order) { f.Set("VAULTSPAY_BANK_ACCOUNT", "") },
	transfer.ErrLimit:      func(_ *fixture, o *transfer.Order) { o.Amount = 5_000_001 },
	ledger.ErrInsufficient: func(_ *fixture, o *transfer.Order) { o.Amount = 991 },
	ledger.ErrTooLarge:     func(_ *fixture, o *transfer.Order) { o.Amount = -1 },
	account.ErrReference: func(f *fixture, o *transfer.Order) {
		o.Reference = "rent"
		fsmtest.Must(f.Machine, transfer.Send, *o)
		o.Amount++
	},
	transfer.ErrNoContact: func(f *fixture, o *transfer.Order) {
		o.To.Contact = fsmtest.Must(f.Machine, transfer.AddContact, transfer.Contact{Holder: f.Holder("Bob").Number, IBAN: "hash"}).Number
	},
	holder.ErrNotActive: func(f *fixture, _ *transfer.Order) {
		fsmtest.Must(f.Machine, holder.Update, holder.Change{Holder: f.ann.Holder, Status: holder.Blocked})
	},
	account.ErrInactive: func(f *fixture, _ *transfer.Order) {
		fsmtest.Must(f.Machine, account.UpdateAccount, account.Update{Account: f.ann.Number, Status: account.Blocked})
	},
})

var ofReports = refusals(transfer.ReportEntry, func(f *fixture) transfer.Report { return f.says(transfer.Settled, f.send().UUID, "B1") }, spoilers[transfer.Report]{
	account.ErrNoTransaction: func(f *fixture, _ *transfer.Report) { f.NewApp() },
	account.ErrNotFound:      func(_ *fixture, r *transfer.Report) { r.Type, r.Account = transfer.Credit, 99 },
	account.ErrReference:     func(f *fixture, _ *transfer.Report) { f.report(transfer.Credit, "", "B1") },
	account.ErrCurrency:      func(_ *fixture, r *transfer.Report) { r.Currency = "USD" },
	account.ErrInactive:      func(f *fixture, _ *transfer.Report) { f.suspend(true) },
	payment.ErrOtherAmount:   func(_ *fixture, r *transfer.Report) { r.Amount = 110 },
	payment.ErrPayoutState:   func(_ *fixture, r *transfer.Report) { r.Type = transfer.CreditReversed },
	wallet.ErrRefConflict:    func(f *fixture, _ *transfer.Report) { f.state(payment.Receipt{External: "B1"}) },
	ledger.ErrTooLarge:       func(_ *fixture, r *transfer.Report) { r.Type, r.Amount = transfer.Credit, ledger.MaxAmount },
	payment.ErrStatedBefore: func(f *fixture, r *transfer.Report) {
		line := payment.Line{Number: 1, Day: payment.DayOf(f.Clock), Amount: 100, Currency: "AED"}
		stated := payment.Stated{Line: line, Receipt: payment.Receipt{External: "B2", Account: f.ann.Digits}}
		bank.By(f.Bank, operator, payment.RecordLines, payment.Step{Tenant: identity.VaultsPay, Lines: []payment.Stated{stated}})
		r.Type = transfer.Credit
	},
})

var ofDecisions = refusals(transfer.DecideEntry, func(f *fixture) transfer.Decision {
	f.As(f.Second)
	return f.report(transfer.Credit, "", "B1")
}, spoilers[transfer.Decision]{
	transfer.ErrNoEntry:      func(f *fixture, _ *transfer.Decision) { f.NewApp() },
	approval.ErrDecided:      func(f *fixture, d *transfer.Decision) { f.decide(*d) },
	identity.ErrSecondPerson: func(f *fixture, _ *transfer.Decision) { f.As(f.Server) },
	account.ErrInactive: func(f *fixture, d *transfer.Decision) {
		*d = f.report(transfer.Settled, f.send().UUID, "B2")
		f.suspend(true)
	},
	wallet.ErrRefConflict: func(f *fixture, _ *transfer.Decision) {
		f.state(payment.Receipt{External: "B1", Account: f.Account(f.ann.Holder, "AED").Digits})
	},
	ledger.ErrTooLarge: func(f *fixture, _ *transfer.Decision) {
		f.Set("COFFER_SANDBOX", "1")
		f.Fund(f.ann.Number, ledger.MaxAmount-1000)
	},
})

var ofFundings = refusals(transfer.FundSandbox, func(f *fixture) transfer.Funding {
	f.Set("COFFER_SANDBOX", "1")
	return transfer.Funding{Account: f.ann.Number, Amount: 1, Reference: "first"}
}, spoilers[transfer.Funding]{
	wallet.ErrStubDeposit: func(f *fixture, _ *transfer.Funding) { f.Set("COFFER_SANDBOX", "0") },
	account.ErrNotFound:   func(f *fixture, _ *transfer.Funding) { f.NewApp() },
	account.ErrCurrency:   func(_ *fixture, c *transfer.Funding) { c.Currency = "USD" },
	ledger.ErrTooLarge:    func(_ *fixture, c *transfer.Funding) { c.Amount = ledger.MaxAmount },
	account.ErrReference: func(f *fixture, c *transfer.Funding) {
		fsmtest.Must(f.Machine, transfer.FundSandbox, *c)
		c.Amount++
	},
})
