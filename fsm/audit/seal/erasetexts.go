package seal

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// described are the holds and accounts of an erasure that have a description or metadata, each once.
type described struct{ holds, accounts []store.ID }

func (c *Erasure) findDescribed(r store.Reader) (d described, err error) {
	for _, id := range c.Holds {
		h, found := ledger.HoldOf(r, store.ID(id))
		if !found {
			return d, ledger.ErrNoHold.With(fsm.Text("name", id))
		}
		if _, err := book.Writable(r, h.Tenant); err != nil {
			return d, err
		}
		if book.HoldTexts(r, h.ID) != "" && !slices.Contains(d.holds, h.ID) {
			d.holds = append(d.holds, h.ID)
		}
	}
	for _, name := range c.Accounts {
		id, err := erasableAccount(r, c.Ledger, name)
		if err != nil {
			return d, err
		}
		if book.AccountHasTexts(r, id) && !slices.Contains(d.accounts, id) {
			d.accounts = append(d.accounts, id)
		}
	}
	return d, nil
}

func erasableAccount(r store.Reader, ledgerName, name string) (store.ID, error) {
	if _, err := book.Writable(r, ledgerName); err != nil {
		return "", err
	}
	id, found := ledger.OwnID(r, ledgerName, name)
	switch {
	case !found:
		return "", book.ErrNoAccount.With(fsm.Text("account", name))
	case !book.ErasesAccounts(r):
		return "", ledger.ErrNotReady
	}
	return id, nil
}

func (d *described) erase(ctx *fsm.Context) error {
	if len(d.holds)+len(d.accounts) == 0 {
		return nil
	}
	for _, id := range d.holds {
		ctx.NoteChange("hold", string(id), "details", "erased")
		book.EraseHold(ctx, id)
	}
	for _, id := range d.accounts {
		ctx.NoteChange(fsm.AccountKind, string(id), "details", "erased")
		book.EraseAccount(ctx, id)
	}
	return ledger.RecordErasedTexts(ctx, d.accounts, d.holds)
}
