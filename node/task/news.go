package task

import (
	"context"
	"errors"
	"time"

	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/http/api/clock"
	"coffer/store"
)

// News sums up in mails what users have not read after a pause: many notices are one
// mail, and what they have seen meanwhile is none.
func News(pause time.Duration) Task {
	return Task{
		Name: "news",
		Next: func(r store.Reader, _ store.Time) (store.Time, bool) {
			at, ok := outbox.NewsSince(r)
			return at.Add((pause + pause/4).Microseconds()), ok // a little late, so that one pass takes many
		},
		Pass: func(ctx context.Context, lead Lead) error {
			var news outbox.Digest
			err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
				news = outbox.NewsUntil(v, store.TimeOf(clock.Now(lead).Add(-pause)))
				return nil
			})
			if err != nil || news.To == news.From {
				return err
			}
			_, err = outbox.MailNews.Submit(lead.Caller(ctx), lead, news)
			if errors.Is(err, outbox.ErrDispatched) {
				return nil // another leader has been faster
			}
			return err
		},
	}
}
