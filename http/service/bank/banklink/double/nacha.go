package double

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// US makes a bank one in the United States. It takes NACHA files, and answers with returns and notifications of change.
type US struct {
	Routing, CompanyID string
	Destination        string // to which files are addressed, if that is not Routing
	WantsBalance       bool   // each batch must have a debit of the account
	ReplacesTraces     bool   // it sends entries on under trace numbers of its own
	BlanksIDs          bool   // receivers answer without the identification number
	SumsReturns        bool   // it credits the returns of a day as one sum, and hands them over in one file
	TrimsLines         bool   // its files have no trailing blanks, and a line feed alone

	// DestinationName makes the bank prescribe the headers, as Chase does. It then wants this name, CompanyID as the
	// origin too, and the account number with leading zeros as the discretionary data.
	DestinationName string `json:",omitempty"`

	Debits         DebitUnit `json:",omitempty"`
	OnEffectiveDay bool      `json:",omitempty"` // it debits an entry on the day of its batch, and not as soon as it has the file
	NetsReturns    bool      `json:",omitempty"` // it takes the returns of a day off the first debit that is greater
	DebitCode      string    `json:",omitempty"` // the type code of all its debits for payouts
	NamesCompany   bool      `json:",omitempty"` // their text has the company's name and id
	ReturnCode     string    `json:",omitempty"` // the type code of all its credits for returns
	SendsRejects   bool      `json:",omitempty"` // it sends an entry that it rejects back in a file of rejects

	Entries map[string]Entry  // by identification number, in lower case
	Files   map[string]string // the key of each file, by its day and modifier
	Traces  map[string]bool
	Answers []Answer   // that are in no file yet
	Due     []DueEntry `json:",omitempty"`
}

// Entry is a credit in a NACHA file.
type Entry struct {
	Code                      int // 22 for a checking account, 32 for a savings account
	Routing, Account          string
	Amount                    int64
	ID, Name, Trace, Addendum string
	Class, Day                string // of its batch; the day is YYMMDD
	// Payer is the person who pays another one. The class WEB has that name in place of the identification number, so
	// ID is then the end of the addendum.
	Payer   string `json:",omitempty"`
	Company string `json:",omitempty"` // the name in the header of its batch
}

// idLength is that of an identification number.
const idLength = 15

// shownID is what the entry has in the field of the identification number.
func (e *Entry) shownID() string { return cmp.Or(e.Payer, e.ID) }

func (e *Entry) takeAddendum(text string) {
	e.Addendum = text
	if e.Class == "WEB" && len(text) >= idLength {
		e.Payer, e.ID = e.ID, text[len(text)-idLength:]
	}
}

// Order is a NACHA file of credits.
type Order struct {
	Number  string // the discretionary data, in which a sender may number its files
	Stamp   string // its day and modifier, by which a bank knows a file that it has had
	Batches [][]Entry
}

// Key tells a file from all others, whatever its headers have: it is the stamp with the first trace and identification number.
func (o *Order) Key() string {
	first := o.Batches[0][0]
	return o.Stamp + "/" + first.Trace + "/" + first.ID
}

// record is one line of 94 characters.
type record string

// at returns a field by its first and last position, counted from 1 as the rules do.
func (r record) at(first, last int) string { return strings.TrimRight(string(r[first-1:last]), " ") }

// number is -1 for a field with anything but digits.
func (r record) number(first, last int) int64 {
	value, err := strconv.ParseUint(string(r[first-1:last]), 10, 63)
	if err != nil {
		return -1
	}
	return int64(value)
}

// totals are what a control record repeats.
type totals struct{ records, hash, debits, credits int64 }

func (t *totals) add(more totals) {
	*t = totals{t.records + more.records, (t.hash + more.hash) % 1e10, t.debits + more.debits, t.credits + more.credits}
}

var filler = record(strings.Repeat("9", 94))

// ReadOrder reads a file strictly, and changes nothing at the bank.
func (b *Bank) ReadOrder(file []byte) (o Order, err error) {
	records, err := recordsOf(file)
	if err != nil {
		return o, err
	}
	header, blocks := records[0], int64(len(records)/10)
	if header.at(1, 13) != "101 "+cmp.Or(b.US.Destination, b.US.Routing) || header.at(35, 40) != "094101" || header.number(24, 33) < 0 || !isCapitalOrDigit(header[33]) {
		return o, errors.New("the file header is wrong, or for another bank")
	}
	if name := b.US.DestinationName; name != "" && (header.at(41, 63) != name || header.at(14, 23) != b.US.CompanyID) {
		return o, errors.New("the file header lacks the prescribed origin or name of the bank")
	}
	o.Stamp = header.at(24, 29) + header.at(34, 34)
	var all totals
	for records = records[1:]; records[0][0] == '5'; {
		end := slices.IndexFunc(records, func(r record) bool { return r[0] == '8' })
		if end < 0 || end == len(records)-1 {
			return o, errors.New("a control record is missing")
		}
		sums, err := b.readBatch(records[:end+1], header.at(24, 29), &o)
		if err != nil {
			return o, fmt.Errorf("batch %d: %w", len(o.Batches), err)
		}
		all.add(sums)
		records = records[end+1:]
	}
	control := records[0]
	stated := totals{control.number(14, 21), control.number(22, 31), control.number(32, 43), control.number(44, 55)}
	isFilled := len(records) <= 10 && !slices.ContainsFunc(records[1:], func(r record) bool { return r != filler })
	if control[0] != '9' || control.number(2, 7) != int64(len(o.Batches)) || control.number(8, 13) != blocks || stated != all || !isFilled || len(o.Batches) == 0 {
		return o, errors.New("the file control does not fit the file")
	}
	return o, nil
}

func isCapitalOrDigit(c byte) bool { return c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' }

func recordsOf(file []byte) (records []record, err error) {
	for line := range strings.Lines(string(file)) {
		line = strings.TrimRight(line, "\r\n")
		if len(line) != 94 || strings.ContainsFunc(line, func(r rune) bool { return r < ' ' || r > '~' || r >= 'a' && r <= 'z' }) {
			return nil, fmt.Errorf("record %d is not 94 capital characters of ASCII", len(records)+1)
		}
		records = append(records, record(line))
	}
	if len(records) == 0 || len(records)%10 != 0 {
		return nil, errors.New("the records do not fill blocks of ten")
	}
	return records, nil
}

// readBatch takes the records from a batch header to its control, and adds their credits to an order.
func (b *Bank) readBatch(records []record, created string, o *Order) (sums totals, err error) {
	header, control := records[0], records[len(records)-1]
	o.Batches = append(o.Batches, nil)
	o.Number = header.at(21, 40)
	if err := b.US.checkHeader(header, created, len(o.Batches)); err != nil {
		return sums, err
	}
	if b.US.DestinationName != "" && o.Number != fmt.Sprintf("%020s", b.IBAN) {
		return sums, errors.New("its discretionary data are not the account number")
	}
	credits, trace := &o.Batches[len(o.Batches)-1], ""
	for i, r := range records[1 : len(records)-1] {
		sums.records++
		hasAddendum := records[i][0] == '6' && records[i][78] == '1'
		if hasAddendum != (r.at(1, 3) == "705") || hasAddendum && (len(*credits) == 0 || r.at(84, 94) != "0001"+trace[8:]) {
			return sums, errors.New("an addenda record does not fit its entry")
		}
		if hasAddendum {
			(*credits)[len(*credits)-1].takeAddendum(r.at(4, 83))
			continue
		}
		e := Entry{
			Code: int(r.number(2, 3)), Routing: r.at(4, 12), Account: r.at(13, 29), Amount: r.number(30, 39), ID: r.at(40, 54), Name: r.at(55, 76),
			Trace: r.at(80, 94), Class: header.at(51, 53), Day: header.at(70, 75), Company: header.at(5, 20),
		}
		isTraced := r.number(80, 94) > 0 && e.Trace > trace && e.Trace[:8] == b.US.Routing[:8]
		switch trace = e.Trace; {
		case r[0] != '6' || !isTraced || !hasCheckDigit(e.Routing) || e.Amount < 1 || e.Account == "" || e.Name == "":
			return sums, fmt.Errorf("the entry with the trace number %s is wrong", e.Trace)
		case e.Class == "WEB" && r.at(77, 78) != "S" && r.at(77, 78) != "R":
			return sums, fmt.Errorf("the entry with the trace number %s lacks its payment type", e.Trace)
		case e.Code == 22 || e.Code == 32:
			sums.add(totals{hash: r.number(4, 11), credits: e.Amount})
			*credits = append(*credits, e)
		case e.Code == 27 && e.Routing == b.US.Routing && e.Account == b.IBAN:
			sums.add(totals{hash: r.number(4, 11), debits: e.Amount})
		default:
			return sums, errors.New("an entry is neither a credit nor a debit of the sender's account")
		}
	}
	stated := totals{control.number(5, 10), control.number(11, 20), control.number(21, 32), control.number(33, 44)}
	repeatsHeader := control.at(2, 4) == header.at(2, 4) && control.at(45, 54) == header.at(41, 50) && control.at(80, 94) == header.at(80, 94)
	isBalanced := b.US.WantsBalance && sums.debits == sums.credits || !b.US.WantsBalance && sums.debits == 0
	if stated != sums || !repeatsHeader || !isBalanced || len(*credits) == 0 {
		return sums, errors.New("its control does not fit, or it is not balanced as agreed")
	}
	return sums, nil
}

func (us *US) checkHeader(header record, created string, number int) error {
	service := "220"
	if us.WantsBalance {
		service = "200"
	}
	day, err := time.Parse("060102", header.at(70, 75))
	switch class := header.at(51, 53); {
	case header.at(2, 4) != service || class != "PPD" && class != "CCD" && class != "WEB":
		return errors.New("its service class or its entry class is not agreed")
	case header.at(41, 50) != us.CompanyID || header.at(5, 20) == "" || header.at(54, 63) == "":
		return errors.New("it has another company id, or lacks a name or a description")
	case err != nil || header.at(70, 75) < created || !isFedDay(day):
		return errors.New("its effective day is past, or no banking day")
	case header.at(76, 87) != "   1"+us.Routing[:8] || header.number(88, 94) != int64(number):
		return errors.New("it names another bank, or has the wrong number")
	}
	return nil
}

func hasCheckDigit(routing string) bool {
	sum := 0
	for i, digit := range routing {
		sum += int(digit-'0') * []int{3, 7, 1}[i%3]
	}
	return len(routing) == 9 && strings.Trim(routing, "0123456789") == "" && sum%10 == 0
}

// isFedDay knows the eleven holidays of the Federal Reserve. One on a Sunday closes the Monday.
func isFedDay(day time.Time) bool {
	isFixed := func(d time.Time) bool {
		return slices.Contains([]string{"01-01", "06-19", "07-04", "11-11", "12-25"}, d.Format("01-02"))
	}
	week := (day.Day() + 6) / 7
	switch day.Weekday() {
	case time.Saturday, time.Sunday:
		return false
	case time.Monday:
		weekOf := map[time.Month]int{time.January: 3, time.February: 3, time.September: 1, time.October: 2}
		isMemorialDay := day.Month() == time.May && day.Day() > 24
		return weekOf[day.Month()] != week && !isMemorialDay && !isFixed(day) && !isFixed(day.AddDate(0, 0, -1))
	case time.Thursday:
		return !isFixed(day) && (day.Month() != time.November || week != 4)
	default:
		return !isFixed(day)
	}
}
