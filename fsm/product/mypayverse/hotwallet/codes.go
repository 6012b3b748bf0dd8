package hotwallet

import "coffer/fsm"

// Code says why a transaction waits or has failed, or what a customer's problem is.
type Code string

// Why a transaction waits. Some are problems of the customer too.
const (
	RPCUnavailable    Code = "RPC_UNAVAILABLE"
	InsufficientGas   Code = "INSUFFICIENT_GAS"
	InsufficientFunds Code = "INSUFFICIENT_FUNDS"
	GasPriceTooHigh   Code = "GAS_PRICE_TOO_HIGH"
	HistoryMissing    Code = "HISTORY_MISSING"
	Paused            Code = "PAUSED"
)

// Why a transaction has failed. One whose nonce a stranger has used says ForeignTransaction.
const (
	WouldRevert        Code = "WOULD_REVERT"
	RevertedOnChain    Code = "REVERTED_ON_CHAIN"
	Expired            Code = "EXPIRED"
	CancelledByRequest Code = "CANCELLED_BY_REQUEST"
)

// Problems of a customer. The first three pause it, and end with the pause.
const (
	Restored           Code = "RESTORED"
	ForeignTransaction Code = "FOREIGN_TRANSACTION"
	ChainChanged       Code = "CHAIN_CHANGED"
	GasLow             Code = "GAS_LOW"
	DepositsOff        Code = "DEPOSITS_OFF"
	KeysMissing        Code = "KEYS_MISSING"
	LedgerOverflow     Code = "LEDGER_OVERFLOW"
)

// Codes of version 2. The first three are problems of a customer.
const (
	ReadingLags      Code = "READING_LAGS"
	FinalityStalled  Code = "FINALITY_STALLED"
	BroadcastRefused Code = "BROADCAST_REFUSED"
	FeeTooLow        Code = "FEE_TOO_LOW"
)

// Since is the version of the state machine that adds a code.
func (code Code) Since() uint32 {
	if code == ReadingLags || code == FinalityStalled || code == BroadcastRefused || code == FeeTooLow {
		return 2
	}
	return fsm.FirstVersion
}

// Rejections of what people ask for.
var (
	ErrNoCustomer    = fsm.Reject(fsm.NotFound, "hot_wallet_not_found")
	ErrNoTransaction = fsm.Reject(fsm.NotFound, "chain_transaction_not_found")
	ErrInvalid       = fsm.Reject(fsm.Invalid, "hot_wallet_field_invalid") // with "field"
	ErrTokenFixed    = fsm.Reject(fsm.Conflict, "token_cannot_change")
	ErrUnread        = fsm.Reject(fsm.Conflict, "chain_not_read")
	ErrNoToken       = fsm.Reject(fsm.Conflict, "token_not_configured")
	ErrUnreachable   = fsm.Reject(fsm.Unavailable, "chain_not_reachable")
	ErrDestination   = fsm.Reject(fsm.Invalid, "destination_not_allowed")
	ErrInsufficient  = fsm.Reject(fsm.Conflict, "hot_wallet_insufficient")
	ErrJustSent      = fsm.Reject(fsm.Conflict, "payout_just_sent")
	ErrNotWaiting    = fsm.Reject(fsm.Conflict, "payout_not_waiting")
	ErrCompleted     = fsm.Reject(fsm.Conflict, "payout_completed")
	ErrNotStuck      = fsm.Reject(fsm.Conflict, "fee_cannot_rise")
	ErrNoGas         = fsm.Reject(fsm.Conflict, "not_enough_gas")
	ErrTooMany       = fsm.Reject(fsm.Limited, "hot_wallet_limit_reached") // open payouts, or rotations
)

// ErrStale refuses what was prepared on a state that has changed since. Read it again.
var ErrStale = fsm.Reject(fsm.Conflict, "hot_wallet_changed")

func invalid(field string) error { return ErrInvalid.With(fsm.Text("field", field)) }
