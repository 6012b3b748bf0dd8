package inquiry

import (
	"errors"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity/kyc"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/page"
	"coffer/store"
)

// page makes the area to which verificationUrl leads. The id in its path is the only
// credential; logs name routes, never paths.
func (a *area) page() api.Area {
	return api.Area{
		Name: "qash-verify", Prefix: "/verify", Tag: Tag, Envelope: pageEnvelope{}, ProblemMedia: mediaHTML, Codes: pageCodes,
		Headers: page.Guard,
		Routes: []api.Route{
			api.Raw("/assets/style.css", page.File("style.css", page.Style), api.Spec{Auth: api.Public, Hidden: true}),
			api.Get("/{inquiryId}", a.show, api.Spec{
				Summary: "The page on which a user hands in documents", Description: "It shows the form, or how far the check has come",
				Auth: api.Public, Media: []string{mediaHTML}, NotFound: kyc.ErrNoCase, Rejections: fsm.Rejections{kyc.ErrNoCase},
			}),
			api.Post("/{inquiryId}", a.receive, api.Spec{
				Summary: "Hand in documents", Description: "The inquiry goes to manual_review. A link takes documents once",
				Auth: api.Public, Media: []string{mediaHTML}, Parts: formParts, BodyLimit: maxForm, NoDryRun: true,
				NotFound: kyc.ErrNoCase, Rejections: fsm.Rejections{kyc.ErrNoCase, kyc.ErrClosed, file.ErrTooMany}, Unknown: api.IgnoreUnknown,
			}),
		},
	}
}

type inquiryRequest struct {
	ID store.ID `path:"inquiryId" validate:"id"`
}

// follow returns the case of a link, and the key of its screen.
func follow(c *api.Call, id store.ID) (k kyc.Case, state kyc.Status, err error) {
	err = c.Read(func(v *store.View) error {
		var found bool
		if k, found = kyc.Get(v, c.Actor().Tenant, id); !found {
			return kyc.ErrNoCase
		}
		return nil
	})
	return k, stateOfLink(&k, store.TimeOf(c.Time())), err
}

func (a *area) show(c *api.Call, in inquiryRequest) (api.Content, error) {
	_, state, err := follow(c, in.ID)
	return screens[state].content(), err
}

func (a *area) receive(c *api.Call, in inquiryRequest) (api.Content, error) {
	k, state, err := follow(c, in.ID)
	if err != nil {
		return api.Content{}, err
	}
	c.BodyOf(string(k.ID)) // Many phones share an address.
	if state != kyc.Created {
		_ = c.Parts(func(*api.Arrived) error { return nil }) // only so that the browser shows the answer
		return api.Content{}, closed(state)
	}
	err = a.handIn(c, &k)
	if errors.Is(err, kyc.ErrClosed) { // while the form was on its way
		if _, state, err = follow(c, in.ID); err == nil {
			err = closed(state)
		}
	}
	return screens[kyc.Pending].content(), err
}

// closed refuses a form. A case that refuses one while it is created has run out of time.
func closed(state kyc.Status) error {
	if state == kyc.Created {
		state = expired
	}
	return kyc.ErrClosed.With(fsm.Text("state", string(state)))
}

// handIn takes a form to the log. Nothing of a wrong one gets there.
func (a *area) handIn(c *api.Call, k *kyc.Case) error {
	var f form
	if err := c.Parts(f.take); err != nil {
		return err
	}
	if err := f.check(); err != nil {
		return err
	}
	c.Insist() // a slow phone has used up the time of the call
	papers, err := a.papers(c, k, &f)
	if err != nil {
		return err
	}
	_, err = kyc.AddDocuments.Submit(c, a.Proposer, papers)
	return err
}

// papers is a form as the log may hold it, with its photos uploaded.
func (a *area) papers(c *api.Call, k *kyc.Case, f *form) (kyc.Papers, error) {
	key, err := a.Personal.Of(c, k.User)
	if err != nil {
		return kyc.Papers{}, err
	}
	person, err := a.Personal.Hash(c, personal.Number, f.person())
	if err != nil {
		return kyc.Papers{}, err
	}
	papers := kyc.Papers{Case: k.ID, NumberKind: key.Seal(f.kind), Number: key.Seal(f.plainNumber()), Person: person}
	for _, p := range f.photos {
		id, err := a.Personal.Upload(c.Aside, a.Proposer, personal.File{
			Tenant: k.Tenant, Owner: k.User, Purpose: kyc.Purpose, Name: p.side + extensions[p.media], Media: p.media, Content: p.content,
		})
		if err != nil {
			return kyc.Papers{}, err
		}
		papers.Documents = append(papers.Documents, kyc.Document{Type: p.side, File: id})
	}
	return papers, nil
}
