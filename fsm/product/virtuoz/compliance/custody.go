package compliance

import (
	"coffer/fsm"
	"coffer/fsm/custody"
)

// travelling makes the transfer of a withdrawal or a deposit.
func travelling(ctx *fsm.Context, m custody.Movement) error {
	t := newTransfer(ctx, m.Transfer, Facts{Direction: "incoming", Asset: m.Asset, Network: m.Network, Amount: m.Amount})
	if t.Withdrawal = m.Withdrawal; t.Withdrawal != "" {
		t.Facts.Direction = "outgoing"
	}
	t.Particulars = Particulars{Originator: m.Parties.Originator, Beneficiary: m.Parties.Beneficiary, VASP: m.Parties.VASP, TxID: m.Parties.TxID}
	t.DepositTxID = m.Parties.TxID
	t.save(ctx, "")
	return nil
}

// alters tells that an exchange says more than a note or a txid: too much once the money has left.
func (e *Exchange) alters(t *Transfer) bool {
	p := &e.Particulars
	namesParties := p.Originator != "" || p.Beneficiary != "" || p.VASP != ""
	return e.Status != "" && e.Status != t.Status || namesParties && e.Extends != t.Version
}

// govern lets a withdrawal follow its transfer.
func (t *Transfer) govern(ctx *fsm.Context, w *custody.Withdrawal) error {
	if t.Status == Rejected {
		return w.Decline(ctx)
	}
	w.Clear(ctx, t.Status == Accepted)
	return nil
}
