package auth

import "coffer/http/api/secret"

// LedgerKeys are the keys of the ledger API. Operators make them at the admin socket.
func LedgerKeys(hashes *secret.Tokens) *Keys {
	return &Keys{Header: "Authorization", Prefix: "ck_", ID: "key", Tokens: hashes}
}
