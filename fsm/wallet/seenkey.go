package wallet

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/store"
)

// ApproveCredit asks for an approver if a key that staff may have seen has moved money to a wallet, because the wallet's owner
// could have it paid out. The payer is empty for a partner's settlement balance.
func ApproveCredit(ctx *fsm.Context, from, to store.ID, amount ledger.Amount, currency string) error {
	if !identity.ActsWithSeenKey(ctx) {
		return nil
	}
	purpose := "credit a user from the settlement balance"
	shown := fsm.Object{Kind: fsm.PaymentKind, ID: fsm.NewObjectID, Amount: int64(amount), Currency: currency, Fields: []fsm.Field{
		{Name: "amount", Value: money.Text(amount, currency)},
		{Name: "to", Value: string(to), Format: fsm.AsAccount},
	}}
	if from != "" {
		purpose = "move money between accounts"
		shown.Fields = append(shown.Fields, fsm.Field{Name: "from", Value: string(from), Format: fsm.AsAccount})
	}
	return identity.RequireUseApproval(ctx, identity.UseOf(purpose, shown, from, to, amount))
}

// transferHandler adds to TransferFunds the refusal that only a partner's key can get, so that AEVION's routes do not declare it.
func transferHandler() fsm.Handler {
	command := TransferFunds
	command.Rejects = command.Rejects.And(fsm.ErrApproverRequired)
	return fsm.Handle(command, func(ctx *fsm.Context, c Transfer) (Moved, error) {
		done, err := transfer(ctx, &c)
		if err != nil || done.Repeated {
			return done, err
		}
		return done, ApproveCredit(ctx, c.From, c.To, done.Amount, done.Currency)
	})
}
