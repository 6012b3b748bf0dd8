package custody

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/store"
)

// DepositStatus is what a chain says of a deposit.
type DepositStatus string

// The states of a deposit. What is gone may come again in another block.
const (
	Incoming DepositStatus = "incoming"
	Credited DepositStatus = "credited"
	Gone     DepositStatus = "gone"
)

// Deposit is one output or log that pays one of our addresses. It has no Address while it is
// known only to be gone.
type Deposit struct {
	Network       string        `cbor:"1,keyasint,omitempty"`
	TxID          string        `cbor:"2,keyasint,omitempty"`
	Output        uint64        `cbor:"3,keyasint,omitempty"`
	Address       string        `cbor:"4,keyasint,omitempty"`
	User          store.ID      `cbor:"5,keyasint,omitempty"` // the owner of the address
	Asset         string        `cbor:"6,keyasint,omitempty"`
	Native        Native        `cbor:"7,keyasint,omitempty"`
	Amount        ledger.Amount `cbor:"8,keyasint,omitempty"` // rounded down
	Confirmations int64         `cbor:"9,keyasint,omitempty"`
	Transaction   store.ID      `cbor:"10,keyasint,omitempty"` // the latest; none for less than a minor unit
	Transfer      store.ID      `cbor:"11,keyasint,omitempty"` // of the Travel Rule
	Owed          ledger.Amount `cbor:"12,keyasint,omitempty"` // what could not be taken back
	CreatedAt     store.Time    `cbor:"13,keyasint,omitempty"`

	// When the scanner last saw it at all, deep enough, and gone.
	SeenAt  store.Time `cbor:"14,keyasint,omitempty"`
	FinalAt store.Time `cbor:"15,keyasint,omitempty"`
	GoneAt  store.Time `cbor:"16,keyasint,omitempty"`
	Depth   int64      `cbor:"17,keyasint,omitempty"` // its confirmations at SeenAt
}

func (d *Deposit) key() store.Pair[store.Pair[store.Text, store.Text], store.Uint64] {
	return store.PairOf(store.PairOf(store.Text(d.Network), hashOf(d.TxID)), store.Uint64(d.Output))
}

var (
	deposits = store.NewTable("custody.deposits", (*Deposit).key)
	recent   = store.AddIndex(deposits, "recent", func(d *Deposit) (store.Newest, bool) { return store.Newest(d.CreatedAt), d.Address != "" })
)

// Deposits visits all, newest first.
func Deposits(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Deposit] {
	return recent.Scan(r, store.All{}, after)
}

// Status follows from the latest observations alone, so their order does not matter. Of two
// at one time, gone wins.
func (d *Deposit) Status() DepositStatus {
	switch {
	case d.FinalAt > d.GoneAt:
		return Credited
	case d.SeenAt > d.GoneAt:
		return Incoming
	}
	return Gone
}

func observeDeposit(ctx *fsm.Context, o *Observation) (d Deposit, applied bool, err error) {
	d = Deposit{Network: o.Network, TxID: o.TxID, Output: o.Output, CreatedAt: ctx.Now}
	before, known := deposits.Get(ctx, d.key())
	if known {
		d = before
	}
	if o.Type == TransferInGone {
		d.lose(o.At)
	} else if err := d.see(ctx, o); err != nil {
		return d, false, err
	}
	changed := d.Status() != before.Status()
	if changed && d.Amount > 0 {
		err = d.book(ctx, before.Status(), o.Parties)
	}
	deposits.Put(ctx, d)
	return d, changed || !known || d.Confirmations != before.Confirmations, err
}

// lose takes a reorganisation. Only confirmations that were seen after it count on.
func (d *Deposit) lose(at store.Time) {
	if at <= d.GoneAt {
		return
	}
	if d.GoneAt, d.Confirmations = at, d.Depth; d.Status() == Gone {
		d.Confirmations = 0
	}
}

// see takes the facts of a transfer in, which never change.
func (d *Deposit) see(r store.Reader, o *Observation) error {
	n, _ := NetworkAt(r, o.Network)
	_, wrongAsset := networkOf(o.Network, o.Asset)
	amount, wrongAmount := minor(o.Amount, "amount_native", o.Asset, ledger.Down)
	if err := cmp.Or(wrongAsset, wrongAmount); err != nil {
		return err
	}
	to, ours := FindAddress(r, o.Network, o.Address)
	switch {
	case !ours:
		return ErrAddress.With(fsm.Text("field", "address"), fsm.Text("reason", "must be one of ours"))
	case d.Address != "" && (d.Address != to.Text || d.Asset != o.Asset || d.Native != o.Amount):
		return ErrOtherFacts
	}
	d.Address, d.User, d.Asset, d.Native, d.Amount = to.Text, to.Owner, o.Asset, o.Amount, amount
	if o.At <= d.GoneAt {
		return nil
	}
	if o.At >= d.SeenAt {
		d.SeenAt, d.Depth = o.At, o.Confirmations
	}
	d.Confirmations = max(d.Confirmations, o.Confirmations)
	if o.Confirmations >= n.Confirmations {
		d.FinalAt = max(d.FinalAt, o.At)
	}
	return nil
}

// book lets the money follow a change of status.
func (d *Deposit) book(ctx *fsm.Context, before DepositStatus, parties Parties) error {
	status := d.Status()
	if before == Credited || status == Gone {
		owed, err := funds.RevokeDeposit(ctx, d.Transaction)
		if d.Owed += owed; err != nil || status == Gone {
			return err
		}
	}
	if before != Incoming {
		if err := d.expect(ctx, parties); err != nil || status == Incoming {
			return err
		}
	}
	owed := d.Owed
	d.Owed = 0
	return funds.CreditDeposit(ctx, d.Transaction, owed)
}

// expect begins a transaction, and with the first one the record of the Travel Rule.
func (d *Deposit) expect(ctx *fsm.Context, parties Parties) (err error) {
	if d.Transaction == "" {
		if d.Transfer, err = travel(ctx, Movement{Asset: d.Asset, Network: d.Network, Amount: d.Amount, Parties: parties}); err != nil {
			return err
		}
	}
	d.Transaction, err = funds.ExpectDeposit(ctx, d.User, asset.Money{Amount: d.Amount, Currency: d.Asset}, d.TxID)
	return err
}
