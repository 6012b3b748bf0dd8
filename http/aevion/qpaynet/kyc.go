package qpaynet

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/limits"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *Area) kycRoutes() []api.Route {
	return []api.Route{
		api.Post("/kyc/submit", a.submitKYC, api.Spec{
			Summary: "Submit KYC data", Auth: api.Bearer, Rejections: fsm.Rejections{identity.ErrAuthRequired, identity.ErrPending},
			Codes: []string{"full_name_required", "iin_must_be_12_digits"}, Unknown: api.IgnoreUnknown,
		}),
		api.Get("/kyc/status", a.kycStatus, api.Spec{Summary: "Own KYC state and limits", Auth: api.Bearer}),
		api.Get("/admin/kyc", a.submissions, api.Spec{Summary: "List KYC submissions", Auth: api.Bearer, Roles: administrators}),
		api.Post("/admin/kyc/{ownerId}/verify", a.verifyKYC, api.Spec{
			Summary: "Verify KYC", Auth: api.Bearer, Roles: administrators,
			Rejections: kyc.DecideSubmission.Rejects, NotFound: kyc.ErrNotPending, Unknown: api.IgnoreUnknown,
		}),
		api.Post("/admin/kyc/{ownerId}/reject", a.rejectKYC, api.Spec{
			Summary: "Reject KYC", Auth: api.Bearer, Roles: administrators, Description: "Without submittedAt it also withdraws a verified identity, and the limits of unverified customers hold again.",
			Rejections: fsm.Rejections{identity.ErrForbidden, kyc.ErrNotPending, identity.ErrSecondPerson},
			NotFound:   kyc.ErrNotPending, Codes: []string{"reason_required"}, Unknown: api.IgnoreUnknown,
		}),
	}
}

type documentRequest struct {
	Type      string `json:"type" validate:"required,max=50"`
	Reference string `json:"reference" validate:"required,max=200"`
}

type kycRequest struct {
	FullName string `json:"fullName" mod:"trim" validate:"required,min=5,max=200" code:"full_name_required"`
	number
	Address   string            `json:"address,omitempty" mod:"trim" validate:"max=500"`
	Documents []documentRequest `json:"documents,omitempty" validate:"max=10"`
}

// number is an individual identification number: 12 digits.
type number struct {
	IIN string `json:"iin" validate:"required" code:"iin_must_be_12_digits" doc:"12 digits"`
}

// Check wants 12 digits.
func (n *number) Check() *api.Violation {
	valid := len(n.IIN) == 12
	for i := range len(n.IIN) {
		valid = valid && n.IIN[i] >= '0' && n.IIN[i] <= '9'
	}
	if !valid {
		return &api.Violation{Field: "iin", Reason: "must be 12 digits", Code: "iin_must_be_12_digits"}
	}
	return nil
}

type kycResponse struct {
	OK           bool       `json:"ok"`
	Status       kyc.Status `json:"status" validate:"oneof=none created pending info_requested verified rejected expired"`
	AutoVerified bool       `json:"autoVerified"`
}

func (a *Area) submitKYC(c *api.Call, in kycRequest) (kycResponse, error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return kycResponse{}, err
	}
	person, err := a.Personal.Hash(c, personal.Number, in.IIN)
	if err != nil {
		return kycResponse{}, err
	}
	request := kyc.Submit{
		FullName: key.Seal(in.FullName), Number: key.Seal(in.IIN), Address: key.Seal(in.Address), Person: person,
	}
	for _, d := range in.Documents {
		request.Documents = append(request.Documents, kyc.Document{Type: key.Seal(d.Type), Reference: key.Seal(d.Reference)})
	}
	done, err := kyc.SubmitCase.Submit(c, a.Proposer, request)
	return kycResponse{OK: true, Status: done.Status, AutoVerified: done.AutoVerified}, err
}

type kycStatusResponse struct {
	Status       kyc.Status `json:"status" validate:"oneof=none created pending info_requested verified rejected expired"`
	Threshold    int64      `json:"thresholdKzt"`
	Outgoing     int64      `json:"monthlyOutgoingKzt"`
	Remaining    *int64     `json:"remainingKztBeforeKycRequired" doc:"Null once verified"`
	AutoVerify   bool       `json:"autoVerifyEnabled"`
	FullName     string     `json:"fullName,omitzero"`
	IINMasked    string     `json:"iinMasked,omitzero"`
	Address      string     `json:"address,omitzero"`
	SubmittedAt  api.Time   `json:"submittedAt,omitzero"`
	VerifiedAt   api.Time   `json:"verifiedAt,omitzero"`
	RejectedAt   api.Time   `json:"rejectedAt,omitzero"`
	RejectReason string     `json:"rejectedReason,omitzero"`
	ExpiresAt    api.Time   `json:"expiresAt,omitzero" doc:"When the document of a verified identity ends"`
}

func (a *Area) kycStatus(c *api.Call, _ api.Empty) (out kycStatusResponse, err error) {
	err = c.Read(func(v *store.View) error {
		out = a.kycStatusOf(v, c.Actor().Tenant, user(c), store.Time(wire.Now(c)))
		return nil
	})
	return out, err
}

// kycStatusOf is what a user sees of their own KYC at a time.
func (a *Area) kycStatusOf(v *store.View, tenant string, user store.ID, now store.Time) kycStatusResponse {
	month, _ := limits.MonthOf(now)
	k := kyc.Of(v, tenant, user)
	own := a.Personal.In(v)
	out := kycStatusResponse{
		Status: k.Status, Threshold: settings.KYCThreshold.Of(v) * limits.MinorPerUnit,
		Outgoing: limits.VolumeOf(v, k.User, month).Outgoing, AutoVerify: settings.AutoVerify.Of(v),
		FullName: own.Text(k.FullName), IINMasked: masked(own.Text(k.Number)),
		Address: own.Text(k.Address), SubmittedAt: api.Time(k.SubmittedAt),
		VerifiedAt: api.Time(k.VerifiedAt), RejectedAt: api.Time(k.RejectedAt), RejectReason: own.Text(k.Reason), ExpiresAt: api.Time(k.Until),
	}
	if k.Status != kyc.Verified {
		out.Remaining = new(max(0, out.Threshold-out.Outgoing))
	}
	return out
}

// masked shows the first four digits only.
func masked(number string) string {
	if len(number) < 4 {
		return ""
	}
	return number[:4] + "********"
}

type submissionView struct {
	OwnerID      store.ID   `json:"ownerId"`
	Status       kyc.Status `json:"status"`
	FullName     string     `json:"fullName"`
	IIN          string     `json:"iin"`
	Address      string     `json:"address"`
	SubmittedAt  api.Time   `json:"submittedAt"`
	VerifiedAt   api.Time   `json:"verifiedAt" nullable:"true"`
	RejectedAt   api.Time   `json:"rejectedAt" nullable:"true"`
	RejectReason *string    `json:"rejectedReason"`
}

type submissionsRequest struct {
	wire.Page
	Status kyc.Status `query:"status" validate:"omitempty,oneof=pending verified rejected"`
	Before api.Bound  `query:"before" doc:"Only submissions made earlier"`
}

type submissionsResponse struct {
	Submissions []submissionView `json:"submissions"`
	Next        api.Cursor       `json:"nextCursor,omitzero"`
}

func (a *Area) submissions(c *api.Call, in submissionsRequest) (submissionsResponse, error) {
	out := submissionsResponse{Submissions: []submissionView{}}
	err := c.Read(func(v *store.View) error {
		rows := kyc.Submissions(v, c.Actor().Tenant, in.After())
		if in.Status != "" {
			rows = kyc.SubmissionsIn(v, c.Actor().Tenant, in.Status, in.After())
		}
		if end := in.Before.Before(api.UTC); end != 0 {
			rows = submittedBefore(rows, end)
		}
		page, next := store.Collect(rows, in.Limit)
		people := a.Personal.In(v)
		people.Auditor = identity.Holds(v, c.Actor(), identity.Auditor)
		for _, k := range page {
			out.Submissions = append(out.Submissions, submission(k, people))
		}
		out.Next = api.Cursor(next)
		return nil
	})
	return out, err
}

// submittedBefore leaves out what was submitted at a time or later.
func submittedBefore(rows iter.Seq2[store.Cursor, kyc.Case], at store.Time) iter.Seq2[store.Cursor, kyc.Case] {
	return func(yield func(store.Cursor, kyc.Case) bool) {
		for cursor, k := range rows {
			if k.SubmittedAt < at && !yield(cursor, k) {
				return
			}
		}
	}
}

func submission(k kyc.Case, people *personal.Reader) submissionView {
	view := submissionView{
		OwnerID: k.User, Status: k.Status, FullName: people.Text(k.FullName), IIN: people.Text(k.Number), Address: people.Text(k.Address),
		SubmittedAt: api.Time(k.SubmittedAt), VerifiedAt: api.Time(k.VerifiedAt), RejectedAt: api.Time(k.RejectedAt),
	}
	if reason := people.Text(k.Reason); reason != "" {
		view.RejectReason = &reason
	}
	return view
}

type ownerRequest struct {
	OwnerID store.ID `path:"ownerId" validate:"id"`
}

type okResponse struct {
	OK bool `json:"ok"`
}

// decisionRequest names the submission that an administrator has looked at.
type decisionRequest struct {
	ownerRequest
	SubmittedAt api.Time `json:"submittedAt,omitzero" doc:"Of the submission that was looked at: a later one is not decided on"`
}

type verifyRequest struct {
	decisionRequest
	LastDay string `json:"documentExpiresOn,omitempty" null:"strict" validate:"max=10" doc:"YYYY-MM-DD; the verification ends after that day in UTC, and never without it"`
}

func (a *Area) verifyKYC(c *api.Call, in verifyRequest) (okResponse, error) {
	until, err := api.DocumentEnd("documentExpiresOn", in.LastDay, store.Time(wire.Now(c)))
	if err != nil {
		return okResponse{}, err
	}
	_, err = kyc.DecideSubmission.Submit(c, a.Proposer, kyc.Decide{User: in.OwnerID, Verify: true, SubmittedAt: in.SubmittedAt.Store(), Until: until})
	return okResponse{OK: true}, err
}

type rejectRequest struct {
	decisionRequest
	Reason string `json:"reason" mod:"trim" validate:"required,min=1,max=500" code:"reason_required"`
}

func (a *Area) rejectKYC(c *api.Call, in rejectRequest) (okResponse, error) {
	key, err := a.Personal.Of(c, in.OwnerID)
	if err != nil {
		return okResponse{}, err
	}
	_, err = kyc.DecideSubmission.Submit(c, a.Proposer, kyc.Decide{User: in.OwnerID, Reason: key.Seal(in.Reason), SubmittedAt: in.SubmittedAt.Store()})
	return okResponse{OK: true}, err
}
