package folder

import (
	"crypto/rand"
	"crypto/rsa"
	"errors"
	"testing"

	"coffer/http/service/bank/banklink/linktest"
)

func TestAServerWithAnyOneSoundKeyExchangeIsReached(t *testing.T) {
	t.Parallel()
	server := linktest.StartServer(t)
	s := site{address: server.Address(t.TempDir()), access: accessTo(t, server)}
	for _, exchange := range []string{"diffie-hellman-group-exchange-sha256", "diffie-hellman-group16-sha512", "diffie-hellman-group14-sha1"} {
		server.SetOption("KexAlgorithms=" + exchange)
		s.open(t)
	}
	server.SetOption("KexAlgorithms=diffie-hellman-group1-sha1")
	wantFailure(t, errorOf(Open(t.Context(), s.address, s.access)), `no key exchange that Coffer supports, only "diffie-hellman-group1-sha1`)
}

func TestAHostKeyThatSignsOnlyWithSHA1IsNotCalledAnotherKey(t *testing.T) {
	t.Parallel()
	server := linktest.StartServer(t)
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	check(t, err)
	server.SetHostKeys(key)
	server.SetOption("HostKeyAlgorithms=ssh-rsa")
	access := accessTo(t, server)
	access.HostKey = linktest.PublicKey(t, key)

	_, err = Open(t.Context(), server.Address(t.TempDir()), access)
	wantFailure(t, err, "signs only with SHA-1")
	if errors.Is(err, ErrHostKey) {
		t.Errorf("%v counts as another host key", err)
	}
}
