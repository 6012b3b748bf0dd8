package bankimport

import (
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// A customer may pay in the very amount of a payout that comes back by ACH. The credit for a return has only what the payout's
// entry had. So unless that entry had a deposit reference, a line with one is not its credit, and neither waits for the other.

// referenceEnd is a deposit reference without its first letter.
var referenceEnd = regexp.MustCompile(`^F\d`)

// hasNoReference reports whether a payout has left by ACH without a deposit reference in its names and texts. The customer
// chooses those, and could try to have the credit for the return booked as a deposit. It is false once they are erased.
func hasNoReference(v *store.View, people *personal.Reader, p *payment.Payment) bool {
	if p.Out.ACH.Trace == "" {
		return false
	}
	to := bankexport.PayeeOf(v, people, p)
	mayBeReference := func(text string) bool { // The bank may cut the texts, and put the digits of another one behind the letters.
		compact := notLetterOrDigit.ReplaceAllString(bankfile.ACHText(text), "")
		return strings.Contains(compact, "RF") || referenceEnd.MatchString(compact)
	}
	return to.Number != "" && !slices.ContainsFunc([]string{to.Owner, to.Payer.Name, to.Note, to.Number}, mayBeReference)
}

func isInFileOfReturns(p payment.Payment) bool { return p.Out.ACH.ReturnedIn.ID != 0 }

// withoutACHReturns leaves out the transactions that a file of returns has posted. The bank credits those in full, so
// they are no part or sum of deposits, and doubtManualReturns has dealt with the credits of their very amount.
func (p *planner) withoutACHReturns(posted []book.Unstated, since payment.Day) []book.Unstated {
	if _, sendsACH := payment.OriginatorOf(p.view, p.tenant); !sendsACH || len(posted) == 0 {
		return posted
	}
	isReturn := map[uint64]bool{}
	for _, payout := range payment.UnstatedReturns(p.view, p.tenant, since) {
		if isInFileOfReturns(payout) && payout.Out.ReturnTransaction != "" {
			isReturn[ledger.HeightOf(payout.Out.ReturnTransaction)] = true
		}
	}
	return slices.DeleteFunc(posted, func(u book.Unstated) bool { return isReturn[u.Height] })
}
