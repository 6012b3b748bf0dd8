package statement

import (
	"crypto/sha256"
	"errors"
	"hash"
	"io"
	"regexp"
	"strings"

	"github.com/moov-io/ach"
)

// The library's own reader refuses a day without returns and an unknown code, and its errors quote
// names and accounts. So this one checks the order of the records and their controls, and lets the library parse each.

// ACHFile is a NACHA file. As a rule it has returns and notifications of change, but it may be an order.
type ACHFile struct {
	Place
	Day       Day    // of its creation; zero if it states none
	Time      string // of that day, as HHMM; may be empty
	Modifier  string // tells the files of a day apart
	Reference string // the sender's own
	// Digest is that of its records, so it is the same with any line ends, and with or without trailing blanks.
	Digest  [sha256.Size]byte
	Entries []ACHEntry
}

// ACHBatch is the header of an inner batch.
type ACHBatch struct {
	Class string // such as PPD, COR or IAT
	Data  string // the sender's discretionary data
	Day   Day    // on which its entries are to be paid; zero if it states none

	CompanyID string
}

// ACHEntry is an entry with its addenda. A return and a notification repeat the entry that they answer.
type ACHEntry struct {
	Line            int
	Batch           *ACHBatch
	TransactionCode int
	Account, ID     string // the receiver's, and the sender's identification number; both are empty in an IAT
	Amount          int64  // in cents
	Trace           string
	Text            string // of its last addenda with a payment's text

	Code          string // of its last return or notification, such as R03 or C01, or of its reject, such as REJ06030; empty in an order
	Words         string // what the code of a return means, if it is a standard one
	OriginalTrace string
	OriginalBank  string // the first eight digits of the receiver's routing number
	Corrected     Corrected
}

// Corrected is what a notification changes about an account. Each member may be empty.
type Corrected struct {
	Account, Routing string
	TransactionCode  int
}

// IsCredit reports whether the entry is a credit, or answers one.
func (e *ACHEntry) IsCredit() bool { return e.TransactionCode%10 < 5 }

// IsReject reports whether the sender's own bank has rejected the entry. Such a bank sends the entry back with the code in
// place of the first eight digits of its trace number, and OriginalTrace has that field as it stands.
func (e *ACHEntry) IsReject() bool { return achReject.MatchString(e.Code) }

const achRecordLength = ach.RecordLength

var (
	achFileHeader  = regexp.MustCompile(`^1\d\d[ \d]\d{9}.{10}\d{6}.{5}094`)
	achBatchHeader = regexp.MustCompile(`^52(00|20|25).{46}[A-Z]{3}.{25}\d{16}\s*$`)
	achAnswer      = regexp.MustCompile(`^7(99R|98C)\d{17}`)
	achReject      = regexp.MustCompile(`^REJ0[0-9A-Z]{0,4}`)
	achFiller      = strings.Repeat("9", achRecordLength)
)

// isUnbrokenACH reports whether a text is a NACHA file without line ends.
func isUnbrokenACH(head []byte) bool {
	start := head[:min(len(head), 2*achRecordLength)]
	return achFileHeader.Match(start) && len(start) > achRecordLength && !strings.ContainsAny(string(start), "\r\n")
}

// achTotals is what a control record repeats of its batch or file.
type achTotals struct{ batches, records, hash, debits, credits int64 }

type achReader struct {
	budget *budget
	into   *File

	open        *ACHFile  // nil between two files
	batch       *ACHBatch // nil between two batches
	hasEntry    bool      // the batch has one, to which an addenda belongs
	digest      hash.Hash
	file, inner achTotals
}

// readACH reads one NACHA file, or several that were joined. What stands before the first line is a gateway's.
func readACH(lines *textLines, first textLine, b *budget, into *File) error {
	r := achReader{budget: b, into: into}
	last := first.number
	for {
		line, err := lines.next()
		switch {
		case errors.Is(err, io.EOF) && r.open != nil:
			return refuse(last, "the NACHA file ends here without its file control record, so it may be incomplete: download it again")
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case line.number < first.number || strings.TrimSpace(strings.Trim(line.text, "\x00\x1a")) == "": // Some gateways pad a file.
			continue
		}
		last = line.number
		if err := r.read(line); err != nil {
			return err
		}
	}
}

// achRecord returns a line as a record of full length. No field that Coffer reads has other characters than those of ASCII.
func achRecord(line textLine) (string, error) {
	record := strings.TrimRight(strings.Map(func(r rune) rune {
		if r < ' ' || r > '~' {
			return '?'
		}
		return r
	}, line.text), " ")
	const traceStart = 79
	endsInTrace := strings.ContainsAny(record[:1], "67") && len(record) > traceStart && !strings.HasPrefix(record, "705")
	if len(record) > achRecordLength || endsInTrace && len(record) < achRecordLength {
		return "", refuse(line.number, "a record of a NACHA file must have %d characters, and this one has %d: download the file again", achRecordLength, len(record))
	}
	return record + strings.Repeat(" ", achRecordLength-len(record)), nil
}

func (r *achReader) read(line textLine) error {
	isFiller := strings.Trim(line.text, "9 \x00\x1a") == "" // The last one may be cut short.
	if r.open == nil && isFiller {
		return nil
	}
	record, err := achRecord(line)
	switch {
	case err != nil:
		return err
	case r.open == nil:
		return r.beginFile(line.number, record)
	}
	_, _ = io.WriteString(r.digest, record) // A hash takes every write.
	switch kind := record[0]; {
	case kind == '5' && r.batch == nil:
		r.beginBatch(record)
		return nil
	case kind == '6' && r.batch != nil:
		return r.entry(line.number, record)
	case kind == '7' && r.hasEntry:
		return r.addenda(line.number, record)
	case kind == '8' && r.batch != nil:
		return r.endBatch(line.number, record)
	case kind == '9' && r.batch == nil:
		return r.endFile(line.number, record)
	case r.batch != nil && strings.Contains("159", record[:1]):
		return refuse(line.number, "the batch before this record lacks its batch control record, so the file may be incomplete: download it again")
	}
	return refuse(line.number, "a NACHA file cannot have a record of type %q here: download the file again, or ask the bank", record[:1])
}

func (r *achReader) beginFile(line int, record string) error {
	if !achFileHeader.MatchString(record) {
		return refuse(line, "a NACHA file must begin with its file header, so this one may be incomplete: download it again")
	}
	var header ach.FileHeader
	header.Parse(record)
	r.open = &ACHFile{
		Place: Place{Line: line}, Day: shortDay(header.FileCreationDate), Time: header.FileCreationTime,
		Modifier: header.FileIDModifier, Reference: header.ReferenceCode,
	}
	r.file = achTotals{}
	r.digest = sha256.New()
	_, _ = io.WriteString(r.digest, record)
	return r.budget.statement(line)
}

func (r *achReader) beginBatch(record string) {
	var header ach.BatchHeader
	header.Parse(record)
	r.batch = &ACHBatch{Class: header.StandardEntryClassCode, Data: header.CompanyDiscretionaryData, Day: shortDay(header.EffectiveEntryDate)}
	r.batch.CompanyID = strings.TrimSpace(record[40:50])
	if strings.TrimSpace(record[4:20]) == ach.IATCOR {
		r.batch.Class = ach.IAT
	}
	r.inner = achTotals{}
}

func (r *achReader) entry(line int, record string) error {
	numbers, isNumeric := numbersAt(record, [2]int{1, 3}, [2]int{3, 11}, [2]int{29, 39})
	if !isNumeric {
		return refuse(line, "the transaction code, the routing number and the amount of an entry must be digits: ask the bank for a corrected file")
	}
	var detail ach.EntryDetail
	detail.Parse(record)
	e := ACHEntry{Line: line, Batch: r.batch, TransactionCode: detail.TransactionCode, Amount: numbers[2], Trace: strings.TrimSpace(detail.TraceNumber)}
	if r.batch.Class != ach.IAT {
		e.Account = strings.TrimSpace(detail.DFIAccountNumber)
		e.ID = strings.TrimSpace(detail.IdentificationNumber)
	}
	e.Code = achReject.FindString(e.Trace)
	if e.IsReject() {
		e.OriginalTrace = e.Trace
	}
	r.open.Entries = append(r.open.Entries, e)
	r.hasEntry = true
	counted := achTotals{records: 1, hash: numbers[1], debits: e.Amount}
	if e.IsCredit() {
		counted.debits, counted.credits = 0, e.Amount
	}
	r.inner.add(counted)
	return r.budget.line(line)
}

func (r *achReader) addenda(line int, record string) error {
	r.inner.records++
	e, kind := &r.open.Entries[len(r.open.Entries)-1], record[1:3]
	if kind == "05" {
		e.Text = strings.TrimSpace(record[3:83])
	}
	if kind != "98" && kind != "99" {
		return nil
	}
	if !achAnswer.MatchString(record) {
		return refuse(line, "a return or a notification of change must have a code such as R03 or C01, and a trace number of 15 digits: ask the bank for a corrected file")
	}
	if kind == "99" {
		e.readReturn(record)
	} else {
		e.readChange(record)
	}
	return nil
}

func (e *ACHEntry) readReturn(record string) {
	var addenda ach.Addenda99
	addenda.Parse(record)
	e.Code = addenda.ReturnCode
	e.OriginalTrace = addenda.OriginalTrace
	e.OriginalBank = addenda.OriginalDFI
	e.Words = ""
	if meaning := ach.LookupReturnCode(e.Code); meaning != nil {
		e.Words = meaning.Reason
	}
}

func (e *ACHEntry) readChange(record string) {
	var addenda ach.Addenda98
	addenda.Parse(record)
	e.Code = addenda.ChangeCode
	e.OriginalTrace = addenda.OriginalTrace
	e.OriginalBank = addenda.OriginalDFI
	if data := addenda.ParseCorrectedData(ach.PartialCorrectedData()); data != nil {
		e.Corrected = Corrected{Account: data.AccountNumber, Routing: data.RoutingNumber, TransactionCode: data.TransactionCode}
	}
	// The library parts the fields of C07 by blanks, and an account of 17 characters leaves none.
	if code, isNumeric := numbersAt(record, [2]int{61, 63}); e.Code == "C07" && isNumeric {
		e.Corrected = Corrected{Routing: record[35:44], Account: strings.TrimSpace(record[44:61]), TransactionCode: int(code[0])}
	}
}

func (r *achReader) endBatch(line int, record string) error {
	stated, isNumeric := numbersAt(record, [2]int{4, 10}, [2]int{10, 20}, [2]int{20, 32}, [2]int{32, 44})
	if !isNumeric {
		return refuse(line, "the count, the entry hash and the totals of a batch control must be digits: ask the bank for a corrected file")
	}
	if err := r.inner.check(line, "batch", achTotals{records: stated[0], hash: stated[1], debits: stated[2], credits: stated[3]}); err != nil {
		return err
	}
	r.inner.batches = 1
	r.file.add(r.inner)
	r.batch = nil
	r.hasEntry = false
	return nil
}

func (r *achReader) endFile(line int, record string) error {
	stated, isNumeric := numbersAt(record, [2]int{1, 7}, [2]int{13, 21}, [2]int{21, 31}, [2]int{31, 43}, [2]int{43, 55})
	if !isNumeric || record == achFiller {
		return refuse(line, "the file control is missing, or its counts, entry hash and totals are not digits: download the file again")
	}
	if err := r.file.check(line, "file", achTotals{batches: stated[0], records: stated[1], hash: stated[2], debits: stated[3], credits: stated[4]}); err != nil {
		return err
	}
	r.digest.Sum(r.open.Digest[:0])
	r.into.ACH = append(r.into.ACH, *r.open)
	r.open = nil
	return nil
}

// add keeps the last ten digits of the hash, as a control record does.
func (t *achTotals) add(more achTotals) {
	t.batches += more.batches
	t.records += more.records
	t.hash = (t.hash + more.hash) % 10_000_000_000
	t.debits += more.debits
	t.credits += more.credits
}

func (t *achTotals) check(line int, whole string, stated achTotals) error {
	for _, figure := range []struct {
		name          string
		stated, found int64
	}{
		{"batches", stated.batches, t.batches}, {"entries and addenda", stated.records, t.records}, {"as the entry hash", stated.hash, t.hash},
		{"cents of debits", stated.debits, t.debits}, {"cents of credits", stated.credits, t.credits},
	} {
		if figure.stated != figure.found {
			return refuse(line, "the %s control states %d %s, but the %[1]s has %[4]d: the NACHA file is damaged, so download it again", whole, figure.stated, figure.name, figure.found)
		}
	}
	return nil
}

// numbersAt reads fields of digits, each given by its start and its end. The library would read any other field as zero.
func numbersAt(record string, fields ...[2]int) (numbers []int64, isNumeric bool) {
	numbers = make([]int64, len(fields))
	for i, field := range fields {
		for _, digit := range []byte(record[field[0]:field[1]]) {
			if digit < '0' || digit > '9' {
				return nil, false
			}
			numbers[i] = 10*numbers[i] + int64(digit-'0')
		}
	}
	return numbers, true
}
