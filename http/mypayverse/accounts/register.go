package accounts

import (
	"cmp"
	"net/http"
	"regexp"
	"unicode/utf8"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/mypayverse/wire"
)

func (a *area) registerRoutes() []api.Route {
	return []api.Route{api.Post("/register", a.register, api.Spec{
		Summary: "Create an account", Auth: api.Public, Status: http.StatusCreated, Shared: true, NoDryRun: true,
		Rejections: identity.Apply.Rejects.And(wire.ErrShortPassword, wire.ErrEmail, wire.ErrMobile),
	})}
}

type registerRequest struct {
	addressed
	newPassword
	profile
}

type newPassword struct {
	Password string `json:"password" validate:"required,max=128" mod:"nfkc" code:"required=fields_required" doc:"At least 6 characters"`
}

type profile struct {
	Country string `json:"country" validate:"required,max=100" mod:"trim" code:"required=fields_required"`
	Mobile  string `json:"mobile" validate:"required" mod:"trim" code:"required=fields_required" doc:"+ and 7 to 15 digits"`
}

func (p newPassword) short() bool { return utf8.RuneCountInString(p.Password) < 6 }

var mobileForm = regexp.MustCompile(`^\+\d{7,15}$`)

// fault is asked once all members are there.
func (in *registerRequest) fault() error {
	switch {
	case in.short():
		return wire.ErrShortPassword
	case !binding.IsMail(in.Email):
		return wire.ErrEmail
	case !mobileForm.MatchString(in.Mobile):
		return wire.ErrMobile
	}
	return nil
}

type registered struct {
	Message   string `json:"message"`
	UserID    string `json:"userId"`
	EmailSent bool   `json:"emailSent" doc:"False when mail is off"`
}

func (a *area) register(c *api.Call, in registerRequest) (out registered, err error) {
	if err := in.fault(); err != nil {
		return out, err
	}
	hash, err := a.door.Hash(c, in.Password)
	if err != nil {
		return out, err
	}
	key, wrapped, err := a.Personal.Draw(c)
	if err != nil {
		return out, err
	}
	email, hashErr := a.Personal.Hash(c, personal.Mail, in.Email)
	visit, visitErr := a.door.Visit(c, email)
	if err := cmp.Or(hashErr, visitErr); err != nil {
		return out, err
	}
	c.SetFrom(key.Seal)
	u, err := identity.Apply.Submit(c, a.Proposer, identity.Application{
		Register: identity.Register{Email: email, Address: key.Seal(in.Email), Hash: hash, Key: wrapped, Visit: visit},
		Profile:  personal.SealValue(key, in.profile),
	})
	return registered{"User registered successfully. Please verify your email with the OTP sent.", wire.ID(u.ID), !a.NoMail}, err
}
