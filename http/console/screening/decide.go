package screening

import (
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/service/screening/cases"
)

// verdictWords are the words of one decision.
type verdictWords struct {
	open, button string // "Block…", "Block"
	done         string // "Blocked"
	hint         string // says what the reason should name
}

var verdicts = map[screening.Verdict]verdictWords{
	screening.FalseAlarm: {"Clear…", "Clear as a false alarm", "Cleared as a false alarm", "Explain how you established that this is a false alarm."},
	screening.Block:      {"Block…", "Block under sanctions", "Blocked", "Explain what confirms the match. Your reason becomes the text of the report to the authority."},
	screening.Reject:     {"Reject…", "Reject the payment", "Rejected the payment", "Explain why the payment is prohibited. Your reason becomes the text of the report to the authority."},
	screening.Release:    {"Release…", "Release the block", "Released the block", "Name the licence or the delisting that allows the release."},
	screening.Report:     {"Report…", "Close with a report", "Closed with a report", "Explain what is suspicious. Your reason becomes the text of the report to the authority."},
}

const drafts = " Coffer drafts a report, which you must file with the authority within ten business days."

// effectOf says what a verdict does to a case.
func effectOf(v *console.Visit, c *screening.Case, verdict screening.Verdict) string {
	isPayment := holdsPayment(c)
	isBooked := isPayment && c.Subject.Kind != screening.Payment // A ledger's own program moves its money.
	switch {
	case verdict == screening.FalseAlarm && c.Subject.Kind == screening.Alert:
		return "The case is closed. A later alert opens a new case."
	case verdict == screening.FalseAlarm:
		return "Any hold from this case is lifted. The same hits open no new case for a year, unless the names, date of birth or identifiers change in your records or on the list."
	case verdict == screening.Block && stopsNobody(c):
		return "The hit is recorded as a true match. No money is blocked." + drafts
	case verdict == screening.Block && c.Platform == book.Platform && c.Subject.Kind == screening.Payout:
		return "The money stays held on its account, and the payout can be neither sent nor cancelled." + drafts
	case verdict == screening.Block && c.Platform == book.Platform && c.Subject.Kind == screening.Credit:
		return "The statement line stays unmatched, and can be neither booked nor returned to the payer." + drafts
	case verdict == screening.Block && isBooked:
		return "The money moves to the account for blocked funds. It is not returned to the sender." + drafts
	case verdict == screening.Block && isPayment:
		return "Your application cannot book this payment: the ledger refuses any transaction that carries its screening id. Coffer does not freeze the money, so your application must do that." + drafts
	case verdict == screening.Block:
		return "No money can leave this party’s accounts until the block is released. Incoming payments are still credited." + drafts
	case verdict == screening.Reject && isCreditAtRetired(v, c.Subject):
		return "The bank account is retired, so the money is not returned yet, and its line stays unmatched. A treasurer can return it once an operator has put the bank account back in use." + drafts
	case verdict == screening.Reject && isBooked:
		return "The money goes back to its sender, so choose this only if no sanctioned party has an interest in it." + drafts
	case verdict == screening.Reject:
		return "Your application can never book this payment: the ledger refuses any transaction that carries its screening id." + drafts
	case verdict == screening.Release && isPayment:
		return "The block ends, and this payment continues. Another payment to the same party opens a new case."
	case verdict == screening.Release:
		return "The block ends, and money can leave again. A new or changed entry on a sanctions list opens a new case."
	}
	return "The case is closed, and no payment or account is blocked." + drafts
}

// decisionAsks are the forms for the verdicts that a case allows. Each names the revision that the reader sees.
func decisionAsks(v *console.Visit, c *screening.Case) (asks []console.Ask) {
	for _, verdict := range cases.Takes(v.View, c) {
		words := verdicts[verdict]
		asks = append(asks, console.Ask{
			Open: words.open, Question: console.Text("<b>%v?</b> %v %v", words.button, effectOf(v, c, verdict), countsWords(v, verdict)),
			Fields: []console.Field{reasonField(words.hint)}, Button: words.button, Grave: verdict == screening.Reject,
			Request: decideRequestOf(v, c, verdict),
			Done:    console.Text("<b>%v.</b>", words.done), Refused: "Not decided",
		})
	}
	return asks
}

// decideRequestOf names the revision that the reader sees, so the case is decided only while it has that.
func decideRequestOf(v *console.Visit, c *screening.Case, verdict screening.Verdict) console.Request {
	return request(v, "/decide", map[string]any{"case": c.ID, "revision": c.Revision, "verdict": verdict})
}

// countsWords says when a decision of the reader takes effect.
func countsWords(v *console.Visit, verdict screening.Verdict) string {
	act := screening.Decision{Verdict: verdict}.Act(v.Console().Tenant())
	if act.TakesTwo(v.View) {
		return "A second officer must approve this decision."
	}
	return "This takes effect immediately."
}

func reasonField(hint string) console.Field {
	return console.Field{Name: "reason", Label: "Reason", Type: "textarea", Hint: hint + " The customer never sees this reason."}
}
