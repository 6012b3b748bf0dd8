package banklink

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankcopy"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
	"coffer/store/osfile"
)

// abandonedAfter is how long nobody has written to a file in tmp/ before it counts as the remains of a crash.
const abandonedAfter = 10 * time.Minute

var (
	errOutgoing    = errors.New("its batch is on its way to the bank, and the copy is encrypted anew once it is sent")
	errBeingFilled = errors.New("it may still be written to, and is removed after ten minutes")
	errReplaced    = errors.New("it was replaced meanwhile, and the next pass looks at it again")
)

// renewal is one pass of a Renewer.
type renewal struct {
	reader  fsm.Reader
	folders []copies
	// linked has the ledgers with a link. Only in their folders is a plain file known to be one of this cluster's copies.
	linked map[string]bool
	// newer has the given keys that precede the one in use. A restore from before a rotation meets their copies, and leaves them.
	newer   []string
	left    Leftovers
	renewed int
}

func (m Machine) newRenewal(ctx context.Context, reader fsm.Reader) (*renewal, error) {
	p := &renewal{reader: reader, linked: map[string]bool{}, left: Leftovers{Under: map[string]int{}}}
	var links []link.Link
	err := reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		p.left.Key = copyKey(v)
		links = link.All(v)
		return nil
	})
	if err != nil {
		return nil, err
	}
	given := m.DataKeys.Fingerprints()
	p.newer = given[:max(0, slices.Index(given, p.left.Key))]
	for _, l := range links {
		p.linked[payment.LedgerOf(l.Config.Tenant)] = true
		if m.DirOf(l.Config.Tenant) != m.Dir {
			p.folders = append(p.folders, m.copiesOf(l.Config.Tenant))
		}
	}
	for _, entry := range p.list(m.Dir) { // A restore may have lost the link of a folder.
		c := copies{m.Dir, entry.Name(), m.DataKeys}
		if info, err := os.Stat(c.path("", "")); err != nil || info.IsDir() {
			p.folders = append(p.folders, c)
		}
	}
	return p, nil
}

func (p *renewal) list(dir string) []os.DirEntry {
	entries, err := os.ReadDir(dir)
	if !errors.Is(err, fs.ErrNotExist) {
		p.left.Unread = cmp.Or(p.left.Unread, err)
	}
	return entries
}

func (p *renewal) run(ctx context.Context) {
	for _, c := range p.folders {
		isLinked := p.linked[payment.LedgerOf(c.tenant)]
		if _, err := os.Stat(c.path(tmpDir, "")); err != nil && !isLinked {
			continue // No link has made this folder, which may be lost+found or a gateway's.
		}
		// A link moves files only to folders that come later in this list, so none is missed.
		for _, dir := range []string{tmpDir, inboxDir, dismissedDir, heldDir, fetchedDir, sentDir} {
			for _, entry := range p.list(c.path(dir, "")) {
				if ctx.Err() != nil {
					p.left.Unread = ctx.Err()
					return
				}
				if entry.Type().IsRegular() {
					p.visit(ctx, c, dir, entry.Name())
				}
			}
		}
	}
}

// visit renews one file if it needs that, and counts it if that fails.
func (p *renewal) visit(ctx context.Context, c copies, dir, name string) {
	path := c.path(dir, name)
	key, found, err := keyOfFile(path)
	if err != nil {
		if !errors.Is(err, fs.ErrNotExist) {
			p.left.Unread = cmp.Or(p.left.Unread, err)
		}
		return
	}
	isOurs := p.linked[payment.LedgerOf(c.tenant)] || key != ""
	if key == p.left.Key || slices.Contains(p.newer, key) || !isOurs {
		return
	}
	switch dir {
	case tmpDir:
		err = removeAbandoned(path, found)
	case sentDir:
		err = p.renewSent(ctx, c, name, found)
	default:
		err = p.renew(c, path, found)
	}
	if err == nil {
		return
	}
	// A link may have moved the file meanwhile, or another node may have been quicker.
	if now, _, gone := keyOfFile(path); errors.Is(gone, fs.ErrNotExist) || now == p.left.Key {
		return
	}
	p.left.Under[key]++
	p.left.Cause = cmp.Or(p.left.Cause, fmt.Errorf("%s: %w", path, err))
}

// keyOfFile returns the fingerprint of the key that encrypts a file, or nothing for a plain one.
func keyOfFile(path string) (key string, found fs.FileInfo, err error) {
	file, err := os.Open(path)
	if err != nil {
		return "", nil, err
	}
	defer func() { _ = file.Close() }()
	start, unread := io.ReadAll(io.LimitReader(file, bankcopy.HeadBytes))
	found, err = file.Stat()
	return bankcopy.KeyOf(start), found, cmp.Or(unread, err)
}

func removeAbandoned(path string, found fs.FileInfo) error {
	switch {
	case filepath.Ext(path) != osfile.Unfinished || found.Size() == 0:
		return nil
	case time.Since(found.ModTime()) < abandonedAfter:
		return errBeingFilled
	}
	return os.Remove(path)
}

// renewSent leaves the copy of an outgoing batch to the sender, which replaces or removes it when a payout is stopped.
// Every other copy has one content for ever, so a renewal cannot undo what a link has done.
func (p *renewal) renewSent(ctx context.Context, c copies, name string, found fs.FileInfo) error {
	number, _ := bankfile.BatchNumber(messageOf(name))
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	err := p.reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		if slices.ContainsFunc(link.Outgoing(v, c.tenant), func(b link.Batch) bool { return b.Number == number }) {
			return errOutgoing
		}
		return nil
	})
	if err != nil {
		return err
	}
	return p.renew(c, c.path(sentDir, name), found)
}

// renew replaces a copy in one step, and keeps its time. A crash leaves the old copy or the new one, and at most an encrypted file in tmp/.
func (p *renewal) renew(c copies, path string, found fs.FileInfo) error {
	if err := c.prepare(); err != nil {
		return err
	}
	content, err := c.open(path)
	if err != nil {
		return err
	}
	spooled, err := c.spoolCopy(p.left.Key, func(w io.Writer) error {
		_, err := io.Copy(w, content)
		return err
	})
	_ = content.Close() // It was only read.
	if err != nil {
		return err
	}
	defer func() { _ = os.Remove(spooled) }()                 // It is gone if it was kept.
	_ = os.Chtimes(spooled, found.ModTime(), found.ModTime()) // The time only orders the copies.
	now, err := os.Stat(path)
	if err != nil {
		return err
	}
	if !os.SameFile(found, now) || now.Size() != found.Size() || !now.ModTime().Equal(found.ModTime()) {
		return errReplaced
	}
	if err := keep(spooled, path); err != nil {
		return err
	}
	p.renewed++
	return nil
}
