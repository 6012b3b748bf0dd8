package ledger

import (
	"cmp"
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

func (a *area) holdRoutes() []api.Route {
	return []api.Route{
		api.Post("/holds", a.placeHold, api.Spec{
			Summary: "Reserve money", Operation: "placeHold", Description: "The same reference with the same facts answers 200 with the first hold.",
			Status: http.StatusCreated, Repeats: true, Rejections: book.PlaceHold.Rejects,
		}),
		api.Post("/holds/{id}/capture", a.captureHold, api.Spec{
			Summary: "Post some or all of a hold", Operation: "captureHold",
			Description: "The same reference with the same facts posts nothing more. " +
				"The screening of the hold must still be clear under the current set, unless the capture names a newer one of the same payee.",
			Rejections: book.CaptureHold.Rejects,
		}),
		api.Post("/holds/{id}/adjust", a.adjustHold, api.Spec{
			Summary: "Change the amount or the expiry of a hold", Operation: "adjustHold", Description: "A raise is judged like a new hold of the difference.",
			Rejections: book.AdjustHold.Rejects,
		}),
		api.Post("/holds/{id}/release", a.releaseHold, api.Spec{Summary: "Free what remains of a hold", Operation: "releaseHold", Rejections: book.ReleaseHold.Rejects}),
		api.Get("/holds/{id}", a.hold, api.Spec{Summary: "Show a hold", Operation: "getHold", Rejections: fsm.Rejections{ledger.ErrNoHold}}),
		api.Get("/holds", a.holds, api.Spec{
			Summary: "List holds in the order of their placing", Operation: "listHolds", Description: "metadata.NAME=value chooses by metadata.",
			Prefixed: metadataPrefix, Rejections: fsm.Rejections{book.ErrNoAccount, ledger.ErrNotReady},
		}),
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
	Description string            `json:"description"`
	Metadata    api.JSON          `json:"metadata" validate:"object" values:"string"`
	ExpiresAt   api.Time          `json:"expiresAt" nullable:"true"`
	CreatedAt   api.Time          `json:"createdAt"`
	Screening   store.ID          `json:"screening,omitempty" doc:"The screening with which it was placed"`
	Payout      store.ID          `json:"payoutId,omitempty" doc:"The payout whose amount or fee it reserves"`
	Transaction string            `json:"transactionId,omitempty" doc:"Of the capture that answers"`
	Captures    []string          `json:"captures,omitzero" doc:"The transactions of its latest 100 captures, oldest first. Left out in a built-in ledger, and while an upgrade or a missing archive hides them"`
}

func showHold(v *store.View, h book.Hold, decrypted texts) holdView {
	s := &h.State
	return holdView{
		ID: s.ID, Debit: h.Debit, Credit: orNull(h.Credit), Amount: s.Amount, Captured: s.Taken, Remaining: s.Remaining(), Status: s.Status,
		Reference: orNull(s.Reference), ExpiresAt: api.Time(s.ExpiresAt), CreatedAt: api.Time(s.CreatedAt), Transaction: h.Transaction,
		Description: decrypted.Description, Metadata: decrypted.shown(), Screening: h.Screening, Payout: h.Payout, Captures: capturesOf(v, &h),
	}
}

// showChanged builds the response to a command that returns a hold. It passes on the error of the command.
func (a *area) showChanged(c *api.Call, h book.Hold, refusal error) (holdView, error) {
	if refusal != nil {
		return holdView{}, refusal
	}
	sealed, err := a.textsOfHold(c, h.State.ID, h.HasTexts || h.Texts != "")
	if err != nil {
		return holdView{}, err
	}
	decrypted, err := a.open(c, sealed)
	return a.showResult(h, decrypted), err
}

// showResult converts a hold that a command has returned. It opens a view of the state only if the hold has a capture from
// before version 4, whose transaction id has to be looked up in the hash chain.
func (a *area) showResult(h book.Hold, decrypted texts) holdView {
	if !slices.ContainsFunc(h.Captures, func(c book.Captured) bool { return c.Transaction == "" }) {
		return showHold(nil, h, decrypted)
	}
	v := a.Latest()
	defer v.Close()
	return showHold(v, h, decrypted)
}

func showStored(v *store.View, h ledger.Hold, open func(string) texts) holdView {
	described := book.DescribeHold(v, h)
	return showHold(v, described, open(described.Texts))
}

type placeRequest struct {
	posting
	ExpiresAt api.Optional[api.Time] `json:"expiresAt,omitzero" null:"strict" doc:"Never, unless given"`
	Reference string                 `json:"reference,omitempty" validate:"max=200" doc:"Unique among the ledger's holds for ever"`
	described
	screened
}

// Check validates the posting, the metadata and the screening. It refuses upTo, which only a transaction accepts.
func (r *placeRequest) Check() *api.Violation {
	if r.isZero() {
		return cmp.Or(r.posting.Check(), wrongAmount())
	}
	return cmp.Or(r.posting.Check(), r.annotated.Check(), r.screened.Check(), checkExact(r.posting))
}

func checkExact(postings ...posting) *api.Violation {
	if slices.ContainsFunc(postings, func(p posting) bool { return p.UpTo }) {
		return &api.Violation{Field: "upTo", Reason: "is only for the postings of a transaction"}
	}
	return nil
}

// expiryOf returns when a hold expires, or zero if it never does.
func expiryOf(given api.Optional[api.Time]) (store.Time, error) {
	expiry := given.Value.Store()
	if given.Given() && expiry <= 0 {
		return 0, api.Invalid("expiresAt", "must be in the future")
	}
	return expiry, nil
}

type placedHold struct {
	holdView
	made `json:"-"`
}

func (a *area) placeHold(c *api.Call, in placeRequest) (placedHold, error) {
	expiry, err := expiryOf(in.ExpiresAt)
	if err != nil {
		return placedHold{}, err
	}
	sealed, errSeal := a.seal(c, books.OfHolds, in.texts())
	facts := []any{in.posting, int64(expiry)}
	if sealed.Sealed != "" { // Empty texts stay out of the hash, so that references stored by releases without hold texts still match.
		facts = append(facts, in.texts())
	}
	reference, errHash := books.Reference(c, a.Personal, in.Reference, facts...)
	if err := cmp.Or(errSeal, errHash); err != nil {
		return placedHold{}, err
	}
	watched := &replayWatch{Caller: c}
	h, err := book.PlaceHold.Submit(watched, a.Proposer, book.Placing{
		Posting: in.stored(), ExpiresAt: expiry, Reference: reference, Texts: sealed, Screening: in.screeningID(),
	})
	if h.Repeated || watched.isReplay { // The hold's texts may have been erased since.
		first, err := a.showChanged(c, h, err)
		return placedHold{first, made{h.Repeated}}, err
	}
	return placedHold{a.showResult(h, in.texts()), made{h.Repeated}}, err
}

type holdID struct {
	ID store.ID `path:"id" validate:"max=200"`
}

type adjustRequest struct {
	holdID
	Amount    api.Optional[ledger.Amount] `json:"amount,omitzero" null:"refused" validate:"min=1,max=9007199254740991" doc:"The new whole amount, at least what was captured"`
	ExpiresAt api.Optional[api.Time]      `json:"expiresAt,omitzero" doc:"Null for never"`
}

// Check requires an amount or an expiry.
func (r *adjustRequest) Check() *api.Violation {
	if !r.Amount.Set && !r.ExpiresAt.Set {
		return &api.Violation{Field: "amount", Reason: "must be an integer, or left out to change only expiresAt"}
	}
	return nil
}

func (a *area) adjustHold(c *api.Call, in adjustRequest) (holdView, error) {
	expiry, err := expiryOf(in.ExpiresAt)
	if err != nil {
		return holdView{}, err
	}
	h, err := book.AdjustHold.Submit(c, a.Proposer, book.Adjustment{ID: in.ID, Amount: in.Amount.Value, SetExpiry: in.ExpiresAt.Set, ExpiresAt: expiry})
	return a.showChanged(c, h, err)
}

func (a *area) releaseHold(c *api.Call, in holdID) (holdView, error) {
	h, err := book.ReleaseHold.Submit(c, a.Proposer, book.Releasing{ID: in.ID})
	return a.showChanged(c, h, err)
}

func (a *area) hold(c *api.Call, in holdID) (out holdView, err error) {
	err = read(c, func(v *store.View, l book.Ledger) error {
		h, err := book.FindHold(v, l.Name, in.ID)
		out = showStored(v, h, a.textsIn(v))
		return err
	})
	return out, err
}
