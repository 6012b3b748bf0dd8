package ledger

import (
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/personal"
	"coffer/store"
)

func (a *area) eventRoutes() []api.Route {
	return []api.Route{api.Get("/events", a.events, api.Spec{
		Summary: "List all that has happened, in its order", Operation: "listEvents",
		Description: "Events are kept for good. Ask again with the last id as after, and none is missed. " +
			"Only a key that also has the scope screening sees party.updated and screening.updated.",
		Rejections: fsm.Rejections{ledger.ErrNotReady},
	})}
}

type eventView struct {
	ID        store.ID `json:"id"`
	Type      string   `json:"type" validate:"oneof=transaction.created account.created account.updated hold.created hold.captured hold.released hold.expired hold.adjusted transaction.updated party.updated screening.updated line.created line.updated payout.created payout.updated"`
	CreatedAt api.Time `json:"createdAt"`
	Data      any      `json:"data" holds:"object" doc:"The transaction, hold, account, line or payout, or the status of a party or a screening, as the event has left it"`
}

const eventPrefix = "evt_"

func showEvent(v *store.View, e *book.Event, people *personal.Reader) eventView {
	open := textsOf(people)
	view := eventView{ID: store.ID(fmt.Sprintf("%s%016x", eventPrefix, int64(e.At))), Type: book.EventNames[e.Type], CreatedAt: api.Time(e.At)}
	switch e.Type {
	case book.TransactionCreated, book.TransactionUpdated:
		t := e.Transaction(v)
		view.Data = showTransaction(&t, open(t.Texts))
	case book.AccountCreated, book.AccountUpdated:
		account := e.Account(v)
		view.Data = showAccount(&account, open(account.Texts))
	case book.PartyUpdated:
		p, _ := book.PartyOf(v, e.Subject)
		view.Data = showStatus(p.Name, *e.Screened)
	case book.ScreeningUpdated:
		view.Data = showStatus(string(e.Subject), *e.Screened)
	case book.LineCreated, book.LineUpdated:
		view.Data = showBankLine(v, e.Line, people)
	case book.PayoutCreated, book.PayoutUpdated:
		view.Data = showPayout(e.Payout(v), people.Text)
	default:
		h := e.Hold(v)
		h.Transaction = e.Capture
		if e.Height != 0 && e.Capture == "" {
			f := ledger.FactAt(v, e.Height-1)
			h.Transaction = f.TransactionID()
		}
		view.Data = showHold(v, h, open(h.Texts))
	}
	return view
}

type eventsRequest struct {
	After string `query:"after" doc:"The id of the last event that you have"`
	paging

	at store.Time
}

// Check finds the time after which the page begins.
func (r *eventsRequest) Check() *api.Violation {
	digits, prefixed := strings.CutPrefix(r.After, eventPrefix)
	at, err := strconv.ParseUint(digits, 16, 62)
	isEventID := prefixed && len(digits) == 16 && err == nil
	if r.After != "" && !isEventID {
		return &api.Violation{Field: "after", Reason: "must be the id of an event"}
	}
	if len(r.Cursor) == 8 && r.Cursor[0] < 1<<6 {
		at = max(at, binary.BigEndian.Uint64(r.Cursor))
	} else if len(r.Cursor) > 0 {
		return &api.Violation{Field: "cursor", Reason: "must be the nextCursor of this list"}
	}
	r.at = store.Time(at)
	return nil
}

type eventList struct {
	Items []eventView `json:"items"`
	Next  api.Cursor  `json:"nextCursor,omitzero"`
}

func (a *area) events(c *api.Call, in eventsRequest) (out eventList, err error) {
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		visible := book.Events
		if hasScreeningScope(c, v) {
			visible = book.EventsWithScreening
		}
		rows := func(yield func(store.Time, book.Event) bool) {
			visible(v, l, in.at)(func(e book.Event) bool { return yield(e.At, e) })
		}
		cursor := func(at store.Time) api.Cursor { return binary.BigEndian.AppendUint64(nil, uint64(at)) }
		people := a.Personal.In(v)
		out.Items, out.Next = page(c, in.paging, rows, cursor, func(e book.Event) (eventView, bool) { return showEvent(v, &e, people), true })
		return nil
	})
	return out, err
}

// webhookMessages returns the webhook message for an event. The message has the same id and body as
// the event has in the list of events.
func (a *area) webhookMessages(v *store.View, published outbox.Event) []api.Message {
	at, _ := published.Number("at")
	e, ok := book.EventAt(v, published.Tenant, store.Time(at))
	if !ok {
		return nil
	}
	view := showEvent(v, &e, a.Personal.In(v))
	return []api.Message{{ID: view.ID, Type: view.Type, Data: view}}
}
