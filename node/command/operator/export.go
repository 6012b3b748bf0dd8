package operator

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coffer/http/admin"
	"coffer/http/service/bank/bankfile"
	"coffer/node/command/help"
	"coffer/node/exit"
	"coffer/store/visible"
)

// NewBatch puts approved payouts into a new batch, whose file ExportPayouts writes. Currency and
// date may be empty.
func (o *Operator) NewBatch(ctx context.Context, tenant, format, currency, date string) (b admin.Batch, err error) {
	return b, o.Call(ctx, http.MethodPost, "/admin/v1/payouts/export?"+exportQuery(tenant, format, currency, date), struct{}{}, &b)
}

func exportQuery(tenant, format, currency, date string) string {
	query := url.Values{"tenant": {tenant}, "format": {format}}
	if currency != "" {
		query.Set("currency", currency)
	}
	if date != "" {
		query.Set("date", date)
	}
	return query.Encode()
}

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
		table.Printf("%s\t%s\t%d %s\n", p.ID, p.Status, p.Amount, p.Currency)
	}
	if !pause.Resumed {
		state += fmt.Sprintf(" Collect every payout file that the bank has received since the time of that data, and run coffer payment resume --ledger %s FILE... If there is none, give --none-sent instead of files.", tenant)
	}
	table.Row(advice.Complete(state))
	return table.Flush()
}

// ResumeExports says that the bank has had these files since the backup, and no others. It prints
// what the books make of them before it changes anything, so that an operator who needs a second
// one sees it too. A preview ends there.
func (o *Operator) ResumeExports(ctx context.Context, tenant string, paths []string, preview bool, out io.Writer) (done admin.Resumed, err error) {
	resume := admin.Resume{Tenant: tenant, NoneSent: len(paths) == 0, Preview: true}
	var withTerms []admin.SentFile
	for _, path := range paths {
		file, err := readSent(tenant, path)
		if err != nil {
			return done, exit.Usage{Err: err}
		}
		withTerms = append(withTerms, file)
		file.Terms = nil // Only a ledger needs them, and a node of an older release refuses them.
		resume.Files = append(resume.Files, file)
	}
	err = o.Call(ctx, http.MethodPost, "/admin/v1/payouts/resume", resume, &done)
	if err == nil && done.OfLedger {
		resume.Files = withTerms
		err = o.Call(ctx, http.MethodPost, "/admin/v1/payouts/resume", resume, &done)
	}
	if err != nil {
		return done, err
	}
	if _, err := visible.WriteLines(out, describeResumed(&done)); err != nil || preview {
		return done, err
	}
	resume.Preview = false
	return done, o.Call(ctx, http.MethodPost, "/admin/v1/payouts/resume", resume, &done)
}

func readSent(tenant, path string) (admin.SentFile, error) {
	file, err := os.Open(path)
	if err != nil {
		return admin.SentFile{}, err
	}
	defer func() { _ = file.Close() }()                                    // it was only read
	data, err := io.ReadAll(io.LimitReader(file, bankfile.MaxSentBytes+1)) // enough to be refused
	if err != nil {
		return admin.SentFile{}, err
	}
	sent, err := bankfile.ReadSent(tenant, data)
	if err != nil {
		return admin.SentFile{}, fmt.Errorf("%s %w", path, err)
	}
	// A CSV or NACHA file has no MsgId, but a link's copy of one is named after it.
	name := strings.TrimSuffix(strings.TrimSuffix(filepath.Base(path), ".csv"), ".ach")
	if number, _ := bankfile.BatchNumber(name); sent.Message == "" && number == sent.Number {
		sent.Message = name
	}
	return admin.SentFile{
		Number: int64(sent.Number), Message: sent.Message, Payouts: sent.Payouts, Terms: bankfile.SentTerms(data),
		ACH: admin.SentACHOf(&sent), Sender: bankfile.UnprovenSender(tenant, data),
	}, nil
}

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
	for _, number := range r.Reused {
		text.WriteString(visible.Sprintf("reused: different files were made as batch %d: ask the bank which it has taken, because it may have refused one as a duplicate\n", number))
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
	for _, number := range r.Gaps {
		text.WriteString(visible.Sprintf("gap: no file of batch %d was given: if the bank has one, resume with it before you export\n", number+1))
	}
	return text.String()
}
