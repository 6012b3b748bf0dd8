package bankimport

import (
	"coffer/fsm/payment"
	"coffer/http/rail/statement"
)

// recallsBeforeTheirCredits returns the debits that stand before a credit with their amount and their pay-in reference,
// as in a file that begins with the newest entry. Such a debit may be a recall without a mark, which withholds
// the credit only if that is recorded first.
func recallsBeforeTheirCredits(entries []statement.Entry) map[*statement.Entry]bool {
	debits := map[int64]map[string][]*statement.Entry{} // by the amount of a credit, and by reference
	early := map[*statement.Entry]bool{}
	for i := range entries {
		e := &entries[i]
		if e.Amount >= 0 && debits[e.Amount] == nil {
			continue
		}
		reference, found := payment.FindReference(e.Structured + "\n" + e.Text)
		switch {
		case !found:
		case e.Amount < 0:
			if debits[-e.Amount] == nil {
				debits[-e.Amount] = map[string][]*statement.Entry{}
			}
			debits[-e.Amount][reference] = append(debits[-e.Amount][reference], e)
		default:
			for _, debit := range debits[e.Amount][reference] {
				early[debit] = true
			}
			delete(debits[e.Amount], reference)
		}
	}
	return early
}
