package compliance

import (
	"cmp"
	"iter"

	"coffer/fsm/ledger"
	"coffer/store"
)

// TransferStatus is what has become of a Travel Rule exchange.
type TransferStatus string

// The states of a transfer. An officer may change any into any other, until its withdrawal has left.
const (
	Pending  TransferStatus = "pending"
	Accepted TransferStatus = "accepted"
	Rejected TransferStatus = "rejected"
)

// Facts say which movement a transfer is about. They never change.
type Facts struct {
	Direction string        `cbor:"1,keyasint,omitempty"` // outgoing or incoming
	Asset     string        `cbor:"2,keyasint,omitempty"`
	Network   string        `cbor:"3,keyasint,omitempty"`
	Amount    ledger.Amount `cbor:"4,keyasint,omitempty"`
	External  string        `cbor:"5,keyasint,omitempty"` // keyed hash of the other side's id
}

// or fills what is missing from other facts.
func (f Facts) or(old Facts) Facts {
	return Facts{
		cmp.Or(f.Direction, old.Direction), cmp.Or(f.Asset, old.Asset), cmp.Or(f.Network, old.Network),
		cmp.Or(f.Amount, old.Amount), cmp.Or(f.External, old.External),
	}
}

// Particulars are what the two sides exchange, each encrypted by itself.
type Particulars struct {
	ExternalID  string `cbor:"1,keyasint,omitempty"`
	Originator  string `cbor:"2,keyasint,omitempty"` // with name and account
	Beneficiary string `cbor:"3,keyasint,omitempty"` // likewise
	VASP        string `cbor:"4,keyasint,omitempty"`
	TxID        string `cbor:"5,keyasint,omitempty"`
	Note        string `cbor:"6,keyasint,omitempty"`
}

func (p Particulars) or(old Particulars) Particulars {
	return Particulars{
		cmp.Or(p.ExternalID, old.ExternalID), cmp.Or(p.Originator, old.Originator), cmp.Or(p.Beneficiary, old.Beneficiary),
		cmp.Or(p.VASP, old.VASP), cmp.Or(p.TxID, old.TxID), cmp.Or(p.Note, old.Note),
	}
}

// Transfer is the Travel Rule record of one movement on a chain (FATF Recommendation 16).
type Transfer struct {
	ID          store.ID       `cbor:"1,keyasint"`
	Status      TransferStatus `cbor:"2,keyasint"`
	Facts       Facts          `cbor:"3,keyasint"`
	Particulars Particulars    `cbor:"4,keyasint"`
	USD         ledger.Amount  `cbor:"5,keyasint,omitempty"` // cents when it was made, or asset.Unrated
	Version     uint64         `cbor:"6,keyasint"`           // from 1
	UpdatedBy   store.ID       `cbor:"7,keyasint,omitempty"`
	CreatedAt   store.Time     `cbor:"8,keyasint"`
	UpdatedAt   store.Time     `cbor:"9,keyasint"`
	Withdrawal  store.ID       `cbor:"10,keyasint,omitempty"` // that waits for it
	// DepositTxID is the transaction of a deposit as the signer has reported it, encrypted.
	DepositTxID string `cbor:"11,keyasint,omitempty" since:"4"`
}

// lacks names the first thing that the transfer needs in its state; "" for nothing.
func (t *Transfer) lacks() string {
	switch {
	case t.Facts.Direction == "":
		return "direction"
	case t.Facts.Asset == "":
		return "asset"
	case t.Facts.Network == "":
		return "network"
	case t.Facts.Amount <= 0:
		return "amount"
	case t.Status == Accepted && t.Particulars.Originator == "":
		return "originator"
	case t.Status == Accepted && t.Particulars.Beneficiary == "":
		return "beneficiary"
	}
	return ""
}

var (
	transfers  = store.NewTable("compliance.transfers", func(t *Transfer) store.ID { return t.ID })
	byExternal = store.AddUnique(transfers, "external", func(t *Transfer) (store.Text, bool) {
		return store.Text(t.Facts.External), t.Facts.External != ""
	})
	recent   = store.AddIndex(transfers, "recent", func(t *Transfer) (store.Newest, bool) { return store.Newest(t.CreatedAt), true })
	byStatus = store.AddIndex(transfers, "status", func(t *Transfer) (store.Pair[store.Text, store.Newest], bool) {
		return store.PairOf(store.Text(t.Status), store.Newest(t.CreatedAt)), true
	})
)

// GetTransfer returns the transfer of an id.
func GetTransfer(r store.Reader, id store.ID) (Transfer, bool) { return transfers.Get(r, id) }

// Transfers visits those of a state, or all for "", newest first.
func Transfers(r store.Reader, s TransferStatus, after store.Cursor) iter.Seq2[store.Cursor, Transfer] {
	if s == "" {
		return recent.Scan(r, store.All{}, after)
	}
	return byStatus.Scan(r, store.Text(s), after)
}
