package ledger

import (
	"cmp"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/books"
	"coffer/store"
)

func (a *area) holdRoutes() []api.Route {
	return []api.Route{
		api.Post("/holds", a.placeHold, api.Spec{
			Summary: "Reserve money", Operation: "placeHold", Description: "The same reference with the same facts answers 200 with the first hold.",
			Status: http.StatusCreated, Repeats: true, Rejections: book.PlaceHold.Rejects,
		}),
		api.Post("/holds/{id}/capture", a.captureHold, api.Spec{Summary: "Post some or all of a hold", Operation: "captureHold", Rejections: book.CaptureHold.Rejects}),
		api.Post("/holds/{id}/release", a.releaseHold, api.Spec{Summary: "Free what remains of a hold", Operation: "releaseHold", Rejections: book.ReleaseHold.Rejects}),
		api.Get("/holds/{id}", hold, api.Spec{Summary: "Show a hold", Operation: "getHold", Rejections: fsm.Rejections{ledger.ErrNoHold}}),
		api.Get("/holds", holds, api.Spec{Summary: "List holds, oldest first", Operation: "listHolds", Rejections: fsm.Rejections{book.ErrNoAccount, ledger.ErrNotReady}}),
	}
}

type holdView struct {
	ID          store.ID          `json:"id"`
	Debit       string            `json:"debit"`
	Credit      *string           `json:"credit" doc:"Null in a built-in ledger"`
	Amount      ledger.Amount     `json:"amount"`
	Captured    ledger.Amount     `json:"captured"`
	Remaining   ledger.Amount     `json:"remaining"`
	Status      ledger.HoldStatus `json:"status" validate:"oneof=held captured released expired"`
	Reference   *string           `json:"reference"`
	ExpiresAt   api.Time          `json:"expiresAt" nullable:"true"`
	CreatedAt   api.Time          `json:"createdAt"`
	Transaction string            `json:"transactionId,omitempty" doc:"Of the capture that answers"`
}

func showHold(h book.Hold) holdView {
	s := &h.State
	return holdView{
		ID: s.ID, Debit: h.Debit, Credit: orNull(h.Credit), Amount: s.Amount, Captured: s.Taken, Remaining: s.Remaining(), Status: s.Status,
		Reference: orNull(s.Reference), ExpiresAt: api.Time(s.ExpiresAt), CreatedAt: api.Time(s.CreatedAt), Transaction: h.Transaction,
	}
}

type placeRequest struct {
	posting
	ExpiresAt api.Optional[api.Time] `json:"expiresAt,omitzero" doc:"Never, unless given"`
	Reference string                 `json:"reference,omitempty" validate:"max=200" doc:"Unique among the ledger's holds for ever"`
}

type placedHold struct {
	holdView
	made `json:"-"`
}

func (a *area) placeHold(c *api.Call, in placeRequest) (placedHold, error) {
	expiry := in.ExpiresAt.Value.Store()
	if in.ExpiresAt.Given() && expiry <= 0 { // Zero would mean never.
		return placedHold{}, api.Invalid("expiresAt", "must be in the future")
	}
	reference, err := books.Reference(c, a.Personal, in.Reference, in.posting, int64(expiry))
	if err != nil {
		return placedHold{}, err
	}
	h, err := book.PlaceHold.Submit(c, a.Proposer, book.Placing{Posting: book.Posting(in.posting), ExpiresAt: expiry, Reference: reference})
	return placedHold{showHold(h), made{h.Repeated}}, err
}

type holdID struct {
	ID store.ID `path:"id" validate:"max=200"`
}

type captureRequest struct {
	holdID
	Amount   api.Optional[ledger.Amount] `json:"amount,omitzero" validate:"min=1,max=9007199254740991" doc:"All that remains, unless this or postings is given"`
	Postings []posting                   `json:"postings,omitempty" validate:"max=128" doc:"A split, of which each debits the held account"`
	Final    *bool                       `json:"final,omitempty" doc:"Frees the rest; true unless given"`
	described
}

// Check wants an amount or postings, or neither.
func (r *captureRequest) Check() *api.Violation {
	if r.Amount.Null { // A client's unset variable must not take the whole hold.
		return &api.Violation{Field: "amount", Reason: "must be an integer, or left out to capture all that remains"}
	}
	if r.Postings != nil && (r.Amount.Set || len(r.Postings) == 0) {
		return &api.Violation{Field: "postings", Reason: "must have at least 1 item, and cannot stand beside amount"}
	}
	return r.annotated.Check()
}

func (a *area) captureHold(c *api.Call, in captureRequest) (holdView, error) {
	offset, errZone := a.offset(c)
	sealed, errSeal := a.seal(c, ofTransactions, in.texts())
	if err := cmp.Or(errZone, errSeal); err != nil {
		return holdView{}, err
	}
	capture := book.Capture{ID: in.ID, Amount: in.Amount.Value, Postings: postingsOf(in.Postings), Partial: in.Final != nil && !*in.Final, Texts: sealed, Offset: offset}
	h, err := book.CaptureHold.Submit(c, a.Proposer, capture)
	return showHold(h), err
}

func (a *area) releaseHold(c *api.Call, in holdID) (holdView, error) {
	h, err := book.ReleaseHold.Submit(c, a.Proposer, book.Releasing{ID: in.ID})
	return showHold(h), err
}

func hold(c *api.Call, in holdID) (out holdView, err error) {
	err = read(c, func(v *store.View, l book.Ledger) error {
		h, err := book.FindHold(v, l.Name, in.ID)
		out = showHold(book.DescribeHold(v, h))
		return err
	})
	return out, err
}

type holdsRequest struct {
	Account string            `query:"account" validate:"max=200" doc:"On which the money is reserved"`
	Status  ledger.HoldStatus `query:"status" validate:"omitempty,oneof=held captured released expired"`
	paging
}

type holdList struct {
	Items []holdView `json:"items"`
	Next  api.Cursor `json:"nextCursor,omitzero"`
}

func holds(c *api.Call, in holdsRequest) (out holdList, err error) {
	err = readHistory(c, func(v *store.View, l book.Ledger) (err error) {
		var account ledger.Account
		if in.Account != "" {
			if account, err = find(v, l, "account", in.Account); err != nil {
				return err
			}
		}
		out.Items, out.Next = page(c, in.paging, ledger.Holds(v, l.Name, account.ID, in.Cursor.Store()), storeCursor, func(h ledger.Hold) (holdView, bool) {
			if in.Status != "" && h.Status != in.Status {
				return holdView{}, false
			}
			return showHold(book.DescribeHold(v, h)), true
		})
		return nil
	})
	return out, err
}
