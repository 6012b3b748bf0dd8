package admin

import (
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

var reopeningCodes = api.Codes{
	payment.ErrNotDismissed.Code: {Message: "No person has dismissed such a line of a statement, or a payment has taken its place since. Give the line's id, or its bank's reference with --tenant."},
	payment.ErrRecallEnded.Code:  {Message: payment.RecallEndedAdvice},
}

func (a *area) reopenRoute() api.Route {
	return api.Post("/payments/reopen", a.reopenLine, api.Spec{
		Summary: "Let a dismissed line wait again; no balance changes", Auth: api.Require(operator),
		Version: payment.ReopenLine.Since, Rejections: payment.ReopenLine.Rejects, Words: reopeningCodes,
	})
}

type reopenRequest struct {
	Tenant string `json:"tenant" validate:"required,max=100" doc:"Whose bank account has the reference"`
	Line   string `json:"line" validate:"required,max=500" doc:"The id of the line, or the bank's reference of it"`
}

// reopenLine also takes the bank's reference, because the audit log and safeguarding name a dismissed line by that.
func (a *area) reopenLine(c *api.Call, in reopenRequest) (WaitingLine, error) {
	reopening := payment.Reopening{ID: store.ID(in.Line)}
	err := c.Read(func(v *store.View) error {
		referenced, isReference := payment.FindUnmatched(v, in.Tenant, payment.Bank, in.Line)
		if isReference {
			reopening.ID = referenced.ID
		}
		return nil
	})
	if err != nil {
		return WaitingLine{}, err
	}
	u, err := payment.ReopenLine.Submit(c, a.Proposer, reopening)
	return lineOf(&u), err
}
