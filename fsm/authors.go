package fsm

import (
	"cmp"
	"strings"

	"coffer/ledgerchain"
)

// The sources of chain entries.
const (
	SourceAPI      = "api"      // a program with a key
	SourceCustomer = "customer" // a user with a session
	SourceStaff    = "staff"
	SourceOperator = "operator" // at the admin socket
	SourceImport   = "import"   // coffer ledger import
	SourceBank     = "bank"     // a bank's file, by hand or by the link
	SourceSystem   = "system"   // the cluster itself
)

// Authors says who has caused a chain entry. The ids show neither personal data nor a login, because a customer's
// receipt has them. Maker and Approver may be empty.
type Authors struct {
	Source   string `cbor:"1,keyasint,omitempty"`
	Maker    string `cbor:"2,keyasint,omitempty"`
	Approver string `cbor:"3,keyasint,omitempty"`
}

// Authors returns those of the next chain entries. They follow from who has sent the request, and not from Actor,
// which handlers replace to pass the guards of other commands.
func (ctx *Context) Authors() Authors {
	if ctx.authors.Source != "" {
		return ctx.authors
	}
	return Authors{Source: sourceOf(*ctx.sender, len(ctx.staffRoles) > 0), Maker: ctx.sender.ChainID(ctx.Salt)}
}

// Attribute names other authors, until the result is called or the command ends.
func (ctx *Context) Attribute(authors Authors) (undo func()) {
	before := ctx.authors
	ctx.authors = authors
	return func() { ctx.authors = before }
}

// AttributeToBank says that the rest of the command books what a bank has stated.
func (ctx *Context) AttributeToBank() {
	ctx.authors = ctx.Authors()
	ctx.authors.Source = SourceBank
	ctx.Evidence = StatedByBank
}

// Approves says that the rest of the command does what somebody has asked for, and that its sender agrees.
// Somebody who approves their own request is no approver.
func (ctx *Context) Approves(asker Actor, isSamePerson bool) {
	ctx.authors = Authors{Source: sourceOf(asker, true), Maker: asker.ChainID(ctx.Salt)}
	if !isSamePerson {
		ctx.authors.Approver = ctx.sender.ChainID(ctx.Salt)
	}
}

func sourceOf(a Actor, usesRole bool) string {
	switch {
	case a.Kind == Node || a.Kind == Anonymous: // A stranger books nothing, but a sign-up may come with an opening balance.
		return SourceSystem
	case a.Kind == Key || a.Kind == Service || a.Key != "":
		return SourceAPI
	case a.Kind == Operator && !a.IsVouchedFor():
		return SourceOperator
	case a.Kind == Operator || usesRole:
		return SourceStaff
	}
	return SourceCustomer
}

// FromConsole is Actor.From of a user who acts as an operator in the console.
const FromConsole = "console"

// IsVouchedFor reports whether the console or a platform has checked an operator's id. At the admin socket it is a claim.
func (a Actor) IsVouchedFor() bool { return a.From == FromConsole || a.Tenant != "" }

// ChainID is the id by which the hash chain names an actor: that of a user, a key or a service. An operator has only
// a login, and gets a pseudonym of it. Nodes have no id there.
func (a Actor) ChainID(salt *ledgerchain.Salt) string {
	switch {
	case a.Kind == Node || a.Kind == Anonymous:
		return ""
	case a.Kind != Operator:
		return cmp.Or(a.Key, a.ID)
	case a.IsVouchedFor() && strings.HasPrefix(a.ID, "usr_"):
		return a.ID
	case a.Person() == "":
		return salt.Pseudonym(ClaimedName(a.ID))
	}
	return salt.Pseudonym(a.Person())
}

// ClaimedName stands for an operator whose login the system cannot tell. It never passes for a login.
func ClaimedName(name string) string { return "@" + name }
