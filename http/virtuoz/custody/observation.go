package custody

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type observation struct {
	Type          string      `json:"type" validate:"required,oneof=transfer_in transfer_in_gone transfer_out transfer_out_failed heartbeat"`
	Network       string      `json:"network" validate:"required,oneof=bitcoin ethereum tron"`
	At            api.Time    `json:"observed_at" validate:"required" doc:"State it to the millisecond. It stays the same when a report is sent again"`
	Asset         string      `json:"asset" validate:"max=40" doc:"transfer_in"`
	TxID          string      `json:"txid" validate:"omitempty,max=128,printascii" doc:"All transfers; optional with transfer_out_failed"`
	Output        api.Integer `json:"output_index" validate:"min=0" doc:"transfer_in, transfer_in_gone: the output or log, else 0"`
	Address       string      `json:"address" validate:"max=100" doc:"transfer_in"`
	Amount        *string     `json:"amount_native" code:"amount_invalid" doc:"transfer_in: a whole number in the chain's units"`
	Confirmations api.Integer `json:"confirmations" validate:"min=0" doc:"transfer_in, transfer_out"`
	Finalized     *bool       `json:"finalized" doc:"transfer_in, transfer_out: whether the block is finalized, on Tron solidified. It decides in place of confirmations. Not for bitcoin"`
	Branch        api.Integer `json:"address_branch" validate:"min=0,max=2147483647" doc:"transfer_in: with address_index; 0 if absent"`
	Index         api.Integer `json:"address_index" validate:"min=0,max=2147483647" doc:"transfer_in: proves that an address is ours although a restore has lost it"`
	Withdrawal    store.ID    `json:"withdrawal_id" validate:"max=100" doc:"transfer_out, transfer_out_failed"`
	Fee           *string     `json:"network_fee_native" code:"amount_invalid" doc:"Optional with those two: this withdrawal's share, in the chain's units"`
	Reason        string      `json:"reason" mod:"trim" validate:"max=500" doc:"transfer_out_failed; the customer reads it"`
	Height        api.Integer `json:"block_height" validate:"min=0" doc:"heartbeat"`

	amount, fee custody.Native
}

// maxAhead bounds the scanner's clock: a report from the future would outrank all that follow.
const maxAhead = time.Hour

// needs are the members without which a type says nothing.
var needs = map[string][]string{
	custody.TransferIn:        {"asset", "txid", "output_index", "address", "amount_native", "confirmations"},
	custody.TransferInGone:    {"txid", "output_index"},
	custody.TransferOut:       {"withdrawal_id", "txid", "confirmations"},
	custody.TransferOutFailed: {"withdrawal_id", "reason"},
	custody.Heartbeat:         {"block_height"},
}

// Check wants the members of its type, and reads the amounts.
func (in *observation) Check() *api.Violation {
	given := map[string]bool{
		"asset": in.Asset != "", "txid": in.TxID != "", "output_index": in.Output.Set, "address": in.Address != "", "amount_native": in.Amount != nil,
		"confirmations": in.Confirmations.Set, "withdrawal_id": in.Withdrawal != "", "reason": in.Reason != "", "block_height": in.Height.Set,
	}
	if at := slices.IndexFunc(needs[in.Type], func(name string) bool { return !given[name] }); at >= 0 {
		return &api.Violation{Field: needs[in.Type][at], Reason: "is required with " + in.Type}
	}
	if in.Finalized != nil && in.Network == address.Bitcoin {
		return &api.Violation{Field: "finalized", Reason: "must be left out for bitcoin, which has no finalized blocks"}
	}
	return cmp.Or(readNative(&in.amount, in.Amount, "amount_native"), readNative(&in.fee, in.Fee, "network_fee_native"))
}

// AcceptsUnknown holds unless an unknown field may be an amount that is missing, because the signer reports what has happened.
func (in *observation) AcceptsUnknown(names []string) bool {
	switch in.Type {
	case custody.TransferIn:
		return in.Amount != nil
	case custody.TransferOut, custody.TransferOutFailed:
		isFee := func(name string) bool { return strings.Contains(strings.ToLower(name), "fee") }
		return in.Fee != nil || !slices.ContainsFunc(names, isFee)
	}
	return needs[in.Type] != nil
}

func readNative(to *custody.Native, text *string, field string) *api.Violation {
	if text == nil {
		return nil
	}
	var ok bool
	if *to, ok = custody.ParseNative(*text, 0); !ok || strings.Contains(*text, ".") {
		return &api.Violation{Field: field, Reason: "must be a whole number, sent as a string", Code: wire.AmountInvalid.Code}
	}
	return nil
}

type deposit struct {
	Transaction   *string               `json:"tx_id" doc:"null for less than a minor unit"`
	User          *string               `json:"user_id" doc:"null for an address that a restore has skipped or lost"`
	Asset         string                `json:"asset"`
	Network       string                `json:"network"`
	Address       string                `json:"address"`
	TxID          string                `json:"txid"`
	Output        uint64                `json:"output_index"`
	Amount        string                `json:"amount"`
	Native        string                `json:"amount_native"`
	Confirmations int64                 `json:"confirmations"`
	Status        custody.DepositStatus `json:"status" validate:"oneof=incoming credited gone"`
}

type ingested struct {
	Applied    bool        `json:"applied" doc:"false: known already, or out of date"`
	Withdrawal *Withdrawal `json:"withdrawal"`
	Deposit    *deposit    `json:"deposit"`
	NextIndex  uint32      `json:"next_index" doc:"All addresses of the network below it have to be watched, on branch 0"`
	Branches   []branch    `json:"branches,omitzero" doc:"One for each restore. Their addresses have to be watched too. Store each with its highest next_index for good, because a later restore may forget it"`
}

// branch stands for the addresses <account key>/branch/i.
type branch struct {
	Branch    uint32 `json:"branch"`
	NextIndex uint32 `json:"next_index"`
}

func (a area) ingest(c *api.Call, in observation) (ingested, error) {
	if in.At.Store() > store.TimeOf(c.Time().Add(maxAhead)) {
		return ingested{}, api.Invalid("observed_at", "must not be in the future")
	}
	key, viewer, err := a.prepare(c, in.Withdrawal)
	if err != nil {
		return ingested{}, err
	}
	o := custody.Observation{
		Type: in.Type, Network: in.Network, At: in.At.Store(), TxID: in.TxID, Output: uint64(in.Output.Value), Asset: in.Asset, Address: in.Address, Amount: in.amount,
		Confirmations: in.Confirmations.Value, Withdrawal: in.Withdrawal, NetworkFee: in.fee, Reason: key.Seal(in.Reason), Height: uint64(in.Height.Value),
	}
	if in.Index.Set {
		o.Path = custody.Path{Branch: uint32(in.Branch.Value), Index: uint32(in.Index.Value)}
	}
	err = c.Read(func(v *store.View) error {
		if in.Finalized != nil {
			o.Finalize(v, *in.Finalized)
		}
		if o.Epoch = fsm.RestoredEpoch(v); in.Type == custody.TransferIn {
			to, _ := custody.FindAddress(v, in.Network, in.Address)
			o.Parties = custody.Parties{Beneficiary: a.sealCustomer(v, key, to.Owner, store.TimeOf(c.Time())), TxID: key.Seal(in.TxID)}
		}
		return nil
	})
	if err != nil {
		return ingested{}, err
	}
	done, err := custody.Ingest.Submit(c, a.Proposer, o)
	return viewer.showIngested(&done), err
}

func (v Viewer) showIngested(done *custody.Ingested) ingested {
	out := ingested{Applied: done.Applied, NextIndex: done.NextIndex}
	for _, b := range done.Branches {
		out.Branches = append(out.Branches, branch{b.Number, b.NextIndex})
	}
	if done.Withdrawal.ID != "" {
		out.Withdrawal = new(v.Show(done.Withdrawal))
	}
	if d := &done.Deposit; d.Address != "" {
		out.Deposit = &deposit{
			wire.Text(d.Transaction), wire.Text(d.User), d.Asset, d.Network, d.Address, d.TxID, d.Output,
			wire.Format(d.Amount, d.Asset), d.Native.String(), d.Confirmations, d.Status(),
		}
	}
	return out
}
