package custody

import (
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/store"
)

// Machine is the signer and scanner: whoever has the service key.
var Machine = fsm.Actor{Kind: fsm.Service, Tenant: identity.VirtuOZ, ID: "machine"}

func isMachine(who fsm.Actor) bool {
	return who.Kind == Machine.Kind && who.Tenant == Machine.Tenant && who.ID == Machine.ID
}

// The types of observations.
const (
	TransferIn        = "transfer_in"
	TransferInGone    = "transfer_in_gone"
	TransferOut       = "transfer_out"
	TransferOutFailed = "transfer_out_failed"
	Heartbeat         = "heartbeat"
)

// Observation is the input of Ingest: what the machine has seen on a chain.
type Observation struct {
	Type          string     `cbor:"1,keyasint"`
	Network       string     `cbor:"2,keyasint"`
	At            store.Time `cbor:"3,keyasint"` // by the scanner's clock, which is compared only with itself
	TxID          string     `cbor:"4,keyasint,omitempty"`
	Output        uint64     `cbor:"5,keyasint,omitempty"`
	Asset         string     `cbor:"6,keyasint,omitempty"`
	Address       string     `cbor:"7,keyasint,omitempty"`
	Amount        Native     `cbor:"8,keyasint,omitempty"`
	Confirmations int64      `cbor:"9,keyasint,omitempty"`
	Withdrawal    store.ID   `cbor:"10,keyasint,omitempty"`
	NetworkFee    Native     `cbor:"11,keyasint,omitempty"`
	Reason        string     `cbor:"12,keyasint,omitempty"` // encrypted
	Height        uint64     `cbor:"13,keyasint,omitempty"`
	Parties       Parties    `cbor:"14,keyasint,omitempty"`
	Epoch         uint32     `cbor:"15,keyasint,omitempty"`           // as that of an Allocation
	Path          Path       `cbor:"16,keyasint,omitempty" since:"2"` // of Address, for one that a restore has lost
}

// Ingested is the result of Ingest.
type Ingested struct {
	Applied    bool       `cbor:"1,keyasint,omitempty"` // else it was known, or is out of date
	Deposit    Deposit    `cbor:"2,keyasint"`
	Withdrawal Withdrawal `cbor:"3,keyasint"`
	NextIndex  uint32     `cbor:"4,keyasint,omitempty"`
	Branches   []Branch   `cbor:"5,keyasint,omitempty" since:"2"`
}

// Ingest books an observation, whatever the state says. Observations may come again, and in any order.
var Ingest = fsm.Command[Observation, Ingested]{
	Name: "custody.ingest/1", Rejects: fsm.Rejections{identity.ErrForbidden, ErrAsset, ErrAddress, ErrAmount, ErrNotFound, ErrOtherFacts},
	Words: fsm.Words{Title: "Report of the signer"},
}

func ingest(ctx *fsm.Context, o Observation) (out Ingested, err error) {
	n, known := NetworkAt(ctx, o.Network)
	switch {
	case !isMachine(ctx.Actor):
		return out, identity.ErrForbidden
	case !known:
		return out, ErrAsset
	}
	w := watchIn(ctx, n, o.Epoch)
	switch o.At = max(o.At, 1); o.Type { // zero is never
	case TransferIn, TransferInGone:
		w.recall(ctx, n, &o)
		out.Deposit, out.Applied, err = observeDeposit(ctx, &o)
	case TransferOut, TransferOutFailed:
		if w.Epoch > firstEpoch && !withdrawals.Has(ctx, o.Withdrawal) {
			out.Applied, err = observeForgotten(ctx, n, &o)
		} else {
			out.Withdrawal, out.Applied, err = observeWithdrawal(ctx, &o)
		}
	default:
		out.Applied, w.Height = w.HeardAt == 0 || o.Height > w.Height, max(w.Height, o.Height)
	}
	if ledger.ErrTooLarge.Is(err) {
		return out, ErrAmount
	}
	w.HeardAt, out.NextIndex, out.Branches = ctx.Now, w.NextIndex, w.Branches
	watches.Put(ctx, w)
	return out, err
}

// hashOf is equal for all spellings of a transaction's id.
func hashOf(txID string) store.Text {
	return store.Text(strings.TrimPrefix(strings.ToLower(txID), "0x"))
}

// minor is the amount of a member in the minor units of its currency.
func minor(n Native, field, currency string, rounding ledger.Rounding) (ledger.Amount, error) {
	a, _ := asset.Find(currency)
	amount, fits := n.Ledger(a.ChainDecimals(), money.Decimals(currency), rounding)
	if !fits || !n.Valid() {
		return 0, ErrAmount.With(fsm.Text("field", field), fsm.Text("reason", "is more than the books can hold"))
	}
	return amount, nil
}
