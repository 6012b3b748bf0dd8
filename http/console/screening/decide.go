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
	screening.FalseAlarm: {"Clear…", "Clear as a false alarm", "Cleared as a false alarm", "Say what shows that nothing is wrong."},
	screening.Block:      {"Block…", "Block under sanctions", "Blocked", "Say what confirms the hit. It becomes the text of the report."},
	screening.Reject:     {"Reject…", "Reject the payment", "Rejected the payment", "Say what forbids the payment. It becomes the text of the report."},
	screening.Release:    {"Release…", "Release the block", "Released the block", "Name the licence or the delisting."},
	screening.Report:     {"Report…", "Close with a report", "Closed with a report", "Say what is suspicious. It becomes the text of the report."},
}

const drafts = " A report is drafted, and is due in ten business days."

// effectOf says what a verdict does to a case.
func effectOf(c *screening.Case, verdict screening.Verdict) string {
	isPayment := holdsPayment(c)
	isBooked := isPayment && c.Subject.Kind != screening.Payment // A ledger's own program moves its money.
	switch {
	case verdict == screening.FalseAlarm && c.Subject.Kind == screening.Alert:
		return "The case ends. A later alert opens a new one."
	case verdict == screening.FalseAlarm:
		return "Everything continues. These hits open no case again for a year, unless either side’s names, birth or identifiers change."
	case verdict == screening.Block && stopsNobody(c):
		return "The hit is on record as true. No money is stopped." + drafts
	case verdict == screening.Block && c.Platform == book.Platform && c.Subject.Kind == screening.Payout:
		return "The money stays held on its account, and the payout can be neither sent nor cancelled." + drafts
	case verdict == screening.Block && c.Platform == book.Platform && c.Subject.Kind == screening.Credit:
		return "The line goes on waiting, and can be neither booked nor sent back." + drafts
	case verdict == screening.Block && isBooked:
		return "The money moves to the account of blocked money, and not back to its sender." + drafts
	case verdict == screening.Block && isPayment:
		return "No transaction can name this screening. The ledger’s program has to hold the money itself." + drafts
	case verdict == screening.Block:
		return "No money leaves until the block is released. Credits arrive and stay." + drafts
	case verdict == screening.Reject && isBooked:
		return "The money goes back to its sender, so choose this only if no listed party has an interest in it." + drafts
	case verdict == screening.Reject:
		return "No transaction can name this screening, and that is final." + drafts
	case verdict == screening.Release && isPayment:
		return "The block ends, and this payment continues. Another one to the same party opens a new case."
	case verdict == screening.Release:
		return "The block ends, and money can leave again. A new or changed listing opens a new case."
	}
	return "The case ends, and stops nothing." + drafts
}

// decisionAsks are the forms for the verdicts that a case allows. Each names the revision that the reader sees.
func decisionAsks(v *console.Visit, c *screening.Case) (asks []console.Ask) {
	for _, verdict := range cases.Takes(v.View, c) {
		words := verdicts[verdict]
		asks = append(asks, console.Ask{
			Open: words.open, Question: console.Text("<b>%v?</b> %v %v", words.button, effectOf(c, verdict), countsWords(v, verdict)),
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
		return "A second officer has to agree."
	}
	return "It counts at once."
}

func reasonField(hint string) console.Field {
	return console.Field{Name: "reason", Label: "Reason", Type: "textarea", Hint: hint + " The customer never reads it."}
}
