package mail

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/mail"
	"strconv"

	"coffer/http/api/egress"
)

// Server is the operator's mail server.
type Server struct {
	host        string
	port        int
	implicitTLS bool // TLS begins at once, and not by STARTTLS
	login       login
	from        *mail.Address
	loopback    bool // nobody listens on the way
	dial        func(ctx context.Context, network, address string) (net.Conn, error)
}

// ErrNoRecipient means that the server will never take a mail to an address.
var ErrNoRecipient = errors.New("the server refuses the recipient permanently")

// NewServer reads the server from the variables that begin with SMTP. It is nil without SMTP_HOST.
func NewServer(lookup func(name string) string) (s *Server, err error) {
	s = &Server{host: lookup("SMTP_HOST"), dial: egress.Gate{}.DialContext}
	if s.host == "" {
		return nil, nil
	}
	s.login, err = newLogin(lookup)
	mistakes := []error{err}
	port, err := strconv.ParseUint(cmp.Or(lookup("SMTP_PORT"), "587"), 10, 16)
	if err != nil || port == 0 {
		mistakes = append(mistakes, fmt.Errorf("SMTP_PORT %q is not a port from 1 to 65535", lookup("SMTP_PORT")))
	}
	s.port, s.loopback = int(port), isLoopback(s.host)
	switch mode := lookup("SMTP_TLS"); mode {
	case "":
		s.implicitTLS = port == 465 // RFC 8314, 3.3
	case "implicit", "starttls":
		s.implicitTLS = mode == "implicit"
	default:
		mistakes = append(mistakes, fmt.Errorf("SMTP_TLS %q is neither implicit nor starttls", mode))
	}
	if s.from, err = mail.ParseAddress(lookup("SMTP_FROM")); err != nil {
		mistakes = append(mistakes, fmt.Errorf("SMTP_FROM %q is not an e-mail address: %w", lookup("SMTP_FROM"), err))
	}
	if err := errors.Join(mistakes...); err != nil {
		return nil, err
	}
	return s, nil
}

// DialThrough makes every connection to the server pass a gate. It is called before the first mail
// is sent, and does nothing for a nil Server.
func (s *Server) DialThrough(gate egress.Gate) {
	if s != nil {
		s.dial = gate.DialContext
	}
}

// FetchTokensWith sets the client that asks for OAuth tokens. It does nothing for a nil Server.
func (s *Server) FetchTokensWith(client *http.Client) {
	if s != nil && s.login.tokens != nil {
		s.login.tokens.client.Store(client)
	}
}

func isLoopback(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }
