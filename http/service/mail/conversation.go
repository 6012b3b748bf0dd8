package mail

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	gomail "github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"
)

const (
	// sendLimit is how long the server may take to let this node in, and for the commands of one mail.
	sendLimit = 15 * time.Second
	// acceptLimit is how long it may take to accept a text (RFC 5321, 4.5.3.2.6). A client that
	// leaves earlier sends the mail twice.
	acceptLimit = 10 * time.Minute
	// batchLimit is when a conversation begins no further mail, so that those taken are recorded.
	batchLimit = time.Minute
)

// Send hands messages to the server in their order. It returns nil or a *Refusal for each
// that had its turn. When the connection ends early the list is shorter, and the caller
// sends the others again. An error means that the server serves nobody now.
func (s *Server) Send(ctx context.Context, messages []Message) (refusals []error, err error) {
	ctx, hangUp := context.WithCancel(ctx)
	defer hangUp()
	client, err := s.connect(ctx)
	if err != nil {
		return nil, fmt.Errorf("mail server %s: %w", s.host, err)
	}
	for began := time.Now(); len(refusals) < len(messages) && time.Since(began) < batchLimit; {
		refusal := s.send(client, &messages[len(refusals)])
		if refusal == nil {
			refusals = append(refusals, nil)
			continue
		}
		if refusal.Step == "MAIL" { // which is the same for all mails
			if len(refusals) == 0 {
				err = fmt.Errorf("mail server %s: %w", s.host, refusal)
			}
			break
		}
		refusals = append(refusals, refusal)
		if refusal.closing() && len(refusals) == 1 { // else each mail would cost a login
			return refusals, fmt.Errorf("mail server %s ends the connection", s.host)
		}
		if refusal.endsConnection() || client.Reset() != nil {
			return refusals, nil
		}
	}
	_ = client.Quit() // what was taken is taken
	return refusals, err
}

// connect greets the server and logs in: under TLS, except with this machine. The connection
// is closed when ctx ends.
func (s *Server) connect(ctx context.Context) (*smtp.Client, error) {
	// Local servers have certificates that nobody has signed, or none.
	secure := &tls.Config{ServerName: s.host, MinVersion: tls.VersionTLS12, InsecureSkipVerify: s.loopback}
	dial := func(dialing context.Context, network, address string) (net.Conn, error) {
		connection, err := s.dial(dialing, network, address)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, func() { _ = connection.Close() }) // QUIT may have closed it
		if s.implicitTLS {
			return tls.Client(connection, secure), nil
		}
		return connection, nil
	}
	options, err := s.login.options(ctx, s.loopback)
	if err != nil {
		return nil, err
	}
	options = append(options, gomail.WithPort(s.port), gomail.WithTimeout(sendLimit), gomail.WithDialContextFunc(dial), gomail.WithTLSConfig(secure))
	if s.implicitTLS {
		options = append(options, gomail.WithSSL())
	} else if s.loopback {
		options = append(options, gomail.WithTLSPolicy(gomail.TLSOpportunistic))
	}
	dialer, err := gomail.NewClient(s.host, options...) // TLS is mandatory by default
	if err != nil {
		return nil, err
	}
	client, err := dialer.DialToSMTPClientWithContext(ctx)
	if err != nil {
		s.login.forgetToken()
	}
	return client, err
}

// send is the transaction of one mail. It returns nil once the server has taken it.
func (s *Server) send(client *smtp.Client, m *Message) *Refusal {
	if err := client.UpdateDeadline(sendLimit); err != nil {
		return refusalOf("MAIL", err)
	}
	out, from, to, err := s.compose(m)
	if err != nil {
		return &Refusal{Kind: Dead, Step: "RCPT", Code: noCode}
	}
	needsUTF8 := strings.ContainsFunc(from+to, func(r rune) bool { return r > '~' })
	if offered, _ := client.Extension("SMTPUTF8"); needsUTF8 && !offered {
		return &Refusal{Kind: Unsupported, Step: "SMTPUTF8", Code: noCode}
	}
	client.SkipSMTPUTF8(!needsUTF8)
	if err := client.Mail(from); err != nil {
		return refusalOf("MAIL", err)
	}
	if err := client.Rcpt(to); err != nil {
		return refusalOf("RCPT", err)
	}
	text, err := client.Data()
	if err == nil {
		_, err = out.WriteTo(text)
	}
	if err == nil {
		err = errors.Join(client.UpdateDeadline(acceptLimit), text.Close())
		_ = client.UpdateDeadline(sendLimit) // if it fails, so does the next command
	}
	if err != nil {
		return refusalOf("DATA", err)
	}
	return nil
}
