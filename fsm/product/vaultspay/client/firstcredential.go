package client

import (
	"slices"

	"coffer/store"
)

// OnlyFirstCanSpend reports whether the first credential is the only one of the operator's own app with a scope that sends
// money, works with cards or speaks for the card network. In production, RefuseFirst then leaves nobody for that work.
func OnlyFirstCanSpend(r store.Reader) bool {
	founded := Founded(r)
	spenders := slices.DeleteFunc(Credentials(r, string(founded.Tenant)), func(c Credential) bool { return !canSpend(c.Key.Scopes) })
	return len(spenders) == 1 && spenders[0].Key.ID == founded.Key
}
