package task

import (
	"errors"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// hooked is a ledger with one webhook, and the receiver of that.
type hooked struct {
	*bank.Bank
	courier  *Courier
	endpoint outbox.Subscription

	mu      sync.Mutex
	respond func(id store.ID) int // a status, or 0 for no response
	calls   map[store.ID]int
	taken   map[store.ID]int
}

func always(status int) func(store.ID) int { return func(store.ID) int { return status } }

func newHooked(t *testing.T, types ...string) *hooked {
	c, b, _ := shop(t)
	h := &hooked{Bank: b, courier: c, respond: always(http.StatusOK), calls: map[store.ID]int{}, taken: map[store.ID]int{}}
	surface := c.Surfaces()[0]
	surface.Name = book.Platform
	surface.Webhooks.Sign = func(header http.Header, s api.Signing) { header.Set("Webhook-Id", string(s.ID)) }
	c.Client = &http.Client{Transport: h}
	c.Attempted = func(Sent) {}
	c.EventBody = func(*store.View, book.Feed, *book.Event, *personal.Reader) ([]byte, error) { return []byte("{}"), nil }
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "ann", "bob")
	h.endpoint = fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{Surface: book.Platform, Events: types})
	return h
}

func (h *hooked) RoundTrip(r *http.Request) (*http.Response, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	id := store.ID(r.Header.Get("Webhook-Id"))
	h.calls[id]++
	status := h.respond(id)
	if status == 0 {
		return nil, errors.New("connection refused")
	}
	if status == http.StatusOK {
		h.taken[id]++
	}
	return &http.Response{StatusCode: status, Body: http.NoBody}, nil
}

var onePayment = book.Draft{Postings: []book.Posting{bank.Move("ann", "bob", 1)}}

func (h *hooked) pay() store.ID {
	return book.EventID(fsmtest.Must(h.Machine, book.Post, onePayment).At)
}

func (h *hooked) payMany(count int) {
	fsmtest.Must(h.Machine, book.PostBatch, book.Batch{Drafts: slices.Repeat([]book.Draft{onePayment}, count)})
}

func (h *hooked) hold() {
	fsmtest.Must(h.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "bob", 1)})
}

// attempt sends one round, and does not record it.
func (h *hooked) attempt(retries bool) webhook.Report {
	r := &round{Courier: h.courier}
	h.Read(func(v *store.View) {
		h.Equal(r.load(v, feedLane{endpoint: h.endpoint.ID, retries: retries}, max(h.Clock, v.Applied().Time)), nil)
	})
	return r.send(h.Context(), bankLead{b: h.Bank})
}

func (h *hooked) record(report webhook.Report) {
	h.AsNode(func() { fsmtest.Must(h.Machine, webhook.Record, report) })
}

// deliver sends all that is due.
func (h *hooked) deliver() {
	for _, retries := range []bool{false, true} {
		for report := h.attempt(retries); len(report.Passes) > 0; report = h.attempt(retries) {
			h.record(report)
		}
	}
}

func (h *hooked) deliverAfter(wait int64) {
	h.Clock = h.Clock.Add(wait)
	h.deliver()
}

// waits checks how many events wait, and in how many rows.
func (h *hooked) waits(events, rows int64) {
	h.Helper()
	var got []int64
	h.Read(func(v *store.View) {
		p, _ := webhook.ProgressOf(v, h.endpoint.ID)
		got = []int64{p.Backlog(v).Events, p.Retries}
	})
	h.Equal(got, []int64{events, rows})
}

func (h *hooked) alarms() (count int) {
	h.Read(func(v *store.View) { count = len(webhook.Alarms(v)) })
	return count
}

func TestAnOutageOfWeeksTakesOneRowAndLosesNothing(t *testing.T) {
	for _, status := range []int{0, http.StatusInternalServerError} {
		h := newHooked(t, "transaction.created")
		h.respond = always(status)
		for range 10 {
			h.payMany(30)
			h.deliver()
			h.hold()
			h.deliverAfter(2 * store.Day)
		}
		h.waits(300, 1)
		h.Equal(h.alarms(), 1)

		h.respond = always(http.StatusOK)
		h.pay()
		h.deliver()
		h.waits(0, 0)
		h.Equal([]int{len(h.taken), h.alarms()}, []int{301, 0})
	}
}

func TestARefusedEventHoldsUpNoOtherAnd410EndsIt(t *testing.T) {
	h := newHooked(t)
	refused := h.pay()
	refusal := http.StatusBadRequest
	h.respond = func(id store.ID) int {
		if id == refused {
			return refusal
		}
		return http.StatusOK
	}
	for range 20 {
		h.payMany(10)
		h.deliver()
	}
	h.Equal([]int{len(h.taken), h.calls[refused], h.alarms()}, []int{200, 1, 0})
	h.waits(1, 1)

	refusal = http.StatusGone
	h.deliverAfter(store.Day)
	h.deliverAfter(7 * store.Day)
	h.Equal(h.calls[refused], 2)
	h.waits(0, 0)
}

func TestARoundThatFailsWhileTheWebhookIsChangedIsRetriedAtOnce(t *testing.T) {
	h := newHooked(t)
	h.respond = always(http.StatusNotFound)
	paid := h.pay()
	late := h.attempt(false)
	fsmtest.Must(h.Machine, outbox.ChangeEndpoint, outbox.Endpoint{Number: h.endpoint.Number})
	h.respond = always(http.StatusOK)
	h.record(late)
	h.deliver()
	h.Equal(h.taken, map[store.ID]int{paid: 1})
}

func TestALongRunOfRefusedEventsIsNoOutage(t *testing.T) {
	h := newHooked(t, "transaction.created")
	h.payMany(4 * laneLength)
	f := feeding{Courier: h.courier, lead: bankLead{b: h.Bank}, slots: make(chan struct{}, 1)}
	var state laneState
	nextPause := func() time.Duration {
		_, wait, err := f.sendRound(h.Context(), feedLane{endpoint: h.endpoint.ID}, &state)
		h.Equal(err, nil)
		return wait
	}
	h.respond = always(http.StatusInternalServerError)
	h.Equal(nextPause(), time.Duration(0))
	h.respond = always(http.StatusServiceUnavailable)
	h.Equal(nextPause() >= minOutagePause, true)

	welcome := h.pay()
	h.hold()
	h.respond = func(id store.ID) int {
		if id == welcome {
			return http.StatusOK
		}
		return http.StatusServiceUnavailable
	}
	h.Equal([]time.Duration{nextPause(), nextPause()}, []time.Duration{0, 0})
	h.Equal(h.taken, map[store.ID]int{welcome: 1})
}

func TestASecondOutageEndsLikeTheFirstButARefusedEventKeepsItsDelays(t *testing.T) {
	h := newHooked(t)
	h.respond = always(http.StatusInternalServerError)
	refused := h.pay()
	h.deliver()
	h.respond = func(id store.ID) int {
		if id == refused {
			return http.StatusInternalServerError
		}
		return http.StatusOK
	}
	for _, calls := range []int{2, 3, 4, 4, 4} {
		h.pay()
		h.deliver()
		h.Equal(h.calls[refused], calls)
	}
}

func TestAResendCountsWhileItsEventIsStillUnderWay(t *testing.T) {
	h := newHooked(t)
	paid := h.pay()
	late := h.attempt(false)
	fsmtest.Must(h.Machine, webhook.Resend, webhook.Resending{Number: h.endpoint.Number, Span: &late.Passes[0].Span})
	h.record(late)
	h.deliver()
	h.Equal(h.taken, map[store.ID]int{paid: 2})
}

func TestArchivedEventsWaitForTheArchiveAndNewOnesDoNot(t *testing.T) {
	h := newHooked(t)
	h.payMany(3)
	mount := h.ArchiveAway()
	fresh := h.pay()
	h.deliver()
	h.deliverAfter(store.Day)
	h.Equal(h.taken, map[store.ID]int{fresh: 1})
	h.waits(3, 1)

	mount()
	h.deliverAfter(store.Day)
	h.Equal(len(h.taken), 4)
	h.waits(0, 0)
}

// Reports are lost, late and repeated here, as when leaders change.
func TestNoOrderOfFailuresAndReportsLosesAnEvent(t *testing.T) {
	for seed := range uint64(8) {
		t.Logf("seed %d", seed)
		random := rand.New(rand.NewPCG(seed, 0))
		h := newHooked(t)
		h.misbehave(random)
		h.respond = always(http.StatusOK)
		h.deliverAfter(7 * store.Day)
		h.waits(0, 0)
		h.Read(func(v *store.View) {
			p, _ := webhook.ProgressOf(v, h.endpoint.ID)
			for e := range p.Feed().After(v, book.PositionAt(v, h.endpoint.CreatedAt)) {
				if h.taken[book.EventID(e.At)] == 0 {
					t.Fatalf("%+v is lost", e)
				}
			}
		})
	}
}

func (h *hooked) misbehave(random *rand.Rand) {
	statuses := []int{0, http.StatusInternalServerError, http.StatusBadRequest, http.StatusOK, http.StatusOK}
	reports := []webhook.Report{{}}
	for range 150 {
		salt := random.IntN(1000)
		choices := statuses[random.IntN(2) : 2+random.IntN(4)]
		h.respond = func(id store.ID) int { return choices[(salt+int(id[len(id)-1]))%len(choices)] }
		earlier := reports[random.IntN(len(reports))]
		switch step := random.IntN(10); {
		case step == 0:
			h.payMany(1 + random.IntN(80))
		case step == 1:
			h.hold()
		case step == 2:
			h.Clock = h.Clock.Add(random.Int64N(store.Day))
		case step == 3:
			h.record(earlier)
		case step == 4 && len(earlier.Passes) > 0:
			fsmtest.Must(h.Machine, webhook.Resend, webhook.Resending{Number: h.endpoint.Number, Span: &earlier.Passes[0].Span})
		default:
			report := h.attempt(random.IntN(2) == 0)
			reports = append(reports, report)
			if step > 5 {
				h.record(report)
			}
		}
	}
}
