package staff

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/console"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// Office lets staff in through the login, second factor and sessions of VirtuOZ.
func Office(s api.Services) *console.Office {
	return &console.Office{
		Name: "VirtuOZ", Logout: route("/auth/logout"), Role: role, SignIn: signIn, OfferFactor: enrol, ConfirmFactor: verify,
		StepUpCode: wire.StepUpRequired.Code, Waits: waits, Recovery: recovery,
		Register: func(email, password string) console.Request {
			return console.Post(route("/auth/register"), body{"email": email, "password": password, "display_name": "Developer"})
		},
		StepUp: func(v *console.Visit, code string) error {
			_, err := verify(v, code)
			return err
		},
		Renew: func(v *console.Visit) error { return renew(v, s) },
	}
}

// role refuses customers, and staff who owe a second factor.
func role(r store.Reader, who fsm.Actor, now store.Time) (string, error) {
	staff := rbac.Permission{Roles: Roles}
	return rbac.Role(r, who), staff.Check(r, who, now)
}

func signIn(v *console.Visit, email, password, code string) (console.Session, error) {
	var done struct {
		Session struct {
			ID string `json:"session_id"`
		}
		User struct {
			ID string `json:"user_id"`
		}
	}
	err := v.Send(console.Post(route("/auth/login"), body{"email": email, "password": password, "otp": code}), &done)
	if r, ok := errors.AsType[*api.Refusal](err); ok && r.Answer.Code == wire.MFARequired.Code {
		r.Answer.Message, r.Problem.Fields = "Also enter the code from your authenticator app.", nil // no page shows the challenge
	}
	return console.Session{User: done.User.ID, ID: done.Session.ID}, err
}

func enrol(v *console.Visit, password string) (secret, uri string, err error) {
	var offered struct {
		Secret string
		URI    string `json:"otpauth_uri"`
	}
	err = v.Send(console.Post(route("/auth/mfa/enroll"), body{"password": password}), &offered)
	return offered.Secret, offered.URI, err
}

func verify(v *console.Visit, code string) (recoveryCodes []string, err error) {
	var done struct {
		Codes []string `json:"recovery_codes"`
	}
	err = v.Send(console.Post(route("/auth/mfa/verify"), body{"code": code}), &done)
	return done.Codes, err
}

// renewEvery bounds the refreshes of a session.
const renewEvery = store.Minute

// renewWithin bounds the wait for a leader, since the page of the cluster answers without one.
const renewWithin = time.Second

// renew refreshes the reader's session. The token is derived here, so no cookie of the
// console holds what opens the API. This node's state says whether a refresh is due, and the
// leader's which token is the current one.
func renew(v *console.Visit, services api.Services) error {
	ctx, cancel := context.WithTimeout(v.Request.Context(), renewWithin)
	defer cancel()
	var s identity.Session
	for _, level := range []fsm.Level{fsm.Stale, fsm.Linearizable} {
		due := false
		err := services.Reader.Read(ctx, level, func(view *store.View) error {
			s, due = identity.FindSession(view, identity.VirtuOZ, store.ID(v.Actor().Session))
			due = due && s.Live(v.Now()) && v.Now() >= s.RefreshedAt.Add(renewEvery)
			return nil
		})
		if err != nil || !due {
			return err
		}
	}
	hashes, err := services.Personal.TokenHashes(v.Call)
	if err != nil {
		return err
	}
	return v.Send(console.Post(route("/auth/refresh"), body{"refresh_token": auth.RefreshToken(hashes, s)}), nil)
}

// waits tells that an answer shows fewer approvals than are required.
func waits(answer []byte) bool {
	var object struct{ Approvals struct{ Required, Given int } }
	return json.Unmarshal(answer, &object) == nil && object.Approvals.Given < object.Approvals.Required
}

var recovery = console.Recovery{
	Forgot: route("/auth/password/forgot"), Reset: route("/auth/password/reset"), Code: "code", Password: "new_password", Hint: "At least 12 characters",
}

func passwordPages() []console.Page { return recovery.Pages() }
