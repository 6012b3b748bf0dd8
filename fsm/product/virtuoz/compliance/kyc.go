package compliance

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// SubmitKYC hands in the acting customer's identity. Each document is an upload.
var SubmitKYC = fsm.Command[kyc.Application, fsm.Nothing]{
	Name: "compliance.submit_kyc/1", Rejects: rbac.SubmitKYC.Rejections().And(kyc.ErrState, kyc.ErrSamePerson, kyc.ErrDocuments, file.ErrNoFile),
}

func submitKYC(ctx *fsm.Context, c kyc.Application) (fsm.Nothing, error) {
	if err := rbac.SubmitKYC.Require(ctx); err != nil {
		return fsm.Nothing{}, err
	}
	u, _ := identity.Active(ctx, ctx.Actor.Tenant, store.ID(ctx.Actor.ID))
	err := kyc.Apply(ctx, u, c)
	if err == nil && len(c.Documents) == 0 { // last, since a door uploads nothing for whom it expects refused
		err = file.ErrNoFile
	}
	return fsm.Nothing{}, err
}

// termYears is how long an approval holds unless its officer says otherwise.
const termYears = 2

// TermFrom is when an approval ends that is given now without a term of its own.
func TermFrom(now store.Time) store.Time {
	return store.TimeOf(now.Std().UTC().AddDate(termYears, 0, 0))
}

// ErrTerm refuses an approval that would be over already.
var ErrTerm = fsm.Reject(fsm.Invalid, "kyc_term_over")

// Decision is the input of DecideKYC.
type Decision struct {
	User   store.ID   `cbor:"1,keyasint"`
	Status kyc.Status `cbor:"2,keyasint"`           // Verified, Rejected or InfoRequested
	Note   string     `cbor:"3,keyasint,omitempty"` // encrypted under the customer's key
	Until  store.Time `cbor:"4,keyasint,omitempty"` // of an approval
}

// DecideKYC decides a pending case, or withdraws an approval. Nobody decides their own.
var DecideKYC = fsm.Command[Decision, kyc.Summary]{
	Name:    "compliance.decide_kyc/1",
	Rejects: rbac.DecideKYC.Rejections().And(identity.ErrNoUser, identity.ErrSecondPerson, ErrTerm, kyc.ErrState, kyc.ErrSamePerson),
	Words:   fsm.Words{Act: "set the KYC case of {user:User} to {words:Status}", Group: "customers"},
}

func decideKYC(ctx *fsm.Context, c Decision) (kyc.Summary, error) {
	if err := rbac.DecideKYC.Require(ctx); err != nil {
		return kyc.Summary{}, err
	}
	until := cmp.Or(c.Until, TermFrom(ctx.Now))
	switch _, known := member.Get(ctx, c.User); {
	case !known:
		return kyc.Summary{}, identity.ErrNoUser
	case identity.SamePerson(ctx, c.User, store.ID(ctx.Actor.ID)):
		return kyc.Summary{}, identity.ErrSecondPerson
	case until <= ctx.Now:
		return kyc.Summary{}, ErrTerm.With(fsm.Text("field", "expires_at"), fsm.Text("reason", "must be in the future"))
	}
	err := kyc.Assess(ctx, kyc.Of(ctx, ctx.Actor.Tenant, c.User), c.Status, c.Note, until)
	return kyc.SummaryOf(ctx, ctx.Actor.Tenant, c.User, ctx.Now), err
}

// Look is the input of ViewKYC.
type Look struct {
	User store.ID `cbor:"1,keyasint"`
	File store.ID `cbor:"2,keyasint,omitempty"` // of any of the user's cases; none for the case itself
}

// ViewKYC records that a case or one of its files is about to be shown.
var ViewKYC = fsm.Command[Look, fsm.Nothing]{
	Name: "compliance.view_kyc/1", Rejects: rbac.ReadKYC.Rejections().And(kyc.ErrNoCase),
	Words: fsm.Words{Act: "look at the KYC case of {user:User}", Group: "customers"},
}

func viewKYC(ctx *fsm.Context, c Look) (fsm.Nothing, error) {
	if err := rbac.ReadKYC.Require(ctx); err != nil {
		return fsm.Nothing{}, err
	}
	if !slices.ContainsFunc(kyc.AllOf(ctx, ctx.Actor.Tenant, c.User), c.finds) {
		return fsm.Nothing{}, kyc.ErrNoCase
	}
	e := history.Event{Kind: history.KYCViewed, Object: c.User, Owner: c.User, Status: kyc.StatusOf(ctx, ctx.Actor.Tenant, c.User).Word()}
	if c.File != "" {
		e.Facts = []fsm.Detail{fsm.Text("file_id", string(c.File))}
	}
	history.Record(ctx, e)
	return fsm.Nothing{}, nil
}

// finds tells that a case has something to show. That of an erased user has no documents.
func (l Look) finds(k kyc.Case) bool {
	return slices.ContainsFunc(k.Documents, func(d kyc.Document) bool { return l.File == "" || d.File == l.File })
}

func recordStep(ctx *fsm.Context, k kyc.Case) error {
	history.Record(ctx, history.Event{Kind: history.KYCUpdated, Object: k.User, Owner: k.User, Status: k.Status.Word()})
	return nil
}
