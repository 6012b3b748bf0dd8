package pages_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"coffer/http/api/secret"

	"coffer/http/api/clock/clocktest"
	"coffer/http/service/page/pagetest"
)

// mail is the link of the latest mail with a subject.
func mail(b *pagetest.Bank, subject string) string {
	b.T.Helper()
	request, err := http.NewRequest(http.MethodGet, b.URL+"/dev/mail", nil)
	if err != nil {
		b.T.Fatal(err)
	}
	request.Header.Set("Accept", "application/json")
	var latest struct {
		Mails []struct{ Subject, Link string }
	}
	if err := json.Unmarshal(b.Answer(request), &latest); err != nil {
		b.T.Fatal(err)
	}
	for _, m := range latest.Mails {
		if m.Subject == subject {
			return m.Link
		}
	}
	b.T.Fatalf("there is no mail %q", subject)
	return ""
}

func TestALinkConfirmsAnAddress(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t)
	ann, bob := b.Joins("ann"), b.Joins("bob") // whose mail is the latest
	link := mail(b, "Confirm your e-mail address")

	r.Open(link)
	r.Reads("Sign in to show that the account is yours")
	if shown := pagetest.Ask[string](r, "location.href"); strings.Contains(shown, "token") {
		t.Errorf("the address goes on showing %s", shown)
	}
	r.Fits("verify")
	r.SignsIn(ann)
	r.Reads("This link does not work any more")
	r.Fits("verify-of-others")
	r.Presses("Sign out") // and the page still knows the token
	r.SignsIn(bob)
	r.Reads("Your address is confirmed")
	r.Fits("verified")
}

func TestALinkLeadsToANewPassword(t *testing.T) {
	r, b := pagetest.NewReader(t), pagetest.Open(t)
	ann := b.Joins("ann")
	app := pagetest.Call[struct{ Secret string }](b, ann, "/api/auth/mfa", map[string]string{"password": pagetest.Password}).Secret
	code, err := secret.AppCode(app, clocktest.Now())
	if err != nil {
		t.Fatal(err)
	}
	recovery := pagetest.Call[struct{ RecoveryCodes []string }](b, ann, "/api/auth/mfa/confirm", map[string]string{"code": code}).RecoveryCodes
	b.Send(http.MethodPost, ann, "/api/auth/password/reset/request", map[string]string{"email": ann.Email})
	link := mail(b, "Choose a new password")

	r.Open(link)
	r.Reads("You will be signed out everywhere")
	r.Fits("reset")
	r.Writes("New password", "12345")
	r.Presses("Change the password")
	r.Reads("Your password is not changed", "The password")
	r.Fits("reset-weak")
	r.Writes("New password", "another horse battery")
	r.Presses("Change the password")
	r.Reads("Six digits from your authenticator app")
	r.Fits("reset-code")
	r.Writes("Code", recovery[0])
	r.Presses("Change the password")
	r.Reads("Your password is changed")
	r.Open(link)
	r.Writes("New password", "third horse battery")
	r.Presses("Change the password")
	r.Reads("This link does not work any more")
	r.Presses("Send a new one")
	r.Reads("A mail is on its way")
	r.Fits("reset-again")
}
