package admin

import (
	"strings"
	"unicode"

	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

type requeueRequest struct {
	tenantOf
	Number    int64  `json:"number" validate:"min=1"`
	Reference string `json:"reference" mod:"trim" validate:"required,max=100" doc:"Under which the bank has refused the file"`
}

// Check keeps the reference on one line, as the approver and the audit log show it.
func (in *requeueRequest) Check() *api.Violation {
	if strings.ContainsFunc(in.Reference, unicode.IsControl) {
		return &api.Violation{Field: "reference", Reason: "must not contain a line break or another control character"}
	}
	return nil
}

// requeueBatch responds with the number of payouts that have returned to the queue.
func (a *area) requeueBatch(c *api.Call, in requeueRequest) (Batch, error) {
	if err := c.Read(func(v *store.View) error { return in.checkHolder(v) }); err != nil {
		return Batch{}, err
	}
	command := payment.Requeuing{Tenant: in.Tenant, Number: uint64(in.Number), Reference: in.Reference}
	done, err := payment.RequeueBatch.Submit(c, a.Proposer, command)
	return Batch{Number: command.Number, Count: done.Count}, err
}

// noteRewrite records that an operator gets the file of a batch once more.
func (a *area) noteRewrite(c *api.Call, tenant string, number uint64) error {
	_, err := payment.NoteRewrite.Submit(c.Aside(), a.Proposer, payment.BatchNumber{Tenant: tenant, Number: number})
	return err
}
