//go:build linux

package rig

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"

	"coffer/node/history"
)

// rollbackJudge stands outside the nodes, and keeps each acknowledged payment and each file for the bank.
type rollbackJudge struct {
	key      string
	requests int
	payments []string // the ids of their transactions
	// beforeRollback is how many of the payments were made before the first file was exported, which precedes the rollback.
	beforeRollback int
	files          []string // their paths
	payees         map[string]bool
}

var payeeInFile = regexp.MustCompile(`Payee No\d+`)

// open gives the ledger a bank account.
func (j *rollbackJudge) open(h *machine) {
	j.payees = map[string]bool{}
	j.key = strings.TrimSpace(h.must("ledger", "key", "create", "shop", "--scope", "read,write,payout"))
	h.must("payment", "bind", "--tenant", "shop", "--bank", "Example Ltd;DE89370400440532013000;COBADEFF", "--account", "bank", "--daily-limit", "EUR:2000")
}

func (j *rollbackJudge) orderPayout(h *machine) {
	j.requests++
	const order = `{"reference":"payout-%d","debit":"ann","amount":1,"payee":{"name":"Payee No%[1]d","iban":"FR7630006000011234567890189"}}`
	h.call("/ledger/v1/payouts", j.key, fmt.Sprintf(order, j.requests))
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
	if len(j.files) > 1 || j.tryExport(h, true) {
		h.t.Fatal("the cluster has gone on, and has exported a payout twice")
	}
}

func (j *rollbackJudge) checkStopped(h *machine) {
	if j.tryPayment(h) || j.tryExport(h, true) {
		h.t.Fatalf("%s takes writes although it has lost history", h.name)
	}
	h.await("ALARM history_lost epoch-1: nodes were rolled back")
}

// checkRecovered starts a recovered node. It must have each payment that its recovery has not listed as lost.
func (j *rollbackJudge) checkRecovered(h *machine, losses []history.Surplus) {
	h.launch()
	j.checkExportsPause(h)
	for _, id := range j.payments {
		isListed := slices.ContainsFunc(losses, func(s history.Surplus) bool {
			return slices.ContainsFunc(s.Entries, func(e history.Entry) bool { return e.Transaction == id })
		})
		if j.hasPayment(h, id) == isListed {
			h.t.Fatalf("the recovery of %s has listed the payment %s as lost: %t, and the node has it: %[3]t", h.name, id, isListed)
		}
	}
}

func (j *rollbackJudge) checkHasPaymentsBeforeRollback(h *machine) {
	for _, id := range j.payments[:j.beforeRollback] {
		if !j.hasPayment(h, id) {
			h.t.Fatalf("the newest copy lacks the payment %s", id)
		}
	}
}

// checkExportsPause lets a recovered node take payments, and export only new payouts once it has been told of the first file.
func (j *rollbackJudge) checkExportsPause(h *machine) {
	Eventually(h.t, "the recovered node takes a payment", func() bool { return j.tryPayment(h) })
	j.orderPayout(h)
	if j.tryExport(h, true) {
		h.t.Fatalf("%s exports before it knows which files were sent", h.name)
	}
	h.must("payment", "resume", "--tenant", "shop", j.files[0])
	Eventually(h.t, "the new payout leaves", func() bool { return j.tryExport(h, true) })
}
