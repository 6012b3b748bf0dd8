package evm

import (
	"net/url"

	"coffer/http/api/egress"
)

// BuiltIn tells that a URL names a public host. Development never calls one: the built-in
// chain stands for it.
func BuiltIn(rpcURL string) bool {
	u, err := url.Parse(rpcURL)
	return err == nil && egress.Admits("https://"+u.Host, false)
}
