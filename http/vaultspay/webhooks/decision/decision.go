// Package decision asks a partner about a card payment while its money is on hold.
package decision

import (
	"context"
	"crypto/rand"
	"encoding/json/v2"
	"io"
	"net/http"
	"time"

	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/clock"
	"coffer/http/vaultspay/webhooks/letter"
	"coffer/store"
)

const (
	maxAnswerBytes = 16 << 10
	maxReasonRunes = 120
)

// Verdict is what a partner has said.
type Verdict struct {
	Answered bool // in time and in due form; else the endpoint's default decides
	Approved bool
	Reason   string // the partner's own words, in the clear
}

// Ask calls the endpoint that outbox.Decider has named, once, and waits no longer than
// its timeout. The members of data make the body.
func Ask(ctx context.Context, s api.Services, subscription store.ID, data any) Verdict {
	ctx = context.WithoutCancel(ctx) // a processor that hangs up must not turn a refusal into the default
	reading, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	var to target
	now := store.TimeOf(clock.Now(s.Reader))
	err := s.Reader.Read(reading, fsm.Linearizable, func(v *store.View) error {
		key, err := s.Personal.Find(v, "")
		if e, ok := outbox.GetSubscription(v, subscription); ok && err == nil && !e.Stopped(v, now) {
			to = target{key.Text(e.URL), e.Secrets(now, key.Text), time.Duration(e.TimeoutMillis) * time.Millisecond, clock.Real(s.Reader)}
		}
		return err
	})
	if err != nil {
		s.Logger.Warn("a partner cannot be asked for a decision", "subscription", subscription, "err", err)
		return Verdict{}
	}
	if to.url == "" { // The endpoint has stopped with its credential, so its onTimeout decides.
		return Verdict{}
	}
	return to.ask(ctx, s.Egress, now, data)
}

// target is an endpoint in the clear.
type target struct {
	url      string
	secrets  []string
	timeout  time.Duration
	signedAt time.Time
}

func (t target) ask(ctx context.Context, client *http.Client, now store.Time, data any) Verdict {
	ctx, cancel := context.WithTimeout(ctx, t.timeout)
	defer cancel()
	request, err := t.request(ctx, now, data)
	if err != nil {
		return Verdict{}
	}
	answer, err := client.Do(request)
	if err != nil {
		return Verdict{}
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return Verdict{}
	}
	return read(answer.Body)
}

func (t target) request(ctx context.Context, now store.Time, data any) (*http.Request, error) {
	var random [32]byte
	rand.Read(random[:])
	l := api.Letter{ID: letter.Webhooks.ID(now, random), Type: outbox.DecisionRequest, At: now, Data: data}
	body, err := letter.Webhooks.Write(l)
	if err != nil {
		return nil, err
	}
	return letter.Webhooks.Request(ctx, t.url, api.Signing{ID: l.ID, Type: l.Type, At: t.signedAt, Secrets: t.secrets, Body: body})
}

// Reply is the body with which a partner answers.
type Reply struct {
	Approved *bool `json:"approved" nullable:"false"`
	Reason   any   `json:"reason,omitempty" holds:"string"` // a refusal counts whatever it gives as its reason
}

func read(body io.Reader) Verdict {
	var said Reply
	if json.UnmarshalRead(io.LimitReader(body, maxAnswerBytes), &said) != nil || said.Approved == nil {
		return Verdict{}
	}
	text, _ := said.Reason.(string)
	reason := []rune(text)
	return Verdict{Answered: true, Approved: *said.Approved, Reason: string(reason[:min(len(reason), maxReasonRunes)])}
}
