package ledger

import (
	"encoding/binary"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *area) eventRoutes() []api.Route {
	return []api.Route{api.Get("/events", a.events, api.Spec{
		Summary: "List all that has happened, in its order", Operation: "listEvents",
		Description: "Events are kept for good. Ask again with the last id as after, and none is missed. " +
			"This list, the webhooks and the tables of coffer ledger export all read the same history. " +
			"Only a key that also has the scope screening sees party.updated and screening.updated. A capture also makes transaction.created, and " +
			"the hold of a payout has the events of any hold. Erasing a transaction, an account or a hold removes its description and metadata from its events, and from " +
			"webhooks that have not been sent. If after names an event that a restore has lost, " +
			"or an event of another ledger, the error is history_diverged. If the ledger's last transaction is archived, ledger.restored appears " +
			"only once the archive can be read. In a built-in ledger, the dates in events change with COFFER_TIMEZONE.",
		Rejections: fsm.Rejections{ledger.ErrNotReady, book.ErrDiverged},
	})}
}

type eventView struct {
	ID        store.ID `json:"id"`
	Type      string   `json:"type" validate:"oneof=transaction.created account.created account.updated hold.created hold.captured hold.released hold.expired hold.adjusted transaction.updated party.updated screening.updated line.created line.updated payout.created payout.updated transaction.erased ledger.restored account.erased hold.erased"`
	CreatedAt api.Time `json:"createdAt"`
	Data      any      `json:"data" holds:"object" doc:"The transaction, hold, account, line or payout, or the status of a party or a screening, as the event has left it"`
}

type restoreView struct {
	ID          string   `json:"id" doc:"The name of the ledger"`
	LastEventID store.ID `json:"lastEventId" doc:"Every event whose id sorts after this one and before that of the restore is lost"`
}

// EventBody returns the JSON of an event, which is the same in the list of events and in a webhook. The argument feed must
// cover only the events that the recipient may see, because the body of ledger.restored names an earlier event of that feed.
func EventBody(v *store.View, feed book.Feed, e *book.Event, people *personal.Reader) ([]byte, error) {
	return binding.AppendJSON(nil, showEvent(v, feed, e, people))
}

func showEvent(v *store.View, feed book.Feed, e *book.Event, people *personal.Reader) eventView {
	open := textsOf(people)
	view := eventView{ID: book.EventID(e.At), Type: book.EventNames[e.Type], CreatedAt: api.Time(e.At)}
	switch e.Type {
	case book.LedgerRestored:
		view.Data = restoreView{e.Ledger, book.EventID(feed.LastBefore(v, book.Position{At: e.At - 1, Height: e.Height}))}
	case book.TransactionCreated, book.TransactionUpdated, book.TransactionErased:
		view.Data = showBooked(v, e.Transaction(v), people)
	case book.AccountCreated, book.AccountUpdated, book.AccountErased:
		account := e.Account(v)
		view.Data = showAccount(&account, open(account.Texts))
	case book.PartyUpdated:
		p, _ := book.PartyOf(v, e.Subject)
		view.Data = showStatus(p.Name, *e.Screened)
	case book.ScreeningUpdated:
		view.Data = showStatus(string(e.Subject), *e.Screened)
	case book.LineCreated, book.LineUpdated:
		line := showBankLine(v, e.Line, people)
		line.BankAccount = e.BankAccount // The body of an event never changes.
		view.Data = line
	case book.PayoutCreated, book.PayoutUpdated:
		payout := showPayout(e.Payout(v), people.Text)
		payout.BankAccount = e.BankAccount
		view.Data = payout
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
	Types string `query:"types" validate:"max=1000" doc:"Only the events of these types, with commas between them"`
	paging

	at    store.Time
	types []string
}

// Check parses the query. The page begins behind the later of the events that "after" and the cursor name.
func (r *eventsRequest) Check() *api.Violation {
	at, violation := parseEventID("after", r.After)
	if violation != nil {
		return violation
	}
	if len(r.Cursor) == 8 && r.Cursor[0] < 1<<6 {
		at = max(at, store.Time(binary.BigEndian.Uint64(r.Cursor)))
	} else if len(r.Cursor) > 0 {
		return &api.Violation{Field: "cursor", Reason: "must be a nextCursor that this list has returned"}
	}
	r.at = at
	if r.Types != "" {
		r.types = strings.Split(r.Types, ",")
	}
	return checkEventTypes(r.types)
}

func (r *eventsRequest) wants(e *book.Event) bool {
	isAlwaysWanted := len(r.types) == 0 || e.Type == book.LedgerRestored
	return isAlwaysWanted || slices.Contains(r.types, outbox.AllTypes) || slices.Contains(r.types, book.EventNames[e.Type])
}

// parseEventID returns the time that an event id encodes, or zero for an empty id.
func parseEventID(field, id string) (store.Time, *api.Violation) {
	digits, prefixed := strings.CutPrefix(id, book.EventPrefix)
	at, err := strconv.ParseUint(digits, 16, 62)
	isEventID := prefixed && len(digits) == 16 && err == nil
	if id != "" && !isEventID {
		return 0, &api.Violation{Field: field, Reason: "must be the id of an event"}
	}
	return store.Time(at), nil
}

func checkEventTypes(types []string) *api.Violation {
	for _, name := range types {
		if name != outbox.AllTypes && !slices.Contains(book.EventNames[:], name) {
			return &api.Violation{Field: "types", Reason: "must be * or one of " + strings.Join(book.EventNames[:], ", ")}
		}
	}
	return nil
}

// checkEventExists returns book.ErrDiverged if the ledger has no event at the given time, for example because a restore has
// lost it. Unless the ledger is built in, the error names the last earlier event that the caller may see. The time zero means
// the beginning of the feed, and is always accepted.
func checkEventExists(c *api.Call, v *store.View, l book.Ledger, at store.Time) error {
	if at == 0 {
		return nil
	}
	if _, found := (book.Feed{Ledger: l, WithScreening: true}).At(v, at); found {
		return nil
	}
	if l.BuiltIn() {
		return book.ErrDiverged
	}
	visible := book.Feed{Ledger: l, WithScreening: hasScreeningScope(c, v)}
	last := book.EventID(visible.LastBefore(v, book.PositionAt(v, at)))
	return book.ErrDiverged.With(fsm.Text("lastEventId", string(last)))
}

type eventList struct {
	Items []eventView `json:"items"`
	Next  api.Cursor  `json:"nextCursor,omitzero"`
}

func (a *area) events(c *api.Call, in eventsRequest) (out eventList, err error) {
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		if !legacyListsAfterLostEvents(v) {
			if err := checkEventExists(c, v, l, in.at); err != nil {
				return err
			}
		}
		feed := book.Feed{Ledger: l, WithScreening: hasScreeningScope(c, v)}
		rows := func(yield func(store.Time, book.Event) bool) {
			feed.After(v, book.PositionAt(v, in.at))(func(e book.Event) bool { return yield(e.At, e) })
		}
		cursor := func(at store.Time) api.Cursor { return binary.BigEndian.AppendUint64(nil, uint64(at)) }
		people := a.Personal.In(v)
		out.Items, out.Next = page(c, in.paging, rows, cursor, func(e book.Event) (eventView, bool) {
			isErased := l.BuiltIn() && e.Type == book.TransactionCreated && ledger.ErasedAt(v, e.Height)
			if isErased || !in.wants(&e) {
				return eventView{}, false
			}
			return showEvent(v, feed, &e, people), true
		})
		return nil
	})
	return out, err
}

// webhookMessages returns the webhook message for an event from before version 5. The message has the same id and body as
// the event has in the list of events.
func (a *area) webhookMessages(v *store.View, published outbox.Event) []api.Message {
	at, _ := published.Number("at")
	l, _ := book.Find(v, published.Tenant)
	feed := book.Feed{Ledger: l, WithScreening: true}
	e, ok := feed.At(v, store.Time(at))
	if !ok {
		return nil
	}
	view := showEvent(v, feed, &e, a.Personal.In(v))
	return []api.Message{{ID: view.ID, Type: view.Type, Data: view}}
}
