package book

import (
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// Retirement is the input of Retire and of Unbind.
type Retirement struct {
	Ledger      string `cbor:"1,keyasint"`
	BankAccount string `cbor:"2,keyasint"`
}

// Retire ends the payouts from a bank account. Its statements and returns can still be imported, and Bind puts it back in
// use. Retiring an account again changes nothing.
var Retire = fsm.Command[Retirement, Bank]{
	Name: "book.retire_bank_account/1", Since: payment.BankAccountsVersion,
	Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoLedger, ErrReadOnly, ErrNoBank, ErrUnknownBank, payment.ErrStillInUse},
	Words: fsm.Words{
		RequestTitle: "Retirement of a bank account",
		Act:          "retire the bank account {BankAccount} of the ledger {ledger:Ledger}",
		Warning:      "No more payouts can leave from the bank account. Its statements can still be imported.",
		Group:        "books",
	},
	Guard: fsm.Guard[Retirement]{Operators: fsm.Always[Retirement]},
}

// Retiring is fired with the tenant of a bank account before it is retired. A domain that still needs its payouts refuses with
// payment.ErrStillInUse.
var Retiring = fsm.NewHook[string]("book.retiring")

func retire(ctx *fsm.Context, c Retirement) (Bank, error) {
	if err := checkOperatorMayWrite(ctx, c.Ledger); err != nil {
		return Bank{}, err
	}
	b, err := NamedBank(ctx, c.Ledger, c.BankAccount)
	if err != nil || payment.IsRetired(ctx, b.Tenant) {
		return b, err
	}
	if obstacle := b.whyInUse(ctx); obstacle != "" {
		return Bank{}, payment.ErrStillInUse.With(fsm.Text("reason", obstacle))
	}
	if err := Retiring.Fire(ctx, b.Tenant); err != nil {
		return Bank{}, err
	}
	ctx.NoteChange(bankAccountKind, b.Name(), "status", "retired")
	account, _ := payment.BindingOf(ctx, b.Tenant)
	account.RetiredAt = ctx.Now
	account.Save(ctx)
	return b, nil
}

// whyInUse says why the bank account cannot be retired, and is empty if it can.
func (b *Bank) whyInUse(r store.Reader) string {
	if currencies := b.DefaultFor(r); len(currencies) > 0 {
		return b.isDefaultReason(currencies) + ". If no other bank account has that currency, set the daily limit to 0 instead, so that each payout needs an approval"
	}
	if payment.RestoreOf(r, b.Tenant).Open() {
		return "its bank may have payouts that a restore has lost; first run coffer payment resume --ledger " + b.Ledger()
	}
	remedies := [...]struct {
		status payment.Status
		text   string
	}{
		{payment.Requested, "approve and export it, or reject it"},
		{payment.Approved, "export it, and import the statement with its debit"},
		{payment.Submitted, "import the statement with its debit, or the bank's rejection"},
	}
	for _, remedy := range remedies {
		for _, p := range payment.PayoutsIn(store.Ascending, r, b.Tenant, remedy.status, nil) {
			return fmt.Sprintf("payouts are under way at %s, such as %s, which is %s; %s", b.Name(), p.ID, p.Status, remedy.text)
		}
	}
	return ""
}

func (b *Bank) isDefaultReason(currencies []string) string {
	return fmt.Sprintf("%s is the default for payouts in %s; first choose another one with coffer payment bind --ledger %s --bank-account NAME --default",
		b.Name(), strings.Join(currencies, " and "), b.Ledger())
}
