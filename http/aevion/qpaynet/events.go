package qpaynet

import (
	"errors"
	"fmt"
	"net/http"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/secret"
	"coffer/store"
)

const codeStreams = "too_many_sse_connections"

func (a *Area) eventRoutes() []api.Route {
	return []api.Route{
		api.Get("/admin/events", a.events, api.Spec{
			Summary: "Live stream of what all users hear of", Auth: api.Bearer, Roles: administrators,
			Media: []string{"text/event-stream"}, Codes: []string{codeStreams},
			Reads: []api.Parameter{api.LastEventID}, Streams: map[string]any{"hello": greeting{}, "drift_alert": driftAlert{}},
			Description: "Server-sent events: first hello, then those of webhooks, with the same bodies. Last-Event-ID goes on behind an event; what was sent with it may come again. " +
				"drift_alert comes as long as the answer of /admin/reconcile is not ok: at the beginning, and when its reasons change.",
		}),
	}
}

// mostStreams is how many an administrator may have open on one node.
const mostStreams = 5

// eventStream is one administrator's.
type eventStream struct {
	*Area
	surface *api.Surface
	next    outbox.Position
	hello   bool   // has been said
	faults  string // of the books, as told last
}

func (a *Area) events(c *api.Call, _ api.Empty) (out eventStream, err error) {
	out = eventStream{Area: a, surface: c.Surface()}
	err = c.Read(func(v *store.View) error {
		out.next = resume(v, c.Header("Last-Event-Id"))
		return nil
	})
	return out, err
}

// resume is the position that a client has seen all before, or the end of the events if
// it names none that there is.
func resume(v *store.View, last string) outbox.Position {
	var p outbox.Position
	length := outbox.Length(v)
	_, err := fmt.Sscanf(last, "%d.%d", &p.Event, &p.Entry)
	if err != nil || p.Event > length || p.Entry > 0 && (p.Event == length || p.Entry >= outbox.At(v, p.Event).Count) {
		return outbox.Position{Event: length}
	}
	return p
}

// Respond streams until one side ends it.
func (s *eventStream) Respond(c *api.Call, w http.ResponseWriter) error {
	if !s.streams.Join(c, mostStreams) {
		return &api.Problem{Kind: fsm.Limited, Code: codeStreams}
	}
	defer s.streams.Leave(c)
	return api.Stream{Services: s.Services, Next: s.news}.Respond(c, w)
}

// Bounds of what is looked at and sent at once.
const (
	streamedEvents = 1024
	streamedBytes  = 256 << 10
)

// news appends what the events behind the position mean to users of this surface.
func (s *eventStream) news(v *store.View, dst []byte) (text []byte, more bool, err error) {
	if !s.hello {
		s.hello = true
		dst = fmt.Appendf(dst, "event: hello\nid: %d.%d\ndata: {\"service\":\"qpaynet\"}\n\n", s.next.Event, s.next.Entry)
	}
	if dst, err = s.alert(v, dst); err != nil {
		return dst, false, err
	}
	length := outbox.Length(v)
	for range streamedEvents {
		if s.next.Event >= length || len(dst) >= streamedBytes {
			break
		}
		entry := s.next.Entry
		e, behind := s.next.Next(v)
		letters, err := s.surface.Tell(v, e, entry)
		if errors.Is(err, secret.ErrDataKey) {
			return dst, false, err
		}
		if err != nil {
			s.Logger.Error("an event cannot be streamed", "err", err)
		}
		if dst, err = s.write(v, dst, letters, behind); err != nil {
			return dst, false, err
		}
		s.next = behind
	}
	return dst, s.next.Event < length, nil
}

// greeting describes the data of the event hello.
type greeting struct {
	Service string `json:"service"`
}

// driftAlert is the data of an event that stands in no log: everybody who listens sees
// the same books.
type driftAlert struct {
	Reasons []string `json:"reasons"`
}

// alert appends what is wrong with the books, if that is news.
func (s *eventStream) alert(v *store.View, dst []byte) ([]byte, error) {
	faults := payment.Faults(v, s.surface.Tenant)
	told := strings.Join(faults, "; ")
	if told == s.faults {
		return dst, nil
	}
	if s.faults = told; told == "" {
		return dst, nil
	}
	body, err := binding.AppendJSON(nil, driftAlert{faults})
	return fmt.Appendf(dst, "event: drift_alert\ndata: %s\n\n", body), err
}

// write appends letters. Only the last one has an id, so a client that has seen the
// first ones alone gets all again.
func (s *eventStream) write(v *store.View, dst []byte, letters []api.Letter, behind outbox.Position) ([]byte, error) {
	written := len(dst)
	for _, l := range letters {
		if _, own := identity.Get(v, s.surface.Tenant, l.User); !own {
			continue // of another tenant
		}
		body, err := s.surface.Webhooks.Write(l)
		if err != nil {
			return dst, err
		}
		dst = fmt.Appendf(dst, "event: %s\ndata: %s\n", l.Type, body)
		written = len(dst)
		dst = append(dst, '\n')
	}
	if written == len(dst) {
		return dst, nil
	}
	return fmt.Appendf(dst[:written], "id: %d.%d\n\n", behind.Event, behind.Entry), nil
}
