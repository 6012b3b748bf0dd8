// Package link is what the cluster knows of the files that travel between a tenant and its bank by
// themselves. It holds states and hashes, never a file. The leader does the work, in package banklink.
//
// A batch may reach the bank from the first byte of its upload on. BeginUpload accepts one upload for a
// batch, and another only after the link has removed the first, so no crash and no second leader can send it twice.
// A restore may forget all that, so it stops the link, and leaves the older batches to a person.
package link

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "link",
		Tables: fsm.Tables{Unbound: []store.Shape{links, batches, files, backlogs}},
		Commands: []fsm.Handler{
			fsm.Handle(Set, set), fsm.Handle(Start, start), fsm.Handle(Stop, stop), fsm.Handle(Run, run),
			fsm.Handle(Halt, halt), fsm.Handle(RecordAttempt, recordAttempt), fsm.Handle(RecordSilence, recordSilence),
			fsm.Handle(MakeBatch, makeBatch), fsm.Handle(BeginSending, beginSending), fsm.Handle(FinishSending, finishSending),
			fsm.Handle(Confirm, confirm), fsm.Handle(Resend, resend), fsm.Handle(WriteOut, writeOut), fsm.Handle(NoteCopy, noteCopy),
			fsm.Handle(RecordBacklog, recordBacklog), fsm.Handle(Accept, accept), fsm.Handle(RecordImport, recordImport),
			fsm.Handle(BeginUpload, beginUpload), fsm.Handle(CancelUpload, cancelUpload), fsm.Handle(RetryUpload, retryUpload),
			fsm.Handle(Dismiss, dismiss), fsm.Handle(Recheck, recheck),
		},
		Listens: []fsm.Listener{payment.CopiesAsked.Listen(countCopies), payment.BatchRequeued.Listen(endRequeued), payment.Unbinding.Listen(removeWithBankAccount)},
		Invariants: []fsm.Invariant{
			{Name: "the batches of a link are exported, and have one upload while they are sent", Check: batchesAreSound},
			{Name: "the files of a link are known by their hashes", Check: filesAreSound},
		},
	}
}

func batchesAreSound(v *store.View) error {
	for _, b := range batches.Scan(v, store.All{}, nil) {
		_, exported := payment.BatchOf(v, b.Tenant, b.Number)
		if !exported || !links.Has(v, store.Text(b.Tenant)) {
			return fmt.Errorf("batch %d of %s has no export or no bank connection", b.Number, b.Tenant)
		}
		lacksHash := (b.Status == Sending || b.Status == Sent) && !b.SHA256.Valid()
		if lacksHash || (b.Status == Sending) != (b.Part != "") {
			return fmt.Errorf("batch %d of %s is %s with the upload %q and the hash %q", b.Number, b.Tenant, b.Status, b.Part, b.SHA256)
		}
	}
	return nil
}

func filesAreSound(v *store.View) error {
	for _, f := range files.Scan(v, store.All{}, nil) {
		isDecided := f.Status == Accepted || f.Status == Imported || f.Status == Dismissed
		if !isDecided || !f.SHA256.Valid() || !links.Has(v, store.Text(f.Tenant)) {
			return fmt.Errorf("file %q of %s is %s, or has no bank connection", f.SHA256, f.Tenant, f.Status)
		}
	}
	return nil
}
