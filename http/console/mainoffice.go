package console

import (
	"coffer/fsm/identity"
)

// mainTenant has the accounts of the appliance's staff, and what belongs to no other tenant.
const mainTenant = identity.AEVION

// mainOffice signs in the staff of the appliance, who are users of AEVION.
var mainOffice = Office{
	Name: "Coffer", Logout: "/api/auth/logout",
	Recovery: Recovery{Reset: "/api/auth/password/reset/complete", Code: "token", Password: "newPassword", Hint: "At least 8 characters"},
	SignIn: func(v *Visit, email, password, code string) (Session, error) {
		var done loggedIn
		err := v.Send(Post("/api/auth/login", map[string]any{"email": email, "password": password, "code": code}), &done)
		return done.session(), err
	},
}.WithFactorAt("/api/auth/mfa")

// WithFactorAt completes an office whose API serves auth.Door.FactorRoutes at a path.
func (o Office) WithFactorAt(path string) *Office {
	o.OfferFactor = func(v *Visit, password string) (string, string, error) {
		var offer struct{ Secret, OTPAuthURL string }
		err := v.Send(Post(path, map[string]any{"password": password}), &offer)
		return offer.Secret, offer.OTPAuthURL, err
	}
	o.ConfirmFactor = func(v *Visit, code string) ([]string, error) {
		var done struct{ RecoveryCodes []string }
		err := v.Send(Post(path+"/confirm", map[string]any{"code": code}), &done)
		return done.RecoveryCodes, err
	}
	return &o
}

// loggedIn is what AEVION answers to a login.
type loggedIn struct {
	SessionID string
	User      struct{ ID string }
}

func (l loggedIn) session() Session { return Session{l.User.ID, l.SessionID} }
