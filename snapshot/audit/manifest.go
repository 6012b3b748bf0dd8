package audit

import (
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"coffer/ledgerchain"
)

const (
	manifestHead      = "vnx-snapshot/v1\nledger %s\ncreated %d\nraft %d %d\ntree %d %s\nhead %s %s\nbalances %d %s\n"
	manifestHeadLines = 7
	manifestTotal     = "total %s %d %d\n"
	manifestListed    = "file %s %d %s\n"
	maxManifestLine   = 1024 // the time to read a total grows with the square of its digits
)

// manifest is what the snapshot key signs.
type manifest struct {
	ledgerID     string
	created      uint64 // seconds since 1970
	term, index  uint64
	size         uint64
	root, head   ledgerchain.Hash
	saltID       ledgerchain.SaltID
	balances     uint64
	balancesRoot ledgerchain.Hash
	totals       []total
	files        []listedFile
}

// listedFile is a file that the tree does not authenticate.
type listedFile struct {
	path  string
	bytes int64
	hash  ledgerchain.Hash
}

func (f listedFile) String() string { return fmt.Sprintf("%d bytes with SHA-256 %s", f.bytes, f.hash) }

func (m *manifest) text() string {
	var files []string
	for _, f := range m.files {
		files = append(files, fmt.Sprintf(manifestListed, f.path, f.bytes, f.hash))
	}
	head := fmt.Sprintf(manifestHead, m.ledgerID, m.created, m.term, m.index, m.size, encodeHash(m.root),
		m.head, m.saltID, m.balances, encodeHash(m.balancesRoot))
	return head + totalLines(m.totals) + sortedLines(files)
}

func totalLines(totals []total) string {
	var lines []string
	for _, t := range totals {
		lines = append(lines, fmt.Sprintf(manifestTotal, t.currency, t.positive, t.negative))
	}
	return sortedLines(lines)
}

func sortedLines(lines []string) string {
	slices.Sort(lines)
	return strings.Join(slices.Compact(lines), "")
}

// parseManifest reads what text writes. Writing it again finds every other spelling, also of a hash.
func parseManifest(text string) (m manifest, err error) {
	lines := slices.Collect(strings.Lines(text))
	var root, head, saltID, balancesRoot string
	_, err = fmt.Sscanf(text, manifestHead, &m.ledgerID, &m.created, &m.term, &m.index, &m.size, &root, &head, &saltID, &m.balances, &balancesRoot)
	if err != nil || len(lines) < manifestHeadLines {
		return m, errors.New("not a manifest of version 1")
	}
	m.root, _ = decodeHash(root)
	m.balancesRoot, _ = decodeHash(balancesRoot)
	m.head, _ = ledgerchain.ParseHash(head)
	m.saltID, _ = ledgerchain.ParseSaltID(saltID)
	for i, line := range lines[manifestHeadLines:] {
		if len(line) > maxManifestLine || !m.parseTotal(line) && !m.parseFile(line) {
			return m, fmt.Errorf("line %d is neither a total nor a file of the snapshot", manifestHeadLines+i+1)
		}
	}
	if m.text() != text {
		return m, errors.New("the lines of the manifest are out of order or not in their standard form")
	}
	return m, ledgerchain.CheckLedgerID(m.ledgerID)
}

func (m *manifest) parseTotal(line string) bool {
	t := newTotal("")
	if _, err := fmt.Sscanf(line, manifestTotal, &t.currency, t.positive, t.negative); err != nil {
		return false
	}
	m.totals = append(m.totals, t)
	return true
}

func (m *manifest) parseFile(line string) bool {
	var f listedFile
	var hash string
	if _, err := fmt.Sscanf(line, manifestListed, &f.path, &f.bytes, &hash); err != nil || !fs.ValidPath(f.path) {
		return false
	}
	f.hash, _ = ledgerchain.ParseHash(hash)
	m.files = append(m.files, f)
	return true
}

func (m *manifest) lists(path string) bool {
	return slices.ContainsFunc(m.files, func(f listedFile) bool { return f.path == path })
}

func encodeHash(h ledgerchain.Hash) string { return base64.StdEncoding.EncodeToString(h[:]) }

func decodeHash(text string) (h ledgerchain.Hash, ok bool) {
	raw, _ := base64.StdEncoding.DecodeString(text)
	copy(h[:], raw)
	return h, encodeHash(h) == text
}
