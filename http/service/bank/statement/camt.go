package statement

import (
	"cmp"
	"fmt"
	"strconv"
)

// camtPage is the place of a statement that the bank has cut into pages.
type camtPage struct {
	number int  // from 1; 0 if none is stated
	more   bool // a page follows
}

// camtStatement is a Stmt, a Rpt or a Ntfctn while it is read.
type camtStatement struct {
	Statement
	owner    party
	page     camtPage
	balances []camtBalance
}

// camt reads a message whose statements are elements of the given name.
func (x *xmlReader) camt(format Format, element string, into *File) {
	line, before := x.line(), len(into.Statements)
	var page camtPage
	for path := range x.elements() {
		switch string(path) {
		case "GrpHdr/MsgPgntn":
			page = x.page()
		case element:
			into.Statements = append(into.Statements, x.camtStatement(format, page))
		}
	}
	if len(into.Statements) == before {
		x.fail(refuse(line, "the %s has no %s element, so there is nothing to import: ask the bank for a complete file", format, element))
	}
}

func (x *xmlReader) camtStatement(format Format, page camtPage) Statement {
	s := camtStatement{Statement: Statement{Place: Place{Line: x.line()}, Format: format}, page: page}
	x.fail(x.budget.statement(s.Line))
	var electronic, legal string
	for path := range x.elements() {
		switch string(path) {
		case "Id":
			s.ID = field(x.text())
		case "StmtPgntn", "RptPgntn", "NtfctnPgntn":
			s.page = x.page()
		case "ElctrncSeqNb":
			electronic = field(x.text())
		case "LglSeqNb":
			legal = field(x.text())
		case "CpyDplctInd":
			s.Copy = field(x.text()) != ""
		case "Acct/Id":
			s.owner.account = x.account()
		case "Acct/Ownr/Nm":
			s.owner.name = field(x.text())
		case "Bal":
			s.balances = append(s.balances, x.camtBalance())
			if len(s.balances) > maxBalances {
				x.fail(refuse(x.line(), "the statement has more than %d balances (Bal), which is the limit: ask the bank for a file with fewer", maxBalances))
			}
		case "Ntry":
			if entry, booked := x.camtEntry(s.owner); booked {
				s.Entries = append(s.Entries, entry)
			} else {
				s.Pending++
			}
		}
	}
	if s.owner.account == "" {
		x.fail(refuse(s.Line, "the statement names no account (Acct/Id): ask the bank for a corrected file"))
	}
	s.Accounts = []string{s.owner.account}
	s.Sequence = cmp.Or(electronic, legal)
	if s.page.number > 1 || s.page.more {
		s.Sequence = fmt.Sprintf("%s/%d", s.Sequence, max(s.page.number, 1))
	}
	x.fail(s.setBalances())
	return s.Statement
}

func (x *xmlReader) page() (page camtPage) {
	for path := range x.elements() {
		switch string(path) {
		case "PgNb":
			page.number, _ = strconv.Atoi(x.text()) // what is no number states no page
		case "LastPgInd":
			last, err := strconv.ParseBool(x.text())
			page.more = err == nil && !last
		}
	}
	return page
}
