package admin

import (
	"cmp"
	"context"
	"net/http"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

var errNoTenant = fsm.Reject(fsm.NotFound, "tenant_not_found")

var userCodes = api.Codes{
	errNoTenant.Code:              {Message: "There is no ledger or tenant with this name. To see the ledgers, run coffer ledger list."},
	identity.ErrNoUser.Code:       {Message: "There is no such user in this tenant. Check the e-mail address or id, and --tenant."},
	identity.ErrUnknownRole.Code:  {Status: http.StatusUnprocessableEntity, Message: "There is no such role."},
	identity.ErrNotGranted.Code:   {Message: "The role cannot be revoked, because it was not granted to this user. If the user has the role anyway, a setting lists their e-mail address: remove the address there."},
	identity.ErrLinked.Code:       {Message: "This user signs in through the identity provider (single sign-on). Change their roles, e-mail address or password there."},
	identity.ErrHasPassword.Code:  {Message: "An account with this e-mail address is already in use. To give it the role, run coffer user grant EMAIL ROLE. To reset its password, run coffer user reset-password EMAIL."},
	identity.ErrEmailTaken.Code:   {Message: "Somebody has just created an account with this e-mail address. Run the command again."},
	identity.ErrKeyInUse.Code:     {Message: "This node's newest data key is already in use. To rotate, first put a new key at the start of COFFER_DATA_KEY on every node, and restart the nodes."},
	errKeyMissing.Code:            {Message: "These nodes do not have the newest data key, or do not respond. Add the key to their COFFER_DATA_KEY, restart them, and try again."},
	identity.ErrTenantExists.Code: {Message: "A tenant with this id already exists. Choose another id."},
}

func (a *area) userRoutes() []api.Route {
	auth := api.Require(operator)
	one := func(verb, summary string, command fsm.Command[identity.Subject, identity.Standing]) api.Route {
		return api.Post("/user/"+verb, func(c *api.Call, in userRequest) (User, error) {
			return a.operate(c, in, func(s identity.Subject) (identity.Standing, error) { return command.Submit(c, a.Proposer, s) })
		}, api.Spec{Summary: summary, Auth: auth, Rejections: command.Rejects.And(errNoTenant)})
	}
	role := func(verb, summary string, command fsm.Command[identity.RoleChange, identity.Standing]) api.Route {
		return api.Post("/user/"+verb, func(c *api.Call, in roleRequest) (User, error) {
			user, err := a.operate(c, in.userRequest, func(s identity.Subject) (identity.Standing, error) {
				return command.Submit(c, a.Proposer, identity.RoleChange{Subject: s, Role: identity.StoredRole(in.Role)})
			})
			return user, withRoleNames(c, in.Tenant, err)
		}, api.Spec{Summary: summary, Auth: auth, Rejections: command.Rejects.And(errNoTenant)})
	}
	lookup := fsm.Rejections{errNoTenant, identity.ErrNoUser}
	return []api.Route{
		api.Get("/users", a.users, api.Spec{Summary: "Users of a tenant, newest first", Auth: auth, Rejections: lookup}),
		api.Get("/user", a.user, api.Spec{Summary: "One user", Auth: auth, Rejections: lookup}),
		role("grant", "Give a user a role", identity.GrantRole),
		a.inviteRoute(),
		role("revoke", "Take a granted role back", identity.RevokeRole),
		one("verify", "Take a user's e-mail address for proved", identity.VerifyEmail),
		one("suspend", "End a user's sessions and let nobody in", identity.SuspendUser),
		one("resume", "End a suspension", identity.ResumeUser),
		one("reset-mfa", "End a second factor that was lost", identity.ResetFactor),
		api.Post("/user/reset-password", a.resetPassword, api.Spec{
			Summary: "Make a link that replaces a password", Auth: auth, Rejections: identity.OfferReset.Rejects.And(errNoTenant),
		}),
		api.Post("/tenants", a.createTenant, api.Spec{
			Summary: "Open a tenant beside the built-in ones", Auth: auth, Rejections: identity.CreateTenant.Rejects, Status: http.StatusCreated,
		}),
	}
}

// User is a user as operators see it.
type User struct {
	ID          store.ID `json:"id"`
	Email       string   `json:"email"`
	Name        string   `json:"name"`
	Roles       []string `json:"roles" doc:"Granted, or by a list in the settings"`
	CreatedAt   api.Time `json:"createdAt"`
	VerifiedAt  api.Time `json:"emailVerifiedAt" nullable:"true"`
	SuspendedAt api.Time `json:"suspendedAt" nullable:"true"`

	Person identity.Person `json:"person,omitempty" doc:"Who signs in through the identity provider; the same in every tenant"`
}

func userOf(s identity.Standing, text func(stored string) string) User {
	return User{
		ID: s.User.ID, Email: text(s.User.Address), Name: text(s.User.Name), Roles: append([]string{}, s.Roles...), CreatedAt: api.Time(s.User.CreatedAt),
		VerifiedAt: api.Time(s.User.VerifiedAt), SuspendedAt: api.Time(s.User.SuspendedAt), Person: s.User.Person(),
	}
}

type userRequest struct {
	User   string `query:"user" validate:"required,max=254" doc:"Id or e-mail address, which may hold a slash"`
	Tenant string `query:"tenant" validate:"required,max=100"`
}

type roleRequest struct {
	userRequest
	Role string `json:"role" validate:"required,max=100"`
}

// find returns the active user whom an operator means by an id, an address, or the number of a
// card holder. A platform stands for all its partners.
func (a *area) find(ctx context.Context, v *store.View, in userRequest) (found identity.User, err error) {
	if !identity.HasTenant(v, in.Tenant) {
		return found, errNoTenant
	}
	tenants, hash := []string{in.Tenant}, ""
	for _, partner := range identity.Partners(v, in.Tenant, nil) {
		tenants = append(tenants, string(partner.ID))
	}
	if address, is := binding.CanonicalMail(in.User); is {
		if hash, err = a.Personal.Hash(ctx, personal.Mail, address); err != nil {
			return found, err
		}
	}
	number, _ := strconv.ParseUint(in.User, 10, 64)
	for _, tenant := range tenants {
		h, _ := holder.Get(v, tenant, number)
		u, ok := identity.Active(v, tenant, cmp.Or(h.User, store.ID(in.User)))
		if hash != "" {
			u, ok = identity.ByEmail(v, tenant, hash)
		}
		if ok && found.ID != "" {
			return identity.User{}, api.Invalid("user", "matches users of several partners; give the user's id instead")
		}
		if ok {
			found = u
		}
	}
	if found.ID == "" {
		return found, identity.ErrNoUser
	}
	return found, nil
}

func (a *area) user(c *api.Call, in userRequest) (out User, err error) {
	err = c.Read(func(v *store.View) error {
		u, err := a.find(c, v, in)
		out = userOf(identity.StandingOf(v, u), a.Personal.In(v).Text)
		return err
	})
	return out, err
}

// operate finds the user first: the record of operators outlives accounts, so it
// holds ids and no addresses.
func (a *area) operate(c *api.Call, in userRequest, submit func(identity.Subject) (identity.Standing, error)) (User, error) {
	var subject identity.Subject
	var key *secret.Key
	err := c.Read(func(v *store.View) error {
		u, err := a.find(c, v, in)
		if err != nil {
			return err
		}
		subject = identity.Subject{Tenant: u.Tenant, User: u.ID}
		key, err = a.Personal.Find(v, u.ID)
		return err
	})
	if err != nil {
		return User{}, err
	}
	done, err := submit(subject)
	return userOf(done, key.Text), err
}

// ResetLink opens the account of a user to whoever has it, once, for an hour.
type ResetLink struct {
	Link string `json:"link"`
}

func (a *area) resetPassword(c *api.Call, in userRequest) (out ResetLink, err error) {
	_, err = a.operate(c, in, func(s identity.Subject) (identity.Standing, error) {
		done, err := identity.OfferReset.Submit(c, a.Proposer, s)
		if err == nil {
			out.Link, err = a.ResetLink(c, s)
		}
		return done, err
	})
	return out, err
}

// Users is a part of the users of a tenant.
type Users struct {
	Users []User     `json:"users"`
	Next  api.Cursor `json:"nextCursor,omitzero"`
}

type usersRequest struct {
	Tenant string     `query:"tenant" validate:"required,max=100"`
	Cursor api.Cursor `query:"cursor"`
	Limit  int        `query:"limit" clamp:"100,1000"`
}

func (a *area) users(c *api.Call, in usersRequest) (Users, error) {
	out := Users{Users: []User{}}
	err := c.Read(func(v *store.View) error {
		if !identity.HasTenant(v, in.Tenant) {
			return errNoTenant
		}
		page, next := store.Collect(identity.Users(v, in.Tenant, store.Cursor(in.Cursor)), in.Limit)
		people := a.Personal.In(v)
		for _, u := range page {
			out.Users = append(out.Users, userOf(identity.StandingOf(v, u), people.Text))
		}
		out.Next = api.Cursor(next)
		return nil
	})
	return out, err
}

type tenantRequest struct {
	ID   string `json:"id" validate:"required,min=2,max=50,alphanum,lowercase"`
	Name string `json:"name" mod:"trim" validate:"required,max=200"`
}

type tenantResponse struct {
	ID        store.ID `json:"id"`
	Name      string   `json:"name"`
	CreatedAt api.Time `json:"createdAt"`
}

func (a *area) createTenant(c *api.Call, in tenantRequest) (tenantResponse, error) {
	t, err := identity.CreateTenant.Submit(c, a.Proposer, identity.NewTenant{ID: in.ID, Name: in.Name})
	return tenantResponse{ID: t.ID, Name: t.Name, CreatedAt: api.Time(t.CreatedAt)}, err
}
