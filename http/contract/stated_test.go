package contract

import (
	"os"
	"regexp"
	"strconv"
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api/clock/clocktest"
	"coffer/node"
	"coffer/store"
)

var statedForm = regexp.MustCompile(`(?m)^# the bank has stated (\d+) ([A-Z]{3}) for (the partner|nobody)$`)

// stateFunding records the line that a script asks for, since no route of an API imports a statement.
// The partner is that of Qash, and a line for nobody goes to the suspense of VirtuOZ.
func stateFunding(t *testing.T, n *node.Node, path string) {
	source, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	wish := statedForm.FindStringSubmatch(string(source))
	if wish == nil {
		return
	}
	amount, err := strconv.ParseInt(wish[1], 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	line := payment.Stated{
		Line:    payment.Line{Number: 1, Day: payment.DayOf(store.TimeOf(clocktest.Now())), Amount: ledger.Amount(amount), Currency: wish[2]},
		Receipt: payment.Receipt{External: "stated"},
	}
	root := fsm.Actor{Kind: fsm.Operator, ID: "root"}
	if wish[3] == "nobody" {
		submit(t, n, root, payment.RecordLines, payment.Step{Tenant: identity.VirtuOZ, Lines: []payment.Stated{line}})
		return
	}
	partner, _ := qashPartner(t, n, "partner")
	err = n.Read(t.Context(), fsm.Linearizable, func(v *store.View) error {
		tenant, _ := identity.Partner(v, identity.Qash, store.ID(partner.Tenant))
		line.Receipt.Reference = payment.PayInReference(tenant)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	submit(t, n, root, payment.RecordLines, payment.Step{Tenant: identity.Qash, Lines: []payment.Stated{line}})
}

var restoredForm = regexp.MustCompile(`(?m)^# a backup was restored$`)

// stateRestore records a restore for a script that asks for one, as a restored node does at its start.
func stateRestore(t *testing.T, n *node.Node, path string) {
	t.Helper()
	source, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if restoredForm.Match(source) {
		submit(t, n, fsm.Actor{Kind: fsm.Node, ID: "restored"}, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"})
	}
}
