package users

import (
	"encoding/base64"
	"errors"
	"iter"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/vaultspay/person"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) reviewRoutes() []api.Route {
	return []api.Route{
		api.Get("/kyc/{userId}", a.record, api.Spec{Summary: "Read the KYC record of a user", Scope: wire.Read, Rejections: fsm.Rejections{holder.ErrNoHolder}}),
		api.Get("/kyc-review", a.queue, api.Spec{Summary: "List KYC records, the longest waiting first", Scope: wire.KYC}),
		api.Get("/kyc-files/{fileId}", a.file, api.Spec{
			Summary: "Read one side of a document", Description: "Each look is audited", Scope: wire.KYC, Rejections: holder.ViewFile.Rejects,
		}),
		api.Post("/kyc-review/{userId}", a.decide, api.Spec{
			Summary: "Verify or reject a user", Scope: wire.KYC, Rejections: holder.Decide.Rejects,
			Description: "A rejection also withdraws a verification. The user then gets no new card and sends no transfer. To stop their cards too, block or suspend them. " +
				"A verification ends after the expiryDate of the user's last identity document, in UTC.",
			Unknown: api.IgnoreUnknown,
		}),
	}
}

func verdict(s kyc.Status) string { return strings.ToUpper(string(s.Verdict())) }

type documentList struct {
	Documents []person.Document `json:"documents"`
}

type recordView struct {
	UserID         uint64        `json:"userId"`
	UserType       string        `json:"userType"`
	Email          *string       `json:"email"`
	Phone          *string       `json:"phone"`
	CountryCode    *string       `json:"countryCode"`
	Personal       *personalView `json:"personalInfo"`
	Addresses      []addressView `json:"addresses"`
	Identification documentList  `json:"identificationInfo"`
	Business       *string       `json:"businessInfo" doc:"Always null"`
	Status         string        `json:"status" validate:"oneof=PENDING VERIFIED REJECTED"`
	Reason         *string       `json:"rejectionReason"`
}

func recordOf(people person.Texts, record holder.Record) recordView {
	p := person.Registered(people, record.Holder)
	out := recordView{
		UserID: p.ID, UserType: userType, Email: p.Email, Phone: p.Phone, CountryCode: p.CountryCode,
		Identification: documentList{person.DocumentsOf(people, record)}, Status: verdict(record.Case.Status),
	}
	if len(record.Profile.Personal) > 0 {
		out.Personal = new(personalOf(people, record))
	}
	for _, address := range record.Profile.Addresses {
		out.Addresses = append(out.Addresses, addressView{person.ReadAddress(people, address), p.ID})
	}
	if record.Case.Status == kyc.Rejected {
		out.Reason = new(people.Text(record.Case.Reason))
	}
	return out
}

type recordRequest struct {
	User wire.PathID `path:"userId"`
}

func (a *area) record(c *api.Call, in recordRequest) (out recordView, err error) {
	_, err = a.find(c, uint64(in.User), func(r reader, h holder.Holder) { out = recordOf(r.people, h.Record(r.view)) })
	return out, err
}

type queueRequest struct {
	Status string `query:"status" validate:"omitempty,oneof=PENDING VERIFIED REJECTED" doc:"Without it those that can be decided; PENDING adds incomplete ones behind them"`
	wire.Paging
}

var queues = map[string][]kyc.Status{"": {kyc.Pending}, "PENDING": {kyc.Pending, kyc.Created}, "VERIFIED": {kyc.Verified}, "REJECTED": {kyc.Rejected}}

func (a *area) queue(c *api.Call, in queueRequest) (out wire.List[recordView], err error) {
	err = a.read(c, func(r reader) error {
		var lists []iter.Seq2[store.Time, store.ID]
		for _, status := range queues[in.Status] {
			lists = append(lists, kyc.Queue(r.view, c.Actor().Tenant, status))
		}
		out = page(c, r.view, in.Paging, func(id store.ID) recordView {
			k, _ := kyc.Get(r.view, c.Actor().Tenant, id)
			h, _ := holder.OfUser(r.view, k.User)
			return recordOf(r.people, h.Record(r.view))
		}, lists...)
		return nil
	})
	out.Pagination.Sort = "updatedAt: ASC"
	return out, err
}

type fileRequest struct {
	File wire.PathID `path:"fileId"`
}

type fileView struct {
	Name    string `json:"fileName"`
	Media   string `json:"mimeType"`
	Content string `json:"content" doc:"Base64"`
}

func (a *area) file(c *api.Call, in fileRequest) (out fileView, err error) {
	if err := c.Read(func(*store.View) error { return nil }); err != nil { // no look is noted that cannot happen
		return out, err
	}
	noted, err := holder.ViewFile.Submit(c.Aside(), a.Proposer, holder.Look{File: uint64(in.File)})
	if errors.Is(err, api.ErrOutcomeUnknown) {
		err = api.ErrNotApplied // nothing was shown
	}
	if err != nil {
		return out, err
	}
	c.SetHeader("Cache-Control", "no-store")
	err = a.read(c, func(r reader) error {
		f, err := r.people.File(noted.Tenant, noted.ID)
		out = fileView{f.Name, f.Media, base64.StdEncoding.EncodeToString(f.Content)}
		return err
	})
	return out, err
}

type decisionRequest struct {
	recordRequest
	Status string `json:"status" validate:"required,oneof=VERIFIED REJECTED"`
	Reason string `json:"reason,omitempty" mod:"trim" validate:"max=120" doc:"Required for REJECTED"`
}

func (a *area) decide(c *api.Call, in decisionRequest) (recordView, error) {
	verify := in.Status == verdict(kyc.Verified)
	if !verify && in.Reason == "" {
		return recordView{}, api.Invalid("reason", "is required for REJECTED")
	}
	key, err := a.find(c, uint64(in.User), nil)
	if err != nil {
		return recordView{}, err
	}
	record, err := holder.Decide.Submit(c, a.Proposer, holder.Decision{Holder: uint64(in.User), Verify: verify, Reason: key.Seal(in.Reason)})
	return recordOf(person.Under{Key: key}, record), err
}

type statusChanged struct {
	User struct {
		ID uint64 `json:"id"`
	} `json:"user"`
	Status struct {
		Previous string  `json:"previous"`
		Current  string  `json:"current"`
		Reason   *string `json:"reason"`
	} `json:"status"`
}

func (a *area) tell(v *store.View, e outbox.Event) []api.Message {
	h, _ := holder.OfUser(v, e.Users[0])
	var told statusChanged
	told.User.ID = h.Number
	told.Status.Previous, told.Status.Current = verdict(kyc.Status(e.Text("previous"))), verdict(kyc.Status(e.Text("status")))
	told.Status.Reason = wire.OrNull(a.Personal.In(v).Text(e.Text("reason")))
	return []api.Message{{User: h.User, Type: "user.kyc.status_changed", Data: told}}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{Name: "KYC", Summary: "An identity check has another status", Data: statusChanged{}, Types: []string{"user.kyc.status_changed"}},
}
