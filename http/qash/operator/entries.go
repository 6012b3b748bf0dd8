package operator

import (
	"iter"
	"net/http"
	"strings"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) entryRoutes() []api.Route {
	return []api.Route{
		api.Post("/entries", a.addEntry, api.Spec{
			Summary: "Record what the bank says, or what treasury allows", Auth: wire.Operator, Status: http.StatusCreated, Rejections: payment.BookByHand.Rejects,
			Description: "It counts when a second operator approves it within seven days. What could not be booked now is refused. " +
				"Give the entry the reference that the bank's statement will have. Otherwise its line stays unmatched as maybe_repeat, and staff must dismiss it. " +
				"A credit is refused if a statement line of the last seven days has credited the same amount to that customer or partner. " +
				"A pending entry becomes stale when its line arrives.",
		}),
		api.Get("/entries", a.entries, api.Spec{Summary: "List entries, newest first", Auth: wire.Operator}),
		api.Post("/entries/{id}/decision", a.decide, api.Spec{
			Summary: "The second person's yes or no", Auth: wire.Operator,
			Rejections: approval.ApproveWish.Rejects, Acts: payment.BookByHand.Rejects, NotFound: approval.ErrNotFound,
		}),
	}
}

type entryRequest struct {
	Type      string   `json:"type" validate:"required,oneof=FUNDING FUNDING_REVERSED WITHDRAWN CREDIT_LIMIT PAYOUT_SETTLED PAYOUT_RETURNED"`
	Partner   store.ID `json:"partnerId,omitempty" validate:"max=100" doc:"For all but payouts"`
	Payment   store.ID `json:"paymentId,omitempty" validate:"max=100" doc:"For payouts"`
	Amount    *int64   `json:"amount,omitzero" null:"strict" validate:"min=0,max=9007199254740991" code:"invalid_amount" doc:"In the smallest unit; for a payout its own when absent, like the asset"`
	Asset     string   `json:"asset,omitempty" validate:"omitempty,oneof=USD COP USDC"`
	Reference string   `json:"bankReference,omitempty" mod:"trim" validate:"max=100,printascii" doc:"The bank's own id of the booking, as statements have it. It counts once; a credit limit needs none"`
}

func (in *entryRequest) kind() payment.ManualKind {
	return payment.ManualKind(strings.ToLower(in.Type))
}

// Check wants the members that the type needs, and no partner or payout that it would ignore.
func (in *entryRequest) Check() *api.Violation {
	ofPayout, ofBank := in.kind().OfPayout(), in.kind() != payment.CreditLimit
	for _, rule := range []struct {
		broken        bool
		field, reason string
	}{
		{!ofPayout && in.Partner == "", "partnerId", "is required"},
		{ofPayout && in.Payment == "", "paymentId", "is required"},
		{ofPayout && in.Partner != "", "partnerId", "must be absent"},
		{!ofPayout && in.Payment != "", "paymentId", "must be absent"},
		{!ofPayout && in.Amount == nil, "amount", "is required"},
		{ofBank && in.Amount != nil && *in.Amount == 0, "amount", "must be a positive integer"},
		{!ofPayout && in.Asset == "", "asset", "is required"},
		{ofBank && in.Reference == "", "bankReference", "is required"},
	} {
		if rule.broken {
			return &api.Violation{Field: rule.field, Reason: rule.reason}
		}
	}
	return nil
}

type entry struct {
	ID store.ID `json:"id"`
	entryRequest
	Status      string    `json:"status" validate:"oneof=PENDING APPROVED REJECTED EXPIRED"`
	RequestedBy store.ID  `json:"requestedBy"`
	DecidedBy   *store.ID `json:"decidedBy"`
	CreatedAt   api.Time  `json:"createdAt"`
}

func entryOf(w approval.Wish) entry {
	m := approval.InputOf(w.Act, payment.BookByHand)
	e := entry{ID: w.ID, Status: strings.ToUpper(string(w.Status)), RequestedBy: w.AskedBy, CreatedAt: api.Time(w.CreatedAt)}
	e.entryRequest = entryRequest{Type: w.Act.Kind, Partner: m.Partner, Payment: m.Payout, Asset: m.Currency, Reference: m.External}
	if m.Amount != 0 || !m.Kind.OfPayout() {
		e.Amount = new(int64(m.Amount))
	}
	if w.Status == approval.Waiting {
		e.Status = wire.Pending
	}
	if w.DecidedBy != "" {
		e.DecidedBy = &w.DecidedBy
	}
	return e
}

type oneEntry struct {
	Entry entry `json:"entry"`
}

func (a *area) addEntry(c *api.Call, in entryRequest) (wire.Data[oneEntry], error) {
	m := payment.Manual{Kind: in.kind(), Partner: in.Partner, Payout: in.Payment, Currency: in.Asset, External: in.Reference}
	if in.Amount != nil {
		m.Amount = ledger.Amount(*in.Amount)
	}
	asked, err := approval.AskFor.Submit(c, a.Proposer, approval.ActOf(in.Type, payment.BookByHand, m))
	return wire.OK(oneEntry{entryOf(asked.Wish)}), wire.NameConflict("bankReference", err)
}

type entriesRequest struct {
	Status string `query:"status" validate:"omitempty,oneof=PENDING APPROVED REJECTED EXPIRED"`
	wire.Page
}

type entryList struct {
	Entries []entry    `json:"entries"`
	Next    api.Cursor `json:"nextCursor,omitzero"`
}

func (a *area) entries(c *api.Call, in entriesRequest) (wire.Data[entryList], error) {
	status := approval.Status(strings.ToLower(in.Status))
	if in.Status == wire.Pending {
		status = approval.Waiting
	}
	var out entryList
	err := c.Read(func(v *store.View) error {
		rows := approval.All(v, identity.Qash, in.Cursor.Store())
		if status != "" {
			rows = approval.In(v, identity.Qash, status, in.Cursor.Store())
		}
		out.Entries, out.Next = api.List(onlyEntries(rows), in.Limit, entryOf)
		return nil
	})
	return wire.OK(out), err
}

// onlyEntries leaves out the requests for keys.
func onlyEntries(wishes iter.Seq2[store.Cursor, approval.Wish]) iter.Seq2[store.Cursor, approval.Wish] {
	return func(yield func(store.Cursor, approval.Wish) bool) {
		for at, w := range wishes {
			if !w.IsOfEmployee() && !yield(at, w) {
				return
			}
		}
	}
}

type decisionRequest struct {
	ID      store.ID `path:"id" validate:"id"`
	Approve *bool    `json:"approve" validate:"required" nullable:"false"`
}

func (a *area) decide(c *api.Call, in decisionRequest) (wire.Data[oneEntry], error) {
	if err := checkIsEntry(c, in.ID); err != nil {
		return wire.Data[oneEntry]{}, err
	}
	decision := approval.RejectWish
	if *in.Approve {
		if err := checkApart(c, in.ID); err != nil {
			return wire.Data[oneEntry]{}, err
		}
		decision = approval.ApproveWish
	}
	w, err := decision.Submit(c, a.Proposer, approval.Decide{ID: in.ID})
	return wire.OK(oneEntry{entryOf(w)}), wire.NameConflict("bankReference", err)
}

// checkIsEntry refuses the id of a request for a key, which the response could not describe.
func checkIsEntry(c *api.Call, id store.ID) error {
	return c.Read(func(v *store.View) error {
		if w, _ := approval.Get(v, identity.Qash, id); w.IsOfEmployee() {
			return approval.ErrNotFound
		}
		return nil
	})
}
