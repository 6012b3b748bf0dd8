package bankimport

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/rail/statement"
)

const rejects = "RJCT"

var (
	// isoReason is the form of ISO's codes that name a cause. NARR, MS02, MS03 and a bank's own codes name none.
	isoReason = regexp.MustCompile(`^((AB|AC|AG|AM|BE|CH|CN|DS|DT|ED|FF|FR|MD|RC|RR|SL|TA|TD|TM)\d\d|DS0[A-H]|AGNT|CNOR|CURR|CUST|DNOR|FOCR|FRAD|LEGL)$`)
	// payeeReasons say that the payee's account, name or bank is wrong, which holds for every copy of a payout.
	payeeReasons = []string{"AC01", "AC03", "AC04", "AC06", "AC07", "AC14", "AG01", "BE01", "BE04", "BE06", "CNOR", "MD07", "RC01", "RC04", "RC07", "RR03"}
	// emptyWords are explanations that only say that there is none.
	emptyWords = regexp.MustCompile(`(?i)^\W*((file|batch|payment|transaction|order|message)\W+)?(is |was )?(rejected|refused|declined|failed|error|rjct|narr|narrative|unknown|other|n/?a|abgelehnt)?\W*$` +
		`|(?i)not ?(specified|provided)|unspecified|no reason|contact (your|the|us)|\bsee\b`)
)

// findingOf says what a status means for a payout. It is empty for one that decides nothing, such as "pending".
func findingOf(s statement.Status) payment.Finding {
	switch strings.ToUpper(s.Verdict) {
	case rejects:
		return rejectionOf(s)
	case "ACTC", "PART":
		return payment.Checked
	case "ACCP", "ACSP", "ACSC", "ACCC", "ACWC", "ACWP", "ACFC", "ACIS", "ACPD":
		return payment.Accepted
	case "RVNM", "RVMC":
		return payment.NameMismatch
	case "", "RCVD", "PDNG", "PATC", "RCVC", "RVCM", "RVNA", "RVNC":
		return ""
	}
	return payment.Unexplained // cancelled, blocked, or a status that is not known here
}

// rejectionOf takes a rejection without a cause for that of a copy, since Coffer cannot know how often a file was sent.
func rejectionOf(s statement.Status) payment.Finding {
	switch {
	case s.Duplicate:
		return payment.Duplicate
	case slices.Contains(payeeReasons, s.Code):
		return payment.Unpayable
	case isoReason.MatchString(s.Code), !emptyWords.MatchString(s.Words):
		return payment.Rejected
	}
	return payment.Unexplained
}

// inherit completes the status of a block or a payment by that of what contains it. The reason of an
// outer status counts only for the same verdict, but "duplicate" counts at every level.
func inherit(inner, outer statement.Status) statement.Status {
	inner.Verdict = cmp.Or(inner.Verdict, outer.Verdict)
	inner.Duplicate = inner.Duplicate || outer.Duplicate
	if inner.Verdict == outer.Verdict || outer.Verdict == "" {
		inner.Code = cmp.Or(inner.Code, outer.Code)
		inner.Words = cmp.Or(inner.Words, outer.Words)
	}
	return inner
}
