package kyc

import (
	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// Submit is the input of SubmitCase. Its members are those of Case.
type Submit struct {
	FullName  string     `cbor:"1,keyasint"`
	Number    string     `cbor:"2,keyasint"`
	Address   string     `cbor:"3,keyasint,omitempty"`
	Documents []Document `cbor:"4,keyasint,omitempty"`
	Person    string     `cbor:"5,keyasint,omitempty"`
}

// Submitted says what became of a submission.
type Submitted struct {
	Status       Status `cbor:"1,keyasint"`
	AutoVerified bool   `cbor:"2,keyasint,omitempty"`
}

// SubmitCase hands in the acting user's data. A verified user stays as it is, and
// what waits for a decision stays as the administrator has seen it.
var SubmitCase = fsm.Command[Submit, Submitted]{
	Name: "kyc.submit/1", Rejects: fsm.Rejections{identity.ErrAuthRequired, identity.ErrPending, ErrDocuments, file.ErrNoFile},
	Words: fsm.Words{Title: "KYC application"},
}

func submit(ctx *fsm.Context, c Submit) (Submitted, error) {
	u, ok := identity.Active(ctx, ctx.Actor.Tenant, store.ID(ctx.Actor.ID))
	if !ok || ctx.Actor.Kind != fsm.User {
		return Submitted{}, identity.ErrAuthRequired
	}
	switch status := StatusOf(ctx, u.Tenant, u.ID); status {
	case Verified:
		return Submitted{Status: status}, nil
	case Created, Pending:
		return Submitted{}, identity.ErrPending.With(fsm.Text("currentStatus", string(status)))
	}
	k := begin(ctx, u)
	k.FullName, k.Number, k.Address, k.Person, k.SubmittedAt = c.FullName, c.Number, c.Address, c.Person, ctx.Now
	if err := attach(ctx, &k, c.Documents); err != nil {
		return Submitted{}, err
	}
	identity.Audit(ctx, identity.MoneyTrail, u.ID, "kyc_submitted")
	to := Pending
	if _, taken := verifiedAs(ctx, &k); !taken && u.Tenant == identity.AEVION && settings.AutoVerify.Of(ctx) {
		to = Verified
	}
	return Submitted{Status: to, AutoVerified: to == Verified}, change(ctx, &k, to)
}
