package staff_test

import (
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

func TestStaffSetUpASecondFactorAndStepUp(t *testing.T) {
	h := open(t, "VIRTUOZ_STAFF_MFA_REQUIRED", "true")
	dana, user := h.registers("dana", rbac.Compliance), root+"/users/"+h.registers("zarina", rbac.Customer).ID
	c := h.enters(dana)
	offer := c.Get(user).Reads("Set up a second factor").Presses("Show the key", "password", pagetest.Password)
	recovery := strings.Fields(offer.Presses("Turn the second factor on", "code", strings.Join(strings.Split(h.appCode(offer.Code()[0]), ""), "\u00a0")).Reads("Recovery codes").Code()[0])
	h.Clock.Advance(6 * time.Minute) // Now the factor is old.

	page := c.Get(user)
	dana.Token = h.post(dana, "/auth/login", body{"email": dana.Email, "password": pagetest.Password, "recovery_code": recovery[0]}, "access_token")
	h.allRenewed(dana, 2)
	question := page.Presses("Suspend the account", "reason", "Fraud").Reads("This action needs a new second-factor code").
		Presses("Suspend the account", "second-factor", recovery[0]).Reads("The code is wrong")
	c.Get(user).Reads("Customer. Active.")
	question.Presses("Suspend the account", "second-factor", recovery[1]).Reads("Customer. Suspended.")
	question.Presses("Suspend the account", "second-factor", recovery[1]).Reads("The account is suspended."). // a double click
															Presses("Restore the account", "reason", "Cleared").Reads("Customer. Active.").Presses("Sign out").Reads("You are signed out")
	h.allRenewed(dana, 1)

	c.Get(user).Presses("Sign in", "email", dana.Email, "password", pagetest.Password).Reads("Also enter the code").Lacks("challenge_token").
		Presses("Sign in", "password", pagetest.Password, "code", recovery[2]).Reads("Customer. Active.")
	h.post(dana, "/auth/logout-all", body{}, "")
	c.Get(user).Reads("Sign in to VirtuOZ").Follows("Forgot").Presses("Mail the code", "email", dana.Email).
		Presses("Change the password", "email", dana.Email, "code", strings.Join(strings.Split(h.mailedCode(), ""), " "), "new_password", "another long password").Reads("Your password is changed")
}

// allRenewed checks that somebody has so many sessions, each with most of its 30 minutes left.
func (h house) allRenewed(who pagetest.Person, count int) {
	h.T.Helper()
	var sessions struct {
		Items []struct {
			Until time.Time `json:"expires_at"`
		}
	}
	if err := json.Unmarshal(h.Send(http.MethodGet, who, "/api/v1/auth/sessions", nil), &sessions); err != nil || len(sessions.Items) != count {
		h.T.Fatalf("the sessions are %v: %v", sessions, err)
	}
	for _, s := range sessions.Items {
		if left := s.Until.Sub(h.Clock.Now()); left < 25*time.Minute {
			h.T.Errorf("a session has %v left", left)
		}
	}
}

// mailedCode is that of the newest mail with one.
func (h house) mailedCode() string {
	h.T.Helper()
	mails := h.Send(http.MethodGet, pagetest.Person{}, "/dev/mail", nil)
	code := regexp.MustCompile(`<strong>(\d{6})<`).FindSubmatch(mails)
	if code == nil {
		h.T.Fatalf("no code is mailed: %s", mails)
	}
	return string(code[1])
}
