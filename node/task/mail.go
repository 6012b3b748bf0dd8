package task

import (
	"context"
	"errors"

	"coffer/fsm/outbox"
	"coffer/http/api/clock"
	"coffer/store"
)

// mailsPerPass bounds one pass of Mail.
const mailsPerPass = 64

// Mail hands waiting mails to the operator's server. While that does not answer, all wait;
// a node that fails between sending and recording lets the next leader send once more.
func Mail(deliver func(context.Context, []outbox.Waiting, store.Time) ([]outbox.Posted, error)) Task {
	return dueRows("mail", values(outbox.MailsDue), func(w outbox.Waiting) store.Time { return w.Due }, mailsPerPass,
		func(ctx context.Context, lead Lead, due []outbox.Waiting) error {
			posted, err := deliver(ctx, due, store.TimeOf(clock.Now(lead)))
			if len(posted) == 0 {
				return err
			}
			return errors.Join(err, submit(ctx, lead, outbox.RecordMails, outbox.PostedMails{Mails: posted}))
		})
}
