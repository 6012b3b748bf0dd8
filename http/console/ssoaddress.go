package console

import (
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/service/oidc"
)

// linkedAddress returns the value of identity.Link.Email for somebody who signs in: the keyed hash of their e-mail address. It
// is empty for an address that is malformed or that the provider reports as unverified. If the provider does not say either
// way, the address is used. That is safe, because a match in identity.SamePerson only ever leads to a rejection.
func (v *Visit) linkedAddress(who oidc.Identity) (string, error) {
	address, wellFormed := binding.CanonicalMail(who.Email)
	if !wellFormed || who.EmailDoubted {
		return "", nil
	}
	return v.console.Personal.Hash(v.Call, personal.Mail, address)
}
