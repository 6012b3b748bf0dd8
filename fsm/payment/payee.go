package payment

import (
	"cmp"
	"strings"
	"unicode"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/store"
)

// NameOnApproval is what Out.Name becomes when an approver gives a name, or none: the request's
// name comes first, then that of a verified identity, then the approver's. All are encrypted.
func (p *Payment) NameOnApproval(r store.Reader, given string) string {
	if k := kyc.Of(r, p.Tenant, p.Owner); k.Status == kyc.Verified {
		return cmp.Or(p.Out.Name, k.FullName, given)
	}
	return cmp.Or(p.Out.Name, given)
}

// Names tells the names of payees from what only stands in for one. Commands cannot do that,
// because names and addresses are encrypted. So whoever shows or exports a payee asks here.
type Names struct {
	State store.Reader
	Open  func(stored string) string // decrypts a text
}

// Payee is the best name known for a payout whose method is not ToAccount. It may be empty.
func (n Names) Payee(p *Payment) string {
	return cmp.Or(n.Open(p.Out.Name), n.Real(p.Tenant, p.Owner, n.Open(p.Out.Payee)))
}

// User is the name that a payout of a user would carry now if its request gave none.
func (n Names) User(tenant string, user store.ID) string {
	return n.Real(tenant, user, n.Open(nameOf(n.State, tenant, user)))
}

// Real returns a name, or nothing if it has no letter, or is the user's e-mail address or its
// start, which a registration without a name puts in its place. Once the address is deleted, any
// single word without a capital letter may have been its start.
func (n Names) Real(tenant string, user store.ID, name string) string {
	u, _ := identity.Get(n.State, tenant, user)
	address := n.Open(u.Address)
	start, _, _ := strings.Cut(address, "@")
	if address == "" && !strings.Contains(name, " ") {
		start = strings.ToLower(name)
	}
	if name == start || strings.EqualFold(name, address) || !strings.ContainsFunc(name, unicode.IsLetter) {
		return ""
	}
	return name
}
