package node

import (
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"coffer/fsm/settings"
	"coffer/http/service/mail"
	"coffer/http/service/mail/smtptest"
)

func TestRefusedMailsWaitAndTheOperatorHearsAtAnInternalURL(t *testing.T) {
	post, err := smtptest.New(smtptest.Options{Policy: smtptest.NoRelay})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = post.Close() }()
	_, port, _ := net.SplitHostPort(post.Address)
	server, err := mail.NewServer(func(name string) string {
		return map[string]string{"SMTP_HOST": "127.0.0.1", "SMTP_PORT": port, "SMTP_FROM": "bank@example.org"}[name]
	})
	if err != nil {
		t.Fatal(err)
	}
	var calls atomic.Int64
	chat := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		if calls.Add(1) == 1 {
			panic(http.ErrAbortHandler) // the client's error for this names the URL
		}
	}))
	defer chat.Close()
	h := mustHost(t, filepath.Join(t.TempDir(), "data"), func(c *Config) {
		c.Mail = server
		c.Environment[settings.AlertURL.Name], c.Environment[settings.PrivateTargets.Name] = chat.URL+"/SECRET-OF-THE-CHANNEL", "0"
	})
	defer h.end(t)
	c := newClient(h.URL())
	defer c.close()
	for _, who := range []string{"ann", "bob", "gone"} {
		must[any](t, c, "POST", "/api/auth/register", "", `{"email":"`+who+`@example.org","password":"correct horse"}`)
	}
	h.until(t, "two mails wait, one is given up, and the alert has arrived", func(s scraped) bool {
		return s["coffer_mails_waiting"] == 2 && calls.Load() == 2 && s["coffer_alerts_total"] == 1 && s[`coffer_task_failures_total{task="alerts"}`] == 1 &&
			s[`coffer_mail_refusals_total{code="554 5.7.1",kind="refused"}`] == 2 && s[`coffer_mail_refusals_total{code="550 5.1.1",kind="dead"}`] == 1
	})
	log := h.log.String()
	if strings.Count(log, "a mail was not taken") != 2 || !strings.Contains(log, "the alert could not be delivered") || strings.Contains(log, "@example.org") || strings.Contains(log, "SECRET") {
		t.Errorf("the log says\n%s", log)
	}
}
