package banklink

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"coffer/fsm/payment/link"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/banklink/folder"
	"coffer/store/osfile"
)

// The folders of a tenant: see the package comment.
const (
	sentDir      = "sent"
	fetchedDir   = "fetched"
	heldDir      = "held"
	inboxDir     = "inbox"
	dismissedDir = "dismissed"
	claimsDir    = "claims"
	tmpDir       = "tmp"
)

// copies is the directory of one tenant.
type copies struct {
	root, tenant string
	keys         *secret.DataKeys
}

func (m Machine) copiesOf(tenant string) copies { return copies{m.DirOf(tenant), tenant, m.DataKeys} }

func (c copies) path(dir, name string) string { return filepath.Join(c.root, c.tenant, dir, name) }

// prepare makes the folders that are missing.
func (c copies) prepare() error {
	if c.root == "" {
		return fmt.Errorf("%s %w", DirVariable, errNotSet)
	}
	if !filepath.IsLocal(c.tenant) {
		return fmt.Errorf("this operating system allows no directory named %q, which the bank connection needs for its copies of files", c.tenant)
	}
	for _, dir := range []string{sentDir, fetchedDir, heldDir, inboxDir, dismissedDir, claimsDir, tmpDir} {
		info, err := os.Stat(c.path(dir, ""))
		if err == nil && info.IsDir() {
			continue
		}
		if err := os.MkdirAll(c.path(dir, ""), 0o700); err != nil {
			return fmt.Errorf("%s: %w", DirVariable, err)
		}
		if err := errors.Join(osfile.SyncDir(c.path("", "")), osfile.SyncDir(c.root)); err != nil {
			return err
		}
	}
	return nil
}

// sweep removes what crashes have left in tmp/. Another node may still be writing the newer files.
func (c copies) sweep() {
	entries, _ := os.ReadDir(c.path(tmpDir, "")) // The next leader tries again.
	for _, entry := range entries {
		info, err := entry.Info()
		if err == nil && filepath.Ext(entry.Name()) == osfile.Unfinished && time.Since(info.ModTime()) > 24*time.Hour {
			_ = os.Remove(c.path(tmpDir, entry.Name()))
		}
	}
}

// spool has a function write a new file in tmp/, and syncs it. The caller moves or removes the file.
func (c copies) spool(write func(io.Writer) error) (path string, err error) {
	file, err := os.CreateTemp(c.path(tmpDir, ""), "*"+osfile.Unfinished)
	if err != nil {
		return "", err
	}
	err = errors.Join(write(file), file.Sync(), file.Close())
	if err != nil {
		_ = os.Remove(file.Name()) // Otherwise it is swept.
		return "", err
	}
	return file.Name(), nil
}

// keep moves a spooled file to its place permanently.
func keep(spooled, path string) error {
	if err := os.Rename(spooled, path); err != nil {
		return err
	}
	return osfile.SyncDir(filepath.Dir(path))
}

// claim tells whether a MsgId belongs to the holder of a token. The first who asks gets it. Two
// clusters that stem from one state can make the same file, which sent/ alone would not show.
func (c copies) claim(message, token string) (bool, error) {
	spooled, err := c.spool(writing([]byte(token)))
	if err != nil {
		return false, err
	}
	defer func() { _ = os.Remove(spooled) }()
	err = os.Link(spooled, c.path(claimsDir, message))
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return false, err
	}
	holder, err := os.ReadFile(c.path(claimsDir, message))
	return string(holder) == token, err
}

// readSent returns the content of a file of sent/, or enough of it to be refused as too large.
func (c copies) readSent(name string) ([]byte, error) {
	file, err := c.open(c.path(sentDir, name))
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	return io.ReadAll(io.LimitReader(file, bankfile.MaxSentBytes+1))
}

var (
	unsafeInName = regexp.MustCompile(`[^A-Za-z0-9._-]+`)
	pgpEnding    = regexp.MustCompile(`(?i)\.(pgp|gpg|asc)$`)
)

// fetchedName sorts the copies by the time of their originals. The hash keeps apart the files of a bank
// that always uses one name.
func fetchedName(original folder.File, h link.Hash) string {
	name := unsafeInName.ReplaceAllString(pgpEnding.ReplaceAllString(original.Name, ""), "_")
	return fmt.Sprintf("%s%s%.100s", original.Modified.UTC().Format("20060102T150405Z"), hashInName(h), name)
}

func hashInName(h link.Hash) string { return fmt.Sprintf("-%.16s-", h) }

func hashOf(content []byte) link.Hash {
	sum := sha256.Sum256(content)
	return hexOf(sum[:])
}

func hexOf(sum []byte) link.Hash { return link.Hash(hex.EncodeToString(sum)) }

// hashAndClose reads a file that is open, up to the size of the largest original.
func hashAndClose(file io.ReadCloser) (link.Hash, error) {
	digest := sha256.New()
	_, err := io.Copy(digest, io.LimitReader(file, maxOriginal+1))
	return hexOf(digest.Sum(nil)), errors.Join(err, file.Close())
}
