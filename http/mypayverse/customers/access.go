package customers

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

func (a *area) accessRoutes() []api.Route {
	spec := func(summary string, rejections fsm.Rejections) api.Spec {
		return api.Spec{Summary: summary, Rejections: rejections, NotFound: access.ErrNoCustomer}
	}
	return []api.Route{
		api.Post("/{id}/access", a.grant, api.Spec{
			Summary: "Give a person a role, or make a key", Description: grantDescription, Rejections: access.GrantAccess.Rejects, NotFound: access.ErrNoCustomer,
		}),
		api.Get("/{id}/access", a.grants, spec("People and keys of a customer", access.Refusals)),
		api.Delete("/{id}/access/{accessId}", a.revoke, spec("Take a role, or end a key", access.RevokeAccess.Rejects).With(api.AcceptUnknown)),
		api.Post("/key/replace", a.replaceKey, api.Spec{
			Summary: "Replace the calling key by one that only the caller knows", ReplacesKey: true, Rejections: access.ReplaceKey.Rejects,
			Description: "In production, a key that an administrator has made can make no other call. The calling key stops working at once, and a repeat " +
				"never shows the new one. If the response is lost, an owner ends the new key and makes another.",
		}),
	}
}

type grantRequest struct {
	named
	Email     string      `json:"email,omitempty" validate:"required_without=Name,omitempty,mail" mod:"mail" doc:"Of a person"`
	Name      string      `json:"name,omitempty" validate:"excluded_with=Email,max=200" mod:"trim" doc:"Of a key"`
	Role      access.Role `json:"role" validate:"required,oneof=viewer payer approver owner" doc:"Only people are owners. The last two take a second person"`
	ExpiresAt api.Time    `json:"expiresAt,omitzero" null:"strict" doc:"Of a key, which otherwise never expires"`
}

type grant struct {
	ID         store.ID    `json:"_id"`
	Email      string      `json:"email,omitzero"`
	Name       string      `json:"name,omitzero"`
	Role       access.Role `json:"role"`
	CreatedAt  api.Time    `json:"createdAt"`
	ExpiresAt  api.Time    `json:"expiresAt,omitzero"`
	LastUsedAt api.Time    `json:"lastUsedAt,omitzero" doc:"The latest write of a key, to five minutes"`
	Token      string      `json:"token,omitzero" doc:"Shown this once"`

	MustBeReplaced bool `json:"mustBeReplaced,omitzero" doc:"Only in the list. An administrator has seen the key, so it is limited until it is replaced"`
}

func (a *area) grant(c *api.Call, in grantRequest) (out wire.Reply[grant], err error) {
	if in.ExpiresAt != 0 && (in.Email != "" || in.ExpiresAt.Store() <= store.TimeOf(c.Time())) {
		return out, api.Invalid("expiresAt", "must be a key's, and in the future")
	}
	var done access.Granted
	shown := grant{Email: in.Email, Name: in.Name, Role: in.Role, ExpiresAt: in.ExpiresAt}
	if in.Email != "" {
		done, err = a.grantPerson(c, in)
	} else {
		done, shown.Token, err = a.grantKey(c, in)
	}
	shown.ID, shown.CreatedAt = done.Grant.ID, api.Time(done.Grant.CreatedAt)
	return wire.Agreed(done.Waiting, shown), err
}

func (a *area) grantPerson(c *api.Call, in grantRequest) (access.Granted, error) {
	email, err := a.Personal.Hash(c, personal.Mail, in.Email)
	if err != nil {
		return access.Granted{}, err
	}
	return access.GrantAccess.Submit(c, a.Proposer, access.NewGrant{Customer: in.ID, Role: in.Role, Email: email})
}

func (a *area) grantKey(c *api.Call, in grantRequest) (done access.Granted, token string, err error) {
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return done, "", err
	}
	fingerprint, err := a.Personal.Hash(c, personal.Facts, fmt.Sprintf("%q %d", in.Name, in.ExpiresAt))
	if err != nil {
		return done, "", err
	}
	wanted := identity.NewKey{Name: key.Seal(in.Name), ExpiresAt: in.ExpiresAt.Store()}
	_, token, err = a.keys.Create(wanted, func(drawn identity.NewKey) (_ identity.Key, err error) {
		done, err = access.GrantAccess.Submit(c, a.Proposer, access.NewGrant{Customer: in.ID, Role: in.Role, Key: drawn, Fingerprint: fingerprint})
		return done.Key, err
	})
	return done, token, err
}

func (a *area) replaceKey(c *api.Call, _ struct{}) (wire.Reply[grant], error) {
	var done access.Granted
	key, token, err := a.keys.Replace(func(drawn identity.NewKey) (_ identity.Key, err error) {
		done, err = access.ReplaceKey.Submit(c, a.Proposer, drawn)
		return done.Key, err
	})
	return wire.Success(grant{ID: done.Grant.ID, Role: done.Grant.Role, CreatedAt: api.Time(key.CreatedAt), ExpiresAt: api.Time(key.ExpiresAt), Token: token}), err
}

func (a *area) grants(c *api.Call, in named) (wire.Reply[[]grant], error) {
	list := []grant{}
	err := c.Read(func(v *store.View) error {
		if err := access.Require(v, c.Actor(), in.ID, access.Own); err != nil {
			return err
		}
		texts := a.Personal.In(v)
		for _, g := range access.Grants(v, in.ID) {
			u, _ := identity.Get(v, identity.MyPayVerse, g.Holder)
			k, _ := identity.FindKey(v, g.Holder)
			list = append(list, grant{
				ID: g.ID, Email: texts.Text(u.Address), Name: texts.Text(k.Name), Role: g.Role,
				CreatedAt: api.Time(g.CreatedAt), ExpiresAt: api.Time(k.ExpiresAt), LastUsedAt: api.Time(k.LastUsed), MustBeReplaced: k.MustBeReplaced(v),
			})
		}
		return nil
	})
	return wire.Found(list), err
}

type revokeRequest struct {
	named
	Access store.ID `path:"accessId" validate:"max=128"`
}

func (a *area) revoke(c *api.Call, in revokeRequest) (wire.Reply[api.Empty], error) {
	_, err := access.RevokeAccess.Submit(c, a.Proposer, access.Revocation{Customer: in.ID, Grant: in.Access})
	return wire.Success(api.Empty{}), err
}
