package journeys_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/console"
	"coffer/http/service/page/pagetest"
)

// hookAndMail lets a webhook and a mail with a link go out for somebody.
func hookAndMail(b *pagetest.Bank, who pagetest.Person, target string) {
	subscription := pagetest.Call[struct{ ID string }](b, who, "/api/qpaynet/webhook-subs", map[string]string{"url": target}).ID
	b.Send(http.MethodPost, who, "/api/qpaynet/webhook-subs/"+subscription+"/test", struct{}{})
	b.Send(http.MethodPost, who, "/api/auth/password/reset/request", map[string]string{"email": who.Email})
}

func TestAWebhookThatWasGivenUpIsSentAgain(t *testing.T) {
	var mended atomic.Bool
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if !mended.Load() {
			w.WriteHeader(http.StatusBadGateway)
		}
	}))
	defer receiver.Close()
	b := pagetest.Open(t, "QPAYNET_WEBHOOK_RETRY", "1s")
	timur := b.Joins("timur")
	b.Grants(timur, identity.MoneyAdmin)
	hookAndMail(b, timur, receiver.URL)
	staff := b.Enters(timur)
	page := comesToRead(staff, "/console/deliveries", "1 webhook could not be delivered").Follows("1 failed").Follows("test").Reads("Attempts 2", "502", `"sentAt"`)
	mended.Store(true)
	comesToRead(staff, page.Presses("Send the webhook again").Path, "was delivered")
}

func TestProductionShowsNoTextOfAMailOrWebhook(t *testing.T) {
	b := pagetest.OpenProduction(t, "SMTP_HOST", "127.0.0.1", "SMTP_PORT", "1", "SMTP_FROM", "bank@example.org")
	timur := b.Hires("timur", identity.MoneyAdmin, identity.Auditor)
	hookAndMail(b, timur, "https://hooks.example.org/private-path")
	staff := b.Enters(timur)
	staff.Get("/console/deliveries").Reads("Choose a new password").Lacks("token", "private-path").
		Follows("test").Reads("hooks.example.org").Lacks("private-path", `"sentAt"`)
	staff.Get("/console/mails/0").Reads("There is no such page")
}

func TestOlderWebhooksStandOnTheNextPage(t *testing.T) {
	b := pagetest.Open(t, "AEVION_RATE_WRITE", "1000", "AEVION_RATE_MONEY", "1000", "AEVION_RATE_STRICT", "1000")
	timur := b.Joins("timur")
	b.Grants(timur, identity.MoneyAdmin)
	wallet := b.Wallet(timur, 0)
	hookAndMail(b, timur, b.URL+"/nobody")
	staff := b.Enters(timur)
	for range console.PageRows / 2 {
		for _, act := range []string{"/freeze", "/unfreeze"} {
			b.Send(http.MethodPost, timur, "/api/qpaynet/admin/wallets/"+wallet+act, map[string]string{"reason": "for an event"})
		}
	}
	comesToRead(staff, "/console/deliveries", "Older").Follows("Older").Reads(" test ").Lacks("Older", "wallet.unfrozen")
}

// comesToRead loads a page until it says a text.
func comesToRead(c *pagetest.Client, path, text string) *pagetest.Page {
	for end := time.Now().Add(2 * time.Minute); !strings.Contains(c.Get(path).Text, text) && time.Now().Before(end); {
		time.Sleep(50 * time.Millisecond)
	}
	return c.Get(path).Reads(text)
}
