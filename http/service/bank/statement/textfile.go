package statement

import (
	"bufio"
	"errors"
	"io"
	"strings"
)

// headLines is how many lines may stand above the header of a table or the first record.
const headLines = 100

// errUnknown is the cause of an Error for a file that is no bank file at all.
var errUnknown = errors.New("not a bank file")

// readText reads CSV, MT940, BAI2 or NACHA, whichever the first lines show. The text comes without a
// byte order mark.
func readText(in *bufio.Reader, o Options, b *budget, into *File) error {
	start, _ := in.Peek(MaxRow) // A shorter file is no fault, and the reading meets any other.
	lines := &textLines{in: in, fixedBytes: fixedRecordBytes(start)}
	if isUnbrokenACH(start) {
		lines.fixedBytes = achRecordLength
	}
	head := lines.head(headLines)
	quoted := false // a cell of CSV may quote a message of SWIFT
	for _, line := range head {
		if bai2Header.MatchString(line.text) && !quoted {
			return readBAI2(lines, line, b, into)
		}
		if (achFileHeader.MatchString(line.text) || achBatchHeader.MatchString(line.text)) && !quoted {
			return readACH(lines, line, b, into)
		}
		if mtTag.MatchString(line.text) && !quoted {
			return readMT940(lines, b, into)
		}
		quoted = quoted || strings.Contains(line.text, `"`)
		if t := ownTable(line, outcomeColumns); t != nil {
			return t.readOutcomes(lines, b, into)
		}
		if t := ownTable(line, entryColumns); t != nil {
			return t.readEntries(lines, ownLayout(o), b, into)
		}
	}
	err := readExport(lines, head, o, b, into)
	if errors.Is(err, errUnknown) && lines.err != nil && !errors.Is(lines.err, io.EOF) {
		return lines.err
	}
	return err
}

func unknownText() error {
	return notABankFile(1, "the file is not in a format that Coffer reads: import camt.052, camt.053, camt.054, pain.002, MT940, BAI2, NACHA, a bank's CSV, or %s", ownHeaders)
}
