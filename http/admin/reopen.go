package admin

import (
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

var (
	errLineWaits     = fsm.Reject(fsm.Conflict, "line_waits")
	errLineAmbiguous = fsm.Reject(fsm.Conflict, "line_ambiguous")
)

var reopeningCodes = api.Codes{
	payment.ErrNoUnmatched.Code:  {Message: "No statement line with this id or reference has ever been unmatched. Give the line's id, or the bank's reference together with --ledger NAME."},
	errLineWaits.Code:            {Message: "The statement line is still unmatched, so there is nothing to reopen. Resolve it in the console."},
	errLineAmbiguous.Code:        {Message: "Several bank accounts of the ledger have a statement line with this reference. Choose one with --bank-account NAME, or give the line's id."},
	payment.ErrNotDismissed.Code: {Message: "The statement line cannot be reopened, because it was booked, split, returned or replaced by a payment. Only a line that a person has dismissed can be reopened."},
	payment.ErrRecallEnded.Code:  {Message: payment.RecallEndedAdvice},
}

func (a *area) reopenRoute() api.Route {
	return api.Post("/payments/reopen", a.reopenLine, api.Spec{
		Summary: "Let a dismissed line wait again; no balance changes", Auth: api.Require(operator),
		Rejections: payment.ReopenLine.Rejects.And(payment.ErrNoUnmatched, errLineWaits, errLineAmbiguous), Words: reopeningCodes,
	})
}

type reopenRequest struct {
	Tenant string `json:"tenant" validate:"required,max=100" doc:"Whose bank account has the reference"`
	Line   string `json:"line" validate:"required,max=500" doc:"The id of the line, or the bank's reference of it"`

	OnlyMain bool `json:"onlyMain,omitzero" doc:"A tenant that is a ledger's name means only its main bank account, and not all of them"`
}

// referenced returns the ids of the lines that have the request's text as the bank's reference.
func (in *reopenRequest) referenced(v *store.View) (ids []store.ID) {
	for _, tenant := range payment.TenantsOf(v, in.Tenant) {
		u, isReference := payment.FindUnmatched(v, tenant, payment.Bank, in.Line)
		if isReference && (tenant == in.Tenant || !in.OnlyMain) {
			ids = append(ids, u.ID)
		}
	}
	return ids
}

// reopenLine makes a dismissed statement line unmatched again. Besides the line's id it accepts the bank's reference, because
// the audit log and the safeguarding report identify a dismissed line by that reference.
func (a *area) reopenLine(c *api.Call, in reopenRequest) (WaitingLine, error) {
	reopening := payment.Reopening{ID: store.ID(in.Line)}
	err := c.Read(func(v *store.View) error {
		referenced := in.referenced(v)
		if len(referenced) > 1 {
			return errLineAmbiguous
		}
		if len(referenced) == 1 {
			reopening.ID = referenced[0]
		}
		u := payment.UnmatchedByID(v, reopening.ID)
		switch {
		case u.ID == "":
			return payment.ErrNoUnmatched
		case u.Waits():
			return errLineWaits
		}
		return nil
	})
	if err != nil {
		return WaitingLine{}, err
	}
	u, err := payment.ReopenLine.Submit(c, a.Proposer, reopening)
	return lineOf(&u), err
}
