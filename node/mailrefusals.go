package node

import (
	"time"

	"coffer/http/service/mail"
)

// A mail server that rejects one mail usually rejects all of them. So each distinct error is logged and alerted at most once
// in these intervals.
const (
	refusalLogEvery   = time.Minute
	refusalAlertEvery = time.Hour
)

// deferralsTolerated is the number of attempts from which a deferred mail causes an alert. Greylisting ends within the
// minutes that these attempts take, whereas a lasting error such as Postfix's "454 4.7.1 Relay access denied" needs an
// operator.
const deferralsTolerated = 4

// noteMailRefusals returns the function that the mail task calls for each mail that the server did not accept. The function
// counts the failure, logs it, and sends an alert if an operator has to act. It is not safe for concurrent use.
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
			n.alert("outgoing mail is queued and cannot be sent: " + r.Error())
		}
	}
}
