package users

import (
	"errors"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/vaultspay/person"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) documentRoutes() []api.Route {
	spec := func(summary string, rejections fsm.Rejections) api.Spec {
		return api.Spec{
			Summary: summary, Scope: wire.Issuing, Rejections: rejections.And(kyc.ErrSamePerson), BodyLimit: api.MaxBodyLimit, NoDryRun: true,
			Unknown: api.IgnoreUnknown,
		}
	}
	return []api.Route{
		api.Post("/kyc/identification", a.addDocuments, spec("Send the documents of a user", stating)),
		api.Patch("/kyc/identification", a.amendDocuments, spec("Send documents in the place of those of their types", amending)),
	}
}

type identificationRequest struct {
	ofUser
	Documents []document `json:"documents" validate:"required,min=1,max=6"`
}

func (in *identificationRequest) check(today date) error {
	for i, d := range in.Documents {
		field, reason := d.fault(today)
		if slices.ContainsFunc(in.Documents[:i], func(earlier document) bool { return earlier.Type == d.Type }) {
			field, reason = "type", "appears twice in documents"
		}
		if field != "" {
			return api.Invalid(fmt.Sprintf("documents[%d].%s", i, field), reason)
		}
	}
	return nil
}

type identificationView struct {
	UserID    uint64            `json:"userId"`
	Status    string            `json:"status"`
	Documents []person.Document `json:"documents"`
}

func (a *area) addDocuments(c *api.Call, in identificationRequest) (identificationView, error) {
	return a.identify(c, in, false)
}

func (a *area) amendDocuments(c *api.Call, in identificationRequest) (identificationView, error) {
	return a.identify(c, in, true)
}

func (a *area) identify(c *api.Call, in identificationRequest, amend bool) (identificationView, error) {
	if err := in.check(dateOf(c.Time().UTC())); err != nil {
		return identificationView{}, err
	}
	c.Insist() // a large body has used up the time of the call
	key, err := a.find(c, uint64(in.UserID), nil)
	if err != nil {
		return identificationView{}, err
	}
	sides, scans, err := a.sides(c, key, in)
	if err != nil {
		return identificationView{}, err
	}
	papers := holder.Papers{Holder: uint64(in.UserID), Amend: amend, Documents: sides}
	if err := a.upload(c, papers, scans); err != nil {
		return identificationView{}, retryable(err)
	}
	record, err := holder.HandIn.Submit(c, a.Proposer, papers)
	return identificationView{record.Holder.Number, verdict(record.Case.Status), person.DocumentsOf(person.Under{Key: key}, record)}, retryable(err)
}

// sides are documents as person.DocumentsOf reads them, and the scan of each.
func (a *area) sides(c *api.Call, key *secret.Key, in identificationRequest) (sides []kyc.Document, scans []*scan, err error) {
	for _, d := range in.Documents {
		front := kyc.Document{Type: d.Type, Details: personal.SealValue(key, d.describe())}
		if d.identifies() {
			front.ValidUntil = store.TimeOf(d.Expires.end())
			if front.Person, err = a.hash(c, personal.Number, d.identity()); err != nil {
				return nil, nil, err
			}
		}
		sides, scans = append(sides, front), append(scans, d.Front)
		if d.Back != nil {
			sides, scans = append(sides, kyc.Document{Type: d.Type}), append(scans, d.Back)
		}
	}
	return sides, scans, nil
}

// upload gives papers their files. Those that would be refused get none: the log says
// why, or repeats its first answer to their idempotency key.
func (a *area) upload(c *api.Call, papers holder.Papers, scans []*scan) error {
	var owner holder.Holder
	var welcome bool
	_, err := a.find(c, papers.Holder, func(r reader, h holder.Holder) { owner, welcome = h, papers.Check(r.view, h) == nil })
	if err != nil || !welcome {
		return err
	}
	for i, s := range scans {
		papers.Documents[i].File, err = a.Personal.Upload(c.Aside, a.Proposer, personal.File{
			Tenant: owner.Tenant, Owner: owner.User, Purpose: kyc.Purpose, Name: s.Name, Media: s.Media, Content: s.decoded,
		})
		if err != nil {
			return err
		}
		c.Insist()
	}
	return nil
}

// retryable says that nothing was done where other calls have come in the way of an upload.
func retryable(err error) error {
	if errors.Is(err, file.ErrTooMany) || errors.Is(err, file.ErrNoFile) || errors.Is(err, identity.ErrNoUser) {
		return fmt.Errorf("%w: upload documents: %v", api.ErrNotApplied, err)
	}
	return err
}
