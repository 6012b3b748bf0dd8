package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// erasableVersion is the state-machine version from which the texts of accounts and holds can be erased.
const erasableVersion = 7

// eventsWithTexts lists, for each account, the events that hold a copy of its texts.
var eventsWithTexts = store.AddIndex(events, "account_texts", func(e *Event) (store.ID, bool) {
	return e.Subject, e.Left != nil && e.Left.Texts != ""
}).Since(erasableVersion)

// ErasesAccounts reports whether EraseAccount can be used. After an upgrade it is false until the older events are indexed.
func ErasesAccounts(r store.Reader) bool { return eventsWithTexts.Ready(r) }

// AccountHasTexts reports whether an account or one of its events has a description or metadata. It requires ErasesAccounts.
func AccountHasTexts(r store.Reader, id store.ID) bool {
	for range eventsWithTexts.Scan(r, id, nil) {
		return true
	}
	return accountTexts.Has(r, id)
}

// EraseAccount deletes the description and metadata of a named account, with every earlier version that its events hold, and
// records an AccountErased event. It requires ErasesAccounts.
func EraseAccount(ctx *fsm.Context, id store.ID) {
	var copies []Event
	for _, e := range eventsWithTexts.Scan(ctx, id, nil) {
		copies = append(copies, e)
	}
	for _, e := range copies {
		left := *e.Left // The stored row shares this pointer.
		left.Texts = ""
		e.Left = &left
		events.Put(ctx, e)
	}
	setTexts(ctx, id, ledger.NameOf(ctx, id), Texts{})
	a, _ := ledger.Get(ctx, id)
	if opening, found := openingEvent(ctx, &a); found {
		opening.IsErased = true
		events.Put(ctx, opening)
	}
	recordAccount(ctx, AccountErased, new(Describe(ctx, a)))
}

// WasErased reports whether the texts of a named account have ever been erased.
func WasErased(r store.Reader, a *ledger.Account) bool {
	opening, _ := openingEvent(r, a)
	return opening.IsErased
}

// HoldTexts returns the encrypted description and metadata of a hold, which only an erasure changes. They are also the
// metadata of the hold's payout, if it has one.
func HoldTexts(r store.Reader, id store.ID) string {
	detail, _ := holdDetails.Get(r, id)
	return detail.Texts.Sealed
}

// EraseHold deletes the description and metadata of a hold, and records a HoldErased event. The hold's events have no copy
// of them.
func EraseHold(ctx *fsm.Context, id store.ID) {
	h, _ := ledger.HoldOf(ctx, id)
	detail, _ := holdDetails.Get(ctx, id)
	for _, tag := range detail.Texts.Tags {
		holdTags.Delete(ctx, (&holdTag{Tag: tag, CreatedAt: h.CreatedAt, Hold: id}).key())
	}
	detail.Hold = id
	detail.Texts = Texts{}
	holdDetails.Put(ctx, detail)
	recordHold(ctx, HoldErased, h)
}
