package audit

import (
	"bufio"
	"cmp"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io/fs"

	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
)

// statedFiles hold a rules.Stated as lines of JSON. The manifest lists all or none of them.
type statedFiles struct{ accounts, calendar, closings string }

var (
	plainNames = statedFiles{accountsFile, calendarFile, closingsFile}
	// tileNames are only read. They stand in the snapshots that coffer audit export of release 0.4 took from a node
	// of 0.5 or 0.6. No tree reaches these tiles.
	tileNames = statedFiles{"tile/7/001", "tile/7/002", "tile/7/003"}
)

func (s statedFiles) all() []string { return []string{s.accounts, s.calendar, s.closings} }

// statedFiles returns the names that the snapshot uses, and whether it has such files.
func (m *manifest) statedFiles() (names statedFiles, isListed bool) {
	if !m.lists(accountsFile) && m.lists(tileNames.accounts) {
		return tileNames, true
	}
	return plainNames, m.lists(accountsFile)
}

// writeStated leaves the named accounts out, because their entries describe them.
func (x *exporter) writeStated() error {
	if !x.Stated.ListsAccounts {
		return nil
	}
	var titles []*rules.Title
	for _, a := range x.Stated.Accounts {
		if !a.IsNamed() {
			titles = append(titles, &a.Title)
		}
	}
	return errors.Join(listLines(x, accountsFile, titles), listLines(x, calendarFile, x.Stated.Calendar), listLines(x, closingsFile, x.Stated.Closings))
}

func listLines[T any](x *exporter, path string, values []T) error {
	var lines []byte
	for _, value := range values {
		line, err := json.Marshal(value)
		if err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		lines = append(append(lines, line...), '\n')
	}
	return x.list(path, lines)
}

func (v *verification) readStated() (rules.Stated, *Finding) {
	names, isListed := v.manifest.statedFiles()
	stated := rules.Stated{SealKey: v.sealKey, ListsAccounts: isListed}
	if !stated.ListsAccounts {
		return stated, nil
	}
	wrong := cmp.Or(
		readLines(v.Dir, names.accounts, func(t rules.Title) { stated.Accounts = append(stated.Accounts, &rules.Account{Title: t}) }),
		readLines(v.Dir, names.calendar, func(shift [2]int64) { stated.Calendar = append(stated.Calendar, shift) }),
		readLines(v.Dir, names.closings, func(key rules.ClosingKey) { stated.Closings = append(stated.Closings, key) }),
	)
	return stated, wrong
}

// readLines passes over unknown members, so that a later release can add some.
func readLines[T any](dir fs.FS, path string, take func(T)) *Finding {
	file, wrong := openFile(dir, path)
	if wrong != nil {
		return wrong
	}
	defer func() { _ = file.Close() }()
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, ledgerchain.MaxPayload)
	for number := 1; lines.Scan(); number++ {
		var value T
		if json.Unmarshal(lines.Bytes(), &value) != nil {
			return damaged(path, fmt.Sprint("unreadable JSON in line ", number))
		}
		take(value)
	}
	switch err := lines.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		return damaged(path, "a line that is too long")
	case err != nil:
		return failedIO(err)
	}
	return nil
}
