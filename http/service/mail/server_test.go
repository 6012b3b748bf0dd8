package mail

import (
	"errors"
	"io"
	"mime"
	"mime/multipart"
	"mime/quotedprintable"
	"net"
	"net/mail"
	"strings"
	"testing"

	"coffer/http/service/mail/smtptest"
)

// client talks to a server of a test.
func client(t *testing.T, s *smtptest.Server, more map[string]string) *Server {
	t.Helper()
	host, port, err := net.SplitHostPort(s.Address)
	if err != nil {
		t.Fatal(err)
	}
	environment := map[string]string{"SMTP_HOST": host, "SMTP_PORT": port, "SMTP_FROM": "Bank <no-reply@bank.example>"}
	for name, value := range more {
		environment[name] = value
	}
	server, err := NewServer(func(name string) string { return environment[name] })
	if err != nil {
		t.Fatal(err)
	}
	return server
}

func serve(t *testing.T, o smtptest.Options) *smtptest.Server {
	t.Helper()
	s, err := smtptest.New(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return s
}

func message(to string) Message {
	return Message{ID: "7.1", To: to, Subject: "Choose a new password", Text: "text <part>\n", HTML: "<p>page</p>"}
}

func TestMailsAreHandedOverUnderTLSAndWithALoginWhereTheServerWants(t *testing.T) {
	for name, o := range map[string]smtptest.Options{
		"plain": {}, "TLS": {TLS: true}, "login": {User: "bank", Password: "s3cret"}, "TLS and login": {TLS: true, User: "bank", Password: "s3cret"},
	} {
		s := serve(t, o)
		c := client(t, s, map[string]string{"SMTP_USER": o.User, "SMTP_PASS": o.Password})
		refusals, err := c.Send(t.Context(), []Message{message("ann@example.org"), message("bob@example.org")})
		if err != nil || errors.Join(refusals...) != nil {
			t.Errorf("%s: %v, %v", name, err, refusals)
			continue
		}
		if taken := s.Mails(); len(taken) != 2 || taken[1].To != "bob@example.org" || taken[0].Secure != o.TLS {
			t.Errorf("%s: taken are %+v", name, taken)
		}
		if o.User == "" {
			continue
		}
		c = client(t, s, map[string]string{"SMTP_USER": o.User, "SMTP_PASS": "wrong"})
		if _, err := c.Send(t.Context(), []Message{message("ann@example.org")}); err == nil || strings.Contains(err.Error(), "wrong") {
			t.Errorf("%s: a wrong password gives %v", name, err)
		}
	}
}

// Links open accounts: nobody on the way to another machine may read them.
func TestNothingLeavesThisMachineInClear(t *testing.T) {
	for name, o := range map[string]smtptest.Options{"no TLS": {}, "a certificate of anybody": {TLS: true}} {
		s := serve(t, o)
		c := client(t, s, nil)
		c.loopback = false // as if it were elsewhere
		if _, err := c.Send(t.Context(), []Message{message("ann@example.org")}); err == nil || len(s.Mails()) > 0 {
			t.Errorf("%s: %v, taken are %+v", name, err, s.Mails())
		}
	}
}

func TestARefusedRecipientIsToldFromOneThatWaits(t *testing.T) {
	s := serve(t, smtptest.Options{})
	c := client(t, s, nil)
	all := []Message{message("gone@example.org"), message("later@example.org"), message("ann@example.org"), message("a\r\nBcc: eve@example.org")}
	refusals, err := c.Send(t.Context(), all)
	if err != nil {
		t.Fatal(err)
	}
	for i, lost := range []bool{true, false, false, true} {
		if errors.Is(refusals[i], ErrNoRecipient) != lost || (refusals[i] == nil) != (i == 2) {
			t.Errorf("%q: %v", all[i].To, refusals[i])
		}
	}
	if taken := s.Mails(); len(taken) != 1 || taken[0].To != "ann@example.org" {
		t.Errorf("taken are %+v", taken)
	}
}

func TestAMailHasTwoPartsAndAStableID(t *testing.T) {
	s := serve(t, smtptest.Options{})
	if _, err := client(t, s, nil).Send(t.Context(), []Message{message("ann@example.org")}); err != nil {
		t.Fatal(err)
	}
	m, err := mail.ReadMessage(strings.NewReader(s.Mails()[0].Data))
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"From": `"Bank" <no-reply@bank.example>`, "To": "<ann@example.org>", "Subject": "Choose a new password", "Message-Id": "<7.1@bank.example>", "Auto-Submitted": "auto-generated",
	} {
		if got := m.Header.Get(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	_, parameters, err := mime.ParseMediaType(m.Header.Get("Content-Type"))
	if err != nil {
		t.Fatal(err)
	}
	parts := multipart.NewReader(m.Body, parameters["boundary"])
	for _, want := range []string{"text <part>", "<p>page</p>"} {
		part, err := parts.NextRawPart()
		if err != nil {
			t.Fatal(err)
		}
		if text, err := io.ReadAll(quotedprintable.NewReader(part)); err != nil || strings.TrimSpace(string(text)) != want {
			t.Errorf("a part is %q, %v; want %q", text, err, want)
		}
	}
}

func TestAServerIsDescribedWhole(t *testing.T) {
	for _, c := range []struct{ host, port, from, fault string }{
		{"", "", "", ""}, {"localhost", "", "a@b.example", ""}, {"localhost", "x", "a@b.example", "SMTP_PORT"}, {"localhost", "0", "a@b.example", "SMTP_PORT"},
		{"localhost", "70000", "a@b.example", "SMTP_PORT"}, {"localhost", "25", "", "SMTP_FROM"},
	} {
		s, err := NewServer(func(name string) string {
			return map[string]string{"SMTP_HOST": c.host, "SMTP_PORT": c.port, "SMTP_FROM": c.from}[name]
		})
		if (err == nil) != (c.fault == "") || err != nil && !strings.Contains(err.Error(), c.fault) || err == nil && (s == nil) != (c.host == "") {
			t.Errorf("%+v gives %v, %v", c, s, err)
		}
	}
}
