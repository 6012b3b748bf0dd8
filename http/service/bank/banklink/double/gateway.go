package double

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Gateway joins a bank to the two directories that its customer sees. It acts only when it is called,
// so the caller decides whether the bank is prompt or silent, and may first change the Outbox.
type Gateway struct {
	*Bank
	In, Out string

	// Open and Seal are the bank's OpenPGP, for what comes and what goes. Without them the files are plain.
	Open, Seal func([]byte) ([]byte, error)
}

// Collect takes each finished file out of In, and receives it. One that it cannot read holds up no other.
func (g *Gateway) Collect(h Handling) ([]Receipt, error) {
	return g.collect(h, func(name string) bool {
		return !strings.HasPrefix(name, ".") && (strings.HasSuffix(name, ".xml"+g.suffix()) || strings.HasSuffix(name, ".ach"+g.suffix()))
	})
}

// CollectUploads is Collect for a mailbox that takes each file as soon as it is closed, whatever its name.
func (g *Gateway) CollectUploads(h Handling) ([]Receipt, error) {
	return g.collect(h, func(string) bool { return true })
}

// Withdraw empties Out, as a mailbox does that hands each file out once.
func (g *Gateway) Withdraw() error {
	entries, err := os.ReadDir(g.Out)
	for _, entry := range entries {
		err = errors.Join(err, os.Remove(filepath.Join(g.Out, entry.Name())))
	}
	return err
}

// collect leaves an empty file, which its sender has yet to write.
func (g *Gateway) collect(h Handling, wants func(name string) bool) (receipts []Receipt, err error) {
	entries, err := os.ReadDir(g.In)
	for _, entry := range entries {
		info, gone := entry.Info()
		if gone != nil || info.Size() == 0 || !wants(entry.Name()) {
			continue
		}
		receipt, failure := g.take(entry.Name(), h)
		if failure != nil {
			err = errors.Join(err, fmt.Errorf("%q: %w", entry.Name(), failure))
			continue
		}
		receipts = append(receipts, receipt)
	}
	return receipts, err
}

// Deliver moves the files of the Outbox to Out, under names that sort in the order in which they were written.
func (g *Gateway) Deliver() error {
	for len(g.Outbox) > 0 {
		name, content, err := g.Pack(g.Outbox[0])
		if err != nil {
			return err
		}
		err = g.Put(name, content)
		if err != nil {
			return err
		}
		g.Outbox = g.Outbox[1:]
	}
	return nil
}

// Pack returns a file as Deliver would write it.
func (g *Gateway) Pack(f File) (name string, content []byte, err error) {
	content = []byte(f.Text)
	if g.Seal != nil {
		content, err = g.Seal(content)
	}
	return fmt.Sprintf("%06d-%s%s", f.Serial, f.Name, g.suffix()), content, err
}

// Put makes any bytes appear in Out at once, and replaces a file of that name.
func (g *Gateway) Put(name string, content []byte) error {
	path := filepath.Join(g.Out, name)
	err := os.WriteFile(path+".tmp", content, 0o600)
	if err != nil {
		return err
	}
	return os.Rename(path+".tmp", path)
}

// take first moves the file aside. So a second file of the same name is counted, whenever it comes.
func (g *Gateway) take(name string, h Handling) (Receipt, error) {
	aside := filepath.Join(g.In, ".taken")
	err := os.Rename(filepath.Join(g.In, name), aside)
	if err != nil {
		return Receipt{}, err
	}
	content, err := os.ReadFile(aside)
	err = errors.Join(err, os.Remove(aside))
	if err == nil && g.Open != nil {
		content, err = g.Open(content)
	}
	if err != nil {
		return Receipt{}, err
	}
	return g.Receive(content, h)
}

func (g *Gateway) suffix() string {
	if g.Seal == nil {
		return ""
	}
	return ".pgp"
}
