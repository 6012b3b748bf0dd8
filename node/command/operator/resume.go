package operator

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/admin"
	"coffer/node/command/help"
	"coffer/store/visible"
)

// ShowPause prints the last restore, the last batch of its backup, and the payouts that may have
// left since.
func (o *Operator) ShowPause(ctx context.Context, tenant string, out io.Writer, advice help.Completer) error {
	var pause admin.Pause
	if err := o.Call(ctx, http.MethodGet, "/admin/v1/payouts/pause?"+url.Values{"tenant": {tenant}}.Encode(), nil, &pause); err != nil {
		return err
	}
	last, state := "no batch", "Exports are not paused."
	if pause.LastBatch != 0 {
		last = fmt.Sprintf("batch %d of %s as the last one", pause.LastBatch, pause.LastBatchAt.Store())
	}
	if pause.Paused {
		state = "Exports are paused."
	}
	table := visible.NewTable(out)
	table.Printf("%s\nThe restored or recovered data has %s. %d of its payouts count as not sent.\n", pause.Restore, last, len(pause.Unsent))
	for _, p := range pause.Unsent {
		table.Printf("%s\t%s\t%s %s\n", p.ID, p.Status, money.Format(p.Amount, p.Currency), p.Currency)
	}
	if !pause.Resumed {
		state += fmt.Sprintf(" Collect every payout file that the bank has received since the time of that data, and run coffer payment resume --ledger %s FILE... If there is none, give --none-sent instead of files.", payment.LedgerOf(tenant))
	}
	table.Row(advice.Complete(state))
	return table.Flush()
}

// ResumeExports says that the banks of a ledger have had these files since the backup, and no others. It prints what the books
// make of them before it changes anything, so that an operator who needs a second one sees it too. A preview ends there.
//
// The name of a ledger covers all of its bank accounts. The tenant of a further bank account covers only that one.
func (o *Operator) ResumeExports(ctx context.Context, tenant string, paths []string, preview bool, out io.Writer) (admin.Resumed, error) {
	senders := []string{tenant}
	if payment.LedgerOf(tenant) == tenant {
		accounts, err := o.BankAccounts(ctx, tenant)
		if err != nil {
			return admin.Resumed{}, err
		}
		for _, further := range accounts[min(1, len(accounts)):] {
			senders = append(senders, payment.TenantOf(tenant, further.Name))
		}
	}
	return o.resume(ctx, senders, paths, preview, out)
}

// ResumeAccount is like ResumeExports, but covers only one bank account, even if that is a ledger's main account.
func (o *Operator) ResumeAccount(ctx context.Context, tenant string, paths []string, preview bool, out io.Writer) (admin.Resumed, error) {
	return o.resume(ctx, []string{tenant}, paths, preview, out)
}

// resume covers the given tenants. If they are several, they are all those of a ledger.
func (o *Operator) resume(ctx context.Context, senders, paths []string, preview bool, out io.Writer) (done admin.Resumed, err error) {
	resume := admin.Resume{Tenant: senders[0], NoneSent: len(paths) == 0, Preview: true, OfAll: len(senders) > 1}
	var withTerms []admin.SentFile
	for _, path := range paths {
		file, err := o.readSent(ctx, senders, path)
		if err != nil {
			return done, err
		}
		withTerms = append(withTerms, file)
		file.Terms = nil // Only a ledger needs them, and the first response says whether this is one.
		resume.Files = append(resume.Files, file)
	}
	err = o.Call(ctx, http.MethodPost, resumePath, resume, &done)
	if err == nil && done.OfLedger {
		resume.Files = withTerms
		err = o.Call(ctx, http.MethodPost, resumePath, resume, &done)
	}
	if err != nil {
		return done, err
	}
	if _, err := visible.WriteLines(out, describeResumed(&done)); err != nil || preview {
		return done, err
	}
	resume.Preview = false
	return done, o.Call(ctx, http.MethodPost, resumePath, resume, &done)
}

const resumePath = "/admin/v1/payouts/resume"

func describeResumed(r *admin.Resumed) string {
	var text strings.Builder
	text.WriteString(visible.Sprintf("%d payouts to mark as sent, %d known as sent\n", r.Marked, r.Known))
	sequel := "no wallet was charged"
	if r.OfLedger {
		sequel = "your application has to create the payout again with its reference"
	}
	for _, digits := range r.Unknown {
		text.WriteString(visible.Sprintf("unknown: %s is not in the books: its money has left the bank, and %s, unless the payout returned an incoming payment to its sender\n", digits, sequel))
	}
	for _, id := range r.Other {
		text.WriteString(visible.Sprintf("other: %s has the same reference as a lost payout with another payee or amount: the bank pays only the lost payout\n", id))
	}
	for _, id := range r.GivenBack {
		text.WriteString(visible.Sprintf("given back: %s was paid by the bank, but Coffer has rejected it and refunded the wallet, so recover the money from the customer\n", id))
	}
	for _, id := range r.Twice {
		text.WriteString(visible.Sprintf("twice: %s is in two batches and may be paid twice; unless the bank has refused the earlier file, have it stop one of the two payments\n", id))
	}
	accounts := append([]admin.BatchNumbers{{Gaps: r.Gaps, Reused: r.Reused}}, r.Numbers...)
	for _, account := range accounts {
		for _, number := range account.Reused {
			text.WriteString(visible.Sprintf("reused: different files were made as %s: ask the bank which it has taken, because it may have refused one as a duplicate\n", batchName(&account, number)))
		}
	}
	for _, id := range r.PassedOver {
		advice := "if it was cancelled since, cancel it again, or the next batch pays it"
		if slices.Contains(r.Restored, id) {
			advice = "it has probably been cancelled since"
		}
		text.WriteString(visible.Sprintf("passed over: %s is approved in the restored or recovered data, but is in none of the files: %s\n", id, advice))
	}
	for _, id := range r.Restored {
		text.WriteString(visible.Sprintf("restored: %s may have been cancelled in the data that was lost: decide with coffer payment approve or reject\n", id))
	}
	for _, account := range accounts {
		for _, number := range account.Gaps {
			text.WriteString(visible.Sprintf("gap: no file of %s was given: if the bank has one, resume with it before you export\n", batchName(&account, number+1)))
		}
	}
	return text.String()
}

func batchName(account *admin.BatchNumbers, number uint64) string {
	if account.BankAccount == "" {
		return fmt.Sprint("batch ", number)
	}
	return fmt.Sprint("batch ", number, " of the bank account ", account.BankAccount)
}
