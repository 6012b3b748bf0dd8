package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// everything is a short history with each command of the product, so that its
// rows show every table.
func everything(b *bank.Bank) {
	admin := b.Admin()
	bob := b.Register("bob@example.org")
	bobs := b.Open("KZT", "", 0)
	ann := b.Register("ann@example.org")
	accounts(b, ann, bob, admin)
	payments(b, ann, bob, bobs, admin)
	moneyIn(b, ann, admin)
	operations(b, identity.Subject{Tenant: bob.Tenant, User: store.ID(bob.ID)})
	approvals(b, ann, admin)
	dualControl(b)
	payouts(b, ann, admin)
	charity(b, ann, admin)
	proposals(b, ann, admin)
	paidByCard(b, ann)
	b.As(ann)
	fsmtest.Must(b.Machine, reputation.ClaimStreak, reputation.Claim{Kind: "streak", Source: "bank", Weight: 1})
	fsmtest.Must(b.Machine, ledger.AppendExternal, ledger.External{Kind: "mint", From: "a", To: "b", Amount: -5, Currency: "EUR", Meta: []byte(`{"n":[1,"x",true]}`)})
	sealedPeriod(b)
	clients(b)
	messages(b)
	endpoints(b)
	notices(b)
	partnerBanking(b)
	b.As(fsm.Actor{Kind: fsm.Service, Tenant: identity.AEVION, ID: "ztide"})
	fsmtest.Must(b.Machine, reputation.IngestEvent, reputation.Ingest{User: "usr_elsewhere", Kind: "bureau-cert", Source: "bureau", Weight: 60, Meta: `{}`})
	dataKeys(b)
	identityChecks(b)
	editorialWork(b)
	helpdeskWork(b)
	complianceWork(b)
	numberedAccounts(b)
	holders(b)
	reloads(b)
	issuedCards(b)
	proofs(b)
	directTransfers(b)
	customerFunds(b)
	watchedCoins(b)
	cardPayments(b)
	hotWallets(b)
	signIns(b)
	staffOrders(b)
	escrows(b)
	payers(b)
	ownLedgers(b)
	singleSignOns(b)
	bankLinks(b)
	achPayouts(b)
	screenings(b)
	invitations(b)
	staffTasks(b)
	approvedKeys(b)
	restored(b)
	b.AsNode(func() {
		fsmtest.Must(b.Machine, ledger.RecordScan, ledger.Scan{To: 3, OK: true, Head: []byte{1, 2}})
		fsmtest.Must(b.Machine, reputation.CloseDays, fsm.Nothing{})
		fsmtest.Must(b.Machine, fsm.Assert, fsm.Assertion{Index: 5})
		fsmtest.Must(b.Machine, settings.UpdateSettings, settings.Update{By: "environment", Changes: []settings.Change{
			{Name: "QPAYNET_FEE_PPM", Text: "2000"}, {Name: "ZTIDE_ADMIN_EMAILS", Reset: true}}})
		fsmtest.Must(b.Machine, settings.RecordConfiguration, settings.Configuration{Node: "node-1", Values: []settings.Configured{{Name: "QPAYNET_FEE_PPM", Text: "2000"}}})
		fsmtest.Rejects(b.Machine, ledger.ExpireHold, ledger.Expire{ID: "hld_0"}, ledger.ErrNoHold)
		alarm := fsm.AlarmChange{Kind: fsm.NoSpace, Node: "node-1", Reason: "disk"}
		fsmtest.Must(b.Machine, fsm.RaiseAlarm, fsm.AlarmChange{Kind: fsm.Diverged, Node: "node-2"})
		fsmtest.Must(b.Machine, fsm.RaiseAlarm, alarm)
		fsmtest.Must(b.Machine, fsm.RestateAlarm, alarm)
		fsmtest.Must(b.Machine, fsm.DisarmAlarm, alarm)
		fsmtest.Must(b.Machine, fsm.PlanMembers, fsm.Founding{
			Founder: fsm.Admission{Node: "node-1", Address: "127.0.0.1:7001"}, Others: []fsm.Admission{{Node: "b", Token: "0b"}, {Node: "c", Token: "0c"}},
		})
		fsmtest.Must(b.Machine, fsm.Admit, fsm.Admission{Node: "b", Token: "0b", Key: "key-b"})
		fsmtest.Must(b.Machine, fsm.EndPlan, fsm.Voters{Nodes: []string{"c"}})
		fsmtest.Must(b.Machine, fsm.Announce, fsm.Announcement{Node: "node-1", Address: "127.0.0.1:7001",
			Seen: fsm.Announced{Boots: 1, Index: 9, Epoch: 1, Oldest: 1, Newest: 1, Program: "v1"}})
	})
	before := b.Actor
	b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	for _, hash := range []store.ID{"aa", "bb"} {
		fsmtest.Must(b.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: hash, Lifetime: store.Hour})
	}
	b.AsNode(func() { fsmtest.Must(b.Machine, fsm.Admit, fsm.Admission{Node: "node-2", Token: "aa"}) })
	fsmtest.Must(b.Machine, fsm.LetVote, fsm.Voters{Nodes: []string{"node-2"}})
	fsmtest.Must(b.Machine, fsm.LetDemote, fsm.Voters{Nodes: []string{"node-2"}})
	fsmtest.Must(b.Machine, fsm.AddMembers, fsm.Addition{Nodes: []fsm.Admission{{Node: "d", Address: "d:7001", Token: "0d"}}, Replaces: "node-2"})
	fsmtest.Must(b.Machine, fsm.RevokeToken, fsm.Revocation{Hash: "0d"})
	fsmtest.Must(b.Machine, fsm.RemoveMember, fsm.Removal{Node: "node-2"})
	checkpoints(b)
	b.As(before)
}

func invitations(b *bank.Bank) {
	defer b.As(b.Actor)
	b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	invitee := fsmtest.Must(b.Machine, identity.OpenAccount, identity.Invitee{Tenant: identity.AEVION, User: identity.Register{Email: "invited"}, Role: identity.OnCall})
	fsmtest.Must(b.Machine, identity.Invite, identity.RoleChange{Subject: identity.Subject{Tenant: identity.AEVION, User: invitee.ID}, Role: identity.OnCall})
}

// staffTasks leaves two requests that wait, and one import that has not ended.
func staffTasks(b *bank.Bank) {
	defer b.As(b.Actor)
	treasurer := b.Register("treasurer@example.org")
	bank.By(b, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: identity.AEVION, User: store.ID(treasurer.ID)}, Role: identity.Treasurer})
	upload := func(hash string) clerk.Task {
		return clerk.TaskOf("", payment.AllowFile, payment.WantedFile{Tenant: identity.AEVION, SHA256: hash})
	}
	bank.By(b, treasurer, clerk.Do, upload("ended"))
	bank.By(b, treasurer, clerk.Do, upload("open"))
	bank.By(b, bank.Root, clerk.EndImport, clerk.FileID{Tenant: identity.AEVION, SHA256: "ended"})
	b.Set("AEVION_FOUR_EYES", "1")
	bank.By(b, treasurer, clerk.Do, upload("asked"))
	bank.By(b, treasurer, approval.WithdrawWish, approval.Decide{ID: bank.By(b, treasurer, clerk.Do, upload("withdrawn")).Wish})
	bank.By(b, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: identity.AEVION, User: store.ID(treasurer.ID)}, Role: identity.Accountant})
	b.CreateLedger("corrected")
	b.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "one", "other")
	mistake := bank.Move("one", "other", 5)
	stale := bank.By(b, treasurer, clerk.Do, clerk.TaskOf("corrected", book.Post, book.Draft{Postings: []book.Posting{mistake}, Day: ledger.DayOf(b.Clock)})).Wish
	b.Book(mistake)
	bank.By(b, treasurer, approval.RenewWish, approval.Decide{ID: stale})
	b.Set("AEVION_FOUR_EYES", "0")
}

func approvals(b *bank.Bank, ann, admin fsm.Actor) {
	b.As(ann)
	frozen := b.Open("KZT", "frozen", 0)
	b.As(admin)
	b.Set("AEVION_FOUR_EYES", "1")
	freeze := approval.Act{Kind: "wallet_frozen", Roles: []string{identity.MoneyAdmin}, Request: "sealed",
		Command: wallet.FreezeWallet.Name, Payload: store.Encode(&wallet.Freeze{ID: frozen, Reason: "sealed"})}
	first := fsmtest.Must(b.Machine, approval.AskFor, freeze).Wish.ID
	second := fsmtest.Must(b.Machine, approval.AskFor, freeze).Wish.ID
	b.Set("AEVION_FOUR_EYES", "0") // one person may do both
	fsmtest.Must(b.Machine, approval.ApproveWish, approval.Decide{ID: first})
	fsmtest.Must(b.Machine, approval.RejectWish, approval.Decide{ID: second, Reason: "sealed"})
	fsmtest.Must(b.Machine, wallet.UnfreezeWallet, wallet.Freeze{ID: frozen})
	b.AsNode(func() { fsmtest.Must(b.Machine, approval.ExpireWishes, fsm.Nothing{}) })
}

// dualControl has two operators switch it off again, after one has lost patience.
func dualControl(b *bank.Bank) {
	carol, dave := fsm.Actor{Kind: fsm.Operator, ID: "carol", From: "carol@a"}, fsm.Actor{Kind: fsm.Operator, ID: "dave", From: "dave@b"}
	change := func(name, text string) settings.Update {
		return settings.Update{By: "operator", Changes: []settings.Change{{Name: name, Text: text}}}
	}
	ask := func(wanted settings.Update) approval.Decide {
		id, _ := fsmtest.Rejects(b.Machine, settings.UpdateSettings, wanted, fsm.ErrSecondOperator).Detail("approvalId")
		return approval.Decide{ID: store.ID(id.Text)}
	}
	b.As(carol)
	fsmtest.Must(b.Machine, settings.UpdateSettings, change("COFFER_DUAL_CONTROL", "1"))
	fee, off := ask(change("QPAYNET_FEE_PPM", "0")), ask(change("COFFER_DUAL_CONTROL", "0"))
	fsmtest.Must(b.Machine, approval.PrepareAlone, fee)
	wanted := book.WantedKey{Ledger: "mill", Scopes: []string{book.Write}, PerMinute: 60, Zone: "UTC"}
	key, _ := fsmtest.Rejects(b.Machine, book.AllowKey, wanted, fsm.ErrSecondOperator).Detail("approvalId")
	b.As(dave)
	fsmtest.Must(b.Machine, approval.ApproveDanger, approval.Decide{ID: store.ID(key.Text)})
	fsmtest.Must(b.Machine, approval.RejectDanger, fee)
	fsmtest.Must(b.Machine, approval.ApproveDanger, off)
	fsmtest.Must(b.Machine, fsm.DisarmAlarm, fsm.AlarmChange{Kind: fsm.ActsAlone, Node: string(fee.ID)})
}

func payouts(b *bank.Bank, ann, admin fsm.Actor) {
	b.Set("COFFER_SANDBOX", "0")
	b.Set("QPAYNET_BANK_ACCOUNT", "Example Ltd;DE89370400440532013000;COBADEFFXXX")
	b.As(ann)
	from := b.Open("KZT", "payouts", 0)
	fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{From: walletWithMoney(b, ann), To: from, Amount: 5000})
	var ids []store.ID
	for range 5 {
		p := fsmtest.Must(b.Machine, payment.RequestPayout, payment.Payout{Method: "card", Destination: "sealed", Transfer: wallet.Transfer{Booking: bank.Withdrawals, From: from, Amount: 700}})
		ids = append(ids, p.Payment.ID)
	}
	b.As(admin)
	fsmtest.Must(b.Machine, payment.RejectPayout, payment.Review{ID: ids[0], Reason: "sealed"})
	for _, id := range ids[1:] {
		fsmtest.Must(b.Machine, payment.ApprovePayout, payment.Review{ID: id})
	}
	fsmtest.Must(b.Machine, payment.SettlePayout, payment.Review{ID: ids[1], External: "bank-1"})
	b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	fsmtest.Must(b.Machine, payment.LeaveOut, payment.Omissions{Tenant: identity.AEVION, Payouts: []payment.Omission{{Payout: ids[4], Cause: "has no bank"}}})
	fsmtest.Must(b.Machine, payment.FailLeftOut, payment.Omitted{Tenant: identity.AEVION, Payout: ids[4]})
	fsmtest.Must(b.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION})
	fsmtest.Must(b.Machine, payment.RequeueBatch, payment.Requeuing{Tenant: identity.AEVION, Number: 1, Reference: "TICKET-1"})
	fsmtest.Must(b.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION})
	fsmtest.Must(b.Machine, payment.NoteRewrite, payment.BatchNumber{Tenant: identity.AEVION, Number: 2})
	fsmtest.Must(b.Machine, payment.RecordVerdicts, payment.Verdicts{Tenant: identity.AEVION, Rows: []payment.Verdict{
		{Payout: ids[2], Finding: payment.Accepted}, {Payout: ids[2], Finding: payment.Rejected, External: "RJCT 2", Reason: "sealed"},
	}})
	fsmtest.Must(b.Machine, payment.ImportOutcomes, payment.Outcomes{Tenant: identity.AEVION, Rows: []payment.Outcome{
		{Payout: ids[2], External: "bank-2"}, {Payout: ids[2], Returned: true, External: "bank-3", Reason: "sealed"},
	}})
	b.Set("COFFER_SANDBOX", "1")
	leftBehind(b, admin)
}

// restored begins an epoch, and has an operator give the one file that the bank has had since the backup.
func restored(b *bank.Bank) {
	b.AsNode(func() {
		fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored", Node: "node-1"})
	})
	sent := payment.Sent{Number: 9, Message: "AEVION-20260302-9", Payouts: []string{"0"}}
	before := b.Actor
	bank.By(b, bank.Root, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2, Sent: []payment.Sent{sent}})
	bank.By(b, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "bakery", Epoch: 2, OfAll: true})
	bank.By(b, bank.Root, payment.DecideRevived, payment.Revival{Tenant: "bakery", Epoch: 2})
	b.As(before)
}

// leftBehind deletes a user with two wallets that hold money, of which staff pay out one and a part of the other.
func leftBehind(b *bank.Bank, admin fsm.Actor) {
	b.Register("gone@example.org")
	first, second := b.Open("KZT", "", 300), b.Open("USD", "", 20)
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	bank.By(b, admin, payment.PayUnclaimed, payment.Claim{Wallet: first, Method: "bank_transfer", Destination: "sealed", Payee: "sealed", Booking: bank.Withdrawals})
	bank.By(b, admin, unclaimed.Pay, unclaimed.Order{Account: second, Amount: 15, Payee: "sealed", Name: "sealed", Number: "sealed", Note: "sealed"})
	b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
}

// walletWithMoney is the richest wallet of a user.
func walletWithMoney(b *bank.Bank, who fsm.Actor) (richest store.ID) {
	b.Read(func(v *store.View) {
		for _, w := range wallet.ByOwner(v, store.ID(who.ID), nil) {
			if w.Currency == "KZT" && (richest == "" || wallet.Balance(v, w.ID) > wallet.Balance(v, richest)) {
				richest = w.ID
			}
		}
	})
	return richest
}

func dataKeys(b *bank.Bank) {
	before := b.Actor
	b.AsNode(func() {
		fsmtest.Must(b.Machine, identity.UseKeyVersion, identity.NewVersion{Fingerprint: "one", Own: identity.WrappedKey{ID: "own", Version: 1, Wrapped: []byte{1}}})
	})
	b.As(fsm.Actor{Tenant: identity.AEVION})
	in := fsmtest.Must(b.Machine, identity.RegisterUser, identity.Register{
		Email: "keyed hash", Name: "sealed", Address: "sealed", Hash: "h", Key: identity.WrappedKey{ID: "hers", Version: 1, Wrapped: []byte{2}},
	})
	b.AsNode(func() {
		fsmtest.Must(b.Machine, identity.UseKeyVersion, identity.NewVersion{Fingerprint: "two"})
		fsmtest.Must(b.Machine, identity.RewrapDataKeys, identity.Rewrapped{Keys: []identity.WrappedKey{{ID: "own", Version: 2, Wrapped: []byte{3}}}})
		fsmtest.Must(b.Machine, identity.DestroyDataKeys, identity.Due{Keys: []store.ID{"hers"}})
	})
	b.As(fsm.Actor{Kind: fsm.User, Tenant: identity.AEVION, ID: string(in.User.ID), Session: string(in.Session)})
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	b.As(before)
}

func operations(b *bank.Bank, user identity.Subject) {
	b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	role := identity.RoleChange{Subject: user, Role: identity.Auditor}
	fsmtest.Must(b.Machine, identity.GrantRole, role)
	fsmtest.Must(b.Machine, identity.RevokeRole, role)
	fsmtest.Must(b.Machine, identity.GrantRole, role)
	fsmtest.Must(b.Machine, identity.VerifyEmail, user)
	b.As(fsm.Actor{Kind: fsm.Service, Tenant: identity.AEVION, ID: "mk_first"})
	for range 2 {
		key := fsmtest.Must(b.Machine, identity.CreateKey, identity.NewKey{Prefix: "mk", Name: "till", Scopes: []string{"read"}, Hash: "h"})
		b.As(fsm.Actor{Kind: fsm.Key, Tenant: identity.AEVION, ID: string(key.ID), Session: "h"})
	}
	fsmtest.Must(b.Machine, identity.RevokeKey, identity.EndKey{ID: store.ID(b.Actor.ID)})
	b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	fsmtest.Must(b.Machine, identity.SuspendUser, user)
	fsmtest.Must(b.Machine, identity.ResumeUser, user)
	fsmtest.Must(b.Machine, identity.CreateTenant, identity.NewTenant{ID: "shop", Name: "Corner Shop"})
}

// proofs lets a user prove the address, turn a second factor on, and forget the password.
func proofs(b *bank.Bank) {
	before := b.Actor
	eve := b.Register("eve@example.org")
	attempt := identity.Attempt{Account: store.Bytes16{1}, Source: store.Bytes16{2}, Visit: store.Bytes16{3}}
	until := b.Clock.Add(store.Hour)
	fsmtest.Must(b.Machine, identity.ProveAddress, identity.Verification{Until: until})
	fsmtest.Must(b.Machine, identity.OfferFactor, identity.NewFactor{Version: 1, Attempt: attempt, Secret: "sealed"})
	fsmtest.Must(b.Machine, identity.ConfirmFactor, identity.Confirmation{Attempt: attempt, Secret: "sealed", Code: identity.Code{Step: 7}, Recovery: []string{"a", "b"}})
	b.As(fsm.Actor{Tenant: identity.AEVION})
	fsmtest.Must(b.Machine, identity.RequestLetter, identity.Request{User: store.ID(eve.ID), Kind: identity.ResetPassword, Attempt: attempt})
	fsmtest.Must(b.Machine, identity.ReplacePassword, identity.Reset{
		User: store.ID(eve.ID), Version: 1, Until: until, Hash: "h", Attempt: attempt, Code: identity.Code{Recovery: "a"},
	})
	in := fsmtest.Must(b.Machine, identity.StartSession, identity.Login{User: store.ID(eve.ID), Version: 2, Attempt: attempt, Code: identity.Code{Step: 8}})
	eve.Session = string(in.Session)
	b.As(eve)
	fsmtest.Must(b.Machine, identity.RemoveFactor, identity.Delete{Version: 2, Attempt: attempt, Code: identity.Code{Recovery: "b"}})
	b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	fsmtest.Must(b.Machine, identity.ResetFactor, identity.Subject{Tenant: eve.Tenant, User: store.ID(eve.ID)})
	fsmtest.Must(b.Machine, identity.OfferReset, identity.Subject{Tenant: eve.Tenant, User: store.ID(eve.ID)})
	b.As(eve)
	fsmtest.Must(b.Machine, identity.OfferFactor, identity.NewFactor{Version: 2, Attempt: attempt, Secret: "another"})
	b.AsNode(func() {
		fsmtest.Must(b.Machine, outbox.RecordMails, outbox.PostedMails{Mails: []outbox.Posted{{Number: 0}, {Number: 1, Again: true}}})
	})
	b.As(before)
}

func accounts(b *bank.Bank, ann, bob, admin fsm.Actor) {
	fsmtest.Must(b.Machine, identity.RenameUser, identity.Rename{Name: "Ann \u00e9"})
	fsmtest.Must(b.Machine, identity.SetPassword, identity.ChangePassword{Version: 1, Hash: "$argon2id$2"})
	b.As(fsm.Actor{Tenant: identity.AEVION, From: "203.0.113.9"})
	fsmtest.Must(b.Machine, identity.RecordFailure, identity.Failure{User: store.ID(ann.ID), Action: "login.failed"})
	in := fsmtest.Must(b.Machine, identity.StartSession, identity.Login{User: store.ID(ann.ID), Version: 2})
	b.As(ann)
	fsmtest.Must(b.Machine, identity.RevokeSession, identity.EndSession{Session: in.Session, Action: "session.revoke"})
	fsmtest.Must(b.Machine, identity.RevokeOthers, fsm.Nothing{})
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: "Ann", Number: "123456789012", Address: "1 Street",
		Documents: []kyc.Document{{Type: "id", Reference: "r"}}})
	b.As(admin)
	fsmtest.Must(b.Machine, kyc.DecideSubmission, kyc.Decide{User: store.ID(ann.ID), Verify: true})
	b.As(fsm.Actor{Tenant: identity.AEVION})
	gone := fsmtest.Must(b.Machine, identity.RegisterUser, identity.Register{Email: "gone@example.org", Hash: "h"})
	b.As(fsm.Actor{Kind: fsm.User, Tenant: identity.AEVION, ID: string(gone.User.ID), Session: string(gone.Session)})
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	b.As(bob)
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: "Bob", Number: "210987654321"})
	b.As(admin)
	fsmtest.Must(b.Machine, kyc.DecideSubmission, kyc.Decide{User: store.ID(bob.ID), Reason: "blurred"})
	clearedLines(b, admin)
}

// moneyIn tops a wallet up over each rail.
func moneyIn(b *bank.Bank, ann, admin fsm.Actor) {
	b.As(ann)
	into := b.Open("KZT", "top-ups", 0)
	b.Set("QPAYNET_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	open := func(rail string) payment.Payment {
		return fsmtest.Must(b.Machine, payment.OpenCheckout, payment.Checkout{
			Prefix: "chk", Wallet: into, Amount: 1000, Rail: rail, Cards: rail == payment.Stripe, Booking: bank.Deposits,
		}).Payment
	}
	sandbox, transfer, card, late, waiting := open(payment.Sandbox), open(payment.Bank), open(payment.Stripe), open(payment.Stripe), open(payment.Stripe)
	fsmtest.Must(b.Machine, payment.SettleSandbox, payment.Settle{ID: sandbox.ID})
	paidByStandingReference(b, into)
	b.As(admin)
	fsmtest.Must(b.Machine, payment.ConfirmCheckout, payment.Confirm{ID: transfer.ID, External: "line 1", Amount: 900})
	b.As(fsm.Actor{Kind: fsm.Service, Tenant: identity.AEVION, ID: payment.Stripe})
	credited := fsmtest.Must(b.Machine, payment.CreditReceipts, payment.Receipts{Tenant: identity.AEVION, Rail: payment.Stripe, Rows: []payment.Receipt{
		{External: "pi_1", Checkout: card.ID, Amount: 1000, Currency: "KZT"}, {External: "pi_2", Checkout: waiting.ID, Amount: 1, Currency: "KZT"},
	}})
	fsmtest.Must(b.Machine, payment.TakeBack, payment.Taken{Tenant: identity.AEVION, Rail: payment.Stripe, External: "pi_1", Currency: "KZT",
		Refunded: 100, At: 2, Failed: []payment.FailedRefund{{ID: "re_0", Amount: 30, Reason: "declined", MadeAt: 1, FailedAt: 1}}, Dispute: payment.Dispute{ID: "dp_1", Amount: 50}})
	fsmtest.Must(b.Machine, payment.ExpireCheckouts, payment.Expiry{IDs: []store.ID{late.ID}, Reason: "refused"})
	b.As(admin)
	var wrong store.ID
	refund := fsmtest.Must(b.Machine, wallet.IssueRefunds, wallet.RefundOrders{Rows: []wallet.RefundOrder{{Transaction: credited.Rows[0].Transaction, Amount: 200}}})
	b.Read(func(v *store.View) {
		for _, u := range payment.AllUnmatched(v, identity.AEVION, true, nil) {
			wrong = u.ID
		}
	})
	fsmtest.Must(b.Machine, payment.EndUnmatched, payment.Ending{ID: wrong, Reason: "sent back"})
	b.AsNode(func() {
		fsmtest.Must(b.Machine, payment.CloseRefund, payment.Answer{Refund: store.ID(refund.Rows[0].Refunded.Transaction), External: "re_1"})
		fsmtest.Must(b.Machine, payment.BookProvider, payment.ProviderPage{Tenant: identity.AEVION, Next: payment.ProviderCursor{Since: 1}, Entries: []payment.ProviderEntry{
			{ID: "txn_1", Kind: payment.EntryPayment, Amount: 20, Fee: 1, Currency: "USD", Original: 1000, OriginalCurrency: "KZT", Source: "ch_1", At: b.Clock},
			{ID: "txn_2", Kind: payment.EntryPayout, Amount: -10, Currency: "USD", Source: "po_1", At: b.Clock},
		}})
	})
}

func payments(b *bank.Bank, ann, bob fsm.Actor, bobs store.ID, admin fsm.Actor) {
	b.As(ann)
	from, dollars := b.Open("KZT", "", 1_000_000), b.Open("USD", "savings", 500)
	fsmtest.Must(b.Machine, wallet.UpdateWallet, wallet.Update{ID: from, Name: "main", SetMetadata: true, Metadata: `{"a":1}`, Charges: wallet.Listed, SetAllowed: true, Allowed: []wallet.Allowed{{Merchant: bobs, Monthly: 9000}}})
	fsmtest.Must(b.Machine, wallet.DepositFunds, wallet.Payment{Wallet: from, Amount: 10, Memo: "memo", Reference: "d"})
	fsmtest.Must(b.Machine, wallet.TransferFunds, wallet.Transfer{Booking: bank.Transfers, From: from, ToEmail: "bob@example.org", Amount: 1001, Currency: "KZT", Memo: "rent", Reference: "t"})
	fsmtest.Must(b.Machine, wallet.WithdrawFunds, wallet.Payment{Booking: bank.Withdrawals, Wallet: from, Amount: 77, Reference: "w"})
	fsmtest.Must(b.Machine, wallet.TransferMany, wallet.Transfers{Booking: bank.Transfers, Rows: []wallet.Transfer{
		{From: from, To: bobs, Amount: 5}, {From: from, To: from, Amount: 5}, {From: dollars, To: bobs, Amount: 5}}})
	fsmtest.Rejects(b.Machine, wallet.TransferFunds, wallet.Transfer{From: from, To: bobs, Amount: 99_000_000}, ledger.ErrInsufficient)
	kept := fsmtest.Request(b.Machine, wallet.CloseWallet, wallet.Close{ID: from})
	kept.KeepRejection = true
	b.Apply(kept, kept)
	empty := b.Open("USD", "empty", 0)
	fsmtest.Must(b.Machine, wallet.CloseWallet, wallet.Close{ID: empty})
	shops(b, bob, from, bobs, admin)
	b.As(ann)
	b.As(admin)
	fsmtest.Must(b.Machine, wallet.FreezeWallet, wallet.Freeze{ID: bobs, Reason: "check it"})
	fsmtest.Must(b.Machine, wallet.FreezeWallet, wallet.Freeze{ID: dollars, Reason: "check it"})
	fsmtest.Must(b.Machine, wallet.UnfreezeWallet, wallet.Freeze{ID: dollars, Reason: "all good"})
}

// shops is bob's, whose customer is the owner of a wallet.
func shops(b *bank.Bank, bob fsm.Actor, customer, bobs store.ID, admin fsm.Actor) {
	ann := b.Actor
	b.As(bob)
	k := fsmtest.Must(b.Machine, wallet.CreateMerchantKey, wallet.NewMerchantKey{
		Wallet: bobs, Signs: true, Key: identity.NewKey{Prefix: "mk", Name: "till", Scopes: []string{"charge", "refund"}, Hash: "proof"}})
	var links []wallet.PaymentRequest
	for _, token := range []string{"one", "two", "three", "four"} {
		links = append(links, fsmtest.Must(b.Machine, wallet.RequestPayment, wallet.Ask{Wallet: bobs, Amount: 700, Memo: "lunch", Token: token, Shown: token,
			NotifyURL: "https://shop.example", Secret: "s", Surface: "aevion", ExpiresAt: b.Clock + 100}).Request)
	}
	fsmtest.Must(b.Machine, wallet.CancelRequest, wallet.EndRequest{ID: links[0].ID})
	b.As(ann)
	fsmtest.Must(b.Machine, wallet.PayRequest, wallet.Payer{Token: "two", Wallet: customer, Booking: bank.Transfers, Message: "request.paid"})
	b.As(fsm.Actor{Kind: fsm.Key, Tenant: identity.AEVION, ID: string(k.ID), Session: "proof"})
	paid := fsmtest.Must(b.Machine, wallet.ChargeCustomer, wallet.Charge{Customer: customer, Amount: 800, Memo: "shoes", Reference: "c"})
	fsmtest.Must(b.Machine, wallet.RefundCharge, wallet.ChargeRefund{Reference: "c", Amount: 300})
	b.As(admin)
	fsmtest.Must(b.Machine, wallet.IssueRefunds, wallet.RefundOrders{Each: true, Rows: []wallet.RefundOrder{{Transaction: paid.Out, Reason: "never came"}, {Transaction: "tx_0"}}})
	verdict := identity.Verdict{User: store.ID(bob.ID), Suspend: true, Reason: "strange orders"}
	fsmtest.Must(b.Machine, identity.JudgeUser, verdict)
	verdict.Suspend = false
	fsmtest.Must(b.Machine, identity.JudgeUser, verdict)
	b.Clock += 100
	b.AsNode(func() { fsmtest.Must(b.Machine, wallet.ExpireRequest, wallet.EndRequest{ID: links[2].ID}) })
}
