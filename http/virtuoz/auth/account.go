package auth

import (
	"cmp"
	"net/http"
	"regexp"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

func (a *area) accountRoutes() []api.Route {
	return []api.Route{
		api.Post("/auth/register", a.register, api.Spec{
			Summary: "Sign up a customer", Description: "Nobody is signed in yet. A code that confirms the e-mail is mailed.",
			Auth: api.Public, Rate: api.RateStrict, Status: http.StatusCreated, NoDryRun: true, Rejections: member.Register.Rejects,
		}),
		guarded("/auth/email/verify", a.confirm, api.Spec{
			Summary: "Confirm one's e-mail address", Description: "Without a code a new one is mailed, and the status is 202.",
			Auth: wire.User, Status: http.StatusAccepted, Repeats: true, Rejections: member.ConfirmEmail.Rejects,
		}),
		api.Get("/me", a.me, api.Spec{Summary: "Profile, session and limits of the caller", Auth: wire.User}),
	}
}

type registerRequest struct {
	Email    string `json:"email" validate:"required,mail" mod:"mail"`
	Password string `json:"password" validate:"required,min=12,max=128" mod:"nfkc" doc:"Neither a common one nor the e-mail"`
	Name     string `json:"display_name" validate:"required,max=80" mod:"trim"`
	Locale   string `json:"locale,omitempty" validate:"max=35" doc:"Such as tr or tr-TR; default en"`
}

var localeForm = regexp.MustCompile(`^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$`)

// Check refuses what is no locale, and a password that is easy to guess.
func (r *registerRequest) Check() *api.Violation {
	if r.Locale != "" && !localeForm.MatchString(r.Locale) {
		return &api.Violation{Field: "locale", Reason: "must be a language tag such as tr-TR"}
	}
	return guessable("password", r.Password, r.Email)
}

type registered struct {
	User User `json:"user"`
}

func (a *area) register(c *api.Call, in registerRequest) (out registered, err error) {
	key, wrapped, err := a.Personal.Draw(c)
	if err != nil {
		return out, err
	}
	user := identity.Register{Address: key.Seal(in.Email), Name: key.Seal(in.Name), Key: wrapped}
	if user.Hash, err = a.door.Hash(c, in.Password); err != nil {
		return out, err
	}
	if user.Email, err = a.Personal.Hash(c, personal.Mail, in.Email); err != nil {
		return out, err
	}
	if user.Visit, err = a.door.Visit(c, user.Email); err != nil {
		return out, err
	}
	c.SetFrom(key.Seal)
	m, err := member.Register.Submit(c, a.Proposer, member.Registration{User: user, Locale: cmp.Or(in.Locale, "en")})
	return registered{ShowUser(m, key.Text)}, err
}

type confirmRequest struct {
	Code string `json:"code,omitempty" validate:"max=64" mod:"trim" doc:"The six digits of the latest mail"`
}

type confirmed struct {
	User
	status int
}

// StatusCode tells a confirmation from a request for a code.
func (r confirmed) StatusCode() int { return r.status }

func (a *area) confirm(c *api.Call, in confirmRequest) (out confirmed, err error) {
	if in.Code == "" {
		own, err := a.me(c, api.Empty{})
		if err == nil {
			err = a.door.Request(c, identity.EmailCode, "")
		}
		return confirmed{own.User, http.StatusAccepted}, err
	}
	mailed, err := a.door.Mailed(c, identity.EmailCode, "", in.Code)
	if err != nil {
		return out, err
	}
	key, err := a.Personal.Of(c, mailed.Answer.User)
	if err != nil {
		return out, err
	}
	m, err := member.ConfirmEmail.Submit(c, a.Proposer, mailed.Answer)
	return confirmed{ShowUser(m, key.Text), http.StatusOK}, err
}

type profile struct {
	User
	Session session `json:"session"`
	Limits  limits  `json:"limits"`
}

type limits struct {
	Escrow  string `json:"escrow_usd"`
	Out     string `json:"out_24h_usd"`
	OutUsed string `json:"out_24h_used_usd"`
}

func (a *area) me(c *api.Call, _ api.Empty) (out profile, err error) {
	err = c.Read(func(v *store.View) error {
		who, now, text := c.Actor(), store.TimeOf(c.Time()), a.Personal.In(v).Text
		s, _ := identity.FindSession(v, who.Tenant, store.ID(who.Session))
		l := funds.LimitsOf(v, s.User, now)
		out = profile{
			User: ShowUser(member.Acting(v, who).At(v, now), text), Session: showSession(s, who.Session, text),
			Limits: limits{wire.Format(l.Escrow, "USD"), wire.Format(l.Out, "USD"), wire.Format(l.OutUsed, "USD")},
		}
		return nil
	})
	return out, err
}
