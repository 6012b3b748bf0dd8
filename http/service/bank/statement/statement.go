// Package statement reads what a bank hands out: statements, reports and notices of an account,
// and what it says of payouts. It knows formats only. It reports each entry as the bank has
// stated it, and refuses only a file that is damaged or past a limit. Package bankimport decides
// what is new, and fsm/payment what it means for the books.
//
// # BAI2 and NACHA
//
// Interim groups of a BAI2 file are left out, and records of a fixed length need no line ends. Loan
// entries are refused, unless they belong to another account than the imported one. The entry
// description REVERSAL marks an ACH debit as a reversal if the text labels it, as in DES:REVERSAL or
// ENTRY DESCR:REVERSAL. A NACHA file may have any line ends or none. Its control records must be there,
// and must add up.
//
// # CSV
//
// The help of coffer payment import describes the columns and statuses. A file may have 4,000,000 rows,
// of which up to 99 may stand above the header. If it has a column such as City or ZIP, a column State
// counts as part of an address, unless it holds a pending or failed status. A column of statuses that
// is named as the direction needs no booked= for its values.
//
// A file with an unknown or empty status is refused, unless booked=WORD, booked=(empty) or status=none explains it. If several
// rows with figures continue an entry, the entry counts as a sum of several payments and stays unmatched, unless the column of
// the figures is named as text.
package statement

import (
	"fmt"
	"time"
)

// Format is a kind of file. A bank names a booking in the same way in all files of one format.
type Format string

// The formats. They are stored with each line, so their values never change.
const (
	Camt052 Format = "camt.052" // a report during the day
	Camt053 Format = "camt.053" // a statement
	Camt054 Format = "camt.054" // a notice of single bookings
	MT940   Format = "mt940"
	BAI2    Format = "bai2"
	CSV     Format = "csv"
	// BAI2SameDay is a final report of the same day. The next morning's file may name its bookings otherwise.
	BAI2SameDay Format = "bai2.same-day"
)

// File is all that one file says, or all the files of an archive.
type File struct {
	Statements []Statement
	Outcomes   []Outcome
	Reports    []StatusReport
	ACH        []ACHFile
	Skipped    []string // names of the members of an archive that are no bank files, such as a PDF
}

// Place is where something stands in a file.
type Place struct {
	Member string // the name in the archive, if the file is one
	Line   int    // from 1
}

func (p Place) String() string {
	if p.Member == "" {
		return fmt.Sprintf("line %d", p.Line)
	}
	return fmt.Sprintf("%s, line %d", p.Member, p.Line)
}

// Statement is the booked entries of one account, in the order of the file. If it has both
// balances and all its entries are in their currency, the entries lead from one to the other.
type Statement struct {
	Place
	Format   Format
	ID       string // the bank's; may be empty
	Copy     bool   // the bank marks it as a copy or a duplicate of another message
	Sequence string // its number, such as "41", or "41/2" or "/2" for a second page; may be empty
	// Accounts are the names that the file gives the account, the best first: an IBAN, a number, a
	// number with its bank code. They are in upper case without spaces. A CSV file may have none.
	Accounts         []string
	Opening, Closing *Balance // as booked; nil where the file states none
	Entries          []Entry
	Pending          int // how many entries are left out because the bank has not booked them
	Failed           int // how many are left out because it never will
	// Cancelled are the entries that the bank says do not stand: the failed rows that could be read,
	// or the entries of a deletion. An earlier file may have had them as booked.
	Cancelled []Entry
	// Correction says that it replaces an earlier statement, whose entries may count already.
	Correction bool
	// Deletion says that it takes back an earlier statement. It has no Entries, and may have no Accounts.
	Deletion bool
	// Replaces is set if no earlier entry of a day stands, other than those among Entries.
	Replaces *Scope
	// SharedBalances says that it is a page which repeats the balances of its whole statement.
	SharedBalances bool
	// Fault says why the entries of this account cannot be booked. It refuses the file only for whoever imports this account.
	Fault *Error
	// Caveats are sentences for the operator on what the reader has left out or could not check.
	Caveats []string
}

// Names returns ID and Sequence as they may enter the log. Each is empty if it is too long or not printable.
func (s *Statement) Names() (id, sequence string) { return bankID(s.ID), bankID(s.Sequence) }

// Scope is the entries of one day in one currency, or in all if Currency is empty.
type Scope struct {
	Day      Day
	Currency string
}

// Day is a day of the bank's calendar, written as the number YYYYMMDD. Zero is no day.
type Day int32

// Balance is what the account holds. It is below zero for an overdraft.
type Balance struct {
	Day      Day
	Amount   int64 // in minor units
	Currency string
}

// Entry is one amount on the account.
type Entry struct {
	Line          int
	Day, ValueDay Day
	Amount        int64 // in minor units, below zero for a debit
	Currency      string
	// Reference is the bank's own id of the entry (AcctSvcrRef). It is empty where the bank gives
	// none or only fills the field, as with NONREF. It need not be unique.
	Reference string
	Reversal  bool // it undoes or returns an entry of the other direction
	// Batch says that the entry is the sum of several payments. Unless it has Parts, Detail then
	// holds only what is said of the whole.
	Batch bool
	// Parts split the entry: two or more amounts in its currency that add up to Amount exactly. They
	// are the payments of a batch, and the charges that the bank has stated as included. An entry
	// whose details do not add up, or are in another currency, has no Parts.
	Parts []Part
	// Order is what a camt gives as the id of the file that has ordered a debit. Several are joined by spaces.
	Order string
	// Former is the Detail as release 55a99afe has read it, where that differs. Stored lines are
	// recognised by a hash of their wording, so this is the wording to compare.
	Former *Detail
	Detail
}

// Part is one payment of an entry, or a charge that is included in it.
type Part struct {
	Line     int
	Position int   // of its TxDtls in the entry, from 1; 0 for a charge
	Amount   int64 // in minor units, below zero for a debit; never zero
	Inferred bool  // no file states it: package bankimport has added it for a payout of a batch
	Detail
}

// Detail is what the bank says of one payment. Every text is one printable line.
type Detail struct {
	OwnReference string // the bank's id of this payment (TxDtls/Refs/AcctSvcrRef), like Entry.Reference
	UETR         string // in lower case
	TxID         string // the id that the payer's bank gave it
	EndToEnd     string // the id that whoever ordered the payment gave it; empty for NOTPROVIDED
	// Name and Account are the other party's: the payer's of a credit, the payee's of a debit.
	Name, Account string
	// Credited is the account that the bank names as the creditor's. It may be a virtual one.
	Credited   string
	Structured string // the creditor references, with spaces between them
	// Text is all free text: the payer's first, then the bank's. Lines are joined by a line feed,
	// the one control character that it may hold, because banks break lines inside words.
	Text     string
	Returned bool   // the bank says that this payment has come back (RtrInf)
	Reason   string // of the return: its code, then its words
	// OtherNames and OtherIDs are those of the further parties and banks that the line names, one on a line. An id is a BIC or an account.
	OtherNames, OtherIDs string
	Code                 string // the bank's kind of transaction, such as "PMNT-RCDT-ESCT", "NTRF" or "195"
}

// Outcome is one row of a CSV file that says what became of payouts.
type Outcome struct {
	Place
	Payout    string // 32 hexadecimal digits in lower case
	Returned  bool   // else it is settled
	Reference string // the bank's id of this fact
	Reason    string
}

// StatusReport is a pain.002: what the bank says of a file of payouts that it was sent.
type StatusReport struct {
	Place
	Created  time.Time // zero if the report does not say
	Message  string    // the MsgId of that file
	Status             // of the whole file; empty if the report gives none
	Groups   []Status  // of its PmtInf blocks, each named by its PmtInfId
	Payments []Status  // of single payments, each named by its EndToEndId
}

// Status is the bank's verdict on a file, a block or a payment.
type Status struct {
	Of      string
	Verdict string // such as "RJCT", "PART" or "ACCP"
	Code    string // of the reason, such as "AC04"; may be empty
	Words   string // the bank's explanation; may be personal
	// Duplicate says that one of its codes or words may mean that the bank has had the order before.
	Duplicate bool
	// Outright says that it does so in a code or a word that has no other meaning.
	Outright bool
}

// Error refuses a whole file for its first fault.
type Error struct {
	Place
	Reason string
}

func (e *Error) Error() string { return e.String() + ": " + e.Reason }

func refuse(line int, format string, values ...any) error {
	return &Error{Place: Place{Line: line}, Reason: fmt.Sprintf(format, values...)}
}
