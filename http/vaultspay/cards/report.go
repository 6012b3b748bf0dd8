package cards

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
)

func (a *area) reportRoutes() []api.Route {
	return []api.Route{
		api.Post("/report-card-issue", a.report, write("Report a card, which freezes it", issuing.FileReport.Rejects).With(api.AcceptUnknown)),
		api.Post("/review-report-card-issue", a.review, write("Review the report of a card", issuing.ReviewReport.Rejects).With(api.IgnoreUnknown)),
		api.Post("/replace-card", a.replace, succeeding("Replace a reported card by one with a new number", issuing.ReplaceCard.Rejects)),
		api.Post("/renew-card", a.renew, succeeding("Renew a reported card; number and PIN are kept", issuing.RenewCard.Rejects)),
		api.Post("/decline-card", a.decline, write("Decline the report of a card, which stays frozen", issuing.DeclineReport.Rejects).With(api.IgnoreUnknown)),
	}
}

// succeeding declares a route that ends a report by issuing a card.
func succeeding(summary string, refusals fsm.Rejections) api.Spec {
	spec := write(summary, nil)
	for _, r := range refusals {
		if slices.Contains(issuing.IssueCard.Rejects, r) {
			spec.Acts = append(spec.Acts, r)
		} else {
			spec.Rejections = append(spec.Rejections, r)
		}
	}
	return spec
}

type reportView struct {
	ID         uint64               `json:"id"`
	Card       uint64               `json:"cardId"`
	Token      uint64               `json:"cardToken"`
	LastFour   string               `json:"lastFourDigits"`
	User       uint64               `json:"userId"`
	Incident   issuing.Incident     `json:"issueType"`
	Reason     string               `json:"statusReason"`
	Remarks    *string              `json:"remarks"`
	Status     issuing.ReportStatus `json:"status"`
	CardStatus issuing.Status       `json:"cardStatus"`
	Review     *string              `json:"reviewRemarks"`
	Successor  *uint64              `json:"newCardId"`
	FiledAt    wire.Time            `json:"reportedAt"`
	ReviewedAt wire.Time            `json:"reviewedAt" nullable:"true"`
	ResolvedAt wire.Time            `json:"resolvedAt" nullable:"true"`
}

func reportOf(t texts, r issuing.Report, c *issuing.Card) reportView {
	return reportView{
		ID: r.Number, Card: c.Number, Token: c.Token, LastFour: c.PAN.LastFour, User: c.Holder, Incident: r.Incident,
		Reason: t.Text(r.Reason), Remarks: wire.OrNull(t.Text(r.Remarks)), Status: r.Status, CardStatus: c.Status,
		Review: wire.OrNull(t.Text(r.Review)), Successor: wire.OrNull(r.Successor),
		FiledAt: wire.Time(r.FiledAt), ReviewedAt: wire.Time(r.ReviewedAt), ResolvedAt: wire.Time(r.ResolvedAt),
	}
}

type reportRequest struct {
	Remarked
	Incident issuing.Incident `json:"issueType" validate:"required,oneof=LOST STOLEN DAMAGED EXPIRED FRAUD NOT_RECEIVED OTHER"`
	Reason   string           `json:"statusReason" mod:"trim" validate:"required,min=1,max=120"`
}

func (a *area) report(c *api.Call, in reportRequest) (reportView, error) {
	s, err := a.about(c, in.Named)
	if err != nil {
		return reportView{}, err
	}
	out, err := issuing.FileReport.Submit(c, a.Proposer, issuing.Filing{Subject: s.saying(in.Remarks), Incident: in.Incident, Reason: s.key.Seal(in.Reason)})
	return reportOf(s.key, out.Report, &out.Card), err
}

func (a *area) review(c *api.Call, in Remarked) (reportView, error) {
	s, err := a.about(c, in.Named)
	if err != nil {
		return reportView{}, err
	}
	out, err := issuing.ReviewReport.Submit(c, a.Proposer, s.saying(in.Remarks))
	return reportOf(s.key, out.Report, &out.Card), err
}

type successorView struct {
	ID      uint64         `json:"cardId" doc:"Of the new card"`
	Token   uint64         `json:"cardToken"`
	Status  issuing.Status `json:"status" doc:"Always ISSUANCE_IN_PROGRESS, though a virtual card is active at once"`
	Message string         `json:"message"`
}

func (a *area) replace(c *api.Call, in Remarked) (successorView, error) {
	s, err := a.about(c, in.Named)
	if err != nil {
		return successorView{}, err
	}
	drawn, err := a.draw(c, s)
	if err != nil {
		return successorView{}, err
	}
	card, err := issuing.ReplaceCard.Submit(c, a.Proposer, issuing.Replacement{Subject: s.saying(in.Remarks), PANs: drawn})
	return successorView{card.Number, card.Token, issuing.InProgress, "The card is replaced."}, err
}

func (a *area) renew(c *api.Call, in Remarked) (successorView, error) {
	s, err := a.about(c, in.Named)
	if err != nil {
		return successorView{}, err
	}
	card, err := issuing.RenewCard.Submit(c, a.Proposer, s.saying(in.Remarks))
	return successorView{card.Number, card.Token, issuing.InProgress, "The card is renewed."}, err
}

type declinedView struct {
	Standing
	Remarks *string `json:"remarks"`
}

func (a *area) decline(c *api.Call, in Remarked) (declinedView, error) {
	s, err := a.about(c, in.Named)
	if err != nil {
		return declinedView{}, err
	}
	card, err := issuing.DeclineReport.Submit(c, a.Proposer, s.saying(in.Remarks))
	return declinedView{standingOf(s.key, &card), wire.OrNull(in.Remarks)}, err
}
