package mail

import (
	"context"
	"net/url"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api/auth"
	"coffer/http/api/clock"
	"coffer/store"
)

// invitationLifetime lets the link of a Friday evening work on Monday.
const invitationLifetime = 3 * store.Day

// InvitationLink leads to the page of the console at which a user chooses their first password. Like
// the link for a forgotten password, it ends when the password is set.
func (o *Office) InvitationLink(ctx context.Context, s identity.Subject) (link string, err error) {
	hashes, err := o.Personal.TokenHashes(ctx)
	if err != nil {
		return "", err
	}
	until := store.TimeOf(clock.Now(o.Reader)).Add(invitationLifetime)
	err = o.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		u, isActive := identity.Active(v, s.Tenant, s.User)
		if !isActive {
			return identity.ErrNoUser
		}
		credential, _ := identity.CredentialOf(v, u)
		if credential.Hash != "" {
			return identity.ErrHasPassword // An earlier link was used while this one was made.
		}
		token := auth.LetterToken(hashes, identity.ResetPassword, u, credential.Version, until)
		link = o.consoleLink(v, u.Tenant, "welcome", token, o.Personal.In(v).Text(u.Address))
		return nil
	})
	return link, err
}

// consoleLink leads to a page that takes a token, in the console to which the staff of a tenant sign in.
func (o *Office) consoleLink(r store.Reader, tenant, page, token, address string) string {
	root := "/console/"
	if tenant != identity.AEVION {
		root += tenant + "/"
	}
	return o.Link(settings.Frontend(r), root+page+"?"+url.Values{"token": {token}, "email": {address}}.Encode())
}
