package events

import (
	"net/http"
	"time"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/store"
)

// mostStreams is how many a user may have open on one node.
const mostStreams = 32

// glancesPerRow is how many events are passed over in the time that reading a row takes.
const glancesPerRow = 32

type stream struct {
	area *area
	feed *feed
}

// listen judges the id by the newest state of the cluster, so that a node which lags
// behind the one that gave it does not take it for unknown.
func (a *area) listen(c *api.Call, _ api.Empty) (out stream, err error) {
	err = c.Read(func(v *store.View) error {
		out = stream{a, openFeed(v, c.Actor(), c.Header("Last-Event-Id"), store.TimeOf(c.Time()))}
		return nil
	})
	if err == nil {
		c.Examined(int(out.feed.missed / glancesPerRow))
	}
	return out, err
}

// Respond streams until one side ends it.
func (s stream) Respond(c *api.Call, w http.ResponseWriter) error {
	if !s.area.listeners.Join(c, mostStreams) {
		return &api.Problem{Kind: fsm.Limited, Code: api.CodeRateLimit, RetryAfter: time.Minute}
	}
	defer s.area.listeners.Leave(c)
	return api.Stream{Services: s.area.Services, Next: s.feed.news, Last: s.feed.last}.Respond(c, w)
}
