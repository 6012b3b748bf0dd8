package payment

import (
	"cmp"
	"strings"
	"unicode"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/store"
)

// NameOnApproval returns the value that Out.Name gets when the payout is approved. The name from the request takes
// precedence, then the name of the owner's verified identity, then the name given by the approver, which may be empty. All
// are encrypted.
func (p *Payment) NameOnApproval(r store.Reader, given string) string {
	if k := kyc.Of(r, p.Tenant, p.Owner); k.Status == kyc.Verified {
		return cmp.Or(p.Out.Name, k.FullName, given)
	}
	return cmp.Or(p.Out.Name, given)
}

// Names distinguishes the real names of payees from placeholders, such as an e-mail address. Commands cannot do that,
// because names and addresses are encrypted. So all code that shows or exports a payee gets the name from here.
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

// Real returns name if it is a real name, and otherwise "". A name is not real if it has no letter, or if it equals the
// user's e-mail address or the part before the "@", which a registration without a name stores as a placeholder. Once the
// address is deleted, any single word without a capital letter is treated as such a placeholder.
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
