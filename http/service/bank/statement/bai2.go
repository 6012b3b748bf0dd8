package statement

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/money"
)

// The type codes of a payment that has come back, and those of other reversals.
var (
	bai2Returns   = []string{"168", "255", "257", "261", "266", "468", "555", "557", "561", "566"}
	bai2Reversals = []string{"252", "258", "552", "558"}
)

// bai2Follows lists the records that may come after each.
var bai2Follows = map[string]string{
	"":   "01",
	"01": "02 99",
	"02": "03 98",
	"03": "16 49",
	"16": "16 49",
	"49": "03 98",
	"98": "02 99",
	"99": "01",
}

// bai2Totals is what a trailer states of its account, group or file.
type bai2Totals struct{ sum, members, records, continuations int64 }

// bai2Reader makes a statement of each account of each group.
type bai2Reader struct {
	budget *budget
	into   *File
	last   string // the code of the record before

	file, group, account bai2Totals
	day                  Day    // of the group
	status, currency     string // of the group
	modifier             string // of the group's day: whether its data is interim or final
	open                 Statement
	ownCurrency          string // of the account
	sum                  runningSum
}

func readBAI2(lines *textLines, header textLine, b *budget, into *File) error {
	r := bai2Reader{budget: b, into: into}
	last, err := eachBAI2Record(lines, header, r.take)
	if err == nil && r.last != "99" {
		return refuse(last, "the file ends without its trailer (99), so it seems to be incomplete: download it again")
	}
	return err
}

func (r *bai2Reader) take(record bai2Record) error {
	if next := bai2Follows[r.last]; !strings.Contains(next, record.code) {
		return refuse(record.line, "a record %s cannot follow a record %s: a record %s is missing. Download the BAI2 file again",
			record.code, r.last, strings.ReplaceAll(next, " ", " or "))
	}
	r.last = record.code
	switch record.code {
	case "01":
		r.file = bai2Totals{}
	case "02":
		r.group = bai2Totals{}
		r.file.members++
	case "03":
		r.account = bai2Totals{}
		r.group.members++
	}
	r.count(bai2Totals{records: int64(record.count), continuations: int64(record.count - 1)})
	switch record.code {
	case "02":
		return r.beginGroup(record)
	case "03":
		return r.beginAccount(record)
	case "16":
		return r.entry(record)
	case "49":
		r.endAccount()
		return r.account.check(record, "account", "")
	case "98":
		if r.group.members == 0 && r.isDeletion() {
			return r.deleteGroup(record)
		}
		return r.group.check(record, "group", "accounts")
	case "99":
		return r.file.check(record, "file", "groups")
	}
	return nil
}

func (r *bai2Reader) count(more bai2Totals) {
	for _, t := range []*bai2Totals{&r.file, &r.group, &r.account} {
		t.sum += more.sum
		t.records += more.records
		t.continuations += more.continuations
	}
}

// check compares a trailer with what was read. Some banks do not count continuations as records,
// and some leave a total of zero empty.
func (t bai2Totals) check(trailer bai2Record, of, members string) error {
	fields := trailer.fields(3)
	says := func(at int, want int64) bool {
		stated, err := strconv.ParseInt(fields[at], 10, 64)
		return err == nil && stated == want
	}
	recordsAt := 2
	if members == "" {
		recordsAt = 1
	}
	omitsZero := fields[0] == "" && t.sum == 0
	switch {
	case !says(0, t.sum) && !omitsZero:
		return refuse(trailer.line, "the amounts of the %s add up to %d, which is not its control total: a record is missing or changed. Download the file again", of, t.sum)
	case members != "" && !says(1, t.members):
		return refuse(trailer.line, "the %s has %d %s, which is not the count in its trailer: download the file again", of, t.members, members)
	case !says(recordsAt, t.records) && !says(recordsAt, t.records-t.continuations):
		return refuse(trailer.line, "the %s has %d records, which is not the count in its trailer: download the file again", of, t.records)
	}
	return nil
}

func (r *bai2Reader) beginGroup(record bai2Record) error {
	fields := record.fields(7)
	r.modifier = fields[6]
	r.status = fields[2]
	r.day = shortDay(fields[3])
	r.currency = fields[5]
	if r.day == 0 {
		return refuse(record.line, "the record 02 must have the date of its group as YYMMDD in its fifth field: ask the bank for a corrected BAI2 file")
	}
	return nil
}

func (r *bai2Reader) beginAccount(record bai2Record) error {
	account, err := record.account()
	if err != nil {
		return err
	}
	r.open = Statement{
		Place:    Place{Line: record.line},
		Format:   r.format(),
		Accounts: []string{field(Compact(account.number))},
	}
	r.sum = 0
	r.open.Correction = r.status == "3" && !r.isInterim()
	r.ownCurrency = strings.ToUpper(cmp.Or(account.currency, r.currency, "USD"))
	if !csvCurrency.MatchString(r.ownCurrency) {
		return refuse(record.line, "the currency of the group must be a code such as USD: ask the bank for a corrected BAI2 file")
	}
	r.ownCurrency = shared(r.ownCurrency)
	for _, summary := range account.summaries {
		amount, err := r.amount(record, summary.amount)
		if err != nil {
			return err
		}
		if summary.amount == "" {
			continue
		}
		balance := &Balance{Day: r.day, Amount: amount, Currency: r.ownCurrency}
		switch summary.typeCode {
		case "010":
			r.open.Opening = balance
		case "015":
			r.open.Closing = balance
		}
	}
	return r.budget.statement(record.line)
}

// endAccount keeps the opening balance only if the entries lead from it to the closing one: banks
// report some kinds of payment as a summary alone, and the control total has shown that no record is lost.
func (r *bai2Reader) endAccount() {
	s := r.open
	switch {
	case r.isDeletion():
		s.Cancelled = s.Entries
		s.Opening = nil
		s.Closing = nil
		s.Entries = nil
		s.Deletion = true
		s.Caveats = []string{deletionCaveat}
	case r.isVoid():
		s.Opening = nil
		s.Closing = nil
		s.Caveats = []string{"A statement (group) in the BAI2 file is a test or deletes an interim report, and is left out."}
	case r.isInterim():
		s.Pending = len(s.Entries)
		s.Opening = nil
		s.Closing = nil
		s.Entries = nil
		s.Caveats = []string{"A statement (group) in the BAI2 file is an interim report, " +
			"so its entries and balances are left out. Import the final file of that day."}
	case s.Closing == nil:
		s.Opening = nil
	case s.Opening != nil && s.Opening.Amount+int64(r.sum) != s.Closing.Amount:
		s.Opening = nil
		s.Caveats = []string{"The opening balance and the entries of the BAI2 file do not add up to its closing balance, so the file does not list all payments. " +
			"Only the closing balance is kept. Ask the bank for a file with every payment."}
	}
	listsAll := len(s.Caveats) == 0
	correctsDay := s.Correction && listsAll
	deletesDay := s.Deletion && len(s.Cancelled) == 0
	if correctsDay || deletesDay {
		s.Replaces = &Scope{Day: r.day, Currency: r.ownCurrency}
	}
	r.into.Statements = append(r.into.Statements, s)
}

const deletionCaveat = "The BAI2 file withdraws a statement (a BAI2 group) that the bank sent earlier. " +
	"Any entry that was booked from it gets an unmatched line of the opposite sign, for you to resolve. " +
	"Its closing balance is kept until another one is imported, so import the bank's replacement statement."

// deleteGroup ends a deletion that names no account, and so stands for all accounts of its day.
func (r *bai2Reader) deleteGroup(trailer bai2Record) error {
	err := r.group.check(trailer, "group", "accounts")
	if err != nil {
		return err
	}
	r.into.Statements = append(r.into.Statements, Statement{
		Place:    Place{Line: trailer.line},
		Format:   r.format(),
		Deletion: true,
		Replaces: &Scope{Day: r.day},
		Caveats:  []string{deletionCaveat},
	})
	return r.budget.statement(trailer.line)
}

func (r *bai2Reader) format() Format {
	if r.modifier == "4" {
		return BAI2SameDay
	}
	return BAI2
}

// isDeletion reports whether the group deletes one whose entries may have been booked.
func (r *bai2Reader) isDeletion() bool { return r.status == "2" && !r.isInterim() }

// isVoid reports whether the group deletes an earlier one (2) or is a test (4).
func (r *bai2Reader) isVoid() bool { return r.status == "2" || r.status == "4" }

// isInterim reports whether the group is an interim report of the day before (1) or of the same day (3).
// Its entries may still change or vanish, and the final file gives them other references.
func (r *bai2Reader) isInterim() bool { return r.modifier == "1" || r.modifier == "3" }

// amount reads minor units and counts them for the control totals.
func (r *bai2Reader) amount(record bai2Record, text string) (int64, error) {
	amount, ok := money.ParseDecimal("0"+strings.TrimLeft(text, "+-"), 0)
	if !ok {
		return 0, refuse(record.line, "an amount is too large to be booked: ask the bank for a corrected BAI2 file")
	}
	if strings.HasPrefix(text, "-") {
		amount = -amount
	}
	r.count(bai2Totals{sum: amount})
	return amount, nil
}

func (r *bai2Reader) entry(record bai2Record) error {
	d, err := record.detail()
	if err != nil {
		return err
	}
	amount, err := r.amount(record, d.amount)
	if err != nil {
		return err
	}
	code := d.typeCode
	isDebit := code >= "400" && code <= "699" || code >= "960"
	isLoan := code >= "700" && code <= "799"
	hasNoDirection := code < "100" || code >= "700" && code < "920"
	switch {
	case code == "890": // information without money
		return nil
	case r.isVoid() && !r.isDeletion():
		return refuse(record.line, "the entry is in a group with status %s, which marks a test or a deletion, so no money has moved: "+
			"have the bank send the real file", r.status)
	case d.amount == "" || amount < 0:
		return refuse(record.line, "the record 16 must have an amount without a minus, because its type code gives the direction: ask the bank for a corrected BAI2 file")
	case isDebit:
		amount = -amount
	case isLoan:
		r.refuseAccount(record, code)
		return nil
	case hasNoDirection:
		return refuse(record.line, "the type code %q is neither a credit (100 to 399, 920 to 959) nor a debit (400 to 699, 960 to 999): "+
			"ask the bank for a corrected BAI2 file", code)
	}
	e := Entry{
		Line:      record.line,
		Day:       r.day,
		ValueDay:  shortDay(d.valueDate),
		Amount:    amount,
		Currency:  r.ownCurrency,
		Reference: bankID(d.bankReference),
	}
	e.EndToEnd = bankID(d.customerReference)
	e.Text = freeText(strings.Split(d.text, "\n")...)
	e.Code = shared(d.typeCode)
	e.Returned = slices.Contains(bai2Returns, e.Code)
	e.Reversal = e.Returned || slices.Contains(bai2Reversals, e.Code) || isReversingACHDebit(&e)
	r.open.Entries = append(r.open.Entries, e)
	r.sum.add(amount)
	return r.budget.line(record.line)
}

// reversalDescription is the entry description that Nacha's rules prescribe for a reversal, as banks label it in their texts.
var reversalDescription = regexp.MustCompile(`(?i)\bDES(C|CR|CRIPTION)? ?[:=] ?REVERSAL`)

// isReversingACHDebit recognises a reversal at a bank that gives all ACH debits the type code 451 or 455.
func isReversingACHDebit(e *Entry) bool {
	return (e.Code == "451" || e.Code == "455") && reversalDescription.MatchString(e.Text)
}

// refuseAccount notes the entry of a loan, which has no direction. A file often has a company's loans beside its other accounts.
func (r *bai2Reader) refuseAccount(record bai2Record, code string) {
	if r.open.Fault == nil {
		reason := fmt.Sprintf("the type code %q is that of a loan, and neither a credit nor a debit: ask the bank for a file without loan entries for this account", code)
		r.open.Fault = &Error{Place: Place{Line: record.line}, Reason: reason}
	}
}
