package carddata

import (
	"strings"

	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api/secret"
	"coffer/store"
)

// Token is purpose, id and signature of a link, with hyphens between. The page reads
// the purpose off it. Nothing stores it, and a retry gets the same.
func (k Keys) Token(purpose issuing.Purpose, link store.ID) string {
	signed := strings.ToLower(string(purpose)) + "-" + string(link)
	return signed + "-" + k.hash("card link "+signed)
}

// LinkOf returns the id in a token whose signature is right.
func (k Keys) LinkOf(token string) (store.ID, bool) {
	parts := strings.SplitN(token, "-", 3)
	if len(parts) != 3 || !secret.Equal(token, k.Token(issuing.Purpose(parts[0]), store.ID(parts[1]))) {
		return "", false
	}
	return store.ID(parts[1]), true
}
