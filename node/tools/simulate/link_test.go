package simulate

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coffer/http/admin"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/bank/statement"
	"coffer/node/command/operator"
)

// link is the two folders through which the node exchanges files with a bank. It has no cut-off, so it sends only at a run.
type link struct {
	double.Gateway
	trustsChannel bool
	delivered     int
}

func (t *tenant) useLink(s step) {
	if t.link != nil {
		return
	}
	t.link = &link{Gateway: double.Gateway{Bank: t.bank, In: t.path(t.name, t.accountName, "in"), Out: t.path(t.name, t.accountName, "out")}}
	t.must(errors.Join(os.MkdirAll(t.link.In, 0o700), os.MkdirAll(t.link.Out, 0o700)))
	t.link.trustsChannel = s.arguments[0] == "trusting-the-channel"
	t.setLink()
	t.startLink()
}

func (t *tenant) setLink() {
	values := admin.LinkValues{Send: "file://" + t.link.In, Fetch: "file://" + t.link.Out}
	if t.isInUS() {
		values.Format, values.Closed, values.Zone = t.format(), "fed", "America/New_York"
	}
	if t.link.trustsChannel {
		values.Trust = "channel"
	}
	t.must(t.together(func(o *operator.Operator) error {
		return o.SetLink(t.ctx, t.account(), admin.NewLink{LinkValues: values}, "")
	}))
}

func (t *tenant) startLink() {
	t.must(t.together(func(o *operator.Operator) error { return o.StartLink(t.ctx, t.account()) }))
}

func (t *tenant) linkStatus() admin.LinkStatus {
	status, err := t.first.LinkStatus(t.ctx, t.account())
	t.must(err)
	return status
}

// runLink lets the link send and fetch, and the bank take what has come.
func (t *tenant) runLink(h handling) {
	t.repeatForgottenOrders()
	err := t.first.RunLink(t.ctx, t.account())
	hasStoppedBatch := isRefusedAs(err, "link_down") && strings.Contains(err.Error(), "is stopped by")
	if !hasStoppedBatch {
		t.must(err)
	}
	for _, path := range t.filesIn(t.link.In) {
		file, err := os.ReadFile(path)
		t.must(errors.Join(err, os.Remove(path)))
		t.handOver(file, t.batchOf(path), h)
	}
}

// fetch offers files to the link in their order, and has two operators accept those that it holds.
func (t *tenant) fetch(files []double.File) {
	for _, f := range files {
		t.link.delivered++
		t.must(t.link.Put(fmt.Sprintf("%06d-%s", t.link.delivered, f.Name), []byte(f.Text)))
	}
	t.runLink(handling{})
	var held int
	for _, f := range t.linkStatus().Files {
		// Rejects of payouts that a restore has lost match nothing. Staff ask the bank, and dismiss the file.
		if f.Status == "refused" && strings.Contains(f.Reason, "rejected entries") && slices.ContainsFunc(t.allOrders, func(o *order) bool { return o.isLost }) {
			t.must(t.together(func(o *operator.Operator) error {
				_, err := operator.Post[admin.LinkRun](t.ctx, o, "/admin/v1/link/dismiss?tenant="+t.account(), map[string]any{"sha256": f.SHA256})
				return err
			}))
			continue
		}
		if f.Status == "refused" {
			t.fail(manualWorks, "the link refuses %s: %s", f.Name, f.Reason)
		}
		if f.Status != "held" {
			continue
		}
		held++
		t.must(t.together(func(o *operator.Operator) error {
			_, err := o.AcceptFile(t.ctx, t.account(), string(f.SHA256))
			return err
		}))
	}
	if held > 0 {
		t.runLink(handling{})
	}
}

// resendLostBatches asks the bank about each batch that it has not confirmed.
func (t *tenant) resendLostBatches() {
	for _, b := range t.linkStatus().Batches {
		if b.Status != "sent" || t.hasArrived(b.MessageID) {
			continue
		}
		err := t.together(func(o *operator.Operator) error { return o.ResendBatch(t.ctx, t.account(), b.Number) })
		if !isRefusedAs(err, "invalid_batch_state") {
			t.must(err)
		}
		t.runLink(handling{})
	}
}

// hasArrived reports whether the bank has had a file of the link. A bank in the US knows no message id, so staff show it the link's copy.
func (t *tenant) hasArrived(messageID string) bool {
	if !t.isInUS() {
		return t.bank.Received[messageID] > 0
	}
	return slices.ContainsFunc(t.filesToTheBank(), func(path string) bool {
		if !strings.HasPrefix(filepath.Base(path), messageID+".") {
			return false
		}
		read, err := t.bank.ReadOrder(t.readBankFile(path))
		t.must(err)
		return t.bank.Received[read.Key()] > 0
	})
}

// readBankFile returns the content of a file, which may be a link's encrypted copy.
func (w *world) readBankFile(path string) []byte {
	file, err := w.first.ReadCopy(w.ctx, path, statement.MaxBytes)
	w.must(err)
	return file
}

// filesIn returns the paths of the files in a directory, in the order of their names. The directory need not exist.
func (w *world) filesIn(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		paths = append(paths, filepath.Join(dir, entry.Name()))
	}
	return paths
}

// filesToTheBank and filesFromTheBank return what staff have carried, and the copies that a link keeps.
func (t *tenant) filesToTheBank() []string {
	return slices.Concat(t.sent, t.filesIn(t.path("link", t.account(), "sent")))
}

func (t *tenant) filesFromTheBank() []string {
	return slices.Concat(t.imported, t.filesIn(t.path("link", t.account(), "fetched")))
}
