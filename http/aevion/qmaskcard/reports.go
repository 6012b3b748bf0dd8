package qmaskcard

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/mask"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) reportRoutes() []api.Route {
	return []api.Route{
		api.Post("/charges/{id}/report", a.report, api.Spec{
			Summary: "Report a charge as fraud",
			Description: "By the owner of the mask, within 120 days. It moves no money and leaves the mask in force. A repeat returns the first report. " +
				"An owner can report 200 charges in 180 days. If an owner reports the same merchant again within 180 days, only the first report counts against that merchant.",
			Auth: api.Bearer, NotFound: mask.ErrNoCharge,
			Rejections: fsm.Rejections{identity.ErrAuthRequired, mask.ErrNoCharge, mask.ErrTooOld, mask.ErrTooManyReports},
			Words:      api.Codes{mask.ErrNoCharge.Code: {Status: http.StatusNotFound, Message: "None of your masks (virtual cards) has a charge with this id."}},
			Unknown:    api.AcceptUnknown,
		}),
		api.Post("/charges/{id}/report/dismiss", a.dismissReport, api.Spec{
			Summary: "Dismiss a report of fraud",
			Description: "The charge then counts as a good one again, for its merchant and for training. " +
				"Nobody can dismiss a report about a charge of their own.",
			Auth: api.Bearer, Roles: []string{identity.MoneyAdmin},
			Rejections: mask.DismissReport.Rejects, NotFound: mask.ErrNoReport, Unknown: api.IgnoreUnknown,
		}),
	}
}

type reportView struct {
	ChargeID    store.ID  `json:"chargeId"`
	Status      string    `json:"status" validate:"oneof=reported dismissed"`
	ReportedAt  api.Time  `json:"reportedAt"`
	DismissedAt *api.Time `json:"dismissedAt"`
}

// reportOf returns nil for a charge that nobody has reported.
func reportOf(r mask.Report) *reportView {
	if r.At == 0 {
		return nil
	}
	view := &reportView{ChargeID: r.Charge, Status: "reported", ReportedAt: api.Time(r.At)}
	if !r.Stands() {
		view.Status = "dismissed"
		view.DismissedAt = new(api.Time(r.DismissedAt))
	}
	return view
}

type reportResponse struct {
	OK bool `json:"ok"`
	reportView
}

func answerReport(r mask.Report, err error) (reportResponse, error) {
	if err != nil {
		return reportResponse{}, err
	}
	return reportResponse{OK: true, reportView: *reportOf(r)}, nil
}

type reportRequest struct {
	ID store.ID `path:"id" validate:"id"`
}

func (a *Area) report(c *api.Call, in reportRequest) (reportResponse, error) {
	return answerReport(mask.ReportCharge.Submit(c, a.Proposer, mask.Subject{ID: in.ID}))
}

type dismissalRequest struct {
	ID     store.ID `path:"id" validate:"id"`
	Reason string   `json:"reason" mod:"trim" validate:"required,min=5,max=500"`
}

func (a *Area) dismissReport(c *api.Call, in dismissalRequest) (reportResponse, error) {
	dismissal := mask.Dismissal{Charge: in.ID}
	err := c.Read(func(v *store.View) error {
		// The reason is about the owner, so it is erased with the owner's data.
		key, err := a.Personal.Find(v, mask.ReportOf(v, in.ID).Owner)
		if err == nil {
			dismissal.Reason = key.Seal(in.Reason)
		}
		return err
	})
	if err != nil {
		return reportResponse{}, err
	}
	return answerReport(mask.DismissReport.Submit(c, a.Proposer, dismissal))
}
