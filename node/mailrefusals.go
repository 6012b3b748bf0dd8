package node

import (
	"time"

	"coffer/http/service/mail"
)

// A server that refuses one mail mostly refuses all, so each code is logged and told only so often.
const (
	refusalLogEvery   = time.Minute
	refusalAlertEvery = time.Hour
)

// deferralsTolerated is how often a mail may be put off before that needs a person. Greylisting
// ends within these minutes; Postfix's "454 4.7.1 Relay access denied" does not.
const deferralsTolerated = 4

// noteMailRefusals returns the function with which the task for mail counts, logs and tells
// of each mail that was not taken. It is not safe for concurrent use.
func (n *Node) noteMailRefusals() func(r mail.Refusal, attempts int64) {
	logged, alerted := map[mail.Refusal]time.Time{}, map[mail.Refusal]time.Time{}
	return func(r mail.Refusal, attempts int64) {
		n.metrics.mailRefusals.WithLabelValues(string(r.Kind), r.Code).Inc()
		if time.Since(logged[r]) >= refusalLogEvery {
			logged[r] = time.Now()
			n.logger.Warn("a mail was not taken", "kind", r.Kind, "step", r.Step, "code", r.Code, "givenUp", r.Kind == mail.Dead || r.Kind == mail.Expired)
		}
		needsPerson := r.Kind == mail.Refused || r.Kind == mail.Deferred && attempts >= deferralsTolerated
		if needsPerson && time.Since(alerted[r]) >= refusalAlertEvery {
			alerted[r] = time.Now()
			n.alert("mails wait: " + r.Error())
		}
	}
}
