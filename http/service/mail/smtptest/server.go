// Package smtptest is a small mail server for tests. It speaks the real protocol, with or
// without TLS and login.
package smtptest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"math/big"
	"mime"
	"mime/multipart"
	"net"
	"net/mail"
	"strings"
	"sync"
	"time"

	"github.com/emersion/go-smtp"
)

// Options say what a server offers and asks for.
type Options struct {
	Address        string // 127.0.0.1:0 when empty
	TLS            bool   // STARTTLS, with a certificate that nobody has signed
	User, Password string // whoever sends must log in; for XOAUTH2 the password is the token

	Listener    net.Listener  // in place of Address
	ImplicitTLS bool          // TLS from the first byte, as on port 465
	Mechanisms  []string      // that it offers for a login; PLAIN when empty
	UTF8        bool          // it offers SMTPUTF8
	Policy      Policy        // what it has against its client
	AcceptAfter time.Duration // how long it scans a text
}

// Mail is one that the server has taken.
type Mail struct {
	To     string
	Data   string // header and body as they came
	Secure bool   // under TLS
}

// Server keeps all mails that it takes. It refuses whoever is called gone@ as unknown, barred@
// by its rules and later@ once. It answers busy@ with 421, and hangs up on cut@.
type Server struct {
	Address string

	options Options
	server  *smtp.Server
	mu      sync.Mutex
	mails   []Mail
	logins  []string
	put     bool // later@ was put off
}

// New starts a server.
func New(o Options) (*Server, error) {
	if o.Address == "" {
		o.Address = "127.0.0.1:0"
	}
	listener := o.Listener
	if listener == nil {
		var err error
		if listener, err = net.Listen("tcp", o.Address); err != nil {
			return nil, fmt.Errorf("mail server of a test: %w", err)
		}
	}
	s := &Server{Address: listener.Addr().String(), options: o}
	s.server = smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) { return &session{server: s, conn: c}, nil }))
	s.server.Domain, s.server.AllowInsecureAuth, s.server.EnableSMTPUTF8 = "mail.test", true, o.UTF8
	if o.TLS || o.ImplicitTLS {
		certificate, err := selfSigned()
		if err != nil {
			return nil, errors.Join(err, listener.Close())
		}
		s.server.TLSConfig = &tls.Config{Certificates: []tls.Certificate{certificate}}
	}
	if o.ImplicitTLS {
		listener = tls.NewListener(listener, s.server.TLSConfig)
	}
	go func() { _ = s.server.Serve(listener) }() // until Close
	return s, nil
}

// Close stops the server. What it has taken can still be read.
func (s *Server) Close() error { return s.server.Close() }

// Mails are those it has taken so far.
func (s *Server) Mails() []Mail {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]Mail{}, s.mails...)
}

func selfSigned() (tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return tls.Certificate{}, err
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), DNSNames: []string{"mail.test"}, NotAfter: time.Now().Add(time.Hour)}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	return tls.Certificate{Certificate: [][]byte{certificate}, PrivateKey: key}, err
}

// session is one conversation.
type session struct {
	server *Server
	conn   *smtp.Conn
	known  bool // has logged in
	utf8   bool // the mail was begun with SMTPUTF8
	from   string
	to     string
}

// Mail begins a mail.
func (s *session) Mail(from string, o *smtp.MailOptions) error {
	s.from, s.utf8 = from, o.UTF8
	if s.server.options.Policy == NoSender {
		return reply(553, 7, 1, "<"+from+">: Sender address rejected: not owned by user")
	}
	if s.server.options.User != "" && !s.known {
		return smtp.ErrAuthRequired
	}
	return nil
}

// Rcpt takes a recipient, or not.
func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	s.server.mu.Lock()
	defer s.server.mu.Unlock()
	s.to = to
	return s.refusal(to)
}

// Data keeps the mail.
func (s *session) Data(r io.Reader) error {
	data, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	if s.server.options.Policy == NoSendAs {
		return reply(550, 7, 60, "Client does not have permissions to send as this sender")
	}
	time.Sleep(s.server.options.AcceptAfter)
	_, secure := s.conn.TLSConnectionState()
	s.server.mu.Lock()
	defer s.server.mu.Unlock()
	s.server.mails = append(s.server.mails, Mail{To: s.to, Data: string(data), Secure: secure})
	return nil
}

// Reset forgets the mail that was begun.
func (s *session) Reset() { s.to = "" }

// Logout ends the conversation.
func (s *session) Logout() error { return nil }

// Text is the first part of the mail as people read it.
func (m Mail) Text() (string, error) {
	parsed, err := mail.ReadMessage(strings.NewReader(m.Data))
	if err != nil {
		return "", err
	}
	_, parameters, err := mime.ParseMediaType(parsed.Header.Get("Content-Type"))
	if err != nil {
		return "", err
	}
	part, err := multipart.NewReader(parsed.Body, parameters["boundary"]).NextPart() // decodes it
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(part)
	return string(text), err
}
