package kyc

import (
	"errors"
	"slices"

	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// Case is a customer's latest submission, with the history of all that are kept.
type Case struct {
	Entry
	BirthDate string    `json:"birth_date"`
	Address   string    `json:"address"`
	Document  Document  `json:"document"`
	Note      *string   `json:"note"`
	ExpiresAt *api.Time `json:"expires_at"`
	Files     []File    `json:"files"`
	History   []Step    `json:"history" doc:"Of the last ten submissions, oldest first"`
}

// File is a scan of a case.
type File struct {
	ID   store.ID `json:"file_id"`
	Kind string   `json:"kind" validate:"oneof=front back selfie address"`
	Name string   `json:"filename"`
}

// Step is a submission, a decision, or the end of an approval.
type Step struct {
	Status string   `json:"status" validate:"oneof=pending approved rejected info_requested expired"`
	At     api.Time `json:"at"`
	By     *string  `json:"by" doc:"A user_id"`
	Note   *string  `json:"note"`
}

type caseRequest struct {
	User store.ID `path:"user_id" validate:"id"`
}

func (a area) show(c *api.Call, in caseRequest) (out Case, err error) {
	err = a.look(c, compliance.Look{User: in.User}, func(v *store.View, people *personal.Reader) error {
		out = showCase(v, people, kyc.Of(v, identity.VirtuOZ, in.User), store.TimeOf(c.Time()))
		return nil
	})
	return out, err
}

func showCase(v *store.View, people *personal.Reader, k kyc.Case, now store.Time) Case {
	d, s := personal.Value[details](people, k.Details), kyc.SummaryOf(v, k.Tenant, k.User, now)
	k.Status = s.Status
	out := Case{
		Entry: ShowEntry(v, people, k), BirthDate: d.BirthDate, Address: people.Text(k.Address), Document: d.Document,
		Note: wire.Text(people.Text(s.Note)), ExpiresAt: wire.Time(s.Until),
	}
	for _, document := range k.Documents {
		f, _ := file.Get(v, k.Tenant, document.File)
		out.Files = append(out.Files, File{document.File, document.Type, people.Text(f.Name)})
	}
	for _, each := range slices.Backward(kyc.AllOf(v, k.Tenant, k.User)) {
		for _, step := range each.Steps {
			out.History = append(out.History, Step{step.Status.Word(), api.Time(step.At), wire.Text(step.By), wire.Text(people.Text(step.Note))})
		}
	}
	return out
}

type fileRequest struct {
	caseRequest
	File store.ID `path:"file_id" validate:"id"`
}

func (a area) download(c *api.Call, in fileRequest) (api.Download, error) {
	var f personal.File
	err := a.look(c, compliance.Look{User: in.User, File: in.File}, func(_ *store.View, people *personal.Reader) (err error) {
		if f, err = people.File(identity.VirtuOZ, in.File); errors.Is(err, file.ErrNoFile) {
			return kyc.ErrNoCase
		}
		return err
	})
	return api.Download{Content: api.Content{Media: f.Media, Body: f.Content}, Name: f.Name}, err
}

// look shows something once that is on the record. The case of a closed account is
// kept for just such readers.
func (a area) look(c *api.Call, at compliance.Look, show func(*store.View, *personal.Reader) error) error {
	if err := c.Read(func(*store.View) error { return nil }); err != nil { // no look is recorded that cannot happen
		return err
	}
	switch _, err := compliance.ViewKYC.Submit(c.Aside(), a.Proposer, at); {
	case errors.Is(err, api.ErrOutcomeUnknown):
		return api.ErrNotApplied // nothing was shown
	case err != nil:
		return err
	}
	c.SetHeader("Cache-Control", "no-store")
	return c.Read(func(v *store.View) error {
		people := a.Personal.In(v)
		people.Auditor = true
		return show(v, people)
	})
}
