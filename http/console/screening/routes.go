package screening

import (
	"net/http"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/screening/identified"
	"coffer/store"
)

// routesPath is where a console has the routes that its forms call. Nothing else reaches them: see console.Console.Area.
const routesPath = "/screening"

var codes = api.Codes{
	identity.ErrSecondPerson.Code: {Message: "Another officer has to decide on this request, because you made it."},
	identity.ErrStepUp.Code:       {Message: "Enter a new code from your authenticator app."},
	approval.ErrLapsed.Code:       {Message: "This request can only be rejected, because the officer who made it is suspended, or no longer has the required role or two-factor authentication."},
	approval.ErrNotFound.Code:     {Message: "This approval request was not found. Reload the page."},
	approval.ErrStale.Code:        {Message: "The data behind this request has changed since the request was made. Open the request again, and review what has changed."},
	approval.ErrDecided.Code:      {Message: "This request has already been approved or rejected, or has expired. Reload the page to see its status."},
	screening.ErrNoCase.Code:      {Message: "There is no such case."},
	screening.ErrUnfit.Code:       {Message: "This decision is not possible: the case has been decided in the meantime, or the state of its payment does not allow it. Open the case again."},
	screening.ErrRevised.Code:     {Message: "The case has changed since you opened it. Read it again before you decide."},
	screening.ErrNoReason.Code:    {Message: "Enter a reason for your decision on this case."},
	screening.ErrNoDraft.Code:     {Message: "This case has no draft report to the authority. Its report may already be recorded as filed: open the case again to check."},
}

func areas(c *console.Console) []api.Area {
	base := api.Spec{Auth: api.Bearer, Roles: officersOf(c), Hidden: true, NoDryRun: true}
	if base.Roles == nil {
		return nil
	}
	if c.Tenant() == identity.VirtuOZ { // It wants a fresh second factor for every decision about money.
		base.Permission = rbac.ResolveTransaction
		base.Rejections = rbac.Rejections
	}
	ask, second, file := base, base, base
	ask.Rejections = slices.Concat(base.Rejections, screening.Decide.Rejects)
	second.Rejections = slices.Concat(ask.Rejections, approval.ApproveWish.Rejects)
	file.Rejections = slices.Concat(base.Rejections, screening.FileReport.Rejects)
	o := officer{c}
	return []api.Area{c.Area(routesPath, codes, api.Post("/decide", o.decide, ask), api.Post("/second", o.second, second), api.Post("/file", o.file, file))}
}

// request is a call of one of these routes in the reader's console.
func request(v *console.Visit, route string, body map[string]any) console.Request {
	return console.Post(v.Console().Root()+routesPath+route, body)
}

// officer has the handlers of one console's routes.
type officer struct{ *console.Console }

// seal encrypts under the appliance's key, because a case outlasts its officers and its customer.
func (o officer) seal(call *api.Call, text string) (string, error) {
	key, err := o.Personal.Of(call, "")
	if err != nil {
		return "", err
	}
	return key.Seal(text), nil
}

type answer struct {
	Waits bool `json:"waits"`
}

// StatusCode is 202 while a second officer has to agree.
func (a answer) StatusCode() int {
	if a.Waits {
		return http.StatusAccepted
	}
	return http.StatusOK
}

type decideRequest struct {
	Case     store.ID          `json:"case" validate:"required,max=100"`
	Revision int64             `json:"revision" validate:"required,min=1"`
	Verdict  screening.Verdict `json:"verdict" validate:"required,oneof=clear block reject release report"`
	Reason   string            `json:"reason" mod:"trim" validate:"required,max=2000"`
}

func (o officer) decide(call *api.Call, in decideRequest) (answer, error) {
	reason, err := o.seal(call, in.Reason)
	if err != nil {
		return answer{}, err
	}
	d := screening.Decision{Case: in.Case, Revision: uint64(in.Revision), Verdict: in.Verdict, Reason: reason}
	asked, err := approval.AskFor.Submit(call, o.Proposer, d.Act(o.Tenant()))
	return answer{Waits: asked.Wish.ID != ""}, err
}

type secondRequest struct {
	ID      store.ID `json:"id" validate:"required,max=100"`
	Approve bool     `json:"approve,omitzero"`
	Reason  string   `json:"reason,omitempty" mod:"trim" validate:"max=2000"`
}

// Check wants the reason of a rejection, which the first officer reads.
func (in *secondRequest) Check() *api.Violation {
	if !in.Approve && in.Reason == "" {
		return &api.Violation{Field: "reason", Reason: "must be given"}
	}
	return nil
}

func (o officer) second(call *api.Call, in secondRequest) (answer, error) {
	reason, err := o.seal(call, in.Reason)
	if err != nil {
		return answer{}, err
	}
	command := approval.RejectWish
	if in.Approve {
		command = approval.ApproveWish
	}
	_, err = command.Submit(call, o.Proposer, approval.Decide{ID: in.ID, Reason: reason})
	return answer{}, err
}

type fileRequest struct {
	Case      store.ID `json:"case" validate:"required,max=100"`
	Reference string   `json:"reference" mod:"trim" validate:"required,max=200"`
}

func (o officer) file(call *api.Call, in fileRequest) (answer, error) {
	reference, err := o.seal(call, in.Reference)
	if err != nil {
		return answer{}, err
	}
	filing := screening.Filing{Case: in.Case, Reference: reference}
	err = identified.CompleteFiling(call, o.Personal, &filing)
	if err != nil {
		return answer{}, err
	}
	_, err = screening.FileReport.Submit(call, o.Proposer, filing)
	return answer{}, err
}
