package list

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// OFAC's files have no header. The number of their columns tells them apart.
const (
	entryColumns   = 12
	aliasColumns   = 5
	addressColumns = 6
	commentColumns = 2
)

// maxRows bounds the memory for one file.
const maxRows = 2 * MaxEntries

// endOfFile is the last byte of each of OFAC's files.
const endOfFile = "\x1a"

var ofacStart = regexp.MustCompile(`^\x{FEFF}?"?\d+"?,`)

func isOFAC(f File) bool {
	return ofacStart.MatchString(string(f.Content[:min(len(f.Content), 32)])) || string(f.Content) == endOfFile
}

var ofacTypes = map[string]Type{"": Company, "entity": Company, "individual": Person, "vessel": Vessel, "aircraft": Vessel}

// nonSDN are programs that do not block. A few entries of the SDN list have one as well, and most of the other list's.
var nonSDN = regexp.MustCompile(`\b(NS-|CMIC|UKRAINE-EO13662|561-|CAPTA|SSIDES|FSE-)`)

func readOFAC(files []File, b *budget) (*List, error) {
	rows := map[int][][]string{}
	byColumns := map[int]File{}
	for _, f := range files {
		records, columns, err := ofacRecords(f, b)
		if _, twice := byColumns[columns]; twice && err == nil {
			err = errors.New("another file has the same columns: import each list by itself")
		}
		if err != nil {
			return nil, inFile(f, err)
		}
		rows[columns] = records
		byColumns[columns] = f
	}
	if rows[entryColumns] == nil {
		return nil, errors.New("the file with the entries is missing: sdn.csv or cons_prim.csv")
	}
	l, err := ofacList(rows[entryColumns], rows[aliasColumns], rows[commentColumns], b)
	if err != nil {
		return nil, inFile(byColumns[entryColumns], err)
	}
	for _, columns := range [...]int{entryColumns, aliasColumns, addressColumns, commentColumns} {
		if f, given := byColumns[columns]; given {
			l.Files = append(l.Files, f)
		}
	}
	l.Missing = missingFiles(l.Format, byColumns)
	return l, nil
}

// missingFiles leaves out the file of postal addresses, since those are not matched.
func missingFiles(format string, byColumns map[int]File) (missing []string) {
	names := map[int]string{aliasColumns: "alt.csv", commentColumns: "sdn_comments.csv"}
	if format == NonSDN {
		names = map[int]string{aliasColumns: "cons_alt.csv", commentColumns: "cons_comments.csv"}
	}
	for _, columns := range [...]int{aliasColumns, commentColumns} {
		if byColumns[columns].Content == nil {
			missing = append(missing, names[columns])
		}
	}
	return missing
}

func ofacRecords(f File, b *budget) (records [][]string, columns int, err error) {
	text, whole := bytes.CutSuffix(bytes.TrimRight(f.Content, "\r\n"), []byte(endOfFile))
	switch {
	case !isOFAC(f):
		return nil, 0, errors.New("it is not one of OFAC's files, but was given together with them: import one list at a time")
	case !whole:
		return nil, 0, errors.New("the file is incomplete, because OFAC's files end with the byte 0x1A and this one does not. " +
			"Download it again. If it is a list of your own, add a header row")
	case !utf8.Valid(text):
		text, _ = charmap.Windows1252.NewDecoder().Bytes(text) // Every byte has a character.
	}
	in := newOFACRows(bytes.TrimPrefix(text, byteOrderMark), b)
	for columns = commentColumns; ; {
		record, err := in.next()
		if errors.Is(err, io.EOF) {
			return records, columns, nil
		}
		if err != nil {
			return nil, 0, err
		}
		columns = len(record)
		if columns != entryColumns && columns != aliasColumns && columns != addressColumns && columns != commentColumns {
			return nil, 0, fmt.Errorf("the file has %d columns, which none of OFAC's files has: download it again", columns)
		}
		if len(records) == maxRows {
			return nil, 0, fmt.Errorf("the file has more than %d rows, which is the limit", maxRows)
		}
		for i, cell := range record {
			if strings.TrimSpace(cell) == "-0-" {
				record[i] = ""
			}
		}
		records = append(records, record)
	}
}

func ofacList(entries, aliases, comments [][]string, b *budget) (*List, error) {
	if len(entries) > MaxEntries {
		return nil, errTooMany
	}
	l := &List{Format: SDN, Entries: make([]Entry, len(entries))}
	places := make(map[string]int, len(entries))
	others := 0
	for i, row := range entries {
		places[row[0]] = i
		l.Entries[i] = Entry{ID: strings.Clone(row[0]), Type: Any}
		if kind, known := ofacTypes[strings.ToLower(strings.TrimSpace(row[2]))]; known {
			l.Entries[i].Type = kind
		}
		l.Entries[i].addName(false, strings.Clone(row[1]))
		if nonSDN.MatchString(row[3]) {
			others++
		}
	}
	if 2*others > len(entries) {
		l.Format = NonSDN
	}
	for _, row := range aliases {
		if i, known := places[row[0]]; known {
			l.Entries[i].addName(false, strings.Clone(row[3]))
		} else {
			l.Skipped++
		}
	}
	rests := map[int][]string{}
	for _, row := range comments { // Remarks are cut after 1,000 characters, even within a word.
		if i, known := places[row[0]]; known {
			rests[i] = append(rests[i], row[1])
		} else {
			l.Skipped++
		}
	}
	for i, row := range entries {
		remarks := row[11] + strings.Join(rests[i], "")
		if len(remarks) > MaxEntryBytes && !b.isStored {
			return nil, fmt.Errorf("the remarks on entry number %d have more than %d MiB", i+1, MaxEntryBytes>>20)
		}
		l.Entries[i].addRemarks(remarks)
		if err := b.spend(new(Entry), &l.Entries[i]); err != nil {
			return nil, err
		}
	}
	return l, nil
}
