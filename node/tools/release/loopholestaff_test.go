//go:build linux

package release

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/identity/sso"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/treasury"
	transfers "coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	members "coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

var staffLoopholes = []loophole{
	{name: "PartnerKeysTakeTwo", prepare: issuePartnerKeyAlone, refusal: fsm.ErrApproverRequired},
	{name: "QASH_CHECK_ENTRIES", prepare: fundPartnerTwice, refusal: payment.ErrStatedBefore},
	{name: "CredentialsTakeTwo", prepare: approveEntryWithOwnCredential, refusal: fsm.ErrApproverRequired},
	{name: "EntriesCountOnce", prepare: creditDepositTwice, refusal: payment.ErrStatedBefore},
	{name: "StaffRolesTakeTwo", prepare: appointOwnAccount, isUnsafe: resultShows(members.Appoint, func(a members.Appointed) bool {
		return a.Member.Role == rbac.Operator
	})},
	{name: "DisputesTakeTwo", prepare: resolveContractAlone, isUnsafe: resultShows(escrow.Resolve, func(shown escrow.Shown) bool {
		return shown.Contract.Resolution.Outcome == escrow.ToSeller
	})},
	{name: "WriteOffsTakeTwo", prepare: reverseDepositAlone, isUnsafe: resultShows(funds.Resolve, func(t funds.Transaction) bool {
		return t.Status == funds.Reversed
	})},
	{name: "AdministratorsTakeTwo", prepare: payTokensAsAdministrator, isUnsafe: resultShows(treasury.Pay, isPaidAtOnce)},
	{name: "UnclaimedTokensTakeTwo", prepare: payUnclaimedTokens, isUnsafe: resultShows(treasury.Pay, isPaidAtOnce)},
	{name: "MYPAYVERSE_REQUIRE_MFA", prepare: grantWithPasswordAlone, refusal: identity.ErrWeakSession, isChoice: true},
	{name: "MYPAYVERSE_INDEPENDENT_APPROVAL", prepare: approveForOwnAccount, refusal: access.ErrRelated, isChoice: true},
	{name: "COFFER_OIDC_TWO_FACTORS", prepare: signInWithCodeAlone, isAboveLog: true},
}

func isPaidAtOnce(shown treasury.Shown) bool { return shown.Transaction.State != custody.Requested }

// platforms are the customers and staff of the payment APIs, from before the installation went into production.
type platforms struct {
	partner *bank.Partner
	app     *bank.App
	account uint64 // of a holder in that app
	// Staff of VirtuOZ, and its verified customer Fay.
	operator, officer, fay fsm.Actor
	// Customers of MyPayVerse, one for each loophole.
	owned, deserted, unprotected, twinned firm
}

// firm is a customer of MyPayVerse with the administrator who has created it, and its owner.
type firm struct {
	*bank.Firm
	administrator, owner fsm.Actor
}

func (s *story) openPlatforms() {
	s.confirm(s.Admin())
	s.app = s.NewApp()
	s.account = s.app.Account(s.Holder("Lina").Number, "AED").Number
	s.partner = s.NewPartner()
	s.owned, s.deserted, s.unprotected, s.twinned = s.openFirm("olga"), s.openFirm("dora"), s.openFirm("ulla"), s.openFirm("tina")
	for _, who := range []fsm.Actor{s.owned.administrator, s.twinned.owner} {
		bank.By(s.Bank, who, identity.OfferFactor, identity.NewFactor{Version: 1, Secret: "sealed"})
		bank.By(s.Bank, who, identity.ConfirmFactor, identity.Confirmation{Secret: "sealed", Code: identity.Code{Step: 1}})
	}
	s.Set("VIRTUOZ_OPENING_BALANCE", "")
	s.operator, s.officer, s.fay = s.Staff("Otto", rbac.Operator), s.Staff("Cora", rbac.Compliance), s.confirm(s.Customer("Fay"))
	application := s.Application(s.fay, "Fay")
	application.Details = s.seal(map[string]string{"country": "DE"})
	fsmtest.Must(s.Machine, compliance.SubmitKYC, application)
	bank.By(s.Bank, s.officer, compliance.DecideKYC, compliance.Decision{User: store.ID(s.fay.ID), Status: kyc.Verified})
	s.openCustody()
}

// openFirm lets two administrators name the owner, so that the owner does not count as an account of either.
func (s *story) openFirm(owner string) firm {
	f := firm{Firm: s.NewFirm(true)}
	f.administrator = s.Actor
	f.owner, _ = f.Hires(owner, access.Owner)
	second := s.Verified("second administrator for " + owner)
	s.grant(second, identity.Admin)
	bank.By(s.Bank, second, access.GrantAccess, access.NewGrant{Customer: f.ID, Role: access.Owner, Email: owner})
	return f
}

func issuePartnerKeyAlone(s *story) func() {
	s.partner.Book(payment.Funded, 9000, "in")
	key := identity.NewPartnerKey{Partner: s.partner.Tenant.ID, Key: identity.NewKey{Prefix: "key", Hash: "kept by the employee"}}
	return func() { bank.By(s.Bank, bank.Ana, identity.IssuePartnerKey, key) }
}

func fundPartnerTwice(s *story) func() {
	s.importCredit(identity.Qash, payment.PayInReference(s.partner.Tenant), 7000, "COP")
	return func() { s.partner.Book(payment.Funded, 7000, "typed by hand") }
}

// The app's first credential has issued the second one, so one person may hold both.
func approveEntryWithOwnCredential(s *story) func() {
	report := transfers.Report{Type: transfers.Credit, Account: s.account, Amount: 100, Currency: "AED", Reference: "made up"}
	entry := bank.By(s.Bank, s.app.Server, transfers.ReportEntry, report)
	return func() {
		bank.By(s.Bank, s.app.Second, transfers.DecideEntry, transfers.Decision{Entry: entry.Number, Approve: true})
	}
}

// creditFay lets the staff of VirtuOZ enter and approve a deposit of dollars, and returns its id.
func (s *story) creditFay(entry funds.Entry) store.ID {
	s.Helper()
	entry.User, entry.Currency = store.ID(s.fay.ID), "USD"
	id := bank.By(s.Bank, s.operator, funds.Enter, entry).ID
	return bank.By(s.Bank, s.officer, funds.Resolve, funds.Decision{ID: id, Outcome: funds.Approve}).ID
}

func creditDepositTwice(s *story) func() {
	var reference string
	s.Read(func(v *store.View) { reference = funds.PayInReference(v, store.ID(s.fay.ID)) })
	s.importCredit(identity.VirtuOZ, reference, 9000, "USD")
	return func() { s.creditFay(funds.Entry{Amount: 9000, External: "typed by hand"}) }
}

func appointOwnAccount(s *story) func() {
	administrator, second := s.Staff("Ada", rbac.Admin), s.confirm(s.Customer("Ada at home"))
	return func() {
		bank.By(s.Bank, administrator, members.Appoint, members.Appointment{Order: members.Order{User: store.ID(second.ID)}, Role: rbac.Operator})
	}
}

func resolveContractAlone(s *story) func() {
	s.confirm(s.Customer("Cora at home"))
	draft := escrow.Draft{Terms: escrow.Terms{Title: "sealed", Amount: 800, Currency: "USD"}, Counterparty: "Cora at home"}
	id := bank.By(s.Bank, s.fay, escrow.Create, draft).Contract.ID
	bank.By(s.Bank, s.fay, escrow.Fund, escrow.Subject{ID: id})
	return func() { bank.By(s.Bank, s.officer, escrow.Resolve, escrow.Decision{ID: id, Outcome: escrow.ToSeller}) }
}

func reverseDepositAlone(s *story) func() {
	id := s.creditFay(funds.Entry{Amount: 500, External: "real"})
	bank.By(s.Bank, s.operator, funds.Flag, funds.Doubt{ID: id, Reason: "fraud"})
	return func() { bank.By(s.Bank, s.officer, funds.Resolve, funds.Decision{ID: id, Outcome: funds.Reverse}) }
}

func payTokensAsAdministrator(s *story) func() {
	return func() { bank.By(s.Bank, s.owned.administrator, treasury.Pay, s.owned.Order("5")) }
}

// The key is the owner's own, so only the loss of the customer's people can hold its payout back.
func payUnclaimedTokens(s *story) func() {
	f := s.deserted
	key := bank.By(s.Bank, f.owner, access.GrantAccess, f.NewKey(access.Payer)).Key
	s.Suspend(f.owner, true)
	return func() { bank.By(s.Bank, key.Actor(), treasury.Pay, f.Order("5")) }
}

func grantWithPasswordAlone(s *story) func() {
	f := s.unprotected
	return func() { bank.By(s.Bank, f.owner, access.GrantAccess, f.NewKey(access.Payer)) }
}

func approveForOwnAccount(s *story) func() {
	f := s.twinned
	s.As(f.owner)
	twin, _ := f.Hires("tina at home", access.Payer)
	payout := bank.By(s.Bank, twin, treasury.Pay, f.Order("500")).Transaction.ID
	return func() {
		bank.By(s.Bank, f.owner, treasury.Decide, treasury.Decision{Subject: treasury.Subject{ID: payout}, Approve: true})
	}
}

// A sign-in with a one-time code alone became one with two factors.
func signInWithCodeAlone(s *story) func() {
	link := identity.Link{Tenant: identity.AEVION, Name: "dana", Address: "dana@example.org", Roles: []string{identity.MoneyAdmin}}
	return func() {
		bank.By(s.Bank, fsm.Actor{Tenant: identity.AEVION}, sso.SignIn, sso.Arrival{
			Token: store.Bytes16{1}, Person: store.Bytes16{2}, Assurance: identity.Assurance{Factor: true, At: s.Clock}, Links: []identity.Link{link},
		})
	}
}
