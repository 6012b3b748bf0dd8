package partner

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/personal"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) userRoutes() []api.Route {
	return []api.Route{
		api.Post("/users", a.register, api.Spec{
			Summary: "Register an end user", Auth: wire.Partner, Status: http.StatusCreated, Rejections: identity.EnrolUser.Rejects,
			Unknown: api.IgnoreUnknown,
		}),
		api.Get("/users", a.users, api.Spec{Summary: "List own users, newest first", Auth: wire.Partner}),
		api.Get("/users/{userId}", a.user, api.Spec{Summary: "Read one user", Auth: wire.Partner, NotFound: identity.ErrNoUser}),
		api.Post("/auth/token", a.token, api.Spec{
			Summary: "A token that stands for a user, for one hour", Auth: wire.Partner, ReadOnly: true,
			Description: "That of a pending user opens only kyc/status until the user is active.",
			Rejections:  fsm.Rejections{identity.ErrNoUser, identity.ErrNotActive},
		}),
	}
}

type registerRequest struct {
	UserType    string  `json:"userType" validate:"required,oneof=personal business"`
	Email       string  `json:"email" mod:"mail" validate:"required,mail"`
	CountryCode string  `json:"countryCode" mod:"upper" validate:"required,len=2,alpha"`
	Phone       *string `json:"phone,omitempty" validate:"max=30"`
	Language    *string `json:"preferredLanguage,omitempty" validate:"max=35"`
}

type newUser struct {
	User wire.UserSummary `json:"user"`
}

type registerResponse struct {
	Success bool    `json:"success"`
	Data    newUser `json:"data"`
	Message string  `json:"message"`
}

func (a *area) register(c *api.Call, in registerRequest) (registerResponse, error) {
	key, wrapped, err := a.Personal.Draw(c)
	if err != nil {
		return registerResponse{}, err
	}
	hash, err := a.Personal.Hash(c, personal.Mail, in.Email)
	if err != nil {
		return registerResponse{}, err
	}
	profile := wire.Profile{UserType: in.UserType, CountryCode: in.CountryCode, Phone: in.Phone, Language: in.Language}
	u, err := identity.EnrolUser.Submit(c, a.Proposer, identity.Enrolment{
		Email: hash, Address: key.Seal(in.Email), Profile: personal.SealValue(key, profile), Key: wrapped,
	})
	made := wire.UserSummary{ID: u.ID, Email: in.Email, Status: u.Status, CreatedAt: api.Time(u.CreatedAt)}
	return registerResponse{true, newUser{made}, "User created successfully"}, err
}

type usersRequest struct {
	Page   int             `query:"page" clamp:"1,1000000"`
	Limit  int             `query:"limit" clamp:"20,100"`
	Status identity.Status `query:"status" validate:"omitempty,oneof=pending active suspended banned"`
	Email  string          `query:"email" mod:"mail" validate:"omitempty,mail" doc:"A whole address"`
}

type pagination struct {
	Page  int   `json:"page"`
	Limit int   `json:"limit"`
	Total int64 `json:"total"`
	Pages int64 `json:"pages"`
}

type userList struct {
	Users      []wire.UserView `json:"users"`
	Pagination pagination      `json:"pagination"`
}

func (a *area) users(c *api.Call, in usersRequest) (wire.Data[userList], error) {
	var out userList
	hash, err := a.Personal.Hash(c, personal.Mail, in.Email)
	if err != nil {
		return wire.OK(out), err
	}
	err = c.Read(func(v *store.View) error {
		page, total := in.find(c, v, hash)
		people := a.Personal.In(v)
		for _, u := range page {
			out.Users = append(out.Users, wire.UserOf(v, people, u))
		}
		out.Pagination = pagination{in.Page, in.Limit, total, wire.Pages(total, int64(in.Limit))}
		return nil
	})
	return wire.OK(out), err
}

// find returns the page that is asked for. A late one costs what it skips.
func (in *usersRequest) find(c *api.Call, v *store.View, email string) (page []identity.User, total int64) {
	skip := (in.Page - 1) * in.Limit
	if in.Email == "" {
		page, total = identity.UsersIn(v, c.Actor().Tenant, in.Status, skip, in.Limit)
		c.Examined(min(skip, int(total)))
		return page, total
	}
	if u, ok := identity.ByEmail(v, c.Actor().Tenant, email); ok && (in.Status == "" || in.Status == u.Status) {
		page = append(page, u)
	}
	return page[min(skip, len(page)):], int64(len(page))
}

type userRequest struct {
	ID store.ID `path:"userId" validate:"id"`
}

func (a *area) user(c *api.Call, in userRequest) (wire.Data[wire.OneUser], error) {
	u, err := a.own(c, in.ID)
	return wire.OK(wire.OneUser{User: u}), err
}

// own shows a user of the caller.
func (a *area) own(c *api.Call, id store.ID) (shown wire.UserView, err error) {
	err = c.Read(func(v *store.View) error {
		u, ok := identity.Enrolled(v, c.Actor().Tenant, id)
		if !ok {
			return identity.ErrNoUser
		}
		shown = wire.UserOf(v, a.Personal.In(v), u)
		return nil
	})
	return shown, err
}

type tokenRequest struct {
	UserID store.ID `json:"userId" validate:"required,max=100"`
}

type tokenUser struct {
	ID       store.ID        `json:"id"`
	Email    string          `json:"email"`
	Status   identity.Status `json:"status"`
	UserType string          `json:"userType"`
	Roles    []string        `json:"roles"`
}

type tokenResponse struct {
	Success     bool      `json:"success"`
	AccessToken string    `json:"accessToken"`
	User        tokenUser `json:"user"`
}

func (a *area) token(c *api.Call, in tokenRequest) (tokenResponse, error) {
	u, err := a.own(c, in.UserID)
	if err != nil {
		return tokenResponse{}, err
	}
	if u.Status == identity.UserSuspended || u.Status == identity.UserBanned {
		return tokenResponse{}, identity.ErrNotActive.With(fsm.Text("status", string(u.Status)))
	}
	token, err := a.tokens.Issue(auth.Claims{Subject: string(u.ID), Session: c.Actor().Tenant, Issued: c.Time()})
	return tokenResponse{true, token, tokenUser{ID: u.ID, Email: u.Email, Status: u.Status, UserType: u.UserType}}, err
}

func (a *area) tellStatus(v *store.View, e outbox.Event) []api.Message {
	u, _ := identity.Get(v, e.TenantIn(v), e.Users[0])
	u.Status, u.UpdatedAt = identity.Status(e.Text("status")), e.At
	return []api.Message{{User: u.ID, Type: "user.status_changed", Data: wire.UserOf(v, a.Personal.In(v), u)}}
}
