package transfer

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
)

// debitTaken books a waiting debit as a transfer that has left an account, which may become overdrawn.
func debitTaken(ctx *fsm.Context, taking *payment.Taking) error {
	line := &taking.Line
	if line.Tenant != identity.VaultsPay {
		return nil
	}
	a, found := account.OfWallet(ctx, taking.From)
	if !found {
		return payment.ErrNoPayee
	}
	if a.Currency != line.Currency {
		return ledger.ErrCurrency
	}
	t := account.Begin(ctx, &a, account.Transfer)
	t.Amount = line.Amount
	t.Reference = line.External
	err := t.Post(ctx, account.Posting{Movement: account.TransferOut, Amount: line.Amount, Rail: payment.Bank})
	if err != nil {
		return err
	}
	finish(ctx, &t, a.Owner, account.Succeeded)
	taking.Owner = a.Owner
	return nil
}
