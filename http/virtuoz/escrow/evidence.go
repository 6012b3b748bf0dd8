package escrow

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"unicode/utf8"

	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

const (
	maxForm        = api.MaxBodyLimit // bytes: a file that is somewhat too large is refused as a file
	maxDescription = 500              // characters
	maxName        = 255
)

func (a *area) evidenceRoutes() []api.Route {
	const path = "/escrow/{escrow_id}/dispute/evidence"
	return []api.Route{
		api.Post(path, a.addEvidence, api.Spec{
			Summary: "Add one evidence file", Description: "Each side may have 20 files in a dispute.",
			Permission: rbac.HandleEvidence, Status: http.StatusCreated, NoDryRun: true, BodyLimit: maxForm,
			Rejections: escrow.AddEvidence.Rejects.And(file.ErrTooMany), Codes: []string{wire.FileRejected.Code},
			Parts: []api.Part{
				{Name: "file", File: true, Limit: maxForm, Doc: "PDF, PNG or JPEG by content, 1 byte to 10 MiB"},
				{Name: "description", Optional: true, Limit: api.BodyLimit, Doc: "At most 500 characters"},
			},
		}),
		api.Get(path, a.listEvidence, api.Spec{Summary: "Evidence of all disputes, metadata only", Permission: rbac.ReadEscrow, Rejections: notFound}),
		api.Get(path+"/{file_id}", a.download, api.Spec{
			Summary: "The bytes of one evidence file", Permission: rbac.ReadEscrow, Rejections: notFound.And(file.ErrNoFile), Media: wire.FileMedia,
		}),
		api.Post(path+"/{file_id}/delete", a.deleteEvidence, api.Spec{
			Summary: "Withdraw an evidence file", Description: "The bytes are gone, the history keeps the digest.",
			Permission: rbac.HandleEvidence, Rejections: escrow.DeleteEvidence.Rejects,
		}),
	}
}

// form is what an upload brings.
type form struct {
	personal.File
	description string
}

func (f *form) take(part *api.Arrived) error {
	content, err := io.ReadAll(io.LimitReader(part, wire.MaxFile+1))
	if part.Name == "file" {
		f.Name, f.Content = cmp.Or(part.FileName, "evidence"), content
	} else {
		f.description = string(content)
	}
	return err
}

// readForm judges a form when all of it has come, so that its sender hears the answer.
func readForm(c *api.Call) (f form, err error) {
	f.File = personal.File{Tenant: identity.VirtuOZ, Owner: store.ID(c.Actor().ID), Purpose: escrow.Purpose}
	if err := c.Parts(f.take); err != nil {
		return f, err
	}
	var wrong *api.Violation
	switch f.Media, wrong = wire.MediaOf(f.Content, "file"); {
	case wrong != nil:
		return f, api.Violated(wrong)
	case utf8.RuneCountInString(f.Name) > maxName:
		return f, api.Invalid("file", fmt.Sprintf("must have a name of at most %d characters", maxName))
	case utf8.RuneCountInString(f.description) > maxDescription:
		return f, api.Invalid("description", fmt.Sprintf("must have at most %d characters", maxDescription))
	}
	return f, nil
}

func (a *area) addEvidence(c *api.Call, in contractPath) (evidence, error) {
	f, err := readForm(c)
	if err != nil {
		return evidence{}, err
	}
	c.Insist() // a slow sender has used the call's time up
	key, err := a.ownKey(c)
	if err != nil {
		return evidence{}, err
	}
	exhibit := escrow.Exhibit{ID: in.ID, Digest: fmt.Sprintf("%x", sha256.Sum256(f.Content)), Description: key.Seal(f.description)}
	if exhibit.File, err = a.upload(c, in.ID, f.File); err != nil {
		return evidence{}, err
	}
	added, err := escrow.AddEvidence.Submit(c, a.Proposer, exhibit)
	return showEvidence(added, key.Text), err
}

// upload keeps a file that would be refused out of the log, and names none then. The
// command still answers: with the refusal, or with what a repeated key has got before.
func (a *area) upload(c *api.Call, id store.ID, f personal.File) (store.ID, error) {
	var wanted bool
	err := read(c, id, func(v *store.View, contract *escrow.Contract, side escrow.Side) error {
		wanted = contract.TakesEvidence(v, side) == nil
		return nil
	})
	if err != nil || !wanted {
		return "", err
	}
	return a.Personal.Upload(c.Aside, a.Proposer, f)
}

func (a *area) listEvidence(c *api.Call, in pageRequest) (out wire.List[evidence], err error) {
	err = read(c, in.ID, func(v *store.View, _ *escrow.Contract, _ escrow.Side) error {
		people := a.people(c, v)
		out = wire.ListOf(escrow.EvidenceOf(v, in.ID, in.Cursor.Store()), in.Page, func(e escrow.Evidence) evidence { return showEvidence(e, people.Text) })
		return nil
	})
	return out, err
}

type filePath struct {
	ID   store.ID `path:"escrow_id" validate:"id"`
	File store.ID `path:"file_id" validate:"id"`
}

func (a *area) download(c *api.Call, in filePath) (api.Download, error) {
	var f personal.File
	err := read(c, in.ID, func(v *store.View, contract *escrow.Contract, _ escrow.Side) (err error) {
		if _, err = contract.Evidence(v, in.File); err == nil {
			f, err = a.people(c, v).File(identity.VirtuOZ, in.File)
		}
		return err
	})
	return api.Download{Content: api.Content{Media: f.Media, Body: f.Content}, Name: f.Name}, err
}

func (a *area) deleteEvidence(c *api.Call, in filePath) (evidence, error) {
	gone, err := escrow.DeleteEvidence.Submit(c, a.Proposer, escrow.Removal(in))
	if err != nil {
		return evidence{}, err
	}
	keys, err := a.keysOf(c, gone.Uploader)
	return showEvidence(gone, keys.text), err
}
