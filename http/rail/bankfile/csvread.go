package bankfile

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"regexp"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// The two kinds of CSV, by their first line. The last column may be empty.
const (
	outcomeHeader   = "payout_id,outcome,reference,reason"
	statementHeader = "reference,amount_minor,currency,details"
)

var currencyCode = regexp.MustCompile(`^[A-Z]{3,4}$`)

// readCSV wants a line break at the end: a row that is cut in its last column looks
// whole. A cut between rows cannot be seen, and the whole file brings the rest.
func readCSV(text []byte) (f File, err error) {
	rows := csv.NewReader(bytes.NewReader(text))
	header, err := rows.Read()
	add := map[string]func(int, []string) error{outcomeHeader: f.addOutcome, statementHeader: f.addBooking}[strings.Join(header, ",")]
	if err != nil || add == nil || len(header) != 4 {
		return File{}, refuse(1, "must be %s or %s, or begin a camt.053 or camt.054", outcomeHeader, statementHeader)
	}
	if !bytes.HasSuffix(text, []byte("\n")) {
		return File{}, refuse(bytes.Count(text, []byte("\n"))+1, "must end with a line break: the file seems to be cut")
	}
	for count := 0; ; count++ {
		cells, err := rows.Read()
		var broken *csv.ParseError
		switch {
		case errors.As(err, &broken):
			return File{}, refuse(broken.Line, "%v", broken.Err)
		case errors.Is(err, io.EOF) && count > 0:
			if err := distinct(f.Bookings, "reference"); err != nil {
				return File{}, err
			}
			return f, nil
		case err != nil:
			return File{}, refuse(1, "is followed by no rows")
		}
		line, _ := rows.FieldPos(0)
		if count == payment.MaxBatch {
			return File{}, tooMany(line)
		}
		if err := add(line, cells); err != nil {
			return File{}, err
		}
	}
}

func (f *File) addOutcome(line int, cells []string) error {
	o := Outcome{Line: line, Payout: findPayout(cells[0]), Returned: cells[1] == "returned", External: bankID(cells[2]), Reason: oneLine(cells[3])}
	switch {
	case o.Payout == "":
		return refuse(line, "payout_id must be the id of a payout, or its 32 digits")
	case !o.Returned && cells[1] != "settled":
		return refuse(line, "outcome must be settled or returned")
	case o.External == "":
		return refuse(line, "reference must have 1 to 100 printable characters, and not be NONREF: it tells a fact that is repeated from a new one")
	case len(o.Reason) > 500:
		return refuse(line, "reason must have at most 500 characters")
	}
	f.Outcomes = append(f.Outcomes, o)
	return nil
}

func (f *File) addBooking(line int, cells []string) error {
	digits, debit := strings.CutPrefix(cells[1], "-")
	amount, err := strconv.ParseUint(digits, 10, 63)
	switch {
	case bankID(cells[0]) == "":
		return refuse(line, "reference must have 1 to 100 printable characters, and not be NONREF: it tells a booking that is repeated from a new one")
	case err != nil || amount == 0 || ledger.Amount(amount) > ledger.MaxAmount:
		return refuse(line, "amount_minor must be a whole number: above 0 for a credit, below for a debit")
	case !currencyCode.MatchString(cells[2]):
		return refuse(line, "currency must be a code such as KZT")
	}
	f.Bookings = append(f.Bookings, Booking{
		Line: line, External: bankID(cells[0]), Amount: ledger.Amount(amount), Currency: cells[2], Debit: debit,
		Reference: findReference(cells[3]), Payout: findPayout(cells[3]), Accounts: findAccounts(cells[3]),
	})
	return nil
}
