package auth

import "coffer/http/api/secret"

// LedgerKeyPrefix begins every key of the ledger API.
const LedgerKeyPrefix = "ck_"

// LedgerKeys are the keys of the ledger API. Operators make them at the admin socket.
func LedgerKeys(hashes *secret.Tokens) *Keys {
	return &Keys{Header: "Authorization", Prefix: LedgerKeyPrefix, ID: "key", Tokens: hashes}
}
