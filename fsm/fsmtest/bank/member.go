package bank

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/store"
)

// Visitor is somebody at VirtuOZ without a session.
var Visitor = fsm.Actor{Tenant: identity.VirtuOZ}

// Root is an operator at the admin socket.
var Root = fsm.Actor{Kind: fsm.Operator, ID: "root"}

// Join registers a member of VirtuOZ with a data key. The name stands for the hash of the address too.
func (b *Bank) Join(name string) store.ID {
	b.Helper()
	key := identity.WrappedKey{ID: store.ID("key of member " + name), Wrapped: []byte{1}}
	b.Read(func(v *store.View) { key.Version = uint32(max(1, len(identity.KeyVersions(v)))) })
	return By(b, Visitor, member.Register, member.Registration{User: identity.Register{Email: name, Address: name, Name: name, Hash: "h", Key: key}}).User.ID
}

// Customer is a new member with a fresh second factor, and acts from now on.
func (b *Bank) Customer(name string) fsm.Actor {
	b.Helper()
	who := b.LogIn(fsm.Actor{ID: string(b.Join(name))})
	By(b, who, member.EnrolFactor, identity.NewFactor{Version: 1, Secret: "sealed"})
	By(b, who, member.ShowCode, identity.Confirmation{Secret: "sealed", Code: b.Code(), Recovery: []string{"spare"}})
	return who
}

// Staff is a Customer whom an operator has given a role.
func (b *Bank) Staff(name, role string) fsm.Actor {
	b.Helper()
	who := b.Customer(name)
	By(b, Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: role})
	return who
}

// LogIn opens a new session of a member, which acts from now on. Old ones run out as time advances.
func (b *Bank) LogIn(who fsm.Actor) fsm.Actor {
	b.Helper()
	in := By(b, Visitor, member.LogIn, identity.Login{User: store.ID(who.ID), Version: 1, Code: b.Code()})
	b.As(fsm.Actor{Kind: fsm.User, Tenant: identity.VirtuOZ, ID: who.ID, Session: string(in.Session.ID)})
	return b.Actor
}

// StepUp renews the second factor of a session.
func (b *Bank) StepUp(who fsm.Actor) {
	b.Helper()
	By(b, who, member.ShowCode, identity.Confirmation{Secret: "sealed", Code: b.Code()})
}

// Code is one of a second factor that nobody has used.
func (b *Bank) Code() identity.Code { return identity.Code{Step: uint64(len(b.History()))} }
