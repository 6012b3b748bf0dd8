package auth_test

import (
	"strings"
	"testing"

	"coffer/http/api/auth"
	"coffer/http/api/secret"
)

func FuzzTicket(f *testing.F) {
	hashes, err := secret.NewTokens([]byte(strings.Repeat("k", 32)), nil)
	if err != nil {
		f.Fatal(err)
	}
	good := auth.Refresh.Sign(hashes, "ses_1", 7)
	for _, seed := range []string{good, good + ".", "...", auth.Challenge.Sign(hashes, "ses_1", 7), strings.Replace(good, ".7.", ".8.", 1), strings.Replace(good, ".7.", ".07.", 1)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, token string) {
		if id, number, ok := auth.Refresh.Read(hashes, token); ok != (token == good) || ok && (id != "ses_1" || number != 7) {
			t.Errorf("%q names %q and %d: %v", token, id, number, ok)
		}
	})
}
