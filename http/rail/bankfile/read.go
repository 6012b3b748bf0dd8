package bankfile

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// MaxBytes is how large a file may be.
const MaxBytes = 10 << 20

// File is what a bank says: bookings or outcomes, never both. A day without bookings
// has neither.
type File struct {
	Bookings []Booking
	Outcomes []Outcome
}

// Booking is money that has entered or left the account. Of what its payer has written
// only Reference, Payout and Accounts are kept.
type Booking struct {
	Line      int
	External  string        // the bank's id of it, the same in every file
	PartOf    string        // the id of its entry, where that has several
	Amount    ledger.Amount // above 0
	Currency  string
	Debit     bool
	Reversal  bool   // it undoes or returns an earlier booking
	Reason    string // of a return; may be personal
	Reference string // as payment.FindReference has found it
	Payout    string // 32 hexadecimal digits in lower case, which may be those of a payout
	Creditor  string // the account that the bank names as credited, if it may be one of ours
	Accounts  string // such accounts in what the payer has written, with spaces between them
}

// Outcome is what became of a payout.
type Outcome struct {
	Line     int
	Payout   string // as in a Booking
	Returned bool
	External string
	Reason   string
}

// Error refuses a whole file for its first fault.
type Error struct {
	Line   int // from 1
	Reason string
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Reason) }

func refuse(line int, format string, values ...any) error {
	return &Error{Line: line, Reason: fmt.Sprintf(format, values...)}
}

func tooMany(line int) error { return refuse(line, "a file may have %d rows", payment.MaxBatch) }

// Read recognises the format of a file and reads all of it, or returns an *Error. A
// statement that names its account must name the one with this number.
func Read(data []byte, account string) (File, error) {
	if len(data) > MaxBytes {
		return File{}, refuse(1, "a file may have %d MiB", MaxBytes>>20)
	}
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), data)
	if err != nil {
		return File{}, refuse(1, "%v", err)
	}
	if !bytes.HasPrefix(bytes.TrimSpace(text), []byte("<")) {
		return readCSV(text)
	}
	message, err := decodeCamt(text, !bytes.Equal(text, data))
	if err != nil {
		return File{}, err
	}
	bookings, err := message.bookings(account)
	return File{Bookings: bookings}, err
}

var payoutDigits = regexp.MustCompile(`(?:^|[^0-9a-f])([0-9a-f]{32})(?:$|[^0-9a-f])`)

// findPayout returns the first 32 hexadecimal digits that stand alone, in either case.
func findPayout(texts ...string) string {
	for _, text := range texts {
		if found := payoutDigits.FindStringSubmatch(strings.ToLower(text)); found != nil {
			return found[1]
		}
	}
	return ""
}

var accountForm = regexp.MustCompile(`(?i)\b(AE(?: ?\d){21}|\d{14})\b`)

// findAccounts returns what looks like the IBAN or the number of an account of ours, at
// most eight of each text.
func findAccounts(texts ...string) string {
	var found []string
	for _, text := range texts {
		for _, number := range accountForm.FindAllString(text, 8) {
			found = append(found, compact(number))
		}
	}
	slices.Sort(found)
	return strings.Join(slices.Compact(found), " ")
}

func findReference(texts ...string) string {
	for _, text := range texts {
		if reference, found := payment.FindReference(text); found {
			return reference
		}
	}
	return ""
}
