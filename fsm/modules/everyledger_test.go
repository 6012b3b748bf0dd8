package modules_test

import (
	"strings"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/store"
)

// ownLedgers creates a ledger, and posts, reverses and holds money in it.
func ownLedgers(b *bank.Bank) {
	defer b.As(b.Actor)
	b.CreateLedger("bakery")
	reader := bank.By(b, bank.Root, book.IssueKey, book.KeyOrder{Ledger: identity.AEVION, Key: bank.LedgerKey, PerMinute: 60})
	bank.By(b, bank.Root, book.RevokeKey, identity.EndKey{ID: reader.ID})
	fsmtest.Must(b.Machine, book.DefineCurrency, book.Currency{Code: "POINTS"})
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	b.OpenAccounts(ledger.Liability, "EUR", 0, "ann", "hotel")
	b.OpenAccounts(ledger.Equity, "POINTS", book.Unlimited, "points:issued", "points:ann")
	bank.By(b, bank.Root, book.BeginImport, book.Import{Ledger: "bakery", File: "f", Accounts: 1, Transactions: 1})
	bank.By(b, bank.Root, book.ImportStep, book.Step{
		Ledger: "bakery", File: "f", Accounts: []book.Opening{{Name: "capital", Kind: ledger.Equity, Currency: "EUR"}},
		Drafts: []book.Draft{{Postings: []book.Posting{bank.Move("cash", "capital", 7)}, Reference: book.Reference{Facts: []byte{1}, Text: "import:1"}}},
		Past:   []book.Past{{Kind: book.PastPayout, Reference: "paid-before"}, {Kind: book.PastLines, Through: 20200131}},
	})
	texts := book.Texts{Sealed: "sealed", Tags: []store.Bytes16{{1}}}
	fsmtest.Must(b.Machine, book.ChangeAccount, book.Change{Name: "ann", SetOverdraft: true, Overdraft: 50, SetTexts: true, Texts: texts})
	first := fsmtest.Must(b.Machine, book.Post, book.Draft{
		Postings: []book.Posting{bank.Move("cash", "ann", 100), bank.Move("points:issued", "points:ann", 5)},
		Day:      ledger.DayOf(b.Clock) - 40, Reference: book.Reference{Facts: []byte{1}, Text: "order-1"}, Texts: texts,
	})
	fsmtest.Must(b.Machine, book.PostBatch, book.Batch{Drafts: []book.Draft{
		{Postings: []book.Posting{bank.Move("cash", "ann", 900)}}, {Postings: []book.Posting{bank.Move("hotel", "ann", 1)}},
	}})
	fsmtest.Must(b.Machine, book.Reverse, book.Reversal{ID: first.ID})
	refunded := fsmtest.Must(b.Machine, book.Post, book.Draft{Postings: []book.Posting{bank.Move("ann", "hotel", 10)}})
	fsmtest.Must(b.Machine, book.Reverse, book.Reversal{ID: refunded.ID, Postings: []book.Posting{bank.Move("hotel", "ann", 4)}})
	fsmtest.Must(b.Machine, book.Reverse, book.Reversal{ID: refunded.ID})
	stay := fsmtest.Must(b.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "hotel", 300), Reference: book.Reference{Facts: []byte{1}, Text: "stay-4"}})
	fsmtest.Must(b.Machine, book.CaptureHold, book.Capture{ID: stay.State.ID, Amount: 120, Partial: true})
	hook := fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{Surface: book.Platform, URL: "sealed", Secret: "sealed"})
	fsmtest.Must(b.Machine, book.ReleaseHold, book.Releasing{ID: stay.State.ID})
	fsmtest.Must(b.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "hotel", 10)})                           // It stays open.
	fsmtest.Must(b.Machine, book.Post, book.Draft{Postings: []book.Posting{bank.Move("cash", "hotel", 1)}, Day: first.Day}) // It ends a second stretch of today.
	failedWebhook(b, &hook)
	laterChanges(b, first.ID)
	boundLedger(b)
	secondBankAccount(b)
	closedPeriods(b)
}

// laterChanges caps an account, fits a posting, adjusts a hold and changes metadata.
func laterChanges(b *bank.Bank, transaction string) {
	texts := book.Texts{Sealed: "changed", Tags: []store.Bytes16{{2}}}
	bank.By(b, bank.Root, book.DefineCurrencyIn, book.Currency{Ledger: "bakery", Code: "MILES"})
	fsmtest.Must(b.Machine, book.ChangeAccount, book.Change{Name: "hotel", Ceiling: new(ledger.Amount(200))})
	fsmtest.Must(b.Machine, book.PostBatch, book.Batch{Full: true, Drafts: []book.Draft{{
		Postings: []book.Posting{{Debit: "ann", Credit: "hotel", Amount: 500, UpTo: true}}, Force: true,
		Bounds: []book.Bound{{Account: "hotel", AtMost: 200}}, Once: &fsm.Once{ID: fsm.RequestID{1}},
	}}})
	held := fsmtest.Must(b.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "hotel", 10), Texts: texts})
	fsmtest.Must(b.Machine, book.AdjustHold, book.Adjustment{ID: held.State.ID, Amount: 20})
	fsmtest.Must(b.Machine, book.AnnotateAccount, book.Annotation{Of: "ann", Read: book.Stamp("sealed"), Texts: texts})
	fsmtest.Must(b.Machine, book.AnnotateTransaction, book.Annotation{Of: transaction, Read: book.Stamp("sealed"), Texts: texts})
}

// boundLedger gives the bakery a bank account, books its lines, and ends payouts in each way.
func boundLedger(b *bank.Bank) {
	bank.By(b, bank.Root, book.Bind, bank.Binding("bakery"))
	b.StateLine(400, payment.Receipt{Reference: fsmtest.Must(b.Machine, book.GiveReference, book.OfAccount{Name: "ann"}).Reference})
	fsmtest.Must(b.Machine, book.BookLine, book.LineBooking{Line: b.StateLine(-3, payment.Receipt{}), Postings: []book.Posting{bank.Move("ann", "cash", 3)}, Force: true})
	fsmtest.Must(b.Machine, book.CancelPayout, b.PayOut("pay-1", "ann", 10))
	bank.By(b, bank.Root, book.RejectPayout, b.PayOut("pay-2", "ann", 200))
	rent := b.PayOut("pay-3", "ann", 201)
	bank.By(b, bank.Root, book.ApprovePayout, rent)
	bank.By(b, bank.Root, payment.ExportPayouts, payment.Export{Tenant: "bakery"})
	b.StateLine(-201, bank.Naming(rent, false))
	b.StateLine(201, bank.Naming(rent, true))

	unsent := b.PayOut("pay-4", "ann", 1)
	var ann store.ID
	b.Read(func(v *store.View) {
		p, _ := payment.LedgerPayout(v, unsent.ID)
		ann = p.Wallet
	})
	const lost = "RF18123456789"
	bank.By(b, bank.Root, payment.EnterReference, payment.WalletReference{Tenant: "bakery", Wallet: ann, Reference: lost})
	b.StateLine(-2, payment.Receipt{Reference: lost, Reversal: true})

	stray := b.StateLine(3, payment.Receipt{})
	bank.By(b, bank.Root, payment.EndUnmatched, payment.Ending{ID: stray, Reason: "sealed"})
	bank.By(b, bank.Root, payment.ReopenLine, payment.Reopening{ID: stray})

	fromPayer := payment.Line{Day: payment.DayOf(b.Clock), Amount: 4, Currency: "EUR", Party: 1, PartyName: 2, Wording: 3}
	for _, isWrong := range []bool{false, true} {
		line := b.ImportLine(fromPayer, payment.Receipt{})
		fsmtest.Must(b.Machine, book.BookLine, book.LineBooking{Line: line, Postings: []book.Posting{bank.Move("cash", "ann", 4)}})
		if isWrong {
			fsmtest.Must(b.Machine, book.UndoLine, book.Undoing{Line: line})
		}
	}

	b.Book(bank.Move("cash", "ann", 6)) // No statement line ever shows this transaction.
}

// secondBankAccount gives the bakery another bank account with virtual account numbers, moves money there, and retires it.
func secondBankAccount(b *bank.Bank) {
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "savings")
	further := bank.FurtherBinding("bakery", "savings")
	further.Holds = book.OwnMoney
	bank.By(b, bank.Root, book.Bind, further)
	bank.By(b, bank.Root, book.Unbind, book.Retirement{Ledger: "bakery", BankAccount: "savings"})
	bank.By(b, bank.Root, book.Bind, further)
	for _, account := range []string{"ann", "hotel"} {
		fsmtest.Must(b.Machine, book.SetVirtualAccount, book.Numbering{Name: account, Number: "V" + strings.ToUpper(account), BankAccount: "savings"})
	}
	fsmtest.Must(b.Machine, book.RemoveVirtualAccount, book.Numbering{Name: "hotel", BankAccount: "savings"})
	b.StateTransfer(payment.MainAccount, "savings", -8)
	b.StateTransfer("savings", payment.MainAccount, 8)
	bank.By(b, bank.Root, book.Retire, book.Retirement{Ledger: "bakery", BankAccount: "savings"})
}

// closedPeriods dates the built-in ledgers in another zone, and closes one of them and the bakery.
func closedPeriods(b *bank.Bank) {
	b.SetZone("Asia/Almaty", ledger.Shift{Offset: 5 * 3600})
	b.AsNode(func() { fsmtest.Must(b.Machine, ledger.IndexLines, fsm.Nothing{}) })
	b.CloseThrough("bakery", ledger.DayOf(b.Clock)-30)
	b.CloseThrough(identity.AEVION, ledger.DayOf(b.Clock)-1)
	b.AsNode(func() { fsmtest.Must(b.Machine, book.HashBalances, fsm.Nothing{}) })
}

// failedWebhook lets all events of a webhook fail once, and asks for a retry.
func failedWebhook(b *bank.Bank, hook *outbox.Subscription) {
	var span webhook.Span
	b.Read(func(v *store.View) {
		p, _ := webhook.ProgressOf(v, hook.ID)
		span = webhook.Span{After: p.Position, Until: book.PositionAt(v, v.Applied().Time)}
	})
	report := webhook.Report{Endpoint: hook.ID, Passes: []webhook.Pass{{Span: span, Failed: []webhook.Span{span}}}, Failure: webhook.Failure{Reason: "status 500"}}
	b.AsNode(func() { fsmtest.Must(b.Machine, webhook.Record, report) })
	fsmtest.Must(b.Machine, webhook.Resend, webhook.Resending{Number: hook.Number, Span: &span})
	bank.By(b, bank.Root, webhook.HandOver, webhook.Handing{Ledger: hook.Tenant, Number: hook.Number, Key: hook.Holder})
	unwanted := fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{Surface: book.Platform, URL: "sealed", Secret: "sealed"})
	bank.By(b, bank.Root, webhook.Remove, webhook.Removal{Ledger: hook.Tenant, Number: unwanted.Number})
}
