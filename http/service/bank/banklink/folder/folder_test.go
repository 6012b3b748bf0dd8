package folder

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/http/service/bank/banklink/linktest"
)

// name stands for one with personal data, which no error may repeat.
const name = "Ann Example.xml"

var large = bytes.Repeat([]byte("0123456"), 100_000)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantIs(t *testing.T, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// wantFailure wants an error from which a caller concludes nothing about a file.
func wantFailure(t *testing.T, err error, words string) {
	t.Helper()
	concludes := errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrExist) || errors.Is(err, io.EOF)
	if err == nil || concludes || !strings.Contains(err.Error(), words) || strings.Contains(err.Error(), name) {
		t.Errorf("got %v, want a failure with %q", err, words)
	}
}

func errorOf[T any](_ T, err error) error { return err }

func put(f *Folder, name string, content []byte) error {
	return f.Upload(name, content, func() error { return nil })
}

func accessTo(t *testing.T, s *linktest.Server) Access {
	return Access{HostKey: linktest.PublicKey(t, s.HostKey), PrivateKey: s.ClientKey, Dial: new(net.Dialer).DialContext}
}

// site is an empty directory, and one way to it.
type site struct {
	dir, address string
	access       Access
}

func behindServer(t *testing.T, forbidden ...string) site {
	s := linktest.StartServer(t)
	s.Forbid(forbidden...)
	dir := t.TempDir()
	return site{dir, s.Address(dir), accessTo(t, s)}
}

func (s site) open(t *testing.T) *Folder {
	t.Helper()
	f, err := Open(t.Context(), s.address, s.access)
	check(t, err)
	t.Cleanup(func() { check(t, f.Close()) })
	return f
}

func everywhere(t *testing.T, test func(*testing.T, site)) {
	t.Parallel()
	t.Run("in a directory", func(t *testing.T) {
		dir := t.TempDir()
		test(t, site{dir: dir, address: "file:///" + strings.TrimPrefix(filepath.ToSlash(dir), "/")})
	})
	t.Run("with posix-rename alone", func(t *testing.T) { test(t, behindServer(t, "rename")) })
	t.Run("without extensions", func(t *testing.T) { test(t, behindServer(t, "posix-rename", "fsync")) })
}

func TestAFileIsRenamedOnceAndNeverReplaced(t *testing.T) {
	everywhere(t, func(t *testing.T, s site) {
		f := s.open(t)
		check(t, put(f, ".part", large))
		check(t, f.Rename(".part", name))
		wantIs(t, f.Rename(".part", "second"), fs.ErrNotExist)
		wantIs(t, put(f, name, []byte("other")), fs.ErrExist)
		check(t, put(f, "empty", nil))
		wantIs(t, f.Rename("empty", name), fs.ErrExist)

		file, err := f.Read(name)
		check(t, err)
		content, err := io.ReadAll(file)
		check(t, errors.Join(err, file.Close()))
		if !bytes.Equal(content, large) {
			t.Errorf("read %d bytes, which are not the %d that were written", len(content), len(large))
		}

		check(t, f.Remove(name))
		wantIs(t, f.Remove(name), fs.ErrNotExist)
		wantIs(t, errorOf(f.Stat(name)), fs.ErrNotExist)
		wantIs(t, errorOf(f.Read(name)), fs.ErrNotExist)
	})
}

func TestOnlyRegularFilesWithPlainNamesCount(t *testing.T) {
	everywhere(t, func(t *testing.T, s site) {
		for _, name := range []string{"b", "a", `back\slash`} {
			check(t, os.WriteFile(filepath.Join(s.dir, name), []byte("text"), 0o600))
		}
		check(t, os.Mkdir(filepath.Join(s.dir, "archive"), 0o700))
		check(t, os.Symlink("a", filepath.Join(s.dir, "link")))
		f := s.open(t)
		files, err := f.List()
		check(t, err)
		a, err := f.Stat("a")
		check(t, err)
		if len(files) != 2 || files[0] != a || a.Size != 4 || files[1].Name != "b" {
			t.Errorf("the list is %v, and a is %v", files, a)
		}
		wantFailure(t, errorOf(f.Read("link")), "not a regular file")
		wantFailure(t, f.Remove("archive"), "not a regular file")
		for _, name := range []string{"", ".", "..", "archive/a", "archive/../a"} {
			wantIs(t, put(f, name, nil), errName)
			wantIs(t, f.Rename(name, "c"), errName)
			wantIs(t, f.Rename("a", name), errName)
		}
	})
}

func TestAMissingFolderIsNoMissingFile(t *testing.T) {
	everywhere(t, func(t *testing.T, s site) {
		f := s.open(t)
		check(t, os.Remove(s.dir))
		wantFailure(t, errorOf(f.Stat(name)), "does not exist")
		wantFailure(t, f.Rename(name, "other"), "does not exist")
		wantFailure(t, put(f, name, nil), "does not exist")
		wantFailure(t, errorOf(f.List()), "list the folder")
		wantFailure(t, errorOf(Open(t.Context(), s.address, s.access)), "does not exist")
	})
}

func TestNothingIsRenamedAfterTheContextHasEnded(t *testing.T) {
	everywhere(t, func(t *testing.T, s site) {
		ctx, cancel := context.WithCancel(t.Context())
		f, err := Open(ctx, s.address, s.access)
		check(t, err)
		check(t, put(f, name, nil))
		cancel()
		wantIs(t, f.Rename(name, "other"), context.Canceled)
		check(t, f.Close())
		check(t, errorOf(os.Stat(filepath.Join(s.dir, name))))
	})
}

func TestCheckNamesWhatIsWrong(t *testing.T) {
	key := linktest.PublicKey(t, linktest.NewKey(t))
	check(t, Check("file:///var/bank/in", ""))
	check(t, Check("sftp://shop@[::1]:2222/", key+" a comment\n"))
	for _, c := range []struct{ address, key, want string }{
		{"/var/bank", "", "must be file:///path"},
		{"file://var/bank", "", "must be file:///path"},
		{"file:///in#1", "", "must be file:///path"},
		{"file:///in%1b", "", "cannot be printed"},
		{"file:///" + strings.Repeat("a", 1000), "", "1000 bytes"},
		{"ftp://shop@bank.example/in", key, "must be file:///path"},
		{"sftp://bank.example/in", key, "user@host"},
		{"sftp://shop@bank.example", key, "user@host"},
		{"sftp://shop:secret@bank.example/in", key, "no password"},
		{"sftp://shop@bank.example:70000/in", key, "port"},
		{"sftp://shop@bank.example/in", "", "needs the host key"},
		{"sftp://shop@bank.example/in", "SHA256:abc", "one public key"},
		{"sftp://shop@bank.example/in", key + "\n" + key, "one public key"},
	} {
		wantFailure(t, Check(c.address, c.key), c.want)
	}
}
