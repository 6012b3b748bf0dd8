package vaultspay

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"io"
	"net/http"

	"coffer/http/api"
	"coffer/http/vaultspay/session"
)

// Trial logs in as an app and reads, with every call encrypted as in production.
var Trial = api.Trial{Surface: "vaultspay", Walks: []api.Walk{{
	Module: "vaultspay", Health: "/v1/ping", Locked: "/be/api/v1/accounts", Credential: []string{"APP", "CLIENT_ID", "SECRET"}, Prepare: encryptTrial,
	Checks: []api.Check{
		{Step: api.Step{Say: "fetch the public key", Method: "GET", Path: "/as/api/v1/encryption-key", Keep: "PUBLIC_KEY", Member: "data.publicKey"}},
		{Step: api.Step{
			Say: "log in", Method: "POST", Path: "/as/api/v1/saas-login", Body: `{"clientId":"$CLIENT_ID","clientSecret":"$SECRET"}`,
			Keep: "TOKEN", Member: "data.accessToken",
		}},
		{Step: api.Step{Say: "list currencies", Method: "GET", Path: "/be/api/v1/currencies", As: "TOKEN"}},
		{Step: api.Step{Say: "list accounts", Method: "GET", Path: "/be/api/v1/accounts?perPage=1", As: "TOKEN"}},
	},
}}}

// encryptTrial encrypts a call under a key of its own, once the public key is known.
func encryptTrial(r *http.Request, kept func(string) string) (api.Decoder, error) {
	if kept("PUBLIC_KEY") == "" {
		return nil, nil
	}
	if err := session.CheckAllowed(); err != nil {
		return nil, err
	}
	var key session.Key
	_, _ = rand.Read(key[:]) // It never fails.
	wrapped, err := wrapFor(kept("PUBLIC_KEY"), &key)
	if err != nil {
		return nil, err
	}
	nonce := session.NewNonce()
	r.Header.Set("X-Device-Os", "SAAS")
	r.Header.Set("X-Device-Id", kept("APP"))
	r.Header.Set("X-Auth-Signature", wrapped)
	r.Header.Set("X-Session-Nonce", nonce.String())
	if r.ContentLength > 0 {
		plain, err := io.ReadAll(r.Body)
		if err != nil {
			return nil, err
		}
		sealed := key.Seal(nonce, plain)
		r.Body = io.NopCloser(bytes.NewReader(sealed))
		r.ContentLength = int64(len(sealed))
		r.GetBody = nil
	}
	return func(h http.Header, body []byte) ([]byte, error) {
		fresh, hasNonce := session.ParseNonce(h.Get("X-Session-Nonce"))
		if !hasNonce || h.Get("X-Enable-Encryption") != "true" {
			return body, nil
		}
		return key.Open(fresh, body)
	}, nil
}

func wrapFor(publicKey string, key *session.Key) (string, error) {
	encoded, _ := base64.StdEncoding.DecodeString(publicKey) // What is not base64 is no key either.
	parsed, _ := x509.ParsePKIXPublicKey(encoded)
	public, isRSA := parsed.(*rsa.PublicKey)
	if !isRSA {
		return "", errors.New("the server's public key is no RSA key")
	}
	return key.Wrap(public)
}
