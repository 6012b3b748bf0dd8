package node

import (
	"net"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/outbox"
	"coffer/http/service/mail"
	"coffer/http/service/mail/smtptest"
	"coffer/store"
)

// Whoever gives an old appliance a mail server must not write to everybody who ever came.
func TestMailsOfLongAgoAreNotSent(t *testing.T) {
	h := mustHost(t, filepath.Join(t.TempDir(), "data"))
	defer h.end(t)
	c := newClient(h.URL())
	defer c.close()
	for _, who := range []string{"ann", "bob"} {
		must[any](t, c, "POST", "/api/auth/register", "", `{"email":"`+who+`@example.org","password":"correct horse"}`)
	}
	post, err := smtptest.New(smtptest.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer post.Close()
	_, port, _ := net.SplitHostPort(post.Address)
	h.office.Server, err = mail.NewServer(func(name string) string {
		return map[string]string{"SMTP_HOST": "localhost", "SMTP_PORT": port, "SMTP_FROM": "bank@example.org"}[name]
	})
	if err != nil {
		t.Fatal(err)
	}
	now := store.TimeOf(time.Now())
	for _, c := range []struct {
		number uint64
		at     store.Time
		taken  int
	}{{0, now.Add(outbox.MailLife + store.Minute), 0}, {1, now.Add(outbox.MailLife - store.Hour), 1}} {
		posted, err := h.office.Deliver(t.Context(), []outbox.Waiting{{Number: c.number}}, c.at)
		if diff := cmp.Diff([]outbox.Posted{{Number: c.number}}, posted); diff != "" || err != nil || len(post.Mails()) != c.taken {
			t.Errorf("mail %d: %v, taken are %d\n%s", c.number, err, len(post.Mails()), diff)
		}
	}
	if text, err := post.Mails()[0].Text(); err != nil || !strings.Contains(text, "https://pay.example.org/auth/verify?token=") {
		t.Errorf("the mail says %q, %v", text, err)
	}
}
