package funds

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/wallet"
)

// debitTaken books a waiting debit as a reversal. It takes what the customer has available. The rest becomes
// a receivable, and the transaction is then flagged.
func debitTaken(ctx *fsm.Context, taking *payment.Taking) error {
	line := &taking.Line
	if line.Tenant != identity.VirtuOZ {
		return nil
	}
	if !isCustomer(ctx, taking.From) {
		return payment.ErrNoPayee
	}
	if isDebitedByHand(ctx, line) {
		return wallet.ErrRefConflict
	}
	_, known := asset.Find(line.Currency)
	if !known {
		return ledger.ErrCurrency
	}
	t := begin(ctx, "tx", Transaction{
		Type: Reversal, User: taking.From, Amount: line.Amount, Currency: line.Currency, Reference: Reference{Type: OfEntry}, External: line.External,
		Reconciliation: Reconciliation{Status: Matched, External: line.External},
	})
	from, bank := t.wallet(ctx), house(ledger.Payout, t.Currency, payment.Bank)
	there := min(t.Amount, available(ctx, from))
	owed := ledger.Posting{Debit: t.receivable(), Credit: bank, Amount: t.Amount - there}
	err := t.post(ctx, ledger.Posting{Debit: from, Credit: bank, Amount: there}, owed)
	if err != nil {
		return err
	}
	if owed.Amount > 0 {
		t.raise(ctx, "")
	}
	taking.Owner = t.User
	return nil
}
