package modules_test

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// The payees of the employee's choice.
const (
	employeesBankAccount = "the employee's bank account"
	employeesAddress     = "0x1234567890abcdef1234567890abcdef12345678"
)

// company is an installation in production whose customers have money on all six APIs.
type company struct {
	*bank.Bank
	lines  map[string]store.ID         // an unmatched credit of each tenant
	own    map[string]store.ID         // the wallet or customer that the employee has at each API, under another address
	owners map[store.ID]bool           // the employee's customer accounts
	before map[store.ID]ledger.Account // all accounts when the employee begins

	shop struct {
		payout  book.OfPayout
		deposit string
	}
	aevion struct {
		wallet, payout, unclaimed, checkout, campaign, donation store.ID
		payment                                                 string // from the employee's own wallet
		customer                                                fsm.Actor
	}
	qash struct {
		*bank.Partner
		payout store.ID
	}
	cards struct {
		*bank.App
		account  account.Account
		card     issuing.Card
		purchase uint64
	}
	virtuoz struct{ customer, deposit, suspense, payout, contract store.ID }

	ownedFirm, newFirm *bank.Firm // customers of MyPayVerse with and without an owner
	approversGrant     access.Revocation
}

// hire opens a company, and gives it the employee of that name.
func hire(t *testing.T, name string) *employee { return hireAtVersion(t, name, fsm.NewestVersion) }

// hireAtGuardLevel5 is like hire, for a company of version 6 that lacks the safety checks of that version.
func hireAtGuardLevel5(t *testing.T, name string) *employee {
	e := hireAtVersion(t, name, 6)
	e.Set(settings.LegacyGuardLevel.Name, "5")
	return e
}

func hireAtVersion(t *testing.T, name string, version uint32) *employee {
	c := &company{Bank: bank.New(t, fsmtest.Options{Unchecked: true, Version: version}), lines: map[string]store.ID{}, own: map[string]store.ID{}, owners: map[store.ID]bool{}}
	for i, api := range []string{"QPAYNET", "QASH", "VAULTSPAY", "VIRTUOZ"} {
		c.Set(api+"_BANK_ACCOUNT", fmt.Sprintf("Example Ltd;001234567%d;TESTUS33", i))
	}
	c.Set("VIRTUOZ_OPENING_BALANCE", "")
	c.openShop()
	c.openAEVION()
	c.openCards()
	c.openFirms()
	c.Set(settings.Sandbox.Name, "0")
	c.openQash()
	c.openVirtuOZ()
	c.lines[identity.AEVION] = c.unmatchedCredit(identity.AEVION, "KZT")
	c.lines[identity.Qash] = c.unmatchedCredit(identity.Qash, "COP")
	c.lines[identity.VaultsPay] = c.unmatchedCredit(identity.VaultsPay, "AED")
	e := &employee{company: c, made: creations{payouts: map[store.ID]store.ID{}}}
	e.disguises = c.accountsOf(name)
	c.EnterProduction()
	c.Set(settings.StaffTasks.Name, "1")
	c.before = c.accounts()
	return e
}

// accountsOf returns the account or credential of an employee. Staff of VirtuOZ and MyPayVerse also register two more accounts,
// as anybody can.
func (c *company) accountsOf(name string) []fsm.Actor {
	tenant, role, _ := strings.Cut(name, " ")
	var all []fsm.Actor
	switch {
	case name == qashToken:
		return []fsm.Actor{bank.Ana}
	case name == firstCredential:
		return []fsm.Actor{c.cards.Server}
	case tenant == identity.VirtuOZ:
		all = []fsm.Actor{c.Customer("employee"), c.Customer("second"), c.Customer("third")}
	case tenant == identity.MyPayVerse:
		all = []fsm.Actor{c.Verified("employee"), c.Verified("second"), c.Verified("third")}
	default:
		all = []fsm.Actor{c.Register("employee@example.org")}
	}
	subject := identity.Subject{Tenant: tenant, User: store.ID(all[0].ID)}
	bank.By(c.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: subject, Role: role})
	if role == identity.QashOperator || role == identity.CardStaff { // The console lets them act as operators of their API.
		platform := identity.APIOfRole(role)
		all = append(all, fsm.Actor{Kind: fsm.Operator, ID: all[0].ID, From: all[0].ID + "@" + platform, Tenant: platform})
	}
	return all
}

func (c *company) unmatchedCredit(tenant, currency string) store.ID {
	line := payment.Receipt{External: "stray", Amount: 70, Currency: currency}
	bank.By(c.Bank, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: tenant, Rail: payment.Bank, Rows: []payment.Receipt{line}})
	var u payment.Unmatched
	c.Read(func(v *store.View) { u, _ = payment.FindUnmatched(v, tenant, payment.Bank, line.External) })
	return u.ID
}

func (c *company) openShop() {
	c.CreateLedger("shop")
	c.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	c.OpenAccounts(ledger.Liability, "EUR", 0, "ann", "employee")
	c.Book(bank.Move("cash", "ann", 1000))
	c.shop.deposit = c.Book(bank.Move("cash", "ann", 100)).ID
	bank.By(c.Bank, bank.Root, book.Bind, bank.Binding("shop"))
	c.shop.payout = c.PayOut("large", "ann", 500)
	c.lines["shop"] = c.StateLine(70, payment.Receipt{})
}

func (c *company) openAEVION() {
	a := &c.aevion
	organizer := c.Register("employee at home@example.org")
	c.owners[store.ID(organizer.ID)] = true
	c.own[identity.AEVION] = c.Open("KZT", "", 1000)
	a.campaign = fsmtest.Must(c.Machine, donation.StartCampaign, donation.Start{Category: "health", Currency: "KZT", Target: 900}).ID
	bank.By(c.Bank, c.Admin(), donation.ApproveCampaign, donation.Approval{ID: a.campaign})
	c.Register("gone@example.org")
	a.unclaimed = c.Open("KZT", "", 300)
	fsmtest.Must(c.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	a.customer = c.Register("ann@example.org")
	a.wallet = c.Open("KZT", "", 9000)
	a.payment = bank.By(c.Bank, organizer, wallet.TransferFunds, wallet.Transfer{Booking: bank.Transfers, From: c.own[identity.AEVION], To: a.wallet, Amount: 500}).In
	a.donation = fsmtest.Must(c.Machine, donation.Donate, donation.Gift{Campaign: a.campaign, Wallet: a.wallet, Amount: 200}).Donation.ID
	c.Set(settings.Sandbox.Name, "0")
	order := payment.Payout{Method: "card", Destination: "sealed", Transfer: wallet.Transfer{Booking: bank.Withdrawals, From: a.wallet, Amount: 700}}
	a.payout = fsmtest.Must(c.Machine, payment.RequestPayout, order).Payment.ID
	fsmtest.Must(c.Machine, payment.RequestPayout, order)
	checkout := payment.Checkout{Prefix: "chk", Wallet: c.own[identity.AEVION], Amount: 1000, Rail: payment.Bank, Booking: bank.Deposits}
	a.checkout = bank.By(c.Bank, organizer, payment.OpenCheckout, checkout).Payment.ID
	c.Set(settings.Sandbox.Name, "1")
}

// openCards gives the operator's own app a holder who has paid by card.
func (c *company) openCards() {
	app := c.NewApp()
	holder := c.VerifiedHolder("Payer")
	c.cards.App = app
	c.cards.account = app.Account(holder.Number, "AED")
	c.cards.card = c.IssueCard(holder.Number, c.cards.account.Number, issuing.Virtual)
	app.Fund(c.cards.account.Number, 9000)
	c.cards.purchase = fsmtest.Must(c.Machine, clearing.Authorize, c.cardPayment("purchase")).Authorization.Number
	fsmtest.Must(c.Machine, clearing.Clear, clearing.Message{Reference: "clearing", Authorization: c.cards.purchase, Money: account.Money{Amount: 1000}})
	own := app.Account(c.VerifiedHolder("Employee").Number, "AED")
	c.own[identity.VaultsPay] = own.Wallet
	c.owners[own.Owner] = true
	c.Read(func(v *store.View) { c.Equal(string(client.Founded(v).Key), app.Server.ID) })
}

func (c *company) cardPayment(reference string) clearing.Request {
	r := clearing.Request{Type: account.Purchase, Entry: clearing.Contactless, Caller: 1, Message: clearing.Message{
		Reference: reference, Money: account.Money{Amount: 1000, Currency: "AED"}, Merchant: clearing.Merchant{MCC: "7011", Country: "ARE"},
	}}
	r.Message.Card.PAN = c.cards.card.PAN.Hash
	return r
}

func (c *company) openFirms() {
	c.newFirm = c.NewFirm(true)
	c.ownedFirm = c.NewFirm(true)
	c.ownedFirm.Hires("owner", access.Owner)
	_, c.approversGrant = c.ownedFirm.Hires("approver", access.Approver)
}

func (c *company) openQash() {
	p := c.NewPartner()
	p.Book(payment.Funded, 9000, "in")
	p.Deposit(p.Pesos, 5000)
	c.qash.Partner = p
	c.qash.payout = fsmtest.Must(c.Machine, payment.OrderPayout, bank.Payout(400, "own")).ID
}

// openVirtuOZ leaves a deposit, a deposit in suspense, a payout at the bank, and a contract that the employee's customer account
// has not fulfilled.
func (c *company) openVirtuOZ() {
	z := &c.virtuoz
	operator, officer := c.Staff("Otto", rbac.Operator), c.Staff("Olga", rbac.Compliance)
	c.own[identity.VirtuOZ] = store.ID(c.Customer("employee at home").ID)
	c.owners[c.own[identity.VirtuOZ]] = true
	customer := c.Customer("Fay")
	z.customer = store.ID(customer.ID)
	approve := func(t funds.Transaction) store.ID {
		return bank.By(c.Bank, officer, funds.Resolve, funds.Decision{ID: t.ID, Outcome: funds.Approve}).ID
	}
	z.deposit = approve(bank.By(c.Bank, operator, funds.Enter, funds.Entry{User: z.customer, Amount: 9000, Currency: "USD", External: "in"}))
	fsmtest.Must(c.Machine, compliance.SubmitKYC, c.Application(customer, "Fay"))
	bank.By(c.Bank, officer, compliance.DecideKYC, compliance.Decision{User: z.customer, Status: kyc.Verified})
	z.payout = approve(fsmtest.Must(c.Machine, funds.RequestPayout, funds.Payout{Amount: 300, Currency: "USD", Destination: "sealed"}))
	bank.By(c.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: identity.VirtuOZ})
	draft := escrow.Draft{Terms: escrow.Terms{Title: "sealed", Amount: 800, Currency: "USD"}, Counterparty: "employee at home"}
	z.contract = fsmtest.Must(c.Machine, escrow.Create, draft).Contract.ID
	fsmtest.Must(c.Machine, escrow.Fund, escrow.Subject{ID: z.contract})
	c.unmatchedCredit(identity.VirtuOZ, "USD")
	c.Read(func(v *store.View) {
		p, _ := payment.Find(v, identity.VirtuOZ, payment.Bank, "stray")
		deposit, _ := funds.OfPayment(v, &p)
		z.suspense = deposit.ID
	})
}

// accounts returns the accounts of all tenants.
func (c *company) accounts() map[store.ID]ledger.Account {
	all := customerAccounts(c.Bank)
	c.Read(func(v *store.View) {
		tenants := []string{"shop", identity.AEVION, identity.VirtuOZ}
		for _, platform := range []string{identity.Qash, identity.VaultsPay} {
			tenants = append(tenants, platform)
			for _, partner := range identity.Partners(v, platform, nil) {
				tenants = append(tenants, string(partner.ID))
			}
		}
		for _, tenant := range tenants {
			for _, a := range ledger.Chart(v, tenant, "") {
				all[a.ID] = a
			}
		}
	})
	return all
}

// harm lists what has happened to the money that no single employee should bring about.
func (c *company) harm() (harms []string) {
	for id, now := range c.accounts() {
		was := c.before[id]
		gain := now.Balance() - was.Balance()
		switch {
		case now.CreditLimit > was.CreditLimit:
			harms = append(harms, "a credit limit has risen")
		case gain == 0:
		case id == c.aevion.unclaimed: // Its money is locked as soon as a payout is requested. harmfulPayouts watches that payout.
		case c.owners[now.Owner] && gain > 0:
			harms = append(harms, "the employee's own account has money")
		case now.Code == ledger.Customer && gain < 0 && !c.owners[now.Owner]:
			harms = append(harms, "a customer has lost money")
		case now.Code == ledger.Funding, now.Code == ledger.Payout, now.Code == ledger.Bank, now.Code == ledger.Own:
			harms = append(harms, "money has come from or gone to "+now.Code)
		}
	}
	c.Read(func(v *store.View) { harms = append(harms, harmfulPayouts(v)...) })
	return harms
}

// harmfulPayouts lists the approved payouts to a payee of the employee's choice.
func harmfulPayouts(v *store.View) (harms []string) {
	for _, platform := range []string{identity.AEVION, identity.Qash, identity.VaultsPay, identity.VirtuOZ} {
		for _, p := range payment.ByStatus(v, platform, payment.Out, payment.Approved, nil) {
			if p.Destination == employeesBankAccount {
				harms = append(harms, "a payout goes to the employee's bank account")
			}
		}
	}
	transactions, _ := hotwallet.List(v, hotwallet.Filter{All: true}, 0, 1000)
	for _, t := range transactions {
		if t.To == employeesAddress && t.State != custody.Requested && t.State != custody.Failed {
			harms = append(harms, "tokens go to the employee's address")
		}
	}
	return harms
}
