package fsm

import (
	"cmp"
	"strings"

	"coffer/ledgerchain"
)

// These are the values of Authors.Source, which says through which channel an entry of the hash chain came about.
const (
	SourceAPI      = "api"      // a program with a key
	SourceCustomer = "customer" // a user with a session
	SourceStaff    = "staff"
	SourceOperator = "operator" // at the admin socket
	SourceImport   = "import"   // coffer ledger import
	SourceBank     = "bank"     // a bank's file, uploaded by hand or fetched over the bank connection
	SourceSystem   = "system"   // the cluster itself
)

// Authors says who has caused an entry of the hash chain. Maker is who asked for it, and Approver is the second person who
// agreed. Either may be empty. These ids appear on a customer's receipt, so they contain neither personal data nor a login.
type Authors struct {
	Source   string `cbor:"1,keyasint,omitempty"`
	Maker    string `cbor:"2,keyasint,omitempty"`
	Approver string `cbor:"3,keyasint,omitempty"`
}

// Authors returns the authors of the chain entries that the command writes next. Unless the handler has named other
// authors, they are derived from the sender of the request. Context.Actor is not used, because handlers replace it to pass
// the guards of other commands.
func (ctx *Context) Authors() Authors {
	if ctx.authors.Source != "" {
		return ctx.authors
	}
	return Authors{Source: sourceOf(*ctx.sender, len(ctx.staffRoles) > 0), Maker: ctx.sender.ChainID(ctx.Salt)}
}

// Attribute sets the authors of the following chain entries. They apply until undo is called or the command ends.
func (ctx *Context) Attribute(authors Authors) (undo func()) {
	before := ctx.authors
	ctx.authors = authors
	return func() { ctx.authors = before }
}

// AttributeToBank declares that the rest of the command books what a bank has reported. It sets the source of the following
// chain entries to SourceBank, and the command's evidence to StatedByBank.
func (ctx *Context) AttributeToBank() {
	ctx.authors = ctx.Authors()
	ctx.authors.Source = SourceBank
	ctx.Evidence = StatedByBank
}

// Approves declares that the rest of the command carries out a request of asker, which the command's sender has approved.
// The following chain entries name asker as Maker and the sender as Approver. If both are the same person, Approver stays
// empty.
func (ctx *Context) Approves(asker Actor, isSamePerson bool) {
	isOfStaff := asker.Kind != Key || !LegacyTreatsKeysAsPrograms(ctx)
	ctx.authors = Authors{Source: sourceOf(asker, isOfStaff), Maker: asker.ChainID(ctx.Salt)}
	if !isSamePerson {
		ctx.authors.Approver = ctx.sender.ChainID(ctx.Salt)
	}
}

func sourceOf(a Actor, usesRole bool) string {
	switch {
	case a.Kind == Node || a.Kind == Anonymous: // An anonymous sign-up may post an opening balance.
		return SourceSystem
	case a.Kind == Key && usesRole:
		return SourceStaff
	case a.Kind == Key || a.Kind == Service || a.Key != "":
		return SourceAPI
	case a.Kind == Operator && !a.IsVouchedFor():
		return SourceOperator
	case a.Kind == Operator || usesRole:
		return SourceStaff
	}
	return SourceCustomer
}

// FromConsole is the value of Actor.From for a user who acts as an operator in the console.
const FromConsole = "console"

// IsVouchedFor reports whether the console or a platform has authenticated an operator's id. At the admin socket, the id is
// only a name that the operator has supplied.
func (a Actor) IsVouchedFor() bool { return a.From == FromConsole || a.Tenant != "" }

// ChainID returns the id under which the hash chain names the actor. For a user, a key or a service this is its own id, and
// the same goes for a user who acts as an authenticated operator. Any other operator gets a pseudonym, so that the chain
// does not reveal a login. Nodes and anonymous callers get an empty id.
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

// ClaimedName returns the text from which an operator's pseudonym is derived if the system cannot determine their login.
// The prefix "@" keeps a name that the operator has supplied from being mistaken for a login.
func ClaimedName(name string) string { return "@" + name }
