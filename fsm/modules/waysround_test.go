package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

// waysRound is a history of the ways to take money that everything leaves out, most of which pass a frozen wallet.
func waysRound(b *bank.Bank) {
	forcedPostings(b)
	walletIsDebited(b)
	campaignGoesBack(b)
	appsTakeMoney(b)
	disputeIsLost(b)
	b.NewFirm(true).Pays("5")
	sandboxPaysCoins(b)
	b.Set("COFFER_SANDBOX", "0")
	bankPays(b)
	staffTakeMoney(b)
	operatorsTakeMoney(b.NewPartner().OnBankRail())
}

func forcedPostings(b *bank.Bank) {
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	b.OpenAccounts(ledger.Liability, "EUR", 0, "ann")
	paidIn := b.Book(bank.Move("cash", "ann", 100))
	fsmtest.Must(b.Machine, book.Post, book.Draft{Postings: []book.Posting{bank.Move("ann", "cash", 10)}, Force: true})
	fsmtest.Must(b.Machine, book.Reverse, book.Reversal{ID: paidIn.ID, Force: true})
	b.Book(bank.Move("cash", "ann", 100))
	bank.By(b, bank.Root, book.BeginImport, book.Import{Ledger: "shop", File: "f", Transactions: 1})
	bank.By(b, bank.Root, book.ImportStep, book.Step{Ledger: "shop", File: "f", Drafts: []book.Draft{
		{Postings: []book.Posting{bank.Move("ann", "cash", 7)}, Reference: book.Reference{Facts: []byte{1}, Text: "import:1"}},
	}})
}

// walletIsDebited has staff debit a wallet for a line of a statement.
func walletIsDebited(b *bank.Bank) {
	admin := b.Admin()
	b.Register("ann@example.org")
	from := b.Open("KZT", "", 5000)
	bank.By(b, admin, payment.ClearLine, payment.Clear{Tenant: identity.AEVION, ID: waitingDebit(b, identity.AEVION, "KZT"), As: payment.AsDebit, To: from})
}

// waitingDebit states a debit of 30 that names nobody.
func waitingDebit(b *bank.Bank, tenant, currency string) store.ID {
	line := payment.Receipt{External: "stray", Amount: 30, Currency: currency, Debit: true}
	bank.By(b, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: tenant, Rail: payment.Bank, Rows: []payment.Receipt{line}})
	var u payment.Unmatched
	b.Read(func(v *store.View) { u, _ = payment.FindUnmatched(v, tenant, payment.Bank, line.External) })
	return u.ID
}

// appsTakeMoney has an app pay to another app, report a recall, and take over the money of a deleted holder.
func appsTakeMoney(b *bank.Bank) {
	other := b.NewApp()
	theirs := other.Account(b.VerifiedHolder("Vera").Number, "AED")
	app := b.NewApp()
	from := app.Account(b.VerifiedHolder("Tariq").Number, "AED")
	app.Fund(from.Number, 9000)
	contact := fsmtest.Must(b.Machine, transfer.AddContact, transfer.Contact{IBAN: "hash"}).Number
	fsmtest.Must(b.Machine, transfer.Send, transfer.Order{Sender: from.Number, Amount: 10, To: transfer.Destination{Contact: contact, Sealed: "sealed", Ours: theirs.Wallet}})
	books := func(r transfer.Report) transfer.Report {
		entry := fsmtest.Must(b.Machine, transfer.ReportEntry, r)
		return bank.By(b, app.Second, transfer.DecideEntry, transfer.Decision{Entry: entry.Number, Approve: true}).Report
	}
	credit := books(transfer.Report{Type: transfer.Credit, Account: from.Number, Amount: 100, Currency: "AED", Reference: "in"})
	books(transfer.Report{Type: transfer.CreditReversed, Transaction: credit.Transaction, Amount: 100, Currency: "AED", Reference: "back"})

	leaver := b.VerifiedHolder("Gone")
	left, own := app.Account(leaver.Number, "AED"), app.Account(app.Own, "AED")
	app.Fund(left.Number, 100)
	sent := fsmtest.Must(b.Machine, transfer.Send, transfer.Order{Sender: left.Number, Amount: 100, To: transfer.Destination{Contact: contact, Sealed: "sealed"}})
	b.Advance(store.Minute)
	b.AsNode(func() { fsmtest.Must(b.Machine, payment.PlaySandbox, fsm.Nothing{}) })
	fsmtest.Must(b.Machine, account.UpdateAccount, account.Update{Account: left.Number, Status: account.Closed})
	fsmtest.Must(b.Machine, holder.Delete, holder.Deletion{Holder: leaver.Number})
	books(transfer.Report{Type: transfer.Returned, Transaction: sent.UUID, Amount: 100, Currency: "AED", Reference: "late"})
	fsmtest.Must(b.Machine, transfer.Send, transfer.Order{Sender: left.Number, Amount: 100, Receiver: own.Number})
}

func disputeIsLost(b *bank.Bank) {
	app := b.NewApp()
	h := b.VerifiedHolder("Payer")
	card := b.IssueCard(h.Number, app.Account(h.Number, "AED").Number, issuing.Virtual)
	app.Fund(card.Account, 5000)
	r := clearing.Request{Type: account.Purchase, Entry: clearing.Contactless, Caller: 1, Message: clearing.Message{
		Reference: "purchase", Money: account.Money{Amount: 1000, Currency: "AED"}, Merchant: clearing.Merchant{MCC: "7011", Country: "ARE"},
	}}
	r.Message.Card.PAN = card.PAN.Hash
	number := fsmtest.Must(b.Machine, clearing.Authorize, r).Authorization.Number
	fsmtest.Must(b.Machine, clearing.Clear, clearing.Message{Reference: "clearing", Authorization: number, Money: account.Money{Amount: 1000}})
	d := fsmtest.Must(b.Machine, clearing.OpenDispute, clearing.Claim{Payment: number, Reason: "FRAUD", Amount: 200})
	for _, status := range []clearing.DisputeStatus{clearing.Credited, clearing.Lost} {
		bank.By(b, app.Second, clearing.DecideDispute, clearing.Ruling{Dispute: d.Number, Status: status})
	}
}

func sandboxPaysCoins(b *bank.Bank) {
	officer, customer := b.Staff("Cleo", rbac.Compliance), b.Customer("Hal")
	bank.By(b, customer, compliance.SubmitKYC, b.Application(customer, "Hal"))
	bank.By(b, officer, compliance.DecideKYC, compliance.Decision{User: store.ID(customer.ID), Status: kyc.Verified})
	to := bank.By(b, customer, custody.Allocate, custody.Allocation{Asset: "BTC", Network: "bitcoin"}).Address.Text
	bank.By(b, custody.Machine, custody.Ingest, custody.Observation{
		Type: custody.TransferIn, Network: "bitcoin", At: 1, TxID: "aa", Asset: "BTC", Address: to, Amount: "100000000", Confirmations: 3,
	})
	w := bank.By(b, customer, custody.Request, custody.Order{Terms: custody.Terms{
		Asset: "BTC", Network: "bitcoin", Amount: 500, To: "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4",
	}})
	bank.By(b, officer, custody.Sign, custody.Signature{ID: w.ID, Digest: w.Digest()})
	for range 3 {
		b.Advance(store.Minute)
		b.AsNode(func() { fsmtest.Must(b.Machine, custody.AttendDue, fsm.Nothing{}) })
	}
}

// bankPays has the bank's answer settle one payout, and a statement another.
func bankPays(b *bank.Bank) {
	b.Set("QPAYNET_BANK_ACCOUNT", "Example Ltd;DE89370400440532013000;COBADEFFXXX")
	b.Set("COFFER_SANDBOX", "1")
	b.Register("payer@example.org")
	from := b.Open("KZT", "", 5000)
	b.Set("COFFER_SANDBOX", "0")
	approved := func() store.ID {
		asked := fsmtest.Must(b.Machine, payment.RequestPayout, payment.Payout{
			Method: "card", Destination: "sealed", Transfer: wallet.Transfer{Booking: bank.Withdrawals, From: from, Amount: 700},
		})
		return bank.By(b, b.Admin(), payment.ApprovePayout, payment.Review{ID: asked.Payment.ID}).ID
	}
	bank.By(b, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: identity.AEVION, Rows: []payment.Outcome{{Payout: approved(), External: "paid"}}})
	bank.By(b, bank.Root, payment.RecordLines, payment.Step{Tenant: identity.AEVION, Lines: []payment.Stated{{
		Line:    payment.Line{Number: 1, Day: 20260302, Amount: -700, Currency: "KZT"},
		Receipt: payment.Receipt{External: "debited", Payout: string(approved()[len("po_"):])},
	}}})
}

// staffTakeMoney has VirtuOZ's staff debit a customer by hand, pay a payout and mark it paid, and reverse a credit.
func staffTakeMoney(b *bank.Bank) {
	b.Set("VIRTUOZ_BANK_ACCOUNT", "VirtuOZ;0012345678;TESTUS33")
	operator, officer, customer := b.Staff("Otto", rbac.Operator), b.Staff("Olga", rbac.Compliance), b.Customer("Fay")
	user := store.ID(customer.ID)
	resolve := func(t funds.Transaction, o funds.Outcome) funds.Transaction {
		return bank.By(b, officer, funds.Resolve, funds.Decision{ID: t.ID, Outcome: o})
	}
	credit := resolve(bank.By(b, operator, funds.Enter, funds.Entry{User: user, Amount: 700, Currency: "USD", External: "in"}), funds.Approve)
	resolve(bank.By(b, operator, funds.Enter, funds.Entry{Debit: true, User: user, Amount: 50, Currency: "USD", External: "out"}), funds.Approve)
	bank.By(b, customer, compliance.SubmitKYC, b.Application(customer, "Fay"))
	bank.By(b, officer, compliance.DecideKYC, compliance.Decision{User: user, Status: kyc.Verified})
	payout := resolve(bank.By(b, customer, funds.RequestPayout, funds.Payout{Amount: 300, Currency: "USD", Destination: "sealed"}), funds.Approve)
	bank.By(b, operator, funds.Reconcile, funds.StatementLine{ID: payout.ID, External: "paid", Amount: 300, Currency: "USD"})
	bank.By(b, operator, payment.ClearLine, payment.Clear{Tenant: identity.VirtuOZ, ID: waitingDebit(b, identity.VirtuOZ, "USD"), As: payment.AsDebit, To: user})
	resolve(bank.By(b, operator, funds.Flag, funds.Doubt{ID: credit.ID, Reason: "fraud"}), funds.Reverse)
}

// operatorsTakeMoney books by hand what leaves a partner, and has a statement pay one of its payouts.
func operatorsTakeMoney(p *bank.Partner) {
	p.Book(payment.Funded, 5000, "in")
	p.Book(payment.Withdrawn, 100, "out")
	p.Book(payment.FundingReversed, 100, "back")
	p.Deposit(p.Pesos, 1000)
	byHand, byLine := fsmtest.Must(p.Machine, payment.OrderPayout, bank.Payout(400, "first")), fsmtest.Must(p.Machine, payment.OrderPayout, bank.Payout(300, "second"))
	bank.By(p.Bank, bank.Ana, payment.BookByHand, payment.Manual{Kind: payment.PayoutSettled, Payout: byHand.ID, External: "paid"})
	bank.By(p.Bank, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: identity.Qash, Rail: payment.Bank, Rows: []payment.Receipt{
		{External: "line", Amount: 300, Currency: "COP", Debit: true, Payout: string(byLine.ID[len("pay_"):])},
	}})
	clerk := p.Register("clerk@example.org")
	bank.By(p.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: clerk.Tenant, User: store.ID(clerk.ID)}, Role: identity.QashOperator})
	bank.By(p.Bank, clerk, payment.ClearLine, payment.Clear{Tenant: identity.Qash, ID: waitingDebit(p.Bank, identity.Qash, "COP"), As: payment.AsDebit, To: p.Tenant.ID})
}

func campaignGoesBack(b *bank.Bank) {
	organizer := b.Register("organizer@example.org")
	campaign := fsmtest.Must(b.Machine, donation.StartCampaign, donation.Start{Category: "health", Currency: "KZT", Target: 300}).ID
	bank.By(b, b.Admin(), donation.ApproveCampaign, donation.Approval{ID: campaign})
	b.Register("donor@example.org")
	fsmtest.Must(b.Machine, donation.Donate, donation.Gift{Campaign: campaign, Wallet: b.Open("KZT", "", 200), Amount: 200})
	b.Suspend(organizer, true)
	bank.By(b, b.Admin(), unclaimed.GiveBack, unclaimed.Return{Account: ledger.Clearing(identity.AEVION, ledger.Treasury, "KZT", string(campaign))})
}
