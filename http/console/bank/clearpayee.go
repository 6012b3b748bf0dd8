package bank

import (
	"cmp"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// rulesOf returns how the lines of a platform are cleared. A platform without a part has the usual rules.
func rulesOf(c *console.Console, platform string) console.Clearing {
	for _, part := range c.Parts {
		if part.Platform == platform {
			return part.Clearing
		}
	}
	return console.Clearing{}
}

// payeeField asks whom a line is credited to or taken from, and says what such a payee is called.
func payeeField(v *console.Visit, u payment.Unmatched) (f console.Field, noun string) {
	if own := rulesOf(v.Console(), u.Tenant).PayeeField; own != nil {
		return own(v, u, "payee")
	}
	return console.Field{Name: "payee", Label: "Customer", Hint: "Their e-mail address or their id."}, "a customer"
}

// partnerOrUser is the usual payee: a partner by its id, or a user by their address or id.
func partnerOrUser(r store.Reader, line *payment.Unmatched, typed, email string) store.ID {
	if partner, ok := identity.Partner(r, line.Tenant, store.ID(typed)); ok {
		return partner.ID
	}
	if named, ok := identity.ByEmail(r, line.Tenant, email); ok && email != "" {
		return named.ID
	}
	user, _ := identity.Get(r, line.Tenant, store.ID(typed))
	return user.ID
}

// describePayee names an account of a ledger, a partner, a wallet or a user.
func describePayee(v *console.Visit, tenant string, id store.ID) console.HTML {
	a, _ := ledger.Get(v.View, id)
	if ledger.IsOwn(id) {
		return console.Link(v.StatementPath(&a), ledger.NameOf(v.View, id))
	}
	partner, _ := identity.Partner(v.View, tenant, id)
	return console.Text("%v<br>%v", cmp.Or(partner.Name, v.Name(cmp.Or(a.Tenant, tenant), cmp.Or(a.Owner, id))), console.Mono(id))
}

// customerFact tells the customer of an order from namesakes. It is zero if the order names none.
func customerFact(v *console.Visit, order *payment.Clear) console.Fact {
	a, _ := ledger.Get(v.View, order.To)
	u, found := identity.Get(v.View, cmp.Or(a.Tenant, order.Tenant), cmp.Or(a.Owner, order.To))
	if !found {
		return console.Fact{}
	}
	label := "Credit to"
	if order.As == payment.AsDebit {
		label = "Take from"
	}
	return console.F(label, console.Text("%v %v", v.Person(u.Tenant, u.ID), console.Quiet(v.ProfileOf(&u).Email)))
}
