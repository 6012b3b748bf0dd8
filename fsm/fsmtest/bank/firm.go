package bank

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/store"
)

// Applicant is who has no session at MyPayVerse.
var Applicant = fsm.Actor{Tenant: identity.MyPayVerse}

// Applies registers somebody at MyPayVerse, and returns the answer to their mail.
func (b *Bank) Applies(name string) identity.Answer {
	b.Helper()
	u := By(b, Applicant, identity.Apply, identity.Application{Register: identity.Register{Email: name, Hash: "$argon2id$test"}, Profile: "sealed"})
	return b.OTP(u.ID, identity.EmailCode)
}

// OTP is the right answer to the latest code of a kind.
func (b *Bank) OTP(user store.ID, kind string) identity.Answer {
	answer := identity.Answer{User: user}
	b.Read(func(v *store.View) { answer.Nonce = identity.Challenges(v, user, kind, 0)[0].Nonce })
	return answer
}

// Verified is a new person of MyPayVerse with a session.
func (b *Bank) Verified(name string) fsm.Actor {
	b.Helper()
	in := By(b, Applicant, identity.RedeemOTP, b.Applies(name))
	return fsm.Actor{Kind: fsm.User, Tenant: identity.MyPayVerse, ID: string(in.User.ID), Session: string(in.Session)}
}

// Firm is a customer of MyPayVerse whose user "u1" has a wallet.
type Firm struct {
	*Bank
	ID     store.ID
	Wallet string
}

// NewFirm opens one. Its administrator acts from now on.
func (b *Bank) NewFirm(builtIn bool) *Firm {
	b.Helper()
	f := &Firm{Bank: b, ID: store.ID(fmt.Sprintf("%024x", len(b.History())))}
	b.As(b.Verified("admin of " + string(f.ID)))
	By(b, Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: identity.MyPayVerse, User: store.ID(b.Actor.ID)}, Role: identity.Admin})
	By(b, b.Actor, treasury.Create, treasury.Creation{
		Profile: treasury.Profile{ID: f.ID, Name: "Acme"}, Opening: hotwallet.Opening{BuiltIn: builtIn, RPC: "sealed", Hot: f.NewWallet("").Key},
	})
	f.Wallet = By(b, b.Actor, treasury.Provision, f.NewWallet("u1")).Wallet.Key.Address
	return f
}

// NewWallet has an address that no earlier command has had.
func (f *Firm) NewWallet(name string) treasury.NewWallet {
	return treasury.NewWallet{Customer: f.ID, For: name, Key: hotwallet.Key{Address: fmt.Sprintf("0xa%039d", len(f.History()))}}
}

// Hires gives a new person a role.
func (f *Firm) Hires(name string, role access.Role) (fsm.Actor, access.Revocation) {
	f.Helper()
	who := f.Verified(name)
	g := By(f.Bank, f.Actor, access.GrantAccess, access.NewGrant{Customer: f.ID, Role: role, Email: name}).Grant
	return who, access.Revocation{Customer: f.ID, Grant: g.ID}
}

// NewKey asks for a key.
func (f *Firm) NewKey(role access.Role) access.NewGrant {
	return access.NewGrant{Customer: f.ID, Role: role, Key: identity.NewKey{Prefix: "mpv", Name: "sealed", Hash: "hash"}, Fingerprint: "key"}
}

// Order is a payout to the wallet.
func (f *Firm) Order(amount hotwallet.Tokens) hotwallet.Order {
	return hotwallet.Order{Customer: string(f.ID), User: "u1", To: f.Wallet, Amount: amount}
}

// Pays asks for one.
func (f *Firm) Pays(amount hotwallet.Tokens) treasury.Subject {
	f.Helper()
	return treasury.Subject{ID: By(f.Bank, f.Actor, treasury.Pay, f.Order(amount)).Transaction.ID}
}

// Change is that of one setting.
func (f *Firm) Change(field string, s hotwallet.Settings) treasury.Change {
	return treasury.Change{Fields: []string{field}, Profile: treasury.Profile{ID: f.ID}, Settings: s, Fingerprint: field}
}
