package bank

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/statement"
	"coffer/http/service/screening/screener"
)

// maxPackedBytes bounds an upload once it is compressed, because every node stores it until a second person has decided.
const maxPackedBytes = 32 << 20

var bankFilesPath = console.Path("bank-files")

func uploadForm(v *console.Visit) console.Form {
	return console.Form{Path: bankFilesPath, Button: "Preview", Fields: []console.Field{
		{Name: "tenant", Label: "Bank account", Choices: uploadChoices(v.View)},
		{Name: "columns", Label: "Columns", Optional: true, Fold: "The file is the first in my bank’s own CSV layout", Hint: "Say which column holds what, for example: date=Booking date,amount=Amount."},
		{Name: "file", Label: "File", Type: "file", Hint: fmt.Sprintf("Up to %d MiB. The preview books nothing.", statement.MaxBytes>>20)},
	}}
}

func importerOf(c *console.Console) bankimport.Importer {
	return bankimport.Importer{Reader: c.Personal.Reader, Proposer: c.Proposer, Personal: c.Personal, Screener: c.Screener}
}

// trial is what a dry run has found.
type trial struct {
	file    payment.WantedFile
	result  bankimport.Result
	summary string // of the result, encrypted
}

func dryRun(v *console.Visit, r bankimport.Request) (found trial, err error) {
	r.Origin = fsm.Origin{Actor: v.AsOperator(), DryRun: true}
	r.Described = func(file payment.WantedFile) { found.file = file }
	r.SumsOutcomes = true
	found.result, err = importerOf(v.Console()).Import(v.Request.Context(), r)
	if err != nil {
		return found, err
	}
	key, err := v.Console().Personal.Of(v.Request.Context(), "")
	if err != nil {
		return found, err
	}
	found.summary = key.Seal(found.result.Summary())
	return found, nil
}

// previewUpload makes a dry run. For a treasurer it keeps the file, and offers its import.
func (f *files) previewUpload(v *console.Visit) (api.Responder, error) {
	return tasks.AnswerUpload(v, func(form *tasks.Upload) api.Responder {
		found, packed, err := readUpload(v, form)
		var upload screening.Bundle
		if err == nil && v.Holds(treasurers...) {
			upload, err = screener.Keep(v.Request.Context(), v.Console().Proposer, v.Console().Personal, fsm.Origin{Actor: v.AsOperator()}, packed)
		}
		return v.AnswerLate(func() (int, console.Content) {
			if err != nil {
				return refusalPage(v, err, form.Refill(uploadForm(v)))
			}
			if len(found) > 1 {
				return http.StatusOK, previewOfSeveral(v, found, upload)
			}
			return http.StatusOK, f.previewPage(v, &found[0], upload)
		})
	})
}

// readUpload returns a trial for each bank account that the file is for, and the file compressed. It reads all of it before
// the dry runs, because other imports wait while one runs.
func readUpload(v *console.Visit, form *tasks.Upload) (found []trial, packed []byte, err error) {
	part, err := form.NextFile()
	if err != nil {
		return found, nil, api.Invalid("file", "is required")
	}
	var kept limitedBuffer
	packer := gzip.NewWriter(&kept)
	_, err = io.Copy(packer, bankimport.ContentOf(part, v.Console().Personal))
	err = cmp.Or(err, packer.Close())
	if err != nil {
		return found, nil, err
	}
	tenants, err := tenantsOfUpload(v, console.Key(form.Fields.Get("tenant")), kept.Bytes())
	if err != nil {
		return nil, nil, err
	}
	for _, tenant := range tenants {
		tried, err := tryUpload(v, &payment.WantedFile{Tenant: tenant, Columns: bareColumns(form.Fields.Get("columns"))}, kept.Bytes())
		if err != nil {
			return nil, nil, err
		}
		found = append(found, tried)
	}
	return found, kept.Bytes(), nil
}

// tryUpload makes the dry run for one bank account. For a treasurer it keeps the plan.
func tryUpload(v *console.Visit, file *payment.WantedFile, packed []byte) (found trial, err error) {
	request, err := unpack(file, packed)
	if err != nil {
		return found, err
	}
	if v.Holds(treasurers...) {
		request.Planned = new(bankimport.Plan)
	}
	found, err = dryRun(v, request)
	if err == nil && request.Planned != nil {
		found.file.Plan, err = importerOf(v.Console()).Keep(v.Request.Context(), v.AsOperator(), *request.Planned)
	}
	return found, err
}

// bareColumns takes the flag and its quotes off columns that were pasted from a message or a command line.
func bareColumns(typed string) string {
	bare := strings.TrimSpace(typed)
	bare = strings.TrimLeft(strings.TrimPrefix(bare, "--columns"), " =")
	if len(bare) > 1 && strings.Contains(`'"`, bare[:1]) && strings.HasSuffix(bare, bare[:1]) {
		return bare[1 : len(bare)-1]
	}
	return bare
}

// limitedBuffer refuses what goes beyond maxPackedBytes.
type limitedBuffer struct{ bytes.Buffer }

func (b *limitedBuffer) Write(p []byte) (int, error) {
	if b.Len()+len(p) > maxPackedBytes {
		return 0, bankimport.ErrFile.With(fsm.Text("reason", fmt.Sprintf("the file is larger than %d MiB after compression, which is the console’s limit: ask an operator to import it with coffer payment import", maxPackedBytes>>20)))
	}
	return b.Buffer.Write(p)
}

// errGone means that the chunks of an upload were removed, which happens after nine days.
var errGone = bankimport.ErrFile.With(fsm.Text("reason", "the uploaded file is no longer stored, because uploads are removed after nine days: upload it again"))

// openUpload returns a request for the import of a file that was kept.
func openUpload(ctx context.Context, c *console.Console, file *payment.WantedFile, upload screening.Bundle) (bankimport.Request, error) {
	packed, isKept, err := c.Screener.Kept(ctx, upload)
	if err != nil {
		return bankimport.Request{}, err
	}
	if !isKept {
		return bankimport.Request{}, errGone
	}
	return unpack(file, packed)
}

func unpack(file *payment.WantedFile, packed []byte) (bankimport.Request, error) {
	content, err := gzip.NewReader(bytes.NewReader(packed))
	return bankimport.Request{Tenant: file.Tenant, Columns: file.Columns, File: content, Follows: file.Plan}, err
}

// previewAgain answers: what would the file that waits for a second person book now?
func (f *files) previewAgain(v *console.Visit) (api.Responder, error) {
	var t clerk.Task
	err := v.Read(func() error {
		w, waits := clerk.Waiting(v.View, payment.FileSubject(v.Param("tenant"), v.Param("sha256")), v.Now())
		t = approval.InputOf(w.Act, clerk.Do)
		if !waits || t.Command != payment.AllowFile.Name {
			return console.ErrNotFound
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return tasks.AnswerSlowly(v, func() api.Responder {
		var found trial
		request, err := openUpload(v.Request.Context(), v.Console(), new(clerk.InputOf(&t, payment.AllowFile)), t.Upload)
		if err == nil {
			found, err = dryRun(v, request)
		}
		return v.AnswerLate(func() (int, console.Content) {
			if err != nil {
				return refusalPage(v, err, uploadForm(v))
			}
			return http.StatusOK, f.previewPage(v, &found, t.Upload)
		})
	}), nil
}

// refusalNotice says why a file was not taken, in the words of the command line.
func refusalNotice(v *console.Visit, err error) console.Notice {
	if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
		err = bankimport.ErrFile.With(fsm.Text("reason", fmt.Sprintf("the file is larger than the limit of %d MiB: download shorter periods from the bank, and import them one by one", statement.MaxBytes>>20)))
	}
	refusal, refused := fsm.AsRejection(err)
	if !refused || !bankimport.ErrFile.Is(err) {
		return v.Explain(err)
	}
	at, _ := refusal.Detail("name")
	text := fieldsForFlags.Replace(api.Reason(refusal))
	if at.Text != "" {
		text = at.Text + ": " + text
	}
	return console.Notice{Tone: console.Failed, Title: "The file was not imported", Text: console.Plain(text)}
}

// fieldsForFlags words a refusal of the command line for the form.
var fieldsForFlags = strings.NewReplacer(
	"choose the right ledger with --ledger NAME, and leave out --bank-account", "check which bank account you have chosen",
	"choose the right ledger with --ledger NAME", "check which bank account you have chosen",
	"choose one with --bank-account", "choose one in the field Bank account",
	"--columns", "the field Columns",
)

func refusalPage(v *console.Visit, err error, form console.Form) (int, console.Content) {
	return http.StatusUnprocessableEntity, console.Content{Headline: "This file would be refused", Blocks: []console.Block{refusalNotice(v, err), form}}
}

func (f *files) previewPage(v *console.Visit, found *trial, upload screening.Bundle) console.Content {
	page := console.Content{
		Headline: console.Count(int(found.result.New), "line", "lines") + " would be booked", Blocks: resultBlocks(&found.result, wouldWords),
		Lead: console.Text("This is a preview, and nothing has been booked. A treasurer can import the file here, or an operator can run %v.", console.Mono("coffer payment import "+console.BankAccountFlags(v.View, found.file.Tenant)+" FILE")),
	}
	if payment.HasSeveralAccounts(v.View, found.file.Tenant) {
		page.Headline += " for " + console.BankAccountTitle(v.View, found.file.Tenant)
	}
	subject := payment.FileSubject(found.file.Tenant, found.file.SHA256)
	if !tasks.May(v, payment.AllowFile) {
		page.Blocks = append(page.Blocks, console.Paragraph(console.Link(bankFilesPath, "Back")))
		return page
	}
	page.Lead = "This is a preview, and nothing has been booked."
	if tasks.IsAsked(v, subject) {
		page.Blocks = append(page.Blocks, tasks.Blocks(v, subject)...)
		return page
	}
	t := found.task(upload)
	ask := importAsk(v, t)
	if !tasks.TakesTwo(v, &t) {
		ask.Then = importPath(clerk.FileID{Tenant: found.file.Tenant, SHA256: found.file.SHA256})
	}
	page.Blocks = append(page.Blocks, planBlocks(v, found.file.Tenant, found.file.SHA256, found.file.Plan, 0, cardRows)...)
	page.Blocks = append(page.Blocks, v.Confirm(ask, bankFilesPath))
	return page
}

// task is the request to import the file that was tried.
func (found *trial) task(upload screening.Bundle) clerk.Task {
	t := clerk.TaskOf("", payment.AllowFile, found.file)
	t.Upload = upload
	t.Seen = found.summary
	return t
}

func importAsk(v *console.Visit, t clerk.Task) console.Ask {
	return tasks.Ask(v, "", t, tasks.NoteField("Where the file is from", true))
}

func fillUpload(v *console.Visit, t *clerk.Task, c *console.Card) {
	file := clerk.InputOf(t, payment.AllowFile)
	path := importPath(clerk.FileID{Tenant: file.Tenant, SHA256: file.SHA256})
	if len(c.Acts) > 1 { // The first one is the approval.
		c.Acts[0].Then = path
		c.Acts[0].LeadsOn = true
	}
	c.Blocks = planBlocks(v, file.Tenant, file.SHA256, file.Plan, 0, cardRows)
	c.Facts = append(c.Facts,
		console.F("Now", console.Link(path+"/preview", "See what the file would book")),
		console.F("Columns", file.Columns),
	)
	c.Check(t.Seen != "", console.Text("Preview when the file was uploaded: %v", v.People.Text(t.Seen)), "")
	c.Check(file.Outcomes+file.Reports > 0, "This file marks payouts as paid or failed. A failed payout is refunded to its account, so if the bank pays it anyway, you lose that amount. Check the failed payouts with the bank", "")
	c.Check(true, "Coffer cannot verify that an uploaded file comes from the bank. Before you approve, compare its lines with your online banking", "")
}
