package compliance

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Rejections of Travel Rule exchanges.
var (
	ErrNoTransfer   = fsm.Reject(fsm.NotFound, "travel_rule_not_found")
	ErrIncomplete   = fsm.Reject(fsm.Invalid, "travel_rule_incomplete")
	ErrFactsChanged = fsm.Reject(fsm.Conflict, "travel_rule_facts_changed")
	ErrVersion      = fsm.Reject(fsm.Conflict, "travel_rule_version")
)

// Exchange is the input of SaveTransfer. What it leaves empty stays as it is.
type Exchange struct {
	Transfer    store.ID       `cbor:"1,keyasint,omitempty"`
	Status      TransferStatus `cbor:"2,keyasint,omitempty"`
	Facts       Facts          `cbor:"3,keyasint"`
	Particulars Particulars    `cbor:"4,keyasint"`
	Version     uint64         `cbor:"5,keyasint,omitempty"` // that this must become; zero for any
	// The API sets Extends to the stored version after it has checked that the request only fills empty fields. That is
	// allowed after the money has left, so that an older transfer can get what IVMS101 needs.
	Extends uint64 `cbor:"6,keyasint,omitempty" since:"4"`
}

// Named returns the transfer that an exchange names, by our id or else by the other side's.
func (e *Exchange) Named(r store.Reader) (Transfer, bool) {
	if e.Transfer != "" {
		return transfers.Get(r, e.Transfer)
	}
	return byExternal.Get(r, store.Text(e.Facts.External))
}

// SaveTransfer writes the next version of a transfer, or the first of a new one.
var SaveTransfer = fsm.Command[Exchange, Transfer]{
	Name: "compliance.save_transfer/1", Rejects: rbac.WriteCompliance.Rejections().And(ErrNoTransfer, ErrVersion, ErrFactsChanged, ErrIncomplete),
	Words: fsm.Words{Act: "save a transfer under the Travel Rule as {words:Status}", Group: "customers"},
}

func saveTransfer(ctx *fsm.Context, c Exchange) (Transfer, error) {
	if err := rbac.WriteCompliance.Require(ctx); err != nil {
		return Transfer{}, err
	}
	t, found := c.Named(ctx)
	w, governs := custody.GetWithdrawal(ctx, t.Withdrawal)
	switch {
	case !found && c.Transfer != "":
		return Transfer{}, ErrNoTransfer
	case c.Version != 0 && c.Version != t.Version+1:
		return Transfer{}, ErrVersion.With(fsm.Number("version", int64(t.Version)))
	case !found:
		t = newTransfer(ctx, ctx.NewID("trv"), c.Facts)
	case c.Facts.or(t.Facts) != t.Facts, w.Left() && c.alters(&t):
		return Transfer{}, ErrFactsChanged.With(fsm.Text("status", string(t.Status)))
	}
	t.Status, t.Particulars = cmp.Or(c.Status, t.Status), c.Particulars.or(t.Particulars)
	if missing := t.lacks(); missing != "" {
		return Transfer{}, ErrIncomplete.With(fsm.Text("field", missing), fsm.Text("reason", "is required"))
	}
	t.save(ctx, store.ID(ctx.Actor.ID))
	var err error
	if governs {
		err = t.govern(ctx, &w)
	}
	// A mere note on a withdrawal that has ended must not bring back the hits that people have decided.
	if !governs || c.Particulars.Originator+c.Particulars.Beneficiary+c.Particulars.VASP != "" {
		custody.ScreenRecord(ctx, t.ID, t.Withdrawal)
	}
	return t, err
}

func newTransfer(ctx *fsm.Context, id store.ID, f Facts) Transfer {
	return Transfer{ID: id, Status: Pending, Facts: f, USD: asset.USD(ctx, f.Amount, f.Asset), CreatedAt: ctx.Now}
}

// save stores the next version.
func (t *Transfer) save(ctx *fsm.Context, by store.ID) {
	t.Version, t.UpdatedBy, t.UpdatedAt = t.Version+1, by, ctx.Now
	transfers.Put(ctx, *t)
	history.Record(ctx, history.Event{
		Kind: history.TravelRuleUpdated, Object: t.ID, Status: string(t.Status), Amount: int64(t.Facts.Amount), Currency: t.Facts.Asset,
	})
}
