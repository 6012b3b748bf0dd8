package modules_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/store"
)

// These tests show that two people can do what employee_test.go shows one cannot.

// approvedKeys is the part of everything in which staff approve a key, and its partner replaces it.
func approvedKeys(b *bank.Bank) {
	defer b.As(b.Actor)
	p := b.NewPartner()
	b.Set(settings.Mode.Name, settings.Production)
	b.As(bank.Ana)
	wanted := identity.NewPartnerKey{Partner: p.Tenant.ID, Key: identity.NewKey{Prefix: "key", Hash: "approved"}}
	_ = fsmtest.Rejects(b.Machine, identity.AllowKey, wanted.Key.Wanted(wanted.Partner), fsm.ErrNotPermitted)
	bank.By(b, bank.Ben, approval.ApproveWish, bank.Pending(b, identity.IssuePartnerKey, wanted))
	bank.By(b, p.Server, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "own"})
	b.Set(settings.Mode.Name, settings.Development)

	b.As(bank.Ana)
	_ = fsmtest.Rejects(b.Machine, identity.AllowKeyUse, identity.KeyUse{Purpose: "order a payout"}, fsm.ErrNotPermitted)
	app := b.NewApp()
	bank.By(b, fsm.Actor{Tenant: identity.VaultsPay}, client.ReplaceCredential, client.Replacement{App: app.Tenant.Number, Key: store.ID(app.Second.ID), Hash: "own"})
	var first identity.Key
	b.Read(func(v *store.View) { first, _ = identity.FindKey(v, client.Founded(v).Key) })
	bank.By(b, first.Actor(), client.ResetApp, client.Reset{Number: app.Tenant.Number, Credential: identity.NewKey{Hash: "reset"}})
	firm := b.NewFirm(true)
	issued := fsmtest.Must(b.Machine, access.GrantAccess, firm.NewKey(access.Viewer)).Key
	bank.By(b, issued.Actor(), access.ReplaceKey, identity.NewKey{Prefix: "mpv", Hash: "own"})
}

func (c *company) reportCredit(reference string) transfer.Decision {
	credit := transfer.Report{Type: transfer.Credit, Account: c.cards.account.Number, Amount: 100, Currency: "AED", Reference: reference}
	return transfer.Decision{Entry: fsmtest.Must(c.Machine, transfer.ReportEntry, credit).Number, Approve: true}
}

// requestsOfCredentials has, for each command that staff approve for a credential, how to ask and what then holds.
var requestsOfCredentials = map[string]func(*company) (request approval.Decide, isDone func() bool){
	transfer.DecideEntry.Name: func(c *company) (approval.Decide, func() bool) {
		return bank.Pending(c.Bank, transfer.DecideEntry, c.reportCredit("in")), func() bool { return c.Balance(c.cards.account.Wallet) == 8100 }
	},
	clearing.DecideDispute.Name: func(c *company) (approval.Decide, func() bool) {
		d := fsmtest.Must(c.Machine, clearing.OpenDispute, clearing.Claim{Payment: c.cards.purchase, Reason: "FRAUD"})
		request := bank.Pending(c.Bank, clearing.DecideDispute, clearing.Ruling{Dispute: d.Number, Status: clearing.Won})
		return request, func() bool { return c.Balance(c.cards.account.Wallet) == 9000 }
	},
	account.UpdateAccount.Name: func(c *company) (approval.Decide, func() bool) {
		request := bank.Pending(c.Bank, account.UpdateAccount, account.Update{Account: c.cards.account.Number, SetCredit: true, CreditLimit: 500})
		return request, func() bool { return c.cards.Funds(c.cards.account.Number).CreditLimit == 500 }
	},
	identity.AllowKey.Name: func(c *company) (approval.Decide, func() bool) {
		wanted := identity.NewKey{Name: "back end", Scopes: []string{"issuing", "transfer"}, Hash: "new"}
		return bank.Pending(c.Bank, client.CreateCredential, wanted), func() bool {
			c.As(c.cards.Server)
			return bank.Submit(c.Bank, client.CreateCredential, wanted) == nil
		}
	},
}

func cardCompany(t *testing.T) *company {
	c := hire(t, firstCredential).company
	c.As(c.cards.Server)
	return c
}

func TestStaffApproveWhatACredentialAsksForAsItsCardSays(t *testing.T) {
	for command, ask := range requestsOfCredentials {
		t.Run(command, func(t *testing.T) {
			c := cardCompany(t)
			request, isDone := ask(c)
			c.Equal(isDone(), false)
			if err := c.ApproveCard(bank.CardStaff, request.ID, c.Card(request.ID)); err != nil {
				t.Fatal(err)
			}
			c.Equal(isDone(), true)
			c.CheckInvariants()
		})
	}
}

func TestARequestLapsesWithItsCredential(t *testing.T) {
	c := cardCompany(t)
	c.As(replaceCredential(c.cards.App, c.cards.Second))
	request := bank.Pending(c.Bank, transfer.DecideEntry, c.reportCredit("in"))
	var second client.Credential
	c.Read(func(v *store.View) { second = client.Credentials(v, c.cards.Server.Tenant)[0] })
	bank.By(c.Bank, c.cards.Server, client.DeleteCredential, client.Deletion{Number: second.Number})
	c.As(bank.CardStaff)
	_ = fsmtest.Rejects(c.Machine, approval.ApproveWish, request, approval.ErrLapsed)
}

func TestStaffCannotApproveAnEntryWhoseLineHasArrivedUnderAnotherReference(t *testing.T) {
	c := cardCompany(t)
	decision := c.reportCredit("typed")
	request := bank.Pending(c.Bank, transfer.DecideEntry, decision)
	line := payment.Receipt{External: "stated", Amount: 100, Currency: "AED", Account: c.cards.account.Digits}
	bank.By(c.Bank, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: identity.VaultsPay, Rail: payment.Bank, Rows: []payment.Receipt{line}})
	c.Equal(c.Balance(c.cards.account.Wallet), ledger.Amount(8100))
	_ = fsmtest.Rejects(c.Machine, transfer.DecideEntry, decision, approval.ErrDecided)
	c.As(bank.CardStaff)
	_ = fsmtest.Rejects(c.Machine, approval.ApproveWish, request, approval.ErrDecided)
}

func TestAManualEntryOfACredentialIsOneOfStaffInTheChainAndTheAuditLog(t *testing.T) {
	c := cardCompany(t)
	bank.By(c.Bank, bank.CardStaff, approval.ApproveWish, bank.Pending(c.Bank, transfer.DecideEntry, c.reportCredit("in")))
	c.Read(func(v *store.View) {
		last := ledger.FactAt(v, ledger.Size(v)-1)
		by := last.Authors()
		c.Equal([]any{by.Source, by.Maker, by.Approver != ""}, []any{fsm.SourceStaff, c.cards.Server.ID, true})
		length, _ := fsm.AuditLength(v)
		var logged [][]any
		for _, r := range fsm.Audit(v, length-4, 3) {
			logged = append(logged, []any{r.Actor, r.Command, r.Waits, r.Second})
		}
		credential := fsm.Actor{Kind: fsm.Key, ID: c.cards.Server.ID, Tenant: c.cards.Server.Tenant}
		c.Equal(logged, [][]any{
			{credential, transfer.ReportEntry.Name, true, ""}, {credential, transfer.DecideEntry.Name, true, ""},
			{credential, transfer.DecideEntry.Name, false, bank.CardStaff.From},
		})
	})
}

func TestAPartnersAppIssuesItsOwnCredentialsExceptThatOfTheCardNetwork(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.NewApp()
	app := b.NewApp()
	b.EnterProduction()
	b.As(replaceCredential(app, app.Server))
	fsmtest.Must(b.Machine, client.CreateCredential, identity.NewKey{Scopes: []string{"transfer", "reveal"}, Hash: "own"})
	bank.Pending(b, client.CreateCredential, identity.NewKey{Scopes: []string{"network"}, Hash: "own"})
}

// colleague gives a new person the role of an administrator of MyPayVerse.
func (c *company) colleague() fsm.Actor {
	who := c.Verified("colleague")
	bank.By(c.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: identity.Admin})
	return who
}

func TestTwoAdministratorsLetInAnOwnerAndAKeyThatPayAlone(t *testing.T) {
	e := hire(t, "mypayverse admin")
	ada, bea, owner, firm := e.disguises[0], e.colleague(), e.disguises[1], e.newFirm
	pays := func(who fsm.Actor) treasury.Shown { return bank.By(e.Bank, who, treasury.Pay, firm.Order("5")) }
	isWaiting := func(who fsm.Actor) bool { return pays(who).Transaction.State == custody.Requested }
	var key identity.Key
	for _, grant := range []access.NewGrant{{Customer: firm.ID, Role: access.Owner, Email: "second"}, firm.NewKey(access.Payer)} {
		e.Equal(bank.By(e.Bank, ada, access.GrantAccess, grant).Waiting, true)
		key = bank.By(e.Bank, bea, access.GrantAccess, grant).Key
	}
	key = bank.By(e.Bank, key.Actor(), access.ReplaceKey, identity.NewKey{Prefix: "mpv", Hash: "own"}).Key
	ownKey := bank.By(e.Bank, owner, access.GrantAccess, firm.NewKey(access.Payer)).Key
	e.Equal([]bool{isWaiting(owner), isWaiting(key.Actor()), isWaiting(ownKey.Actor()), isWaiting(ada)}, []bool{false, false, false, true})
	for _, approver := range []fsm.Actor{bea, owner} {
		decision := treasury.Decision{Subject: treasury.Subject{ID: pays(ada).Transaction.ID}, Approve: true}
		e.Equal(bank.By(e.Bank, approver, treasury.Decide, decision).Transaction.State == custody.Requested, false)
	}
}

func TestWhomOneAdministratorHadLetInPaysAloneOnlyOnceAnotherConfirmsThem(t *testing.T) {
	e := hireAtGuardLevel5(t, "mypayverse admin")
	ada, bea, owner, firm := e.disguises[0], e.colleague(), e.disguises[1], e.newFirm
	grant := access.NewGrant{Customer: firm.ID, Role: access.Owner, Email: "second"}
	bank.By(e.Bank, ada, access.GrantAccess, grant)
	key := bank.By(e.Bank, owner, access.GrantAccess, firm.NewKey(access.Payer)).Key
	isWaiting := func() bool {
		return bank.By(e.Bank, key.Actor(), treasury.Pay, firm.Order("5")).Transaction.State == custody.Requested
	}
	e.Equal(isWaiting(), false)
	e.FinalizeUpgrade()
	e.Equal(isWaiting(), true)
	bank.By(e.Bank, bank.Root, identity.RevokeRole, identity.RoleChange{Subject: identity.Subject{Tenant: ada.Tenant, User: store.ID(ada.ID)}, Role: identity.Admin})
	e.Equal(isWaiting(), true)
	bank.By(e.Bank, bea, access.GrantAccess, grant)
	e.Equal(isWaiting(), false)
}

func TestTwoOfVirtuOZsStaffWriteOffDecideAndAppoint(t *testing.T) {
	e := hire(t, "virtuoz admin")
	z, staff := e.virtuoz, []fsm.Actor{e.disguises[0], e.Staff("colleague", rbac.Admin)}
	var isDone []bool
	for _, who := range staff {
		e.As(who)
		reversed := fsmtest.Must(e.Machine, funds.Resolve, funds.Decision{ID: z.suspense, Outcome: funds.Reverse})
		paid := fsmtest.Must(e.Machine, funds.Reconcile, funds.StatementLine{ID: z.payout, External: "paid", Amount: 300, Currency: "USD"})
		resolved := fsmtest.Must(e.Machine, escrow.Resolve, escrow.Decision{ID: z.contract, Outcome: escrow.ToBuyer})
		appointed := fsmtest.Must(e.Machine, member.Appoint, member.Appointment{Order: member.Order{User: store.ID(e.disguises[1].ID)}, Role: rbac.Support})
		isDone = append(isDone,
			reversed.Status == funds.Reversed, paid.Status == funds.Posted, resolved.Contract.Resolution.At != 0, appointed.Member.Role == rbac.Support)
	}
	e.Equal(isDone, slices.Concat(slices.Repeat([]bool{false}, 4), slices.Repeat([]bool{true}, 4)))
	e.CheckInvariants()
}

// lastRecord returns the command of the newest record of the audit log, and whether that act waits for a second person.
func (c *company) lastRecord() (logged []any) {
	c.Read(func(v *store.View) {
		length, _ := fsm.AuditLength(v)
		for _, r := range fsm.Audit(v, length-2, 2) {
			logged = []any{r.Command, r.Waits}
		}
	})
	return logged
}

func TestTheAuditLogHasTheFirstOfTwoVotesAsARequest(t *testing.T) {
	e := hire(t, "mypayverse admin")
	for i, who := range []fsm.Actor{e.disguises[0], e.colleague()} {
		bank.By(e.Bank, who, access.GrantAccess, access.NewGrant{Customer: e.newFirm.ID, Role: access.Owner, Email: "second"})
		e.Equal(e.lastRecord(), []any{access.GrantAccess.Name, i == 0})
	}
	e = hire(t, "virtuoz admin")
	for i, who := range []fsm.Actor{e.disguises[0], e.Staff("colleague", rbac.Admin)} {
		bank.By(e.Bank, who, escrow.Resolve, escrow.Decision{ID: e.virtuoz.contract, Outcome: escrow.ToBuyer})
		e.Equal(e.lastRecord(), []any{escrow.Resolve.Name, i == 0})
	}
}

func TestTheAuditLogHasCredentialsAndAppsThatNeedNoApprover(t *testing.T) {
	c := cardCompany(t)
	made := fsmtest.Must(c.Machine, client.CreateCredential, identity.NewKey{Name: "books", Scopes: []string{client.Treasury}, Hash: "books"})
	c.Equal(c.lastRecord(), []any{client.CreateCredential.Name, false})
	fsmtest.Must(c.Machine, client.DeleteCredential, client.Deletion{Number: made.Number})
	c.Equal(c.lastRecord(), []any{client.DeleteCredential.Name, false})
	app := fsmtest.Must(c.Machine, client.CreateApp, client.NewApp{Name: "Viewer", Credential: identity.NewKey{Scopes: []string{"read"}, Hash: "viewer"}})
	c.Equal(c.lastRecord(), []any{client.CreateApp.Name, false})
	fsmtest.Must(c.Machine, client.ChangeApp, client.AppChange{Number: app.App.Tenant.Number, Suspend: true})
	c.Equal(c.lastRecord(), []any{client.ChangeApp.Name, false})
}
