package payment

import (
	"encoding/base64"
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/money"
	"coffer/store"
)

// Show returns the payment as the approver of a request sees it. It includes the bank's latest report, so that a new report
// makes a pending approval request about the payout stale.
func (p *Payment) Show() fsm.Object {
	kind, payee := fsm.PaymentKind, ""
	if p.Direction == Out {
		kind = fsm.PayoutKind
		payee = p.encodePayee()
	}
	id := string(p.ID)
	if p.Direction == Back { // A refund has the id of its transaction, which differs each time the command runs.
		id = fsm.NewObjectID
	}
	return fsm.Object{Kind: kind, ID: id, Tenant: p.Tenant, Amount: int64(p.Amount), Currency: p.Currency, Fields: []fsm.Field{
		{Name: "amount", Value: money.Text(p.Amount, p.Currency)},
		{Name: "customer", Value: string(p.Owner), Format: fsm.AsUser},
		{Name: "account", Value: string(p.Wallet), Format: fsm.AsAccount},
		{Name: "payee", Value: payee, Format: fsm.AsPayee},
		{Name: "status", Value: string(p.Status)},
		{Name: "waits for a person", Value: string(p.Attention())},
		{Name: "accepted by the bank as", Value: string(p.Out.Taken)},
		{Name: "latest report", Value: strings.TrimSpace(p.Out.Report.Status + " " + p.Out.Report.Reason)},
		{Name: "bank’s id", Value: p.External},
		{Name: "bank’s id of the return", Value: p.Out.ReturnedBy},
	}}
}

// encodePayee encodes the fields from which an export reads the payee, as a value for fsm.AsPayee. They stay encrypted.
func (p *Payment) encodePayee() string {
	part := Payment{
		Tenant: p.Tenant, Platform: p.Platform, Owner: p.Owner, Method: p.Method, Destination: p.Destination,
		Out: Outgoing{Details: p.Out.Details, Name: p.Out.Name, Payee: p.Out.Payee, Address: p.Out.Address},
	}
	return base64.StdEncoding.EncodeToString(store.Encode(&part))
}

// PayeeIn decodes a value in the format fsm.AsPayee. In the returned payout, only the fields needed to read the payee are
// set.
func PayeeIn(value string) (p Payment, err error) {
	encoded, err := base64.StdEncoding.DecodeString(value)
	if err != nil {
		return p, err
	}
	err = store.Decode(encoded, &p)
	return p, err
}

// Show returns the line as the approver of a request sees it. It identifies the line by the bank's id, because the ID of a
// new part contains a line number, which depends on other imports.
func (u *Unmatched) Show() fsm.Object {
	return fsm.Object{Kind: fsm.LineKind, ID: u.External, Tenant: u.Tenant, Amount: int64(u.Amount), Currency: u.Currency, Fields: []fsm.Field{
		{Name: "amount", Value: money.Text(u.Amount, u.Currency)},
		fsm.Flag("waits", u.Waits()),
		{Name: "cause", Value: strings.ReplaceAll(u.Reason, "_", " ")},
		{Name: "cleared as", Value: string(u.Cleared)},
	}}
}

// Show returns the pay-in reference as the approver of a request sees it.
func (s *WalletReference) Show() fsm.Object {
	return fsm.Object{Kind: "pay-in reference", ID: s.Reference, Fields: []fsm.Field{
		{Name: "credits", Value: string(s.Wallet), Format: fsm.AsAccount},
	}}
}

// Show returns the ledger's bank account as the approver of a request sees it.
func (b *Binding) Show() fsm.Object {
	return fsm.Object{Kind: "bank account of", ID: b.Tenant, Fields: []fsm.Field{
		{Name: "holder", Value: b.Account.Name},
		{Name: "number", Value: b.Account.Number},
		{Name: "BIC", Value: b.Account.BIC},
		{Name: "address", Value: b.Account.Address.String()},
	}}
}

// Show returns the resumption of exports as the approver of a request sees it.
func (r *resumption) Show() fsm.Object {
	return fsm.Object{Kind: "exports of", ID: r.Tenant, Fields: []fsm.Field{
		{Name: "resumed in epoch", Value: fmt.Sprint(r.Epoch)},
	}}
}

// Show returns the lost payout as the approver of a request sees it.
func (l *lostPayout) Show() fsm.Object {
	return fsm.Object{Kind: "lost payout", ID: string(l.ID), Fields: []fsm.Field{
		fsm.Flag("at the bank", true),
	}}
}
