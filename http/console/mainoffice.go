package console

// mainOffice signs in the staff of the appliance, who are users of AEVION.
var mainOffice = &Office{
	Name: "Coffer", Logout: "/api/auth/logout",
	SignIn: func(v *Visit, email, password, code string) (Session, error) {
		var done loggedIn
		err := v.Send(Post("/api/auth/login", map[string]any{"email": email, "password": password, "code": code}), &done)
		return done.session(), err
	},
	OfferFactor: func(v *Visit, password string) (string, string, error) {
		var offer struct{ Secret, OTPAuthURL string }
		err := v.Send(Post("/api/auth/mfa", map[string]any{"password": password}), &offer)
		return offer.Secret, offer.OTPAuthURL, err
	},
	ConfirmFactor: func(v *Visit, code string) ([]string, error) {
		var done struct{ RecoveryCodes []string }
		err := v.Send(Post("/api/auth/mfa/confirm", map[string]any{"code": code}), &done)
		return done.RecoveryCodes, err
	},
}

// loggedIn is what AEVION answers to a login.
type loggedIn struct {
	SessionID string
	User      struct{ ID string }
}

func (l loggedIn) session() Session { return Session{l.User.ID, l.SessionID} }
