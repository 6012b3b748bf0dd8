package banklink

import (
	"context"
	"errors"
	"os"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// take reads a file, and imports, holds or refuses it. An error is a fault of the link.
func (f *fetcher) take(ctx context.Context, o *original) (err error) {
	f.copyKey, err = readCopyKey(ctx, f.Reader, fsm.Stale)
	if err != nil {
		return err
	}
	var d opened
	if !o.isGone {
		err = f.download(o)
	}
	if err == nil {
		d, err = f.decrypt(o)
	}
	result := link.File{Tenant: f.ref.Tenant, SHA256: d.hash, Name: clip(o.Name)}
	if err == nil {
		result.Status, err = f.judge(ctx, o, d)
		_ = os.Remove(d.path) // It is gone if it was kept.
	}
	if err != nil && !isAboutFile(err) {
		return err
	}
	if err != nil {
		result.Status = link.Refused
		result.Reason = clip(causeOf(err))
		status, err := f.statusOf(ctx, d.hash)
		if err != nil {
			return err
		}
		if status == link.Dismissed {
			result.Status = status
		}
	}
	if result.Status == link.Held {
		if err := f.preview(ctx, &result, o.result.Plan != ""); err != nil {
			return err
		}
	}
	o.result = result
	f.copies.release(o)
	return nil
}

func (f *fetcher) statusOf(ctx context.Context, h link.Hash) (status link.FileStatus, err error) {
	err = f.view(ctx, func(v *store.View) error {
		status = link.StatusOf(v, f.ref.Tenant, h)
		return nil
	})
	return status, err
}

// isAboutFile reports whether the same file would get the same error again.
func isAboutFile(err error) bool {
	rejection, rejected := fsm.AsRejection(err)
	if !rejected {
		_, refused := errors.AsType[refusal](err)
		return refused
	}
	passes := rejection.Kind == fsm.Unavailable || payment.ErrOtherImport.Is(err)
	return !passes && slices.ContainsFunc(bankimport.Rejections, func(r *fsm.Rejection) bool { return r.Is(err) })
}

func (f *fetcher) judge(ctx context.Context, o *original, d opened) (link.FileStatus, error) {
	status, err := f.statusOf(ctx, d.hash)
	trust := f.config.Trust
	isSigned := trust == link.TrustSignature && d.signed
	// Trust in the channel does not extend to whoever can write to inbox/.
	cameByChannel := trust == link.TrustChannel && f.downloaded[o.raw]
	// The bank may send a dismissed content again, with the signature that it lacked.
	staysDismissed := status == link.Dismissed && !isSigned
	switch {
	case err != nil, status == link.Imported, staysDismissed:
		return status, err
	case status == link.Accepted, cameByChannel, isSigned:
		return link.Imported, f.book(ctx, o, d)
	case trust == link.TrustSignature:
		return "", refusal("the file has no signature of the bank's key, which --trust signature requires: ask the bank to sign its files")
	}
	// Nobody is asked to accept a file that the import would refuse.
	if _, err := f.importFile(ctx, d.path, bankimport.Request{ReadOnly: true}); err != nil {
		return "", err
	}
	return link.Held, keep(d.path, f.copies.path(heldDir, string(d.hash)))
}

// book keeps the copy of a file, imports it, and commits that. After a crash the file is still in
// inbox/, and its next import finishes the work.
func (f *fetcher) book(ctx context.Context, o *original, d opened) error {
	if len(f.waiting) > 0 { // Their alarm must not wait for a long import.
		if err := f.publish(ctx, false); err != nil {
			return err
		}
	}
	path := f.copies.path(fetchedDir, fetchedName(o.File, d.hash))
	_, absent := os.Stat(path)
	if err := keep(d.path, path); err != nil {
		return err
	}
	done, err := f.importAgreed(ctx, path, d.hash)
	if isAboutFile(err) && absent != nil && len(done.Totals) == 0 {
		_ = os.Remove(path) // It has booked nothing, so no restore needs it.
	}
	if err != nil {
		return err
	}
	endsPayouts := len(done.Totals) == 0 && done.New+done.Known > 0
	if endsPayouts {
		if err := f.retryDebits(ctx); err != nil {
			return err
		}
	}
	imported, err := f.sealed(ctx, link.File{
		Tenant: f.ref.Tenant, SHA256: d.hash, Status: link.Imported, Name: clip(o.Name), Reason: clip(strings.Join(done.Notes, " ")),
		DebitWaits: slices.ContainsFunc(done.Waiting, func(w bankimport.Waiting) bool { return w.Amount < 0 }),
	})
	if err != nil {
		return err
	}
	_ = os.Remove(f.copies.path(heldDir, string(d.hash))) // Most files were never held.
	_, err = submit(ctx, f.Engine, link.RecordImport, imported)
	return err
}

// importFile completes a request with a file of this machine.
func (f *fetcher) importFile(ctx context.Context, path string, r bankimport.Request) (bankimport.Result, error) {
	file, err := f.copies.open(path)
	if err != nil {
		return bankimport.Result{}, err
	}
	defer func() { _ = file.Close() }()
	r.Origin.Actor = link.Operator
	r.Tenant = f.ref.Tenant
	r.Reach, err = f.reach(ctx)
	if err != nil {
		return bankimport.Result{}, err
	}
	r.File = file
	r.Unattended = true
	return f.Import(ctx, r)
}

// reach says whether the link of another bank account of the ledger may fetch the same files.
func (f *fetcher) reach(ctx context.Context) (bankimport.Reach, error) {
	reach := bankimport.SameBank
	err := f.view(ctx, func(v *store.View) error {
		for _, tenant := range payment.TenantsOf(v, payment.LedgerOf(f.ref.Tenant)) {
			other, isLinked := link.Of(v, tenant)
			if isLinked && tenant != f.ref.Tenant && fetchesAlike(&f.config, &other.Config) {
				reach = bankimport.SharedFolder
			}
		}
		return nil
	})
	return reach, err
}

// fetchesAlike reports whether two links have one folder, and no patterns that tell their files apart.
func fetchesAlike(a, b *link.Config) bool {
	isCommon := func(pattern string) bool { return slices.Contains(b.FetchOnly, pattern) }
	fetchesAll := len(a.FetchOnly) == 0 || len(b.FetchOnly) == 0
	return strings.TrimSuffix(a.Fetch, "/") == strings.TrimSuffix(b.Fetch, "/") && (fetchesAll || slices.ContainsFunc(a.FetchOnly, isCommon))
}

// filesRetried is by how many files a debit may have overtaken its status report.
const filesRetried = 20

// retryDebits imports again the latest statements that have left a debit waiting. The one debit of a
// batch fits only once the rejections are known. Without the copy, the debit waits for a person.
func (f *fetcher) retryDebits(ctx context.Context) error {
	var latest []link.File
	err := f.view(ctx, func(v *store.View) error {
		latest = link.LatestImports(v, f.ref.Tenant, filesRetried)
		return nil
	})
	if err != nil {
		return err
	}
	for _, earlier := range slices.Backward(latest) {
		if !earlier.DebitWaits {
			continue
		}
		path, found := f.copies.findFetched(earlier.SHA256)
		if !found {
			continue
		}
		_, err := f.importAgreed(ctx, path, earlier.SHA256)
		if err != nil && !isAboutFile(err) {
			return err
		}
	}
	return nil
}

// findFetched returns the copy that has a content.
func (c copies) findFetched(h link.Hash) (path string, found bool) {
	entries, _ := os.ReadDir(c.path(fetchedDir, ""))
	at := slices.IndexFunc(entries, func(e os.DirEntry) bool { return strings.Contains(e.Name(), hashInName(h)) })
	if at < 0 {
		return "", false
	}
	path = c.path(fetchedDir, entries[at].Name())
	file, err := c.open(path)
	if err != nil {
		return "", false
	}
	content, err := hashAndClose(file)
	return path, err == nil && content == h
}
