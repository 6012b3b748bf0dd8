package wallet

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/limits"
)

// transferRejections is what any transfer may be refused with.
var transferRejections = fsm.Rejections{
	ErrSameWallet, ErrAboveCap, ErrSenderNotFound, ErrSenderInactive, ErrReceiverNotFound, ErrReceiverInactive,
	ErrRecipientNotFound, ErrRecipientNoWallet, ErrKYCRequired, ErrRefConflict,
	ledger.ErrInsufficient, ledger.ErrCurrency, ledger.ErrTooLarge, ledger.ErrUnfounded, identity.ErrAuthRequired,
}

// TransferredEvent points at the chain entries of transfers.
const TransferredEvent = "wallet.transferred"

var transferring = Operation{
	Kind: "transfer", Action: "transfer", Event: TransferredEvent, Fee: true, Cap: ErrAboveCap,
	Payer: Side{Own: true, Missing: ErrSenderNotFound, Inactive: ErrSenderInactive},
	Payee: Side{Missing: ErrReceiverNotFound, Inactive: ErrReceiverInactive, Notice: "payment_received"},
}

// TransferFunds moves money between two wallets and charges the sender's fee.
var TransferFunds = fsm.Command[Transfer, Moved]{
	Name: "wallet.transfer/1", Rejects: transferRejections,
	Words: fsm.Words{Title: "Transfer"},
}

func transfer(ctx *fsm.Context, c *Transfer) (Moved, error) {
	done, err := Move(ctx, &transferring, c)
	done.Frontend = settings.Frontend(ctx)
	return done, err
}

// MaxTransfers is how many transfers one TransferMany may hold.
const MaxTransfers = 8190

// Transfers is the input of TransferMany.
type Transfers struct {
	Rows    []Transfer `cbor:"1,keyasint"`
	Atomic  bool       `cbor:"2,keyasint,omitempty"` // the first refused row refuses all
	Booking Booking    `cbor:"3,keyasint"`
	Memo    string     `cbor:"4,keyasint,omitempty"` // of rows that have none
}

// TransferredMany has a verdict for each row, in order.
type TransferredMany struct {
	Rows []Verdict `cbor:"1,keyasint"`
}

// Verdict is what became of one row: a transaction, or the code of a rejection.
type Verdict struct {
	Transaction string        `cbor:"1,keyasint,omitempty"`
	Fee         ledger.Amount `cbor:"2,keyasint,omitempty"`
	Code        string        `cbor:"3,keyasint,omitempty"`
	Currency    string        `cbor:"4,keyasint,omitempty"` // of the fee, unless it is KZT
}

// maxStrangers is how many unknown e-mail addresses refuse a whole batch: it is no
// way to find out who has an account.
const maxStrangers = 10

// TransferMany does many transfers of one sender in one command. Every row
// passes the checks of TransferFunds and sees the rows before it.
var TransferMany = fsm.Command[Transfers, TransferredMany]{
	Name: "wallet.transfer_many/1", Rejects: transferRejections,
	Words: fsm.Words{Title: "Batch of transfers"},
}

func transferMany(ctx *fsm.Context, c Transfers) (TransferredMany, error) {
	rows, strangers := make([]Verdict, len(c.Rows)), 0
	err := moving(ctx, &transferring, &c.Booking, func(m *mover) error {
		for i := range c.Rows {
			row := &c.Rows[i]
			row.Memo = cmp.Or(row.Memo, c.Memo)
			done, err := m.move(row)
			if err == nil {
				rows[i] = Verdict{Transaction: done.Out, Fee: done.Fee}
				if done.Currency != limits.CapCurrency {
					rows[i].Currency = done.Currency
				}
				continue
			}
			rejection, ok := fsm.AsRejection(err)
			if !ok {
				return err
			}
			if ErrRecipientNotFound.Is(rejection) {
				strangers++
			}
			if c.Atomic || strangers == maxStrangers {
				return rejection.With(fsm.Number("index", int64(i)))
			}
			rows[i].Code = rejection.Code
		}
		return nil
	})
	return TransferredMany{rows}, err
}
