package command

import (
	"context"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/store/visible"
)

type paymentApproveRestoredCommand struct{}

// Run approves the payouts that a restore has made pending again, and prints how many will go to the bank.
func (*paymentApproveRestoredCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	hasRestored := func(a admin.BankAccount) bool { return a.Restored > 0 }
	return bank.each(hasRestored, func(tenant ledgerName) error { return approveRestored(ctx, p, tenant) })
}

func approveRestored(ctx context.Context, p *paymentCommand, tenant ledgerName) error {
	done, err := p.operator().ApproveRestored(ctx, string(tenant))
	if err != nil {
		return err
	}
	visible.Printf("approved: %d\n", done.Count)
	if done.Remaining > 0 {
		visible.Printf("still pending approval: %d. Check them with coffer payment waiting, and then run this command again.\n", done.Remaining)
	}
	return nil
}

type paymentReferenceCommand struct {
	Account   string `arg:"" help:"The name of a ledger's account, or the id of a wallet of AEVION or of a customer of VirtuOZ."`
	Reference string `arg:"" help:"The reference as payers write it, which begins with RF."`
}

// Run assigns the reference to the account, and prints which account transfers with that reference now credit.
func (r *paymentReferenceCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	lost := admin.PayInReference{Tenant: bank.ledger, Account: r.Account, Reference: r.Reference}
	entered, err := operator.Post[admin.PayInReference](ctx, p.operator(), "/admin/v1/payments/reference", lost)
	if err == nil {
		visible.Printf("%s now credits %s\n", entered.Reference, entered.Account)
	}
	return err
}
