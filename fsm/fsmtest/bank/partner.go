package bank

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Operators of the platform on which partners are.
var (
	Ana = fsm.Actor{Kind: fsm.Operator, ID: "ana", From: "ana@qash", Tenant: identity.Qash}
	Ben = fsm.Actor{Kind: fsm.Operator, ID: "ben", From: "ben@qash", Tenant: identity.Qash}
)

// Partnered is how partners book movements.
var Partnered = wallet.Booking{Module: "qash", Exempt: true, Numbered: true}

// Partner is a tenant with a key, and a user who has two empty accounts.
type Partner struct {
	*Bank
	Tenant         identity.Tenant
	Server, User   fsm.Actor
	Pesos, Dollars store.ID
}

// NewPartner makes one, and acts for its user from now on.
func (b *Bank) NewPartner() *Partner {
	b.Helper()
	b.As(Ana)
	p := &Partner{Bank: b, Tenant: fsmtest.Must(b.Machine, identity.AddPartner, identity.NewPartner{Name: "Example SAS"})}
	k := fsmtest.Must(b.Machine, identity.IssuePartnerKey, identity.NewPartnerKey{Partner: p.Tenant.ID, Key: identity.NewKey{Prefix: "key", Hash: "proof"}})
	p.Server = fsm.Actor{Kind: fsm.Key, ID: string(k.ID), Session: k.Hash, Tenant: k.Tenant}
	p.User = p.Enrol("ann")
	p.Identify(p.User)
	p.Pesos, p.Dollars = p.Account("COP"), p.Account("USD")
	return p
}

// OnBankRail ends the sandbox for all partners.
func (p *Partner) OnBankRail() *Partner {
	p.Set("COFFER_SANDBOX", "0")
	p.Set("QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	return p
}

// Enrol makes a pending user, and acts for them from now on.
func (p *Partner) Enrol(email string) fsm.Actor {
	p.Helper()
	u := By(p.Bank, p.Server, identity.EnrolUser, identity.Enrolment{Email: email})
	p.As(fsm.Actor{Kind: fsm.User, ID: string(u.ID), Key: p.Server.ID, Session: p.Server.Session, Tenant: u.Tenant})
	return p.Actor
}

// Identify has an operator verify a user.
func (p *Partner) Identify(user fsm.Actor) {
	p.Helper()
	opened := By(p.Bank, p.Server, kyc.OpenCase, kyc.Open{User: store.ID(user.ID)})
	By(p.Bank, Ana, kyc.DecideCase, kyc.Decision{Case: opened.ID, Verify: true})
}

// Account opens one for the acting user.
func (p *Partner) Account(currency string) store.ID {
	p.Helper()
	return fsmtest.Must(p.Machine, wallet.OpenAccount, wallet.Account{Currency: currency, Name: "sealed", Most: 50}).ID
}

// Book books a fact about the partner's pesos by hand.
func (p *Partner) Book(kind payment.ManualKind, amount ledger.Amount, external string) {
	p.Helper()
	By(p.Bank, Ana, payment.BookByHand, payment.Manual{Kind: kind, Partner: p.Tenant.ID, Amount: amount, Currency: "COP", External: external})
}

// Position is the partner's money in pesos.
func (p *Partner) Position() (position settlement.Position) {
	p.Read(func(v *store.View) { position = settlement.PositionOf(v, p.Server.Tenant, "COP") })
	return position
}

// Deposit gives money to an account of the acting user.
func (p *Partner) Deposit(to store.ID, amount ledger.Amount) settlement.Deposit {
	p.Helper()
	return fsmtest.Must(p.Machine, settlement.DepositFunds, Deposit(to, amount, ""))
}

// WearOut moves so much through the pesos of the user, on the sandbox, that they take no more.
func (p *Partner) WearOut() {
	p.Helper()
	defer p.As(p.Actor)
	p.As(p.User)
	p.Set("COFFER_SANDBOX", "1")
	other := p.Account("COP")
	p.Deposit(other, ledger.MaxAmount)
	round := []wallet.Transfer{{From: other, To: p.Pesos, Amount: ledger.MaxAmount}, {From: p.Pesos, To: other, Amount: ledger.MaxAmount}}
	fsmtest.Must(p.Machine, wallet.TransferMany, wallet.Transfers{Rows: slices.Repeat(round, 256), Booking: Partnered})
	_ = Submit(p.Bank, settlement.DepositFunds, Deposit(p.Pesos, 1000, "")) // unless that was enough
}

// Deposit is the order of one.
func Deposit(to store.ID, amount ledger.Amount, external string) settlement.Order {
	return settlement.Order{Payment: wallet.Payment{Wallet: to, Amount: amount, Booking: Partnered}, External: external}
}

// Payout is the order of one, in pesos.
func Payout(amount ledger.Amount, reference string) payment.Order {
	return payment.Order{Reference: reference, Facts: "hash", Payout: payment.Payout{
		Transfer: wallet.Transfer{Amount: amount, Currency: "COP", Booking: Partnered}, Method: payment.ToAccount, Destination: "sealed",
	}}
}

// By submits a command as somebody else, and wants its result.
func By[In, Out any](b *Bank, who fsm.Actor, c fsm.Command[In, Out], in In) Out {
	b.Helper()
	defer b.As(b.Actor)
	b.As(who)
	return fsmtest.Must(b.Machine, c, in)
}

// OfPartner makes the Refusal of an input that is prepared with a new partner.
func OfPartner[In, Out any](c fsm.Command[In, Out], code string, prepare func(*Partner) In) Refusal {
	return On(c.Name, code, func(b *Bank) error { return Submit(b, c, prepare(b.NewPartner())) })
}
