package task

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/clock"
	"coffer/http/api/egress"
	"coffer/store"
)

const (
	answerWithin = 10 * time.Second
	promptly     = 2 * time.Second // who takes longer shares lanes with those who do not answer
	answerRead   = 4 << 10         // bytes: a short one leaves the connection open for the next
)

// sender is what a lane sends with, and where it reports each parcel.
type sender struct {
	*Courier
	lead    Lead
	reports chan report
}

// lane is what is sent to one subscription now.
type lane struct {
	subscription outbox.Subscription
	surface      *api.Surface
	url          string
	secrets      []string
	parcels      []parcel
	gone         bool // nobody is there to hear of it any more
}

// parcel is one delivery, ready to go.
type parcel struct {
	outbox.Delivery
	body   string
	erased bool // with the key of whom it was about
	answer int  // HTTP status, once it is sent
}

// load reads what is due to a subscription. Without a surface that is on it waits.
func (d *delivering) load(v *store.View, s outbox.Subscription, now store.Time, most int) (l lane, err error) {
	l = lane{subscription: s}
	var on bool
	if l.surface, on = d.surface(s.Surface); !on {
		return l, nil
	}
	if s.Stopped(v, now) {
		return l, nil
	}
	if d.slow[s.ID] {
		most = 1 // to see whether it answers again
	}
	for _, delivery := range outbox.Due(v, s.ID) {
		if delivery.NextAt > now || len(l.parcels) == most {
			break
		}
		l.parcels = append(l.parcels, parcel{Delivery: delivery})
	}
	if !present(v, s) {
		l.gone = true
		return l, nil
	}
	key, err := d.Personal.Find(v, s.Owner)
	if err != nil {
		return l, err
	}
	l.url, l.secrets = key.Text(s.URL), s.Secrets(now, key.Text)
	people := d.Personal.In(v) // the letters of a whole tenant are about many
	for i := range l.parcels {
		if l.parcels[i].body, err = people.Open(outbox.LetterOf(v, l.parcels[i].Delivery).Body); err != nil {
			return l, err
		}
		l.parcels[i].erased = l.parcels[i].body == ""
	}
	return l, nil
}

// send sends all parcels. Once the target does not answer promptly, the others stay in
// the queue: it could hold a lane for minutes, and take all of them under many names.
func (l *lane) send(ctx context.Context, d *sender) {
	var next atomic.Int64
	var slow atomic.Bool
	var workers sync.WaitGroup
	for range min(laneWorkers, len(l.parcels)) {
		workers.Go(func() {
			for at := next.Add(1); at <= int64(len(l.parcels)); at = next.Add(1) {
				p := &l.parcels[at-1]
				r := report{parcel: int(at - 1), subscription: l.subscription.ID, Attempt: outbox.Attempt{Delivery: p.ID, Before: p.Attempts}}
				switch {
				case l.gone || p.erased:
					r.Gone = true
				case slow.Load() && at > 1: // The first always goes, or a round of a feed could end without progress.
					r.unsent = true
				case !l.isStillAllowed(ctx, d.lead):
					r.unsent = true
				default:
					begun := time.Now()
					r.Error, r.Silent = l.post(ctx, d.clientFor(l), p, clock.Real(d.lead))
					r.Answer, r.DurationMillis = int64(p.answer), time.Since(begun).Milliseconds()
					if r.Error != "" {
						r.JitterPermille = rand.Int64N(outbox.MaxJitterPermille + 1)
					}
					if r.slow = r.Silent || time.Since(begun) > promptly; r.slow {
						slow.Store(true)
					}
					d.Attempted(Sent{Type: p.Type, URL: l.url, Body: p.body, Failure: r.Error})
				}
				select {
				case d.reports <- r:
				case <-ctx.Done(): // the next leader sends it again
					return
				}
			}
		})
	}
	workers.Wait()
}

// isStillAllowed looks at a tenant's webhook again before each call. A lane can take minutes, and what it has loaded must not
// leave after a revocation, nor go to a URL that has been replaced.
func (l *lane) isStillAllowed(ctx context.Context, lead Lead) (isAllowed bool) {
	if l.subscription.Number == 0 && l.subscription.Holder == "" {
		return true
	}
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		s, _ := outbox.GetSubscription(v, l.subscription.ID)
		isAllowed = s.RevokedAt == 0 && s.URL == l.subscription.URL && !s.Stopped(v, store.TimeOf(clock.Now(lead)))
		return nil
	})
	return err == nil && isAllowed
}

func (c *Courier) clientFor(l *lane) *http.Client {
	if l.subscription.Surface == book.Platform && c.LedgerClient != nil {
		return c.LedgerClient
	}
	return c.Client
}

// post does one attempt. It returns why it failed, empty if the parcel was taken.
func (l *lane) post(ctx context.Context, client *http.Client, p *parcel, now time.Time) (failure string, silent bool) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	request, err := l.surface.Webhooks.Request(ctx, l.url, api.Signing{ID: p.Letter, Type: p.Type, At: now, Secrets: l.secrets, Body: []byte(p.body)})
	if err != nil {
		return "the webhook URL is not valid", false
	}
	answer, err := client.Do(request)
	if err != nil {
		return egress.Reason(err), true
	}
	defer answer.Body.Close()
	p.answer = answer.StatusCode
	_, _ = io.CopyN(io.Discard, answer.Body, answerRead) // it was taken, however the answer ends
	if answer.StatusCode < 200 || answer.StatusCode > 299 {
		return fmt.Sprintf("status %d", answer.StatusCode), false
	}
	return "", false
}
