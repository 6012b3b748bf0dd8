package api

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"runtime/debug"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Message is what a user hears of an event, in the words of a surface.
type Message struct {
	User store.ID // whose subscriptions and streams get it, beside those of the whole tenant
	Type string   // "transfer.completed"
	Data any      // the object as the user's own GET shows it
	ID   store.ID // of its letter, where the surface has an id for the event; no other letter may have it
}

// Teller makes the messages of an event. It is asked once, and what it says is kept:
// every attempt to deliver it has the same bytes. A command that has moved money many
// times is told entry by entry: First is the one to tell, Count how many are left with it.
type Teller func(v *store.View, e outbox.Event) []Message

// Supplement adds messages to an event of any kind. It is asked after the tellers of all areas, whose letters are told.
type Supplement func(v *store.View, e outbox.Event, told []Letter) []Message

// Letter is a message with what a surface writes around it.
type Letter struct {
	ID     store.ID // receivers drop what they have seen before
	User   store.ID // whom it is for
	Type   string
	Module string // name of the area that tells it
	At     store.Time
	Data   any
}

// Tell writes what an event means to the users of a surface; entry is that of its
// position. An error says that a teller has failed on it, and why.
func (s *Surface) Tell(v *store.View, e outbox.Event, entry uint64) (letters []Letter, err error) {
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case store.Corruption, *store.ArchiveError:
			panic(fault)
		case error:
			err = fmt.Errorf("tell %s %s: %w\n%s", e.Kind, e.ID, fault, debug.Stack())
		default:
			err = fmt.Errorf("tell %s %s: %v\n%s", e.Kind, e.ID, fault, debug.Stack())
		}
	}()
	if tenant := e.TenantIn(v); tenant != "" && !identity.Within(v, tenant, s.Tenant) {
		return nil, nil
	}
	add := func(area *Area, messages []Message) {
		for _, m := range messages {
			hash := sha256.Sum256(fmt.Appendf(nil, "%s %s %d %d", s.Name, e.ID, entry, len(letters)))
			id := store.ID("evt_" + hex.EncodeToString(hash[:16])) // the same whoever tells it
			if s.Webhooks.ID != nil {
				id = s.Webhooks.ID(e.At, hash)
			}
			letters = append(letters, Letter{ID: cmp.Or(m.ID, id), User: m.User, Type: m.Type, Module: area.Name, At: e.At, Data: m.Data})
		}
	}
	for i := range s.Areas {
		if tell := s.Areas[i].Tellers[e.Kind]; tell != nil {
			add(&s.Areas[i], tell(v, e))
		}
	}
	for i := range s.Areas {
		if supplement := s.Areas[i].Supplement; supplement != nil {
			add(&s.Areas[i], supplement(v, e, letters))
		}
	}
	return letters, nil
}

// Signing is one attempt to deliver a letter, to be signed.
type Signing struct {
	ID      store.ID
	Type    string
	At      time.Time
	Secrets []string // the newest first, then one that was replaced lately
	Body    []byte
}

// MAC is what most webhooks are signed with: HMAC-SHA-256 of a timestamp, a dot and the
// body, in hexadecimal.
func MAC(secret, timestamp string, body []byte) string {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(timestamp + "."))
	mac.Write(body)
	return hex.EncodeToString(mac.Sum(nil))
}

// Webhooks is how a surface writes letters to targets outside, and proves to them that
// it has.
type Webhooks struct {
	Types []string // of letters, for developers
	// Signature tells developers how to check one. It is empty where that covers the timestamp and the body.
	Signature string
	// Retries tells developers for how long a failed event is sent again. It is empty where the last delay ends the retries.
	Retries string
	Write   func(l Letter) ([]byte, error)
	Sign    func(h http.Header, s Signing)
	// Body is a value of the type that Write encodes. If that has no member "data", the members of the data stand beside its own.
	Body any
	// Headers describe those that Sign sets.
	Headers []Parameter
	// ID makes the id of a letter where a contract shows its own form; may be nil.
	ID func(at store.Time, random [32]byte) store.ID
}

// Request is the signed request that brings a letter to a target.
func (w *Webhooks) Request(ctx context.Context, url string, s Signing) (*http.Request, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(s.Body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("User-Agent", "Coffer")
	w.Sign(request.Header, s)
	return request, nil
}
