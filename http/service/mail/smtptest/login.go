package smtptest

import (
	"slices"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
)

// AuthMechanisms is what smtp.AuthSession asks for.
func (s *session) AuthMechanisms() []string {
	o := s.server.options
	if o.User != "" && len(o.Mechanisms) == 0 {
		return []string{sasl.Plain}
	}
	return o.Mechanisms
}

// Auth checks user and password, or token. Other mechanisms than PLAIN, LOGIN and XOAUTH2
// fail even if they are offered, as NTLM does for an account outside the domain.
func (s *session) Auth(mechanism string) (sasl.Server, error) {
	s.server.mu.Lock()
	s.server.logins = append(s.server.logins, mechanism)
	s.server.mu.Unlock()
	o := s.server.options
	check := func(good bool) error {
		if s.known = good; !good {
			return smtp.ErrAuthFailed
		}
		return nil
	}
	switch {
	case !slices.Contains(s.AuthMechanisms(), mechanism):
		return nil, smtp.ErrAuthUnknownMechanism
	case mechanism == sasl.Plain:
		return sasl.NewPlainServer(func(_, user, password string) error { return check(user == o.User && password == o.Password) }), nil
	case mechanism == sasl.Login:
		return &exchange{step: func(said []string) (string, error) {
			if len(said) < 2 {
				return []string{"Username:", "Password:"}[len(said)], nil
			}
			return "", check(said[0] == o.User && said[1] == o.Password)
		}}, nil
	case mechanism == "XOAUTH2":
		return &exchange{step: func(said []string) (string, error) {
			good := len(said) == 1 && said[0] == "user="+o.User+"\x01auth=Bearer "+o.Password+"\x01\x01"
			if !good && len(said) < 2 {
				return `{"status":"401","schemes":"bearer"}`, nil // Gmail waits for an empty line before it refuses
			}
			return "", check(good)
		}}, nil
	}
	return nil, smtp.ErrAuthFailed
}

// exchange is a login in steps. Step gets all that the client has said, and returns the next
// challenge, or none at the end.
type exchange struct {
	said []string
	step func(said []string) (challenge string, err error)
}

// Next is what sasl.Server asks for.
func (e *exchange) Next(response []byte) (challenge []byte, done bool, err error) {
	if response != nil {
		e.said = append(e.said, string(response))
	}
	text, err := e.step(e.said)
	return []byte(text), text == "", err
}

// Logins are the mechanisms of all attempts to log in so far.
func (s *Server) Logins() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.logins)
}
