package ledgerimport

import (
	"bufio"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"slices"

	"coffer/fsm/ledger"
	"coffer/http/service/bank/statement"
)

// Plan is a file as it will be booked. One with Problems cannot be.
type Plan struct {
	Kind          Kind
	File          string // its SHA-256
	Options       Options
	Rows          int
	Ignored       []string // columns that were not read
	Accounts      []Account
	Transactions  []Transaction // by date, then as in the file
	Holds         []Hold
	Statuses      []Status
	Past          []Past
	ClosedThrough ledger.Day // zero for none
	Warnings      []string   // what a person should know of a file that can be booked
	Renamed       []Renaming
	Unknown       []string // commodities of hledger that the ledger does not know
	Empty         int      // transactions that move nothing, and are left out
	problemList

	closedLine int  // of ClosedThrough
	numbered   bool // its references are hledger's numbers, which begin at 1 in every file
}

// Decimals asks the ledger for those of a currency.
type Decimals func(currency string) (decimals int, known bool, err error)

// reader holds all rows until the end of the file, because a sort may have scattered those of a
// transaction, and the last row may decide how the first is written.
type reader struct {
	*Plan
	form
	ask                  Decimals
	decimals             map[string]int // -1 for a currency that is unknown
	dates, amounts       *statement.Notation
	named                map[string]int // places in Accounts
	overdrafts, ceilings map[int]statement.Cell
	entries              []*entry
	byID                 map[string]*entry
	origin               origin
	copied               copied
	zones                zoneNotes
	purchases            lineCount    // that lack Options.Exchange
	hledger              *hledgerFile // nil for any other file
}

// Read makes the plan of a file. The faults of the file are its Problems, and an error is that of in or ask.
func Read(in io.Reader, o Options, ask Decimals) (*Plan, error) {
	r := &reader{
		Plan: &Plan{Options: o}, ask: ask, decimals: map[string]int{}, named: map[string]int{}, overdrafts: map[int]statement.Cell{}, byID: map[string]*entry{},
		ceilings: map[int]statement.Cell{},
		copied:   copied{holdByID: map[string]int{}},
		dates:    statement.Dates(o.Dates, "add --dates DMY, MDY or YMD"),
		amounts:  statement.Amounts(o.Decimal, "add --decimal point or --decimal comma"),
	}
	hash, limited := sha256.New(), &io.LimitedReader{R: in, N: MaxBytes + 1}
	if err := r.note(r.rows(io.TeeReader(limited, hash))); err != nil {
		return nil, err
	}
	if r.File = hex.EncodeToString(hash.Sum(nil)); limited.N == 0 {
		r.problemList = problemList{}
		r.refuse(1, "the file is larger than the limit of 1 GiB: split it")
	}
	if r.hledger != nil {
		r.refuseUnknown()
		r.nameAccounts()
		r.countZeros()
	}
	if len(r.Problems) == 0 {
		r.settle()
	}
	r.sortProblems()
	r.Warnings = append(r.origin.warnings(r.form), r.zones.warnings(o.zone())...)
	if r.hledger != nil {
		r.Warnings = append(r.Warnings, r.hledger.warnings()...)
	}
	return r.Plan, nil
}

func (r *reader) rows(in io.Reader) error {
	buffered := bufio.NewReader(in)
	asPrinted := isAsPrinted(buffered)
	sheet, err := statement.OpenSheet(buffered, slices.Concat(knownColumns, hledgerColumns), []string{"account", "name"}, []string{"currency", "commodity"})
	if err != nil {
		return err
	}
	var fault string
	if r.form, fault = formOf(sheet, r.Options); fault != "" {
		return faultAt(sheet.Line(), "%s", fault)
	}
	r.Kind, r.Ignored = r.kind, sheet.Others(r.columns()...)
	r.origin.trialBalance = isTrialBalance(sheet)
	sheet.Trust(r.isWrittenByCoffer)
	read := r.row
	if r.isHledger {
		r.hledger = newHledgerFile(asPrinted)
		r.numbered = true
		read = r.hledgerRow
	}
	if r.isHledger && asPrinted {
		r.amounts = statement.Amounts("point", "")
		sheet.Trust(func(statement.SheetRow) bool { return true })
	}
	err = sheet.Each(func(in statement.SheetRow) error {
		if r.Rows++; r.Rows > MaxRows {
			return faultAt(in.Line(), "the file has more than %d rows, which is the limit: split it", MaxRows)
		}
		return r.note(read(in))
	})
	if err == nil && r.Rows == 0 {
		return faultAt(sheet.Line(), "the header is followed by no rows, so there is nothing to import")
	}
	return err
}
