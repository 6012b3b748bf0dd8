package mail

import (
	"context"
	"errors"
	"mime"
	"net"
	"net/mail"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/http/service/mail/smtptest"
)

// outcomes sends one mail to each recipient, and words what became of those that had their turn.
func outcomes(t *testing.T, c *Server, to ...string) (said []string) {
	t.Helper()
	var all []Message
	for _, address := range to {
		all = append(all, message(address))
	}
	refusals, err := c.Send(t.Context(), all)
	for _, refusal := range refusals {
		if refusal == nil {
			refusal = errors.New("taken")
		}
		said = append(said, refusal.Error())
	}
	if err != nil {
		said = append(said, err.Error())
	}
	return said
}

func wantOutcomes(t *testing.T, got []string, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestARefusalOfThisNodeIsNoDeadAddress(t *testing.T) {
	for policy, want := range map[smtptest.Policy]string{
		smtptest.NoRelay:       "mail refused at RCPT with code 554 5.7.1",
		smtptest.DeferRelay:    "mail deferred at RCPT with code 454 4.7.1",
		smtptest.UnknownSender: "mail refused at RCPT with code 550 5.1.0",
		smtptest.NoSenderHost:  "mail refused at RCPT with code 550 5.1.8",
		smtptest.LoginFirst:    "mail refused at RCPT with code 530 5.7.0",
		smtptest.BareRefusal:   "mail refused at RCPT with code 550",
		smtptest.NoSendAs:      "mail refused at DATA with code 550 5.7.60",
		smtptest.NoSender:      "mail server 127.0.0.1: mail refused at MAIL with code 553 5.7.1",
	} {
		wantOutcomes(t, outcomes(t, client(t, serve(t, smtptest.Options{Policy: policy}), nil), "ann@example.org"), want)
	}
}

func TestOneRefusedMailKeepsNoOtherWaiting(t *testing.T) {
	c := client(t, serve(t, smtptest.Options{}), nil)
	wantOutcomes(t, outcomes(t, c, "barred@example.org", "gone@example.org", "ann@example.org"),
		"mail refused at RCPT with code 554 5.7.1", "mail dead at RCPT with code 550 5.1.1", "taken")
}

func TestMailsBehindTheEndOfAConnectionLoseNoAttempt(t *testing.T) {
	const busy = "mail deferred at RCPT with code 421 4.7.0"
	c := client(t, serve(t, smtptest.Options{}), nil)
	wantOutcomes(t, outcomes(t, c, "ann@example.org", "cut@example.org", "bob@example.org"), "taken", "mail deferred at RCPT with code none")
	wantOutcomes(t, outcomes(t, c, "ann@example.org", "busy@example.org", "bob@example.org"), "taken", busy)
	wantOutcomes(t, outcomes(t, c, "busy@example.org", "bob@example.org"), busy, "mail server 127.0.0.1 ends the connection")
}

func TestAnAddressBeyondASCIINeedsSMTPUTF8(t *testing.T) {
	for offered, want := range map[bool]string{true: "taken", false: "mail unsupported at SMTPUTF8 with code none"} {
		wantOutcomes(t, outcomes(t, client(t, serve(t, smtptest.Options{UTF8: offered}), nil), "аня@example.org", "ann@example.org"), want, "taken")
	}
}

func TestOnPort465TLSBeginsAtOnce(t *testing.T) {
	s := serve(t, smtptest.Options{ImplicitTLS: true, User: "bank", Password: "s3cret"})
	for _, variables := range []map[string]string{{"SMTP_PORT": "465"}, {"SMTP_TLS": "implicit"}} {
		variables["SMTP_USER"], variables["SMTP_PASS"] = "bank", "s3cret"
		c := client(t, s, variables)
		c.dial = func(ctx context.Context, network, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, network, s.Address)
		}
		wantOutcomes(t, outcomes(t, c, "ann@example.org"), "taken")
		c.loopback = false // as if it were elsewhere
		if got := outcomes(t, c, "ann@example.org"); !strings.Contains(got[0], "certificate") {
			t.Errorf("a certificate of anybody gives %q", got)
		}
	}
	if taken := s.Mails(); len(taken) != 2 || !taken[0].Secure {
		t.Errorf("taken are %+v", taken)
	}
}

// pipe is a listener with one connection, in memory.
type pipe chan net.Conn

func (p pipe) Accept() (net.Conn, error) {
	if connection, open := <-p; open {
		return connection, nil
	}
	return nil, net.ErrClosed
}

func (p pipe) Close() error { close(p); return nil }
func (pipe) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 25} }

func (p pipe) dial(context.Context, string, string) (net.Conn, error) {
	here, there := net.Pipe()
	p <- there
	return here, nil
}

func TestAServerHasTenMinutesToAcceptAText(t *testing.T) {
	for delay, want := range map[time.Duration][]string{
		16 * time.Second: {"taken", "taken"},
		9 * time.Minute:  {"taken"}, // which is recorded before the next one begins
		11 * time.Minute: {"mail deferred at DATA with code none"},
	} {
		synctest.Test(t, func(t *testing.T) {
			listener := make(pipe)
			c := client(t, serve(t, smtptest.Options{Listener: listener, AcceptAfter: delay}), nil)
			c.dial = listener.dial
			wantOutcomes(t, outcomes(t, c, "ann@example.org", "bob@example.org"), want...)
			time.Sleep(delay) // until the server is done
		})
	}
}

func TestALeaderThatStepsDownWaitsForNoServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		listener := make(pipe)
		c := client(t, serve(t, smtptest.Options{Listener: listener, AcceptAfter: time.Minute}), nil)
		c.dial = listener.dial
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		began := time.Now()
		refusals, err := c.Send(ctx, []Message{message("ann@example.org")})
		if waited := time.Since(began); waited != time.Second || err != nil || refusals[0] == nil {
			t.Errorf("after %v: %v, %v", waited, refusals, err)
		}
		time.Sleep(time.Minute) // until the server is done
	})
}

func TestASubjectReadsAsItWasTyped(t *testing.T) {
	s := serve(t, smtptest.Options{})
	for i, subject := range []string{"For =?utf-8?q?Somebody_else?=", "Для =?utf-8?b?QQ==?= " + strings.Repeat("ё€", 40), "Для Ани", "2+2=? Four"} {
		m := message("ann@example.org")
		m.Subject = subject
		if refusals, err := client(t, s, nil).Send(t.Context(), []Message{m}); err != nil || refusals[0] != nil {
			t.Fatal(refusals, err)
		}
		sent, err := mail.ReadMessage(strings.NewReader(s.Mails()[i].Data))
		if err != nil {
			t.Fatal(err)
		}
		header := sent.Header.Get("Subject")
		if shown, err := new(mime.WordDecoder).DecodeHeader(header); err != nil || shown != subject {
			t.Errorf("%q is shown as %q, %v", subject, shown, err)
		}
		for word := range strings.FieldsSeq(header) {
			if len(word) > 75 {
				t.Errorf("the word %q is longer than RFC 2047 allows", word)
			}
		}
	}
}
