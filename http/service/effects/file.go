package effects

import (
	"cmp"
	"fmt"
	"strings"

	"coffer/fsm/approval"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// PlanOf returns the bank account and the plan of the file that a command imports. The plan is empty for any other
// command, and for a file without one.
func PlanOf(r store.Reader, command string, payload []byte) (tenant string, plan payment.PlanID) {
	act := approval.Act{Command: command, Payload: payload}
	if command == link.Accept.Name {
		held := approval.InputOf(act, link.Accept)
		return held.Tenant, link.WaitingFile(r, held).Plan
	}
	file := approval.InputOf(act, payment.AllowFile)
	return file.Tenant, file.Plan
}

// Row says what one row of a bank file books, in one clause for each effect.
func (r *Reader) Row(tenant string, row *bankimport.PlannedRow) (clauses []string) {
	e := &row.Effect
	for _, m := range e.Postings {
		clauses = append(clauses, r.Posting(m).String())
	}
	if p, ends := payment.Get(r.View, tenant, e.Payout); ends {
		clauses = append(clauses, r.endOf(&p, e))
	}
	holder := payment.HolderOfReference(r.View, tenant, row.Reference)
	switch {
	case e.Transaction != "":
		clauses = append(clauses, "matched with transaction "+e.Transaction)
	case row.Waits == payment.Screening && holder != "":
		clauses = append(clauses, "is held for sanctions screening; if cleared, it is credited to "+r.Account(holder))
	case row.Waits != "":
		clauses = append(clauses, "stays unmatched until a person resolves it ("+strings.ReplaceAll(row.Waits, "_", " ")+")")
	case len(clauses) == 0:
		return []string{"books nothing new"}
	}
	return clauses
}

func (r *Reader) endOf(p *payment.Payment, e *payment.RowEffect) string {
	words := fmt.Sprintf("payout %s to %s gets the status %s", cmp.Or(p.Out.Reference, string(p.ID)), r.Payee(p), e.Status)
	if e.Status != payment.Settled && p.Wallet != "" {
		words += ", and its amount is refunded to " + r.Account(p.Wallet)
	}
	if e.Taken != "" {
		words += ", although the bank had earlier reported the payout as " + string(e.Taken)
	}
	return words
}
