package banklink

import (
	"fmt"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// The states of a link.
const (
	Running = "running"
	Stopped = "stopped"
)

// Status is a link as people see it. Its lists have the oldest first, and waiting files last.
type Status struct {
	State      string        `json:"state" doc:"running or stopped"`
	Batches    []BatchStatus `json:"batches" doc:"The latest, and all that await an answer"`
	Files      []FileStatus  `json:"files" doc:"The latest imports, and the files that wait"`
	Problems   []string      `json:"problems,omitempty" doc:"Why it has stopped by itself, or why the last attempts have failed"`
	NextCutoff string        `json:"nextCutoff,omitempty"`
	Flags      string        `json:"flags" doc:"What is set"`
}

// BatchStatus is a batch of a link.
type BatchStatus struct {
	Number    uint64           `json:"number"`
	MessageID string           `json:"messageId"`
	Status    link.BatchStatus `json:"status"`
	Payouts   int64            `json:"payouts"`
	Resends   uint64           `json:"resends,omitzero"`
	Reason    string           `json:"reason,omitempty" doc:"Why it stays in this status"`
}

// FileStatus is a file from the bank.
type FileStatus struct {
	Name   string          `json:"name"`
	SHA256 link.Hash       `json:"sha256" doc:"Of the decrypted content; empty for a file that was not read"`
	Status link.FileStatus `json:"status"`
	Reason string          `json:"reason,omitempty" doc:"Why it is refused, or the notes of its import"`
}

// WaitingFiles counts the files that need a person.
func (s *Status) WaitingFiles() (count int) {
	for _, f := range s.Files {
		if f.Status == link.Held || f.Status == link.Refused {
			count++
		}
	}
	return count
}

// StatusOf describes a link with up to so many of its latest batches and imports.
func StatusOf(v *store.View, people *personal.Reader, l *link.Link, latest int) Status {
	tenant := l.Config.Tenant
	s := Status{State: Stopped, Batches: batchesOf(v, tenant, latest), Files: []FileStatus{}, Flags: Flags(&l.Config)}
	files := link.LatestImports(v, tenant, latest)
	slices.Reverse(files)
	for _, f := range inClear(people, append(files, link.Waiting(v, tenant)...)) {
		s.Files = append(s.Files, FileStatus{Name: f.Name, SHA256: f.SHA256, Status: f.Status, Reason: f.Reason})
	}
	halted := l.ExplainHalt(v)
	if halted != "" {
		s.Problems = append(s.Problems, halted)
	}
	if !l.Running(v) || IsRestoring(v) {
		return s
	}
	s.State = Running
	for _, direction := range []link.Direction{link.Send, link.Fetch} {
		fault := l.Duty(direction).Fault
		if fault != "" {
			s.Problems = append(s.Problems, fmt.Sprintf("%s: %s", direction, people.Text(fault)))
		}
	}
	cutoff := NextCutoff(l)
	if !cutoff.IsZero() {
		s.NextCutoff = cutoff.Format(time.RFC3339)
	}
	return s
}

// IsRestoring is true in the moment after the first start of a restored node, in which the log does
// not have the restore yet. The leader's tasks begin only afterwards.
func IsRestoring(v *store.View) bool { return fsm.RestoredEpoch(v) > max(link.Epoch(v), 1) }

func batchesOf(v *store.View, tenant string, latest int) []BatchStatus {
	recent := link.LatestBatches(v, tenant, latest)
	slices.Reverse(recent)
	older := slices.DeleteFunc(link.Unconfirmed(v, tenant), func(b link.Batch) bool { return b.Number >= recent[0].Number })
	list := []BatchStatus{}
	for _, b := range append(older, recent...) {
		exported, _ := payment.BatchOf(v, tenant, b.Number)
		shown := BatchStatus{Number: b.Number, MessageID: bankfile.MessageID(exported), Status: b.Status, Payouts: b.Count, Resends: b.Resends}
		_, isRequeued := payment.RefusalOf(v, tenant, b.Number)
		switch {
		case isRequeued:
			shown.Reason = "its payouts were requeued, and leave in another batch"
		case b.Status == link.Confirmed || b.Status == link.Exported:
		case b.Count == 0:
			shown.Reason = "all its payouts were stopped by screening, a freeze or a recall, and removed from the batch"
		case b.Over:
			shown.Reason = "all its payouts have ended, so no response from the bank is expected"
		case b.Interrupted():
			shown.Reason = "its upload was interrupted, and could not be undone: resend the batch only if the bank does not have it"
		case b.Epoch != link.Epoch(v):
			shown.Reason = "the batch was made before a restore from backup: resend it only if the bank does not have it"
		case exported.Unaddressed:
			shown.Reason = "its payouts lack a postal address or the payee's bank, so your bank may reject the batch"
		}
		list = append(list, shown)
	}
	return list
}
