package monitor

import (
	"coffer/fsm/screening"
	"coffer/store"
)

// noticePause is how long a judge raises no further notice about a customer. It only keeps the log small, because the
// state machine decides which notices reach officers.
const noticePause = store.Day

// isCut reports whether the hours of a rule have more entries than it looks at.
func isCut(window []payment, hours int64) bool {
	_, before := within(window, hours)
	return len(before) >= MaxPayments
}

// notice adds the notice that a rule has not seen all that it should have when it judged a payment.
func (j *Judge) notice(r *reader, rule int, c *customer, p *payment, out *judged) {
	if p.at < j.quietUntil[c.ref.ID] && !j.repeatsNotices {
		return
	}
	j.quietUntil[c.ref.ID] = p.at.Add(noticePause)
	out.notices = append(out.notices, alert{rule: rule, customer: c, payments: []payment{*p}, isNotice: true})
}

// noticeOf returns what a notice has in the place of the rule that it is about.
func noticeOf(rule screening.Rule) screening.Rule {
	return screening.Rule{Name: screening.TooManyEntries, Count: MaxPayments, Hours: rule.Hours, Days: rule.Days}
}
