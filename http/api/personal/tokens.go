package personal

import (
	"context"

	"coffer/http/api/secret"
)

// TokenHashes sign the tokens that nobody stores, such as those of password links. They are the Hashes, except in a test
// restore. That has production's users and data key, so production would accept the tokens that it made with the Hashes.
func (k *Keys) TokenHashes(ctx context.Context) (*secret.Tokens, error) {
	hashes, err := k.Hashes(ctx)
	if err != nil || k.RehearsalID == "" {
		return hashes, err
	}
	return secret.NewTokens([]byte(hashes.Hash("tokens of "+k.RehearsalID)), nil)
}
