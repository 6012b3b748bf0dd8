package modules_test

import (
	"fmt"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/settings"
	"coffer/store"
)

var cardVisitor = fsm.Actor{Tenant: identity.VaultsPay}

func replacementOf(app *bank.App, old fsm.Actor) client.Replacement {
	return client.Replacement{App: app.Tenant.Number, Key: store.ID(old.ID), Hash: "own"}
}

func replaceCredential(app *bank.App, old fsm.Actor) fsm.Actor {
	made := bank.By(app.Bank, cardVisitor, client.ReplaceCredential, replacementOf(app, old))
	return made.Key.Actor()
}

// keyOfStaff is a key that staff have issued, with the ways in which its API uses and replaces a key.
type keyOfStaff struct {
	issued  fsm.Actor
	use     func() error
	replace func() (identity.Key, error)
}

var keysOfStaff = map[string]func(*bank.Bank) keyOfStaff{
	identity.Qash: func(b *bank.Bank) keyOfStaff {
		return keyOfStaff{
			b.NewPartner().Server,
			func() error { return bank.Submit(b, identity.EnrolUser, identity.Enrolment{Email: "bob"}) },
			func() (identity.Key, error) {
				return identity.ReplaceOwnKey.Submit(b.Caller(), b.Proposer(), identity.NewKey{Prefix: "key", Hash: "own"})
			},
		}
	},
	identity.VaultsPay: func(b *bank.Bank) keyOfStaff {
		b.NewApp()
		app := b.NewApp()
		return keyOfStaff{
			app.Server,
			func() error { return bank.Submit(b, transfer.AddContact, transfer.Contact{IBAN: "hash"}) },
			func() (identity.Key, error) {
				old := b.Actor
				defer b.As(old)
				b.As(cardVisitor)
				made, err := client.ReplaceCredential.Submit(b.Caller(), b.Proposer(), replacementOf(app, old))
				return made.Key, err
			},
		}
	},
	identity.MyPayVerse: func(b *bank.Bank) keyOfStaff {
		firm := b.NewFirm(true)
		issued := fsmtest.Must(b.Machine, access.GrantAccess, firm.NewKey(access.Payer)).Key
		return keyOfStaff{
			issued.Actor(),
			func() error { return bank.Submit(b, treasury.Provision, firm.NewWallet("u2")) },
			func() (identity.Key, error) {
				made, err := access.ReplaceKey.Submit(b.Caller(), b.Proposer(), identity.NewKey{Prefix: "mpv", Hash: "own"})
				return made.Key, err
			},
		}
	},
}

func onEachAPI(t *testing.T, version uint32, test func(b *bank.Bank, k keyOfStaff)) {
	for api, issue := range keysOfStaff {
		t.Run(api, func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{Version: version})
			k := issue(b)
			b.As(k.issued)
			test(b, k)
		})
	}
}

func refusalOf(_ identity.Key, err error) error { return err }

func exposureOf(b *bank.Bank, key string) (e identity.Exposure) {
	b.Read(func(v *store.View) {
		k, _ := identity.FindKey(v, store.ID(key))
		e = k.Exposure
	})
	return e
}

func TestAKeyThatStaffHaveIssuedOnlyReplacesItself(t *testing.T) {
	onEachAPI(t, fsm.NewestVersion, func(b *bank.Bank, k keyOfStaff) {
		b.EnterProduction()
		b.Equal(k.use(), error(identity.ErrMustReplace))
		own, err := k.replace()
		b.Equal(err, nil)
		b.Equal(k.use(), error(identity.ErrInvalidKey))
		b.As(own.Actor())
		b.Equal(k.use(), nil)
	})
}

func TestAKeyThatStaffHaveIssuedWorksUntilTheSandboxEnds(t *testing.T) {
	onEachAPI(t, fsm.NewestVersion, func(b *bank.Bank, k keyOfStaff) {
		b.EnterProduction()
		b.Set(settings.Sandbox.Name, "1")
		b.Equal(k.use(), nil)
		b.Set(settings.Sandbox.Name, "0")
		b.Equal(k.use(), error(identity.ErrMustReplace))
	})
}

func TestOnlyTheFirstReplacementWinsAndTheAuditLogHasTheSecond(t *testing.T) {
	onEachAPI(t, fsm.NewestVersion, func(b *bank.Bank, k keyOfStaff) {
		b.EnterProduction()
		var before uint64
		b.Read(func(v *store.View) { before, _ = fsm.AuditLength(v) })
		b.Equal([]error{refusalOf(k.replace()), refusalOf(k.replace()), refusalOf(k.replace())}, []error{nil, identity.ErrKeyReplaced, identity.ErrKeyReplaced})
		var logged [][]string
		b.Read(func(v *store.View) {
			for _, r := range fsm.Audit(v, before, 5) {
				logged = append(logged, []string{r.Actor.ID, r.Actor.Session, r.Command, r.Refused})
			}
		})
		name := identity.ReplaceOwnKey.Name
		b.Equal(logged, [][]string{{k.issued.ID, "", name, ""}, {k.issued.ID, "", name, identity.ErrKeyReplaced.Code}})
	})
}

func TestARestoreRevokesTheKeysThatOnlyAnEmployeeMayStillHave(t *testing.T) {
	onEachAPI(t, fsm.NewestVersion, func(b *bank.Bank, k keyOfStaff) {
		b.EnterProduction()
		b.AsNode(func() { fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2}) })
		b.Equal(k.use(), error(identity.ErrInvalidKey))
		b.Equal(refusalOf(k.replace()) != nil, true)
	})
}

func TestAnOldKeyKeepsWorkingAndIsMarkedUntilItIsReplaced(t *testing.T) {
	onEachAPI(t, 6, func(b *bank.Bank, k keyOfStaff) {
		b.GoLiveWithOldKeys()
		b.Equal([]any{k.use(), exposureOf(b, k.issued.ID)}, []any{nil, identity.SeenByStaff})
		own, err := k.replace()
		b.Equal([]any{err, exposureOf(b, string(own.ID))}, []any{nil, identity.Exposure(0)})
	})
}

func TestTheRestoreOfAnOldBackupMarksItsKeys(t *testing.T) {
	onEachAPI(t, 6, func(b *bank.Bank, k keyOfStaff) {
		b.EnterProduction()
		b.AsNode(func() {
			fsmtest.Must(b.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
			fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2})
		})
		b.Equal([]any{k.use(), exposureOf(b, k.issued.ID)}, []any{nil, identity.SeenByStaff})
	})
}

func TestOldKeysThatStaffCannotHaveSeenOrThatAreTheirOwnAreNotMarked(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	bank.By(b, b.NewPartner().Server, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "own"})
	app := b.NewApp()
	fsmtest.Must(b.Machine, client.CreateCredential, identity.NewKey{Scopes: []string{client.Treasury}, Hash: "desk"})
	firm := b.NewFirm(true)
	owner, _ := firm.Hires("olga", access.Owner)
	bank.By(b, owner, access.GrantAccess, firm.NewKey(access.Payer))
	var seen []string
	b.Read(func(v *store.View) {
		for api := range keysOfStaff {
			for _, k := range modules.LegacyKeysSeenByStaff(v, api) {
				seen = append(seen, string(k.ID))
			}
		}
	})
	b.Equal(seen, []string{app.Second.ID})
}

func TestThePayoutOfAnOldKeyOfQashLeavesOnceAndOnlyAsApproved(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	p := b.NewPartner().OnBankRail()
	p.Book(payment.Funded, 1000, "in")
	p.Deposit(p.Pesos, 1000)
	b.GoLiveWithOldKeys()

	order := bank.Payout(400, "rent")
	request := bank.Pending(b, payment.OrderPayout, order)
	order.Payout.Destination = "sealed anew"
	b.Equal(bank.Pending(b, payment.OrderPayout, order), request)
	b.Equal(b.ApproveCard(bank.Ben, request.ID, b.Card(request.ID)), nil)
	b.Equal(b.Balance(p.Pesos), ledger.Amount(1000))

	b.As(p.User)
	otherPayee := order
	otherPayee.Facts = "another hash"
	bank.Pending(b, payment.OrderPayout, otherPayee)
	bank.Pending(b, payment.OrderPayout, bank.Payout(401, "rent"))
	_ = fsmtest.Rejects(b.Machine, payment.OrderPayout, bank.Payout(1001, "too much"), ledger.ErrInsufficient)
	paid := fsmtest.Must(b.Machine, payment.OrderPayout, order)
	b.Equal(fsmtest.Must(b.Machine, payment.OrderPayout, order).ID, paid.ID)
	b.Equal(b.Balance(p.Pesos), ledger.Amount(600))

	request = bank.Pending(b, payment.OrderPayout, bank.Payout(100, "next"))
	own := bank.By(b, p.Server, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "own"})
	b.As(bank.Ben)
	_ = fsmtest.Rejects(b.Machine, approval.ApproveWish, request, approval.ErrLapsed)
	p.User.Key, p.User.Session = string(own.ID), own.Hash
	bank.By(b, p.User, payment.OrderPayout, bank.Payout(100, "next"))
}

func TestAnApprovalServesAnOldCredentialForOneTransferOrForOneCard(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	app := b.NewApp()
	holder := b.VerifiedHolder("Lina").Number
	from, to := app.Account(holder, "AED").Number, app.Account(b.VerifiedHolder("Eve").Number, "AED").Number
	app.Fund(from, 1000)
	b.GoLiveWithOldKeys()
	b.As(app.Second)

	order := transfer.Order{Sender: from, Receiver: to, Amount: 100}
	bank.By(b, bank.CardStaff, approval.ApproveWish, bank.Pending(b, transfer.Send, order))
	fsmtest.Must(b.Machine, transfer.Send, order)
	bank.Pending(b, transfer.Send, order)
	b.Equal(app.Funds(to).Available, ledger.Amount(100))

	look := func(c issuing.Card, at issuing.Secret) issuing.Look {
		return issuing.Look{Subject: issuing.Subject{Card: c.Number}, At: at}
	}
	card, other := b.IssueCard(holder, from, issuing.Virtual), b.IssueCard(holder, from, issuing.Virtual)
	bank.By(b, bank.CardStaff, approval.ApproveWish, bank.Pending(b, issuing.RevealCard, look(card, issuing.ItsPAN)))
	fsmtest.Must(b.Machine, issuing.RevealCard, look(card, issuing.ItsPAN))
	fsmtest.Must(b.Machine, issuing.RevealCard, look(card, issuing.ItsCVV))
	bank.Pending(b, issuing.RevealCard, look(other, issuing.ItsPAN))
}

func TestAnOldCredentialMakesAnotherOnlyWithAnApproverAndThatOneMustBeReplaced(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.NewApp()
	b.NewApp()
	b.GoLiveWithOldKeys()
	wanted := identity.NewKey{Scopes: []string{"transfer"}, Hash: "spare"}
	bank.By(b, bank.CardStaff, approval.ApproveWish, bank.Pending(b, client.CreateCredential, wanted))
	b.Equal(fsmtest.Must(b.Machine, client.CreateCredential, wanted).Key.Exposure, identity.IssuedByStaff)
}

func TestThePayoutsOfAnOldKeyOfTwoAdministratorsWaitUntilItIsReplaced(t *testing.T) {
	e := hireAtVersion(t, "mypayverse admin", 6)
	grant := e.newFirm.NewKey(access.Payer)
	bank.By(e.Bank, e.disguises[0], access.GrantAccess, grant)
	key := bank.By(e.Bank, e.colleague(), access.GrantAccess, grant).Key
	isWaiting := func() bool {
		return bank.By(e.Bank, key.Actor(), treasury.Pay, e.newFirm.Order("5")).Transaction.State == custody.Requested
	}
	e.Equal(isWaiting(), false)
	e.FinalizeUpgrade()
	e.Equal(isWaiting(), true)
	key = bank.By(e.Bank, key.Actor(), access.ReplaceKey, identity.NewKey{Prefix: "mpv", Hash: "own"}).Key
	e.Equal(isWaiting(), false)
}

func TestReplacingACredentialEndsItsTokens(t *testing.T) {
	app := bank.New(t, fsmtest.Options{}).NewApp()
	token := client.Token{App: app.Tenant.Number, Key: store.ID(app.Second.ID), Hash: "token"}
	app.As(cardVisitor)
	granted := fsmtest.Must(app.Machine, client.LogIn, client.Login{Token: token})
	replaceCredential(app, app.Second)
	_ = fsmtest.Rejects(app.Machine, client.Refresh, token, client.ErrBadToken)
	app.As(granted.Actor)
	_ = fsmtest.Rejects(app.Machine, transfer.AddContact, transfer.Contact{IBAN: "hash"}, identity.ErrInvalidKey)
}

func TestStaffResetAnAppWhoseCredentialSomebodyElseHasReplaced(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	first, app := b.NewApp().Server, b.NewApp()
	b.EnterProduction()
	stolen := replaceCredential(app, app.Server)
	b.As(first)
	reset := client.Reset{Number: app.Tenant.Number, Credential: identity.NewKey{Scopes: []string{"transfer"}, Hash: "reset"}}
	bank.By(b, bank.CardStaff, approval.ApproveWish, bank.Pending(b, client.ResetApp, reset))
	made := fsmtest.Must(b.Machine, client.ResetApp, reset)
	b.Equal(made.Key.Exposure, identity.IssuedByStaff)
	b.Read(func(v *store.View) { b.Equal(client.Credentials(v, app.Server.Tenant), []client.Credential{made}) })
	b.As(stolen)
	_ = fsmtest.Rejects(b.Machine, transfer.AddContact, transfer.Contact{IBAN: "hash"}, identity.ErrInvalidKey)
}

func TestANewAppThatCanSpendNeedsAnApprover(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.NewApp()
	b.EnterProduction()
	app := client.NewApp{Name: "Partner", Credential: identity.NewKey{Scopes: []string{"issuing"}, Hash: "new"}}
	bank.By(b, bank.CardStaff, approval.ApproveWish, bank.Pending(b, client.CreateApp, app))
	b.Equal(fsmtest.Must(b.Machine, client.CreateApp, app).Credential.Key.Exposure, identity.IssuedByStaff)
}

func TestOnlySoManyRequestsOfAnOldKeyWait(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	p := b.NewPartner().OnBankRail()
	p.Book(payment.Funded, 1000, "in")
	p.Deposit(p.Pesos, 1000)
	b.GoLiveWithOldKeys()
	order := func(n int) payment.Order { return bank.Payout(ledger.Amount(100+n), fmt.Sprint("rent ", n)) }
	auditLength := func() (length uint64) {
		b.Read(func(v *store.View) { length, _ = fsm.AuditLength(v) })
		return length
	}
	first := bank.Pending(b, payment.OrderPayout, order(0))
	for n := 1; n < identity.MaxPendingUses; n++ {
		bank.Pending(b, payment.OrderPayout, order(n))
	}
	before, extra := auditLength(), order(identity.MaxPendingUses)
	b.Equal(bank.Pending(b, payment.OrderPayout, extra).ID, store.ID(""))
	b.Equal([]any{auditLength(), b.Balance(p.Pesos)}, []any{before, ledger.Amount(1000)})
	b.Equal(bank.Pending(b, payment.OrderPayout, order(0)), first)

	bank.By(b, bank.Ben, approval.ApproveWish, first)
	b.Equal(bank.Pending(b, payment.OrderPayout, extra).ID != "", true)
}

func TestARestoreEndsTheGrantOfAKeyThatItRevokes(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	firm := b.NewFirm(true)
	fsmtest.Must(b.Machine, access.GrantAccess, firm.NewKey(access.Payer))
	issued := fsmtest.Must(b.Machine, access.GrantAccess, firm.NewKey(access.Viewer)).Key
	own := bank.By(b, issued.Actor(), access.ReplaceKey, identity.NewKey{Prefix: "mpv", Hash: "own"})
	b.EnterProduction()
	b.AsNode(func() { fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2}) })
	b.Read(func(v *store.View) { b.Equal(access.Grants(v, firm.ID), []access.Grant{own.Grant}) })
}

func TestAnApprovalForACardHoldsOnlyForTheAccountThatItShows(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	app := b.NewApp()
	holder := b.VerifiedHolder("Lina").Number
	small, large := app.Account(holder, "AED").Number, app.Account(holder, "AED").Number
	b.GoLiveWithOldKeys()
	b.As(app.Second)
	card := issuing.Subject{Card: b.IssueCard(holder, small, issuing.Virtual).Number}
	look, move := issuing.Look{Subject: card, At: issuing.ItsPAN}, issuing.NewAccount{Subject: card, Account: large}
	bank.By(b, bank.CardStaff, approval.ApproveWish, bank.Pending(b, issuing.RevealCard, look))
	request := bank.Pending(b, issuing.ChangeAccount, move)
	b.Equal(fsmtest.Must(b.Machine, issuing.RevealCard, look).Account, small)
	bank.By(b, bank.CardStaff, approval.ApproveWish, request)
	b.Equal(fsmtest.Must(b.Machine, issuing.ChangeAccount, move).Account, large)
}

func TestAReplacementInheritsTheNameOnlyFromVersion7(t *testing.T) {
	for version, want := range map[uint32]string{6: "", 7: "server"} {
		b := bank.New(t, fsmtest.Options{Version: version})
		named := bank.By(b, b.NewPartner().Server, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Name: "server", Hash: "named"})
		b.Equal(bank.By(b, named.Actor(), identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "next"}).Name, want)
	}
}

func TestTheTablesOfKeysIncludeTheSettingsThatLimitThem(t *testing.T) {
	if !slices.Contains(identity.KeyTables(), settings.ValueTable()) {
		t.Error("a view that is kept for keys would miss the end of a sandbox")
	}
}

func TestAWebhookStopsWhenTheAdministratorWhoSetItLosesTheRole(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	firm := b.NewFirm(true)
	admin := b.Actor
	owner, _ := firm.Hires("olga", access.Owner)
	change := treasury.Change{Fields: []string{treasury.Webhook}, Profile: treasury.Profile{ID: firm.ID, Webhook: "sealed"}, Secret: "sealed"}
	isStopped := func() (stopped bool) {
		b.Read(func(v *store.View) { stopped = outbox.OfTenant(v, string(firm.ID))[0].Stopped(v, b.Clock) })
		return stopped
	}
	bank.By(b, admin, treasury.Configure, change)
	b.Equal(isStopped(), false)
	bank.By(b, bank.Root, identity.RevokeRole, identity.RoleChange{Subject: identity.Subject{Tenant: identity.MyPayVerse, User: store.ID(admin.ID)}, Role: identity.Admin})
	b.Equal(isStopped(), true)
	bank.By(b, owner, treasury.Configure, change)
	b.Equal(isStopped(), false)
}
