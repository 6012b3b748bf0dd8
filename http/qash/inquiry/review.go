package inquiry

import (
	"maps"
	"slices"

	"coffer/fsm/file"
	"coffer/fsm/identity/kyc"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) reviewRoutes() []api.Route {
	return []api.Route{
		api.Get("/kyc", a.list, api.Spec{Summary: "List inquiries, those in review first, then newest first", Auth: wire.Operator, Audited: true}),
		api.Get("/kyc/{inquiryId}/documents/{documentId}", a.document, api.Spec{
			Summary: "Download a document as it was handed in", Auth: wire.Operator, Audited: true,
			Media: slices.Sorted(maps.Keys(extensions)), NotFound: file.ErrNoFile,
		}),
		api.Post("/kyc/{inquiryId}", a.decide, api.Spec{
			Summary: "Decide an inquiry, with or without documents", Auth: wire.Operator, Rejections: kyc.DecideCase.Rejects, NotFound: kyc.ErrNoCase,
			Description: "An approval makes a pending user active. One document is approved for one user of a partner.", Unknown: api.IgnoreUnknown,
		}),
	}
}

// inquirySummary says nothing of the person: the dry run of a decision is on no record.
type inquirySummary struct {
	ID        store.ID `json:"id"`
	InquiryID store.ID `json:"inquiryId" doc:"The same"`
	Partner   string   `json:"partnerId"`
	User      store.ID `json:"userId"`
	Status    string   `json:"status" validate:"oneof=created manual_review approved failed"`
	Reason    string   `json:"reason,omitzero" doc:"Of the decision; expired if no documents came"`
	CreatedAt api.Time `json:"createdAt"`
	UpdatedAt api.Time `json:"updatedAt"`
}

type inquiryView struct {
	inquirySummary
	Applicant
	DocumentType   string         `json:"documentType,omitzero"`
	DocumentNumber string         `json:"documentNumber,omitzero"`
	Documents      []documentView `json:"documents"`
}

type documentView struct {
	ID   store.ID `json:"id"`
	Side string   `json:"side" validate:"oneof=front back"`
	URL  string   `json:"url" doc:"A path on this host; it needs X-Admin-Token"`
}

func summaryOf(k kyc.Case, reason string) inquirySummary {
	return inquirySummary{k.ID, k.ID, k.Tenant, k.User, wire.KYCWords[k.Status], reason, api.Time(k.CreatedAt), api.Time(k.UpdatedAt())}
}

func viewOf(k kyc.Case, people *personal.Reader) inquiryView {
	view := inquiryView{
		inquirySummary: summaryOf(k, people.Text(k.Reason)), Applicant: personal.Value[Applicant](people, k.Details),
		DocumentType: people.Text(k.NumberKind), DocumentNumber: people.Text(k.Number),
	}
	for _, d := range k.Documents {
		view.Documents = append(view.Documents, documentView{d.File, d.Type, operatorPrefix + "/kyc/" + string(k.ID) + "/documents/" + string(d.File)})
	}
	return view
}

type listRequest struct {
	Status string `query:"status" validate:"omitempty,oneof=created manual_review approved failed"`
	wire.Page
}

type inquiryList struct {
	Inquiries []inquiryView `json:"inquiries"`
	Next      api.Cursor    `json:"nextCursor,omitzero"`
}

func (a *area) list(c *api.Call, in listRequest) (wire.Data[inquiryList], error) {
	var wanted kyc.Status
	for s, word := range wire.KYCWords {
		if word == in.Status {
			wanted = s
		}
	}
	var out inquiryList
	err := c.Read(func(v *store.View) error {
		people := a.Personal.In(v)
		out.Inquiries, out.Next = api.List(kyc.OnPlatform(v, c.Actor().Tenant, wanted, in.Cursor.Store()), in.Limit, func(k kyc.Case) inquiryView {
			return viewOf(k, people)
		})
		return nil
	})
	return wire.OK(out), err
}

type documentRequest struct {
	inquiryRequest
	Document store.ID `path:"documentId" validate:"id"`
}

func (a *area) document(c *api.Call, in documentRequest) (api.Download, error) {
	var f personal.File
	err := c.Read(func(v *store.View) (err error) {
		k, _ := kyc.Get(v, c.Actor().Tenant, in.ID)
		if !slices.ContainsFunc(k.Documents, func(d kyc.Document) bool { return d.File == in.Document }) {
			return file.ErrNoFile
		}
		f, err = a.Personal.In(v).File(k.Tenant, in.Document)
		return err
	})
	return api.Download{Content: api.Content{Media: f.Media, Body: f.Content}, Name: f.Name}, err
}

type decisionRequest struct {
	inquiryRequest
	Decision string `json:"decision" validate:"required,oneof=approve fail withdraw" doc:"withdraw fails an approved inquiry, and its user is pending again; their payouts are held back until a new inquiry is approved"`
	LastDay  string `json:"documentExpiresOn,omitempty" null:"strict" validate:"max=10" doc:"YYYY-MM-DD; an approval ends after that day in UTC, and never without it"`
	Reason   string `json:"reason" mod:"trim" validate:"required,min=1,max=500" doc:"For operators only"`
}

type oneInquiry struct {
	Inquiry inquirySummary `json:"inquiry"`
}

func (a *area) decide(c *api.Call, in decisionRequest) (wire.Data[oneInquiry], error) {
	until, err := api.DocumentEnd("documentExpiresOn", in.LastDay, store.TimeOf(c.Time()))
	if err != nil {
		return wire.Data[oneInquiry]{}, err
	}
	var key *secret.Key
	err = c.Read(func(v *store.View) (err error) {
		k, _ := kyc.Get(v, c.Actor().Tenant, in.ID) // the command refuses an unknown one
		key, err = a.Personal.Find(v, k.User)
		return err
	})
	if err != nil {
		return wire.Data[oneInquiry]{}, err
	}
	k, err := kyc.DecideCase.Submit(c, a.Proposer, kyc.Decision{
		Case: in.ID, Verify: in.Decision == "approve", Withdraw: in.Decision == "withdraw", Reason: key.Seal(in.Reason), Until: until,
	})
	return wire.OK(oneInquiry{summaryOf(k, in.Reason)}), err
}
