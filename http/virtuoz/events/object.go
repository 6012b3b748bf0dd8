package events

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/fsm/regulatory"
	"coffer/http/api/binding"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

var errNoObject = fsm.Reject(fsm.NotFound, "aggregate_not_found")

// Address names an object in a path.
type Address struct {
	Type history.Aggregate `path:"aggregate_type" doc:"user, escrow, transaction, withdrawal, ticket, document, report or travel_rule"`
	ID   store.ID          `path:"aggregate_id" doc:"Of a document: kind:slug:locale"`
}

// object is anything with events.
type object struct {
	origin   []history.Event // stand before those of the trail
	trail    history.Trail
	keptFrom store.ID // the person concerned, who may be staff by now
	replay   func(store.Reader) *history.Replay
}

var finders = map[history.Aggregate]func(store.Reader, store.ID) (object, bool){
	history.User: findUser, history.Escrow: findEscrow, history.Transaction: findTransaction, history.Withdrawal: findWithdrawal,
	history.Document: findDocument, history.Ticket: findTicket,
	history.Report: findReport, history.TravelRule: findTransfer,
}

func (a Address) find(r store.Reader, who fsm.Actor) (object, error) {
	if find := finders[a.Type]; find != nil && (a.Type == history.Document || binding.IsID(string(a.ID))) {
		if o, ok := find(r, a.ID); ok && !identity.SamePerson(r, o.keptFrom, store.ID(who.ID)) {
			return o, nil
		}
	}
	return object{}, errNoObject
}

// Exists tells that there is such an object for a member of staff.
func (a Address) Exists(r store.Reader, who fsm.Actor) bool {
	_, err := a.find(r, who)
	return err == nil
}

func findUser(r store.Reader, id store.ID) (object, bool) {
	_, ok := member.Get(r, id)
	return object{trail: history.TrailOf(r, id), replay: func(r store.Reader) *history.Replay {
		p := member.Replay(r, id)
		funds.ReplayWallets(r, id, p)
		return p
	}}, ok
}

func findDocument(r store.Reader, id store.ID) (object, bool) {
	d, ok := content.Get(r, id)
	return object{trail: history.TrailOf(r, d.Name.ID()), replay: d.Replay}, ok
}

func findEscrow(r store.Reader, id store.ID) (object, bool) {
	c, ok := escrow.Get(r, id)
	return object{trail: c.Trail, replay: c.Replay}, ok
}

func findTransaction(r store.Reader, id store.ID) (object, bool) {
	t, ok := funds.Get(r, id)
	return object{origin: t.Origin(r), trail: history.TrailOf(r, id), keptFrom: t.User, replay: t.Replay}, ok
}

func findWithdrawal(r store.Reader, id store.ID) (object, bool) {
	w, ok := custody.GetWithdrawal(r, id)
	return object{trail: history.TrailOf(r, id), replay: w.Replay}, ok
}

func findTicket(r store.Reader, id store.ID) (object, bool) {
	t, ok := ticket.Get(r, id)
	return object{trail: t.Trail, keptFrom: t.Requester, replay: t.Replay}, ok
}

func findReport(r store.Reader, id store.ID) (object, bool) {
	report, ok := regulatory.GetReport(r, id)
	trail := history.TrailOf(r, id)
	return object{trail: trail, keptFrom: report.Filing.Subject, replay: func(r store.Reader) *history.Replay {
		p := trail.Replay(r)
		e, _ := p.Latest(history.ReportUpdated)
		p.Compare("status", e.Status, string(report.Status))
		return p
	}}, ok
}

func findTransfer(r store.Reader, id store.ID) (object, bool) {
	t, ok := compliance.GetTransfer(r, id)
	trail := history.TrailOf(r, id)
	return object{trail: trail, replay: func(r store.Reader) *history.Replay {
		p := trail.Replay(r)
		e, _ := p.Latest(history.TravelRuleUpdated)
		p.Compare("status", e.Status, string(t.Status))
		p.Compare("asset", e.Currency, t.Facts.Asset)
		p.Compare("amount", wire.Format(ledger.Amount(e.Amount), e.Currency), wire.Format(t.Facts.Amount, t.Facts.Asset))
		return p
	}}, ok
}

// page returns up to limit events behind a sequence number, and tells whether more follow.
func (o *object) page(r store.Reader, after uint64, limit int) (page []history.Event, more bool) {
	shift := uint64(len(o.origin))
	page = append(page, o.origin[min(after, shift):]...)
	for _, e := range o.trail.Page(r, max(after, shift)-shift, limit) {
		e.Sequence += shift
		page = append(page, e)
	}
	page = page[:min(len(page), limit)]
	return page, after+uint64(len(page)) < shift+o.trail.Count
}
