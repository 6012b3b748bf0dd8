package statement

import (
	"bytes"
	"errors"
	"io"
	"regexp"
	"strconv"
	"strings"
)

var (
	bai2Header = regexp.MustCompile(`^\s*01,[^,]*,[^,]*,\d{6},[\d:]{0,8},[^,]*,\d*[,/]`)
	bai2Code   = regexp.MustCompile(`^(?:0[123]|16|49|88|9[89]),`)
	// bai2Border stands between two records on one line.
	bai2Border = regexp.MustCompile(`/\s*(?:0[123]|16|49|88|9[89]),`)
)

// bai2Length finds the length of a physical record in a file's header.
var bai2Length = regexp.MustCompile(`^01,[^,]*,[^,]*,\d{6},[\d:]{0,8},[^,]*,(\d{2,4}),`)

// fixedRecordBytes returns the length that a file of BAI2 states for its records, if it pads them to that
// length and ends them with no line break. It returns zero for any other text.
func fixedRecordBytes(head []byte) int {
	stated := bai2Length.FindSubmatch(head)
	if stated == nil {
		return 0
	}
	length, _ := strconv.Atoi(string(stated[1]))
	if length >= len(head) {
		return 0
	}
	header := head[:length]
	standsAlone := !bytes.ContainsAny(header, "\r\n") && !bai2Border.Match(header)
	isPadded := bytes.HasSuffix(header, []byte(" "))
	if standsAlone && isPadded && bai2Code.Match(head[length:]) {
		return length
	}
	return 0
}

// bai2Record is a record with its continuations (88), each without its code and closing slash.
type bai2Record struct {
	line   int
	code   string
	pieces []string
	count  int // of records in the file: itself and its continuations
	size   int
}

// eachBAI2Record visits the records from the header on. Records may share a line only if the
// header shares its line, so that no payer's text can pass for a record.
func eachBAI2Record(lines *textLines, header textLine, visit func(bai2Record) error) (last int, err error) {
	var r bai2Record
	packed := bai2Border.MatchString(header.text)
	for {
		line, err := lines.next()
		if errors.Is(err, io.EOF) {
			return last, visit(r)
		}
		if err != nil {
			return last, err
		}
		last = line.number
		if last < header.number {
			continue
		}
		for rest := strings.TrimSpace(line.text); rest != ""; {
			text := rest
			rest = ""
			if packed {
				if border := bai2Border.FindStringIndex(text); border != nil {
					rest = text[border[1]-3:]
					text = text[:border[0]]
				}
			}
			if err := r.add(last, strings.TrimSuffix(text, "/"), visit); err != nil {
				return last, err
			}
		}
	}
}

// add continues the record, or hands it on and begins the next one.
func (r *bai2Record) add(line int, text string, visit func(bai2Record) error) error {
	switch {
	case strings.HasPrefix(text, "88,"):
		r.pieces = append(r.pieces, text[3:])
		r.count++
	case bai2Code.MatchString(text):
		if r.code != "" {
			if err := visit(*r); err != nil {
				return err
			}
		}
		*r = bai2Record{line: line, code: text[:2], pieces: []string{text[3:]}, count: 1}
	case r.code == "16": // its text has a line break
		r.pieces = append(r.pieces, text)
	default:
		return refuse(line, "a record of BAI2 must begin with 01, 02, 03, 16, 49, 88, 98 or 99, and a comma: download the file again")
	}
	r.size += len(text) + 1
	if r.size > MaxRow {
		return rowTooLong(r.line)
	}
	return nil
}

// fields returns at least so many fields, for a record whose fields have fixed places.
func (r bai2Record) fields(count int) []string {
	fields := strings.Split(strings.Join(r.pieces, ",")+strings.Repeat(",", count), ",")
	for i := range fields {
		fields[i] = strings.TrimSpace(fields[i])
	}
	return fields
}

// accountFields returns the fields of a record 03. Some banks end a line with a comma after a whole
// summary. The empty field that this makes stands where a type code belongs, and is left out.
func (r bai2Record) accountFields() (fields []string) {
	summary := 2 // where the current one begins
	for _, piece := range r.pieces {
		for field := range strings.SplitSeq(piece, ",") {
			if len(fields) == summary+summarySize(fields[min(summary, len(fields)):]) {
				summary = len(fields)
			}
			fields = append(fields, strings.TrimSpace(field))
		}
		if len(fields) == summary+1 && fields[summary] == "" {
			fields = fields[:summary]
		}
	}
	return fields
}

// summarySize is how many fields a summary has, as far as its first fields show. Its funds type says
// what follows the type code, the amount and the count.
func summarySize(first []string) int {
	const plain = 4
	if len(first) < plain {
		return plain
	}
	switch strings.ToUpper(first[plain-1]) {
	case "S":
		return plain + 3
	case "V":
		return plain + 2
	case "D":
		if len(first) == plain {
			return plain + 1
		}
		pairs, _ := strconv.ParseUint(first[plain], 10, 16) // bai2Cursor refuses what is no count
		return plain + 1 + 2*int(pairs)
	}
	return plain
}
