package book

import (
	"bytes"

	"coffer/fsm"
	"coffer/store"
)

// textBearer is a result that can hold encrypted texts.
type textBearer[T any] interface {
	*T
	dropTexts()
}

// withoutTexts makes a handler return its result without texts. Results are stored in order to respond to repeated
// requests, and an erasure would not reach the texts there. The result says instead that it has texts, and the caller reads
// them with HoldTexts or Account.StoredTexts.
func withoutTexts[In, Out any, P textBearer[Out]](handle func(*fsm.Context, In) (Out, error)) func(*fsm.Context, In) (Out, error) {
	return func(ctx *fsm.Context, in In) (Out, error) {
		result, err := handle(ctx, in)
		if !legacyKeepsOtherTextsInResults(ctx) {
			P(&result).dropTexts()
		}
		return result, err
	}
}

func (h *Hold) dropTexts() { h.HasTexts, h.Texts = h.Texts != "", "" }

func (p *Payout) dropTexts() { p.HasTexts, p.Texts = p.Texts != "", "" }

func (a *Account) dropTexts() { a.TextsStamp, a.Texts = a.stamp(), "" }

// stamp identifies the texts of a result, and is empty if it has none.
func (a *Account) stamp() []byte {
	if a.Texts == "" {
		return a.TextsStamp
	}
	stamp := Stamp(a.Texts)
	return stamp[:]
}

// HasTexts reports whether the account had texts when a command returned it.
func (a *Account) HasTexts() bool { return len(a.stamp()) > 0 }

// Had reports whether the account had these encrypted texts when a command returned it.
func (a *Account) Had(sealed string) bool {
	stamp := Stamp(sealed)
	return bytes.Equal(stamp[:], a.stamp())
}

// StoredTexts returns the encrypted texts that the account had when a command returned it. They are empty if they have been
// erased since, or if the state that r reads does not include the command yet.
func (a *Account) StoredTexts(r store.Reader) string {
	if now, _ := accountTexts.Get(r, a.State.ID); a.Had(now.Texts.Sealed) {
		return now.Texts.Sealed
	}
	if !ErasesAccounts(r) {
		return a.storedTextsWithoutIndex(r)
	}
	for _, e := range eventsWithTexts.ScanIn(store.Descending, r, a.State.ID, nil) {
		if a.Had(e.Left.Texts) {
			return e.Left.Texts
		}
	}
	return ""
}

// storedTextsWithoutIndex is StoredTexts while nothing can have been erased. A result that has only a stamp then gets the
// account's current texts.
func (a *Account) storedTextsWithoutIndex(r store.Reader) string {
	if a.Texts != "" {
		return a.Texts
	}
	now, _ := accountTexts.Get(r, a.State.ID)
	return now.Texts.Sealed
}
