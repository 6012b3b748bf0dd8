package ledgerimport

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"coffer/http/api"
	"coffer/http/service/bank/statement"
	"coffer/ledgerchain"
)

// origin says what a file shows of having been exported by Coffer.
type origin struct {
	trialBalance bool // it has the columns of one
	journalRows  int  // that have the id of one of Coffer's transactions
	accountRows  int  // of a copy, that declare an account, a hold or the closed period
	closed       int  // accounts of a copy that stay frozen instead
	reformatted  bool // an amount is not written as Coffer writes it
}

// pointWay is the way of amounts that have a decimal point.
const pointWay = 0

func isTrialBalance(s *statement.Sheet) bool {
	return s.Has("name") && s.Has("opening") && s.Has("debits") && s.Has("credits") && s.Has("closing")
}

// isExported tells a row of Coffer's journal by its id.
func isExported(row statement.SheetRow) bool {
	id := row.Verbatim("transaction")
	if id == "" {
		return false
	}
	_, _, _, err := ledgerchain.ParseTransactionID(id)
	return err == nil
}

// seeAmount notes an amount that is not empty and lacks Coffer's form: a point before all decimals, and no other mark.
func (o *origin) seeAmount(text string, decimals int) {
	whole, fraction, _ := strings.Cut(strings.TrimPrefix(text, "-"), ".")
	plain := len(fraction) == decimals && strings.Trim(whole+fraction, "0123456789") == ""
	if text != "" && !plain {
		o.reformatted = true
	}
}

// amountsWay returns how the amounts are written. Those of an export have a decimal point, although
// 12.500 KWD alone would not show it.
func (r *reader) amountsWay() (int, error) {
	exported := r.origin.trialBalance || r.origin.journalRows+r.origin.accountRows == r.Rows
	if exported && !r.origin.reformatted && r.Options.Decimal == "" {
		return pointWay, nil
	}
	return r.amounts.Way()
}

// textsOf returns the reference and the description of a row. Those of an export keep their spaces and
// apostrophes. Elsewhere these are a spreadsheet's, except for the apostrophe of a word such as 't.
func textsOf(row statement.SheetRow, exported bool) (reference, description string) {
	reference, description = row.Cell("reference"), row.Cell("description")
	written := row.Verbatim("description")
	if exported {
		description = written
	} else if beginsWithElision(strings.TrimSpace(written)) {
		description = "'" + description
	}
	if exported && !strings.ContainsFunc(row.Verbatim("reference"), unicode.IsControl) {
		reference = row.Verbatim("reference")
	}
	return api.Uncell(reference), api.Uncell(description)
}

func beginsWithElision(text string) bool {
	rest, marked := strings.CutPrefix(text, "'")
	first, _ := utf8.DecodeRuneInString(rest)
	return marked && unicode.IsLetter(first)
}

// bareReference is what the reference of an export becomes in a file that is not known as one.
func bareReference(reference string) string { return api.Uncell(statement.Bare(api.Cell(reference))) }

// warnings name what the old ledger knows and its export does not say.
func (o origin) warnings(f form) (all []string) {
	if f.isCopy {
		return o.copyWarnings(f)
	}
	if o.trialBalance || o.journalRows > 0 {
		all = append(all, "this export of a ledger has no statuses, overdrafts, metadata, holds or unused accounts: "+
			"an account that was frozen or closed is open here until you change its status. An export with coffer books journal --format copy keeps more")
	}
	if o.journalRows > 0 && f.kind == Journal {
		all = append(all, "this export of a ledger does not mark reversals: a transaction that was reversed can be reversed again here")
	}
	return all
}
