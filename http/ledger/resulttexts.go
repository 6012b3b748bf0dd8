package ledger

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

// The result of a command only says that its account, hold or payout has texts, so that no remembered response outlives an
// erasure. The functions of this file find those texts.

// storedTexts returns the encrypted texts that find reads. It asks the leader only if this node does not have them, which
// means that the node is behind, or that they are erased. The command is committed, so a failed read is reported as
// api.ErrOutcomeUnknown: the client must not conclude that nothing has changed.
func (a *area) storedTexts(c *api.Call, find func(store.Reader) string) (sealed string, err error) {
	v := a.Latest()
	sealed = find(v)
	v.Close()
	if sealed != "" {
		return sealed, nil
	}
	err = a.Reader.Read(c, fsm.Linearizable, func(v *store.View) error {
		sealed = find(v)
		return nil
	})
	if err != nil {
		return "", fmt.Errorf("%w: read the metadata: %s", api.ErrOutcomeUnknown, err.Error())
	}
	return sealed, nil
}

// textsOfHold returns the encrypted texts of a hold, unless its result says that it has none.
func (a *area) textsOfHold(c *api.Call, id store.ID, hasTexts bool) (sealed string, err error) {
	if !hasTexts {
		return "", nil
	}
	return a.storedTexts(c, func(r store.Reader) string { return book.HoldTexts(r, id) })
}

// textsOfPayout is textsOfHold for the result of a command that returns a payout.
func (a *area) textsOfPayout(c *api.Call, p *book.Payout) (sealed string, err error) {
	return a.textsOfHold(c, p.State.Out.Hold, p.HasTexts || p.Texts != "")
}

// showChangedAccount builds the response to a command that returns an account. Sent are the texts that the command was given.
// They are used as they are if the account has just got them, which also serves a dry run.
func (a *area) showChangedAccount(c *api.Call, changed *book.Account, sent book.Texts) (_ accountView, err error) {
	var sealed string
	switch {
	case !changed.HasTexts():
	case changed.Had(sent.Sealed):
		sealed = sent.Sealed
	default:
		sealed, err = a.storedTexts(c, changed.StoredTexts)
	}
	if err != nil {
		return accountView{}, err
	}
	t, err := a.open(c, sealed)
	return showAccount(changed, t), err
}
