package bankimport

import (
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/payment"
)

// achBankWords are the words with which banks describe the debit for a customer's own ACH file, and the labels of its fields.
var achBankWords = strings.Fields(`
	ACH AUTOMATED BANK BATCH CCD CLEARING CO COMPANY CORP CORPORATE CR CREDIT CREDITS DATE DB DEBIT DEBITS DES DESC DESCR
	DESCRIPTION DISBURSEMENT DISBURSEMENTS DR EED EFF EFFECTIVE ELECTRONIC ENTRIES ENTRY FILE FOR FROM FUNDING HOUSE ID IND INDN
	ITEM ITEMS NAME NO NUMBER OF OFFSET ORIG ORIGINATED ORIGINATION OUTGOING PAYMENT PAYMENTS PMT PPD PREAUTHORIZED PREFUND
	PREFUNDING RECEIVED REF REFERENCE SEC SENT SETL SETT SETTLE SETTLEMENT TC TO TOTAL TRACE TRN WEB WITHDRAWAL`)

var (
	// labelledCompanyID finds the originator's id in texts such as "ORIG ID:1234567890" and "PPD ID: 1234567890".
	labelledCompanyID = regexp.MustCompile(`\b(?:CO|COMPANY|ORIG|PPD|CCD|WEB) ?ID\b[:# ]*([0-9A-Z]{9,10})\b`)
	notLetterOrDigit  = regexp.MustCompile(`[^\p{L}\p{N}]+`)
)

// ownWordsOf returns the words of the account holder's name and of the texts in the headers of its files.
func ownWordsOf(holder string, p *payment.ACHProfile) []string {
	names := strings.Join([]string{holder, p.CompanyName, p.OriginName, p.DestinationName, p.Description, p.Discretionary}, " ")
	return notLetterOrDigit.Split(strings.ToUpper(names), -1)
}

// namesAnotherCompany reports whether the text of a debit, in capital letters, has a name or a company id that is not the
// account holder's. A direct debit carries the name of the company that collects it. It may carry the holder's name too, as
// that of the payer, so finding that name proves nothing. A word that Coffer does not know only makes the debit wait.
func (a *achSums) namesAnotherCompany(text string) bool {
	for _, found := range labelledCompanyID.FindAllStringSubmatch(text, -1) {
		if found[1] != a.profile.CompanyID && found[1] != a.profile.Origin {
			return true
		}
	}
	for _, word := range notLetterOrDigit.Split(text, -1) {
		isNumber := word == "" || strings.ContainsAny(word, "0123456789")
		isOwn := slices.ContainsFunc(a.ownWords, func(own string) bool { return strings.HasPrefix(own, word) }) // Banks cut names short.
		if !isNumber && !isOwn && !slices.Contains(achBankWords, word) {
			return true
		}
	}
	return false
}
