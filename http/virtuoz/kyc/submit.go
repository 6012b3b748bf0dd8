package kyc

import (
	"errors"
	"fmt"
	"strings"

	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

type submitted struct {
	Status string `json:"status" validate:"oneof=pending"`
}

func (a area) submit(c *api.Call, in form) (submitted, error) {
	if err := in.plausible(c.Time()); err != nil {
		return submitted{}, err
	}
	application, err := a.seal(c, in)
	if err == nil {
		application.Documents, err = a.upload(c, application.Person, in.Files)
	}
	if err == nil {
		_, err = compliance.SubmitKYC.Submit(c, a.Proposer, application)
	}
	if errors.Is(err, file.ErrTooMany) || errors.Is(err, file.ErrNoFile) || errors.Is(err, identity.ErrNoUser) {
		err = fmt.Errorf("%w: upload documents: %v", api.ErrNotApplied, err) // other calls have come in the way
	}
	return submitted{kyc.Pending.Word()}, err
}

func (a area) seal(c *api.Call, in form) (kyc.Application, error) {
	key, err := a.Personal.Of(c, store.ID(c.Actor().ID))
	if err != nil {
		return kyc.Application{}, err
	}
	d := in.Document
	person, err := a.Personal.Hash(c, personal.Number, strings.Join([]string{identity.VirtuOZ, d.Type, d.Country, d.plainNumber()}, " "))
	return kyc.Application{FullName: key.Seal(in.FullName), Address: key.Seal(in.Address), Details: personal.SealValue(key, in.details), Person: person}, err
}

// upload takes the files to the log, unless the application would be refused: then the
// log says why, or repeats its first answer to the idempotency key.
func (a area) upload(c *api.Call, person string, scans []scan) (documents []kyc.Document, err error) {
	user, welcome := store.ID(c.Actor().ID), false
	err = c.Read(func(v *store.View) error {
		welcome = kyc.MayApply(v, identity.VirtuOZ, user, person, store.TimeOf(c.Time())) == nil
		return nil
	})
	if err != nil || !welcome {
		return nil, err
	}
	for _, s := range scans {
		id, err := a.Personal.Upload(c.Aside, a.Proposer, personal.File{
			Tenant: identity.VirtuOZ, Owner: user, Purpose: kyc.Purpose, Name: s.Name, Media: s.media, Content: s.content,
		})
		if err != nil {
			return nil, err
		}
		documents = append(documents, kyc.Document{Type: s.Kind, File: id})
		c.Insist()
	}
	return documents, nil
}
