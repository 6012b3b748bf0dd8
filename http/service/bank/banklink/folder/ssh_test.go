package folder

import (
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"coffer/http/service/bank/banklink/linktest"
)

func TestAnyOfAServersKeysCanBePinned(t *testing.T) {
	t.Parallel()
	server := linktest.StartServer(t)
	curve, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	check(t, err)
	primes, err := rsa.GenerateKey(rand.Reader, 2048)
	check(t, err)
	keys := []crypto.Signer{server.HostKey, curve, primes}
	s := site{address: server.Address(t.TempDir()), access: accessTo(t, server)}
	for _, key := range keys {
		s.access.HostKey = linktest.PublicKey(t, key)
		server.SetHostKeys(keys...)
		s.open(t)
		server.SetHostKeys(linktest.NewKey(t))
		wantIs(t, errorOf(Open(t.Context(), s.address, s.access)), ErrHostKey)
	}
}

func TestAUselessPrivateKeyIsNamed(t *testing.T) {
	t.Parallel()
	s := behindServer(t)
	for want, key := range map[string][]byte{
		"needs a private key":    nil,
		"must be a private key":  []byte(s.access.HostKey),
		"unable to authenticate": linktest.PrivateKey(t, linktest.NewKey(t)),
	} {
		s.access.PrivateKey = key
		wantFailure(t, errorOf(Open(t.Context(), s.address, s.access)), want)
	}
}

func TestAForbiddenStepIsNoMissingFile(t *testing.T) {
	t.Parallel()
	f := behindServer(t, "remove", "rename", "posix-rename").open(t)
	check(t, put(f, name, nil))
	wantIs(t, f.Remove(name), fs.ErrPermission)
	wantFailure(t, f.Rename(name, "other"), "permission denied")
}

func TestAnUploadThatMayNotWriteFailsAndLeavesItsEmptyFile(t *testing.T) {
	t.Parallel()
	s := behindServer(t, "write")
	wantFailure(t, put(s.open(t), name, large), "permission denied")
	left, err := os.ReadFile(filepath.Join(s.dir, name))
	check(t, err)
	if len(left) > 0 {
		t.Errorf("the file has %d bytes, want none", len(left))
	}
}

func TestALostConnectionIsNeitherAShortFileNorAMissingOne(t *testing.T) {
	t.Parallel()
	f := behindServer(t).open(t)
	check(t, put(f, name, large))
	file, err := f.Read(name)
	check(t, err)
	check(t, errorOf(file.Read(make([]byte, 10))))
	check(t, f.files.(*server).Close())
	wantFailure(t, errorOf(io.ReadAll(file)), "read a file")
	wantFailure(t, errorOf(f.Stat(name)), "look for a file")
	wantFailure(t, errorOf(f.List()), "list the folder")
}

func TestASilentServerTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		key := linktest.NewKey(t)
		near, _ := net.Pipe()
		_, err := Open(t.Context(), "sftp://shop@bank.example/in", Access{
			HostKey:    linktest.PublicKey(t, key),
			PrivateKey: linktest.PrivateKey(t, key),
			Dial:       func(context.Context, string, string) (net.Conn, error) { return near, nil },
		})
		wantFailure(t, err, "has not answered within 20s")
	})
}
