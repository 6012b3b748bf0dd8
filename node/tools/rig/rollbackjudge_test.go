//go:build linux

package rig

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"

	"coffer/node/history"
)

// rollbackJudge stands outside the nodes, and keeps each acknowledged payment and payout, and each file for the bank.
type rollbackJudge struct {
	key      string
	requests int
	payments []string          // the ids of their transactions
	payouts  map[string]string // their orders, by their ids
	// beforeRollback is how many of the payments were made before the first file was exported, which precedes the rollback.
	beforeRollback int
	files          []string // their paths
	payees         map[string]bool
	hasRepeat      bool   // a payee is in two files
	resumed        string // what coffer payment resume has printed
}

var payeeInFile = regexp.MustCompile(`Payee No\d+`)

// open gives the ledger a bank account.
func (j *rollbackJudge) open(h *machine) {
	j.payees = map[string]bool{}
	j.payouts = map[string]string{}
	j.key = strings.TrimSpace(h.must("ledger", "key", "create", "shop", "--scope", "read,write,payout"))
	h.must("payment", "bind", "--tenant", "shop", "--bank", "Example Ltd;DE89370400440532013000;COBADEFF", "--account", "bank", "--daily-limit", "EUR:2000")
}

func (j *rollbackJudge) orderPayout(h *machine) {
	h.t.Helper()
	Eventually(h.t, "a payout is taken", func() bool { return j.tryPayout(h) })
}

// tryPayout reports whether a new payout is acknowledged.
func (j *rollbackJudge) tryPayout(h *machine) bool {
	j.requests++
	const form = `{"reference":"payout-%d","debit":"ann","amount":1,"payee":{"name":"Payee No%[1]d","iban":"FR7630006000011234567890189"}}`
	order := fmt.Sprintf(form, j.requests)
	status, answer := h.try("/ledger/v1/payouts", j.key, order)
	if status != http.StatusCreated {
		return false
	}
	var payout struct{ ID string }
	check(h.t, json.Unmarshal([]byte(answer), &payout))
	j.payouts[payout.ID] = order
	return true
}

// tryPayment reports whether a new payment is acknowledged.
func (j *rollbackJudge) tryPayment(h *machine) bool {
	j.requests++
	status, answer := h.try("/ledger/v1/transactions", j.key, fmt.Sprintf(`{"reference":"payment-%d","postings":[{"debit":"bank","credit":"ann","amount":1}]}`, j.requests))
	if status != http.StatusCreated {
		return false
	}
	var posted struct{ ID string }
	check(h.t, json.Unmarshal([]byte(answer), &posted))
	j.payments = append(j.payments, posted.ID)
	return true
}

// tryExport reports whether the bank gets a file. No payout may be in a second one if the cluster can know of the first.
func (j *rollbackJudge) tryExport(h *machine, canKnow bool) bool {
	out, _ := h.command("payment", "export", "--tenant", "shop", "--format", "pain.001").Output() // A refusal writes no file.
	payees := payeeInFile.FindAllString(string(out), -1)
	if len(payees) == 0 {
		return false
	}
	for _, payee := range payees {
		if j.payees[payee] && canKnow {
			h.t.Fatalf("%s has exported the payout to %s again", h.name, payee)
		}
		j.hasRepeat = j.hasRepeat || j.payees[payee]
		j.payees[payee] = true
	}
	if len(j.files) == 0 {
		j.beforeRollback = len(j.payments)
	}
	path := fmt.Sprintf("%s/sent-%d.xml", h.dir, len(j.files))
	check(h.t, os.WriteFile(path, out, 0o600))
	j.files = append(j.files, path)
	return true
}

func (j *rollbackJudge) hasPayment(h *machine, id string) bool {
	status, _ := h.try("/ledger/v1/transactions/"+id, j.key, "")
	return status == http.StatusOK
}

// lacksPayments reports whether a node does not serve every acknowledged payment. It asks for the newest first.
func (j *rollbackJudge) lacksPayments(h *machine) bool {
	for _, id := range slices.Backward(j.payments) {
		if !j.hasPayment(h, id) {
			return true
		}
	}
	return false
}

func (j *rollbackJudge) checkNoPayoutRepeats(h *machine) {
	j.tryExport(h, true)
	if j.hasRepeat {
		h.t.Fatal("the cluster has gone on, and has exported a payout twice")
	}
}

func (j *rollbackJudge) checkStopped(h *machine) {
	if j.tryPayment(h) || j.tryExport(h, true) {
		h.t.Fatalf("%s takes writes although it has lost history", h.name)
	}
	h.await("ALARM history_lost epoch-1: nodes were rolled back")
}

// checkRecovered starts a recovered node. It must have each payment and payout that its recovery has not listed as lost.
func (j *rollbackJudge) checkRecovered(h *machine, losses []history.Surplus) {
	listed := map[string]bool{}
	for _, s := range losses {
		for _, e := range s.Entries {
			listed[cmp.Or(e.Transaction, e.Payout)] = true
		}
	}
	h.launch()
	Eventually(h.t, "the recovered node takes a payment", func() bool { return j.tryPayment(h) })
	for _, id := range j.payments {
		if j.hasPayment(h, id) == listed[id] {
			h.t.Fatalf("the recovery of %s has listed the payment %s as lost: %t, and the node has it: %[3]t", h.name, id, listed[id])
		}
	}
	for id := range j.payouts {
		status, _ := h.try("/ledger/v1/payouts/"+id, j.key, "")
		if (status == http.StatusOK) == listed[id] {
			h.t.Fatalf("the recovery of %s has listed the payout %s as lost: %t, and the node has it: %[3]t", h.name, id, listed[id])
		}
	}
	j.checkExportsPause(h)
}

func (j *rollbackJudge) checkHasPaymentsBeforeRollback(h *machine) {
	for _, id := range j.payments[:j.beforeRollback] {
		if !j.hasPayment(h, id) {
			h.t.Fatalf("the newest copy lacks the payment %s", id)
		}
	}
}

// checkExportsPause lets a recovered node take payments, and export only new payouts once it has been told of all files.
// The program orders all its payouts again.
func (j *rollbackJudge) checkExportsPause(h *machine) {
	Eventually(h.t, "the recovered node takes a payment", func() bool { return j.tryPayment(h) })
	j.orderPayout(h)
	if j.tryExport(h, true) {
		h.t.Fatalf("%s exports before it knows which files were sent", h.name)
	}
	j.resumed = h.must(append([]string{"payment", "resume", "--tenant", "shop"}, j.files...)...)
	for _, order := range j.payouts {
		h.call("/ledger/v1/payouts", j.key, order)
	}
	Eventually(h.t, "the new payout leaves", func() bool { return j.tryExport(h, true) })
}
