package banklink

import (
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"coffer/fsm/payment/link"
	"coffer/http/service/bank/banklink/folder"
)

// maxInbox is how many files inbox/ may hold. While it is full, the link downloads nothing.
const maxInbox = 10_000

var errInboxFull = fmt.Errorf("%s/ holds %d files, so nothing more is downloaded: "+
	"clear held and refused files with coffer payment link accept or coffer payment link dismiss", inboxDir, maxInbox)

// arrival is a file in inbox/. Some banks hand a file out only once, so this may be its only copy.
type arrival struct {
	folder.File           // with the name and time that the bank has listed, and the size of the copy
	raw         link.Hash // of its bytes
	path        string
}

// inboxName holds the hash and the bank's name for a file, in a form that every file system takes.
func inboxName(raw link.Hash, name string) string {
	return fmt.Sprintf("%s.%.180s", raw, url.QueryEscape(name))
}

// arrivals lists inbox/.
func (c copies) arrivals() ([]arrival, error) {
	entries, err := os.ReadDir(c.path(inboxDir, ""))
	if err != nil {
		return nil, err
	}
	var all []arrival
	for _, entry := range entries {
		raw, escaped, _ := strings.Cut(entry.Name(), ".")
		info, err := entry.Info()
		if err != nil || !info.Mode().IsRegular() || !link.Hash(raw).Valid() {
			continue
		}
		name, err := url.QueryUnescape(escaped)
		if err != nil {
			name = escaped // A long name was cut within an escape.
		}
		file := folder.File{Name: name, Size: info.Size(), Modified: info.ModTime()}
		all = append(all, arrival{File: file, raw: link.Hash(raw), path: c.path(inboxDir, entry.Name())})
	}
	return all, nil
}

// receive moves a spooled download into inbox/ permanently, and returns its path there.
func (c copies) receive(spooled string, file folder.File, raw link.Hash) (string, error) {
	_ = os.Chtimes(spooled, file.Modified, file.Modified) // The time only orders the copies.
	path := c.path(inboxDir, inboxName(raw, file.Name))
	return path, keep(spooled, path)
}

// isStartOf reports whether the bank was still writing a file when a copy was made, which a later one has whole.
func (c copies) isStartOf(a *arrival, later *original) bool {
	hasSameName := filepath.Base(a.path) == inboxName(a.raw, later.Name)
	if !hasSameName {
		return false
	}
	size, err := c.sizeOf(a.path)
	if err != nil || size >= later.Size {
		return false
	}
	file, err := c.open(later.path)
	if err != nil {
		return false
	}
	defer func() { _ = file.Close() }()
	start, err := hashAndClose(io.NopCloser(io.LimitReader(file, size)))
	return err == nil && start == a.raw
}

// sizeOf returns how many bytes the content of a copy has.
func (c copies) sizeOf(path string) (int64, error) {
	file, err := c.open(path)
	if err != nil {
		return 0, err
	}
	defer func() { _ = file.Close() }()
	return io.Copy(io.Discard, file)
}

// release takes a file that needs nobody any more out of inbox/. An imported one is in fetched/ by then.
// If this fails, the next attempt finds the file and tries again.
func (c copies) release(o *original) {
	switch o.result.Status {
	case link.Imported:
		_ = os.Remove(o.path)
	case link.Dismissed:
		_ = keep(o.path, c.path(dismissedDir, filepath.Base(o.path)))
		_ = os.Remove(c.path(heldDir, string(o.result.SHA256)))
	}
}
